// Tests the simplified page of a first visit, and how it reveals more controls.

import { act, screen, waitFor, within } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { addTime, seconds } from "../../../../src/base/units.ts";
import { OPENING_STORY } from "../../../../src/view/narration/openingStory.ts";
import { FIRST_LESSON_INPUT, recordEarlyInput } from "../../../../src/view/ui/shared/startup/earlyInput.ts";
import { aRequestStatus } from "../../../support/frameBuilders.ts";
import { aConfig, healthyTrio, r1 } from "../../../support/frames.ts";
import { mockDesktopViewport } from "../../../support/mockViewport.ts";
import { renderApp } from "../../../support/renderApp.tsx";
import { createSandboxScenario } from "../../../support/sandboxScenario.ts";
import { openCounts } from "../../../support/toolbar.ts";

beforeEach(mockDesktopViewport);
afterEach(() => vi.restoreAllMocks());

const onBar = () => within(screen.getByRole("banner"));

describe("the first screen", () => {
  it("shows the same question and button as the static HTML", async () => {
    const { user, session } = await renderApp({ frame: healthyTrio, shows: "plain" });
    const { sentence, reason, question, label, key } = OPENING_STORY;
    const words = within(screen.getByRole("region", { name: "What happens" }));
    expect(words.getByRole("heading", { name: sentence })).toBeVisible();
    for (const text of [reason, question]) expect(words.getByText(text, { exact: false })).toBeVisible();
    await user.click(words.getByRole("button", { name: `${label} ${key.toUpperCase()}` }));
    expect(session.commands).toEqual([{ kind: "crash", replicaId: r1, silent: false }]);
  });

  it("replays a click made before the scripts loaded", async () => {
    recordEarlyInput(FIRST_LESSON_INPUT);
    await renderApp({ frame: healthyTrio, shows: "plain" });
    expect(await screen.findByRole("region", { name: "Lesson" })).toBeVisible();
    expect(document.documentElement).not.toHaveAttribute("data-pressed");
  });

  it("has 21 buttons outside the stage", async () => {
    await renderApp({ frame: { ...healthyTrio, isPlaying: true }, shows: "plain" });
    const controls = screen.getAllByRole("button").filter((control) => control.closest(".stage") === null);
    expect(controls).toHaveLength(21);
  });

  it("names an unusual W beside the cluster's size, but only while W applies", async () => {
    const { emit } = await renderApp({ frame: healthyTrio, shows: "plain" });
    const button = onBar().getByRole("button", { name: "Cluster: 3 replicas" });
    await emit({ config: aConfig(3, { writeQuorum: 1 }) });
    expect(button).toHaveTextContent(/^3 replicas, W 1$/);
    await emit({ config: aConfig(3, { writeQuorum: 1, mode: "asynchronous" }) });
    expect(button).toHaveTextContent(/^3 replicas$/);
  });

  it("labels each counter", async () => {
    const { emit, user } = await renderApp({ frame: healthyTrio, shows: "plain" });
    const counters = await openCounts(user);
    expect(counters.getByText("acknowledged")).toBeVisible();
    await emit({
      counters: { ...healthyTrio.counters, acknowledgedWritesLost: 2 },
      requests: { ...healthyTrio.requests, searches: aRequestStatus({ failed: 1 }) },
    });
    expect(counters.getByRole("button", { name: /^2 lost/ })).toHaveTextContent("2 lost acknowledged writes");
    expect(counters.getByRole("button", { name: "1 failed search" })).toHaveAccessibleDescription(
      /Searches that timed out/,
    );
  });

  it("counts discarded writes apart from lost writes", async () => {
    const { emit, user } = await renderApp({ frame: healthyTrio, shows: "plain" });
    const counters = await openCounts(user);
    await emit({ counters: { ...healthyTrio.counters, writesDiscarded: 69 } });
    expect(counters.getByRole("button", { name: "69 discarded" })).toBeVisible();
    expect(counters.queryByText("nothing lost")).toBeNull();
    await emit({ counters: { ...healthyTrio.counters, writesDiscarded: 69, acknowledgedWritesLost: 2 } });
    expect(counters.getByRole("button", { name: /^2 lost/ })).toBeVisible();
  });

  it("shows writes that survive on one replica as at risk, not lost", async () => {
    const [first, ...others] = healthyTrio.replicas;
    if (first === undefined) throw new Error("There is no replica.");
    const frame = {
      ...healthyTrio,
      replicas: [{ ...first, doomedCount: 4 }, ...others],
      doomedWrites: 4,
      pendingLosses: 4,
    };
    const { user } = await renderApp({ frame, shows: "plain" });
    await openCounts(user);
    expect(screen.getByRole("button", { name: /^4 at risk only on r1/ })).toBeVisible();
  });

  it("highlights the current speed, including custom speeds", async () => {
    const { emit } = await renderApp({ frame: healthyTrio, shows: "plain" });
    const marked = () =>
      within(screen.getByRole("group", { name: "Speed presets" })).queryByRole("button", { pressed: true }) ??
      screen.getByRole("group", { name: "Speed presets" }).previousElementSibling;
    for (const [playbackRate, name] of [
      [0.05, "slow"],
      [1, "real"],
      [2.5, "2.5×"],
      [0.2, "1/5×"],
    ] as const) {
      await emit({ isPlaying: true, playbackRate });
      expect(marked()).toHaveTextContent(name);
    }
  });

  it("adds step controls while paused, and offers a way back to now", async () => {
    const { user, session, emit } = await renderApp({ frame: healthyTrio, shows: "plain" });
    await emit({ isPlaying: true });
    expect(screen.getByRole("button", { name: "slow" })).toBeVisible();
    expect(screen.queryByRole("button", { name: "Step forward" })).toBeNull();
    expect(screen.queryByRole("button", { name: "Back to now" })).toBeNull();
    const end = addTime(healthyTrio.virtualNow, seconds(2));
    await emit({ isPlaying: false, extent: { ...healthyTrio.extent, end } });
    expect(screen.getByRole("button", { name: "slow" })).toBeVisible();
    await user.click(screen.getByRole("button", { name: "Step forward" }));
    expect(session.steps).toBe(1);
    await user.click(screen.getByRole("button", { name: "Back to now" }));
    await waitFor(() => expect(session.frame.virtualNow).toBe(end));
  });

  it("reveals a presentation's stale counter after the first stale answer, and keeps it when rewinding", async () => {
    const { emit, store } = await renderApp({ frame: healthyTrio, shows: "plain" });
    act(() => store.patchState({ isPresenting: true, scenario: createSandboxScenario(), panelMode: "closed" }));
    await screen.findByRole("region", { name: "Acknowledged and lost writes" });
    expect(screen.queryByRole("button", { name: /stale results$/ })).toBeNull();
    const none = { right: 0, wrong: 0, outdated: 0, missing: 0, ghost: 0, skipped: 0, empty: 0 };
    await emit({ searchQuality: { ...none, wrong: 1, outdated: 1, lastCorrectAt: undefined, stale: 1 } });
    expect(screen.getByRole("button", { name: "1 stale result" })).toBeVisible();
    await emit({ searchQuality: { ...none, lastCorrectAt: undefined, stale: 0 } });
    expect(screen.getByRole("button", { name: /stale results$/ })).toBeVisible();
  });

  it("toggles protocol marks with I, and remembers the choice", async () => {
    const { user } = await renderApp({ frame: healthyTrio, shows: "plain" });
    await user.keyboard("i");
    expect(screen.getByRole("button", { name: /legend/i })).toBeVisible();
    expect(localStorage.getItem("replicascope-opened")).toContain("all");
    await user.keyboard("i");
    expect(localStorage.getItem("replicascope-opened")).not.toContain("all");
  });
});

describe("the replication mode", () => {
  it("is chosen with a digit key in the cluster menu, which does not repeat the toolbar", async () => {
    const { user, session } = await renderApp({ frame: healthyTrio, shows: "plain" });
    await user.keyboard("c");
    const list = within(await screen.findByRole("dialog", { name: "Cluster" }));
    expect(list.queryByRole("button", { name: /^Quorum/ })).toBeNull();
    expect(onBar().getByRole("button", { name: /^Quorum/ })).toHaveAttribute("aria-pressed", "true");
    await user.keyboard("3");
    expect(session.commands).toEqual([{ kind: "setMode", mode: "synchronous" }]);
  });
});
