// Tests the Compare dialog against the real simulation, run without a worker.
import { screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { createCompareApi } from "../../../../../src/host/compareService.ts";
import type { TimedCommand } from "../../../../../src/model/protocol/commands.ts";
import type { OpenComparison } from "../../../../../src/model/protocol/comparison.ts";
import { choosePlaybackRate } from "../../../../../src/view/ui/views/compare/ProjectorComparison.tsx";
import { isLongSuite } from "../../../../support/cases.ts";
import { healthyTrio, r1, r2, r3 } from "../../../../support/frames.ts";
import { chooseView } from "../../../../support/menus.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

/** Fix the initial leader, so that the frame fixture matches the simulated run. */
const cluster = { ...healthyTrio.config.cluster, initialLeader: replicaId(1) };
const picture = { ...healthyTrio, virtualNow: seconds(3), config: { ...healthyTrio.config, cluster } };

/** Isolates the leader with a client and then crashes it, which separates the modes. */
const SITE_OUTAGE: readonly TimedCommand[] = [
  {
    at: seconds(4),
    command: {
      kind: "partition",
      groups: [
        [r1, clientId(1)],
        [r2, r3],
      ],
    },
  },
  { at: seconds(6), command: { kind: "crash", replicaId: r1 } },
  { at: seconds(6), command: { kind: "heal" } },
  { at: seconds(13), command: { kind: "restart", replicaId: r1 } },
];

async function openCompare(parts: Parameters<typeof renderApp>[0] = {}, commands = SITE_OUTAGE) {
  const app = await renderApp({ frame: { ...picture, isPlaying: true }, ...parts });
  const open = await app.session.inputs();
  app.session.inputs = () => Promise.resolve({ ...open, inputs: { ...open.inputs, commands } });
  await chooseView(app.user, "Compare modes");
  const dialog = await screen.findByRole("region", { name: "Compare" });
  return { ...app, dialog };
}

async function tableIn(dialog: HTMLElement): Promise<HTMLElement> {
  return await within(dialog).findByRole("table");
}

function cells(table: HTMLElement, measure: string): readonly (string | null)[] {
  const row = within(table).getByRole("row", { name: new RegExp(`^${measure}`) });
  return within(row)
    .getAllByRole("cell")
    .map(({ textContent }) => textContent);
}

describe("comparing the modes", () => {
  it("resumes the run after a switch to the drill and back", async () => {
    const { user, store, session } = await openCompare();
    await chooseView(user, "Test my cluster");
    await screen.findByRole("dialog", { name: "Test my cluster" });
    await user.keyboard("{Escape}");
    await screen.findByRole("region", { name: "Compare" });
    expect(session.frame.isPlaying).toBe(false);
    await user.keyboard("{Escape}");
    expect([store.getState().view, session.frame.isPlaying]).toEqual(["stage", true]);
  });

  it("opens from the switcher, shows the results and pauses the open run until it closes", async () => {
    const { user, dialog, session } = await openCompare();
    expect(session.frame.isPlaying).toBe(false);
    const table = await tableIn(dialog);
    expect(dialog.textContent).toContain(
      "every mode from 3.000 s. Leaderless is a separate cluster, simulated from the start",
    );
    expect(
      within(table)
        .getAllByRole("columnheader")
        .map(({ textContent }) => textContent),
    ).toEqual(["Asynchronous", "Quorum", "Synchronous", "Leaderless"]);
    const [lost, ...others] = cells(table, "Acknowledged writes lost").map(Number);
    expect(lost).toBeGreaterThan(0);
    expect(others).toEqual([0, 0, 0]);
    expect(
      within(dialog).getByText("Each cluster repeats your run, with a partition at 4.000 s and a crash at 6.000 s."),
    ).toBeVisible();
    expect(within(dialog).getByText("No mode is best on every concern in this period.")).toBeVisible();
    expect(within(dialog).getByRole("list", { name: "Results by concern" })).toHaveTextContent(
      /^Durability. Quorum, Synchronous and Leaderless have no lost writes./,
    );
    expect(
      within(table)
        .getAllByRole("rowheader")
        .map(({ textContent }) => textContent),
    ).toEqual([
      "Acknowledged writes lost",
      "Unsuccessful writes",
      "Longest write outage",
      "Failed reads and searches",
      "Stale reads",
      "Write latency, p50",
      "Write latency, p99",
      "Read latency, p50",
    ]);
    await user.click(within(dialog).getByRole("button", { name: "Show all metrics" }));
    const [asynchronous, quorum, synchronous] = cells(table, "Time without a write quorum").map((text) =>
      Number.parseFloat(text ?? ""),
    );
    expect(synchronous).toBeGreaterThan(quorum ?? Number.NaN);
    expect(quorum).toBeGreaterThan(asynchronous ?? Number.NaN);
    expect(
      await within(dialog).findByRole("img", {
        name: "Quorum: r1 is leader in term 1, r2 is a follower and r3 is a follower",
      }),
    ).toBeDefined();
    expect(within(dialog).getByRole("img", { name: /^Leaderless: r1 is missing / })).toBeDefined();
    // The table precedes all stages and charts.
    for (const figure of within(dialog).getAllByRole("figure")) {
      expect(table.compareDocumentPosition(figure) & Node.DOCUMENT_POSITION_FOLLOWING).toBeTruthy();
    }
    expect(within(dialog).getByRole("list", { name: "What the metrics mean" }).childElementCount).toBe(7);
    await user.click(screen.getByRole("button", { name: "Back to the cluster" }));
    await waitFor(() => expect(session.frame.isPlaying).toBe(true));
  });

  it.runIf(isLongSuite)("updates the table and conclusion when columns are added or edited", async () => {
    const { user, dialog } = await openCompare();
    const titles = () =>
      within(within(dialog).getByRole("table"))
        .getAllByRole("columnheader")
        .map(({ textContent }) => textContent);
    await tableIn(dialog);
    await user.click(within(dialog).getByRole("button", { name: "Remove Asynchronous" }));
    await user.click(within(dialog).getByRole("button", { name: "Add a column" }));
    await waitFor(() => expect(titles()).toEqual(["Quorum", "Synchronous", "Leaderless", "Quorum R=2"]));
    // Without a leader there is no read policy to choose.
    const unled = within(dialog).getByRole("group", { name: "Leaderless" });
    const reads = within(unled).getByRole("combobox", { name: "Reads" });
    expect(
      within(reads)
        .getAllByRole("option")
        .map(({ textContent }) => textContent),
    ).toEqual([...["reads: R = 1", "reads: R = 2", "reads: R = 3"]]);
    await user.click(within(dialog).getByRole("button", { name: "Remove Synchronous" }));
    const last = within(dialog).getByRole("group", { name: "Quorum R=2" });
    await user.selectOptions(within(last).getByRole("combobox", { name: "Writes" }), "Quorum, W = 3");
    await user.selectOptions(within(last).getByRole("combobox", { name: "Reads" }), "reads: linearizable");
    const chosen = ["Quorum W=2", "Leaderless", "Quorum W=3 with linearizable reads"];
    await waitFor(() => expect(titles()).toEqual(chosen));
    const sentence = (await within(dialog).findByRole("list", { name: "Results by concern" })).textContent;
    expect(cells(within(dialog).getByRole("table"), "Write latency, p99").every((text) => text !== "none")).toBe(true);
    expect(sentence).toContain("Leaderless has the fewest unsuccessful writes");
    expect(sentence).toContain("Quorum W=2 has the fewest failed reads or searches");
  });

  it("recomputes only the edited column", async () => {
    let goOn: (() => void) | undefined;
    let opened = 0;
    const openComparison: OpenComparison = (order) => {
      const api = createCompareApi(order);
      opened += 1;
      // After an edit, block the computation until the test releases it.
      let held = Promise.resolve();
      return {
        ...api,
        advance: () => held.then(api.advance),
        choose: (columns) => {
          held = new Promise((resolve) => {
            goOn = resolve;
          });
          return api.choose(columns);
        },
        close: () => undefined,
      };
    };
    const { user, dialog } = await openCompare({ openComparison });
    await user.click(await within(dialog).findByRole("button", { name: "Show all metrics" }));
    const before = cells(await tableIn(dialog), "Final run hash");
    const quorum = within(dialog).getByRole("group", { name: "Quorum" });
    await user.selectOptions(within(quorum).getByRole("combobox", { name: "Writes" }), "Quorum, W = 3");
    expect(await within(dialog).findByText("Computing the missing column")).toBeVisible();
    const hashes = () => cells(within(dialog).getByRole("table"), "Final run hash");
    expect(hashes()).toEqual([before[0], "…", before[2], before[3]]);
    expect(within(dialog).queryByText(/in this period/)).toBeNull();
    expect(within(dialog).getByRole("img", { name: /^Synchronous: r1 is leader/ })).toBeDefined();
    goOn?.();
    await within(dialog).findByText(/in this period/);
    const [first, changed, ...last] = hashes();
    expect([first, ...last]).toEqual([before[0], before[2], before[3]]);
    expect(changed).toMatch(/^[0-9a-f]{16}$/);
    expect(changed).not.toBe(before[1]);
    expect(opened).toBe(1);
  });

  it("starts with the run's own faults, and adds none", async () => {
    const { dialog } = await openCompare({}, [{ at: seconds(2), command: { kind: "crash", replicaId: r1 } }]);
    const table = await tableIn(dialog);
    expect(within(dialog).getByRole("button", { name: "Your faults", pressed: true })).toBeVisible();
    expect(within(dialog).queryByRole("button", { name: "Test my cluster" })).toBeNull();
    expect(within(dialog).getByText("Each cluster repeats your run, with a crash at 2.000 s.")).toBeVisible();
    expect(table).toHaveTextContent("Measured from 1.000 s to 21.000 s");
    expect(cells(table, "Longest write outage").map((text) => Number.parseFloat(text ?? "") > 15)).toEqual([
      false,
      false,
      true,
      false,
    ]);
  });

  it("names no winner for a run without a failure, and offers the drill", async () => {
    const { user, dialog, store } = await openCompare({}, []);
    expect(cells(await tableIn(dialog), "Acknowledged writes lost")).toEqual(["0", "0", "0", "0"]);
    expect(within(dialog).queryByRole("button", { name: "Your faults" })).toBeNull();
    expect(within(dialog).getByText(/^Your run has no failure in this period/)).toBeVisible();
    expect(dialog.textContent).not.toContain("is best");
    await user.click(within(dialog).getByRole("button", { name: "Present" }));
    expect(within(dialog).getByText(/^Your run has no failure in this period/)).toBeVisible();
    expect(dialog.textContent).not.toContain("Who loses what?");
    await user.click(within(dialog).getByRole("button", { name: "Settings and details" }));
    await user.click(within(dialog).getByRole("button", { name: "Test my cluster" }));
    await waitFor(() => expect(store.getState()).toMatchObject({ view: "drill", dialog: undefined }));
  });

  it("shares one playhead between all stages and charts", async () => {
    const { user, dialog } = await openCompare();
    await tableIn(dialog);
    const clock = within(dialog).getByRole("timer");
    expect(clock.textContent).toBe("3.000 s");
    const slider = within(dialog).getByRole("slider", { name: "Playhead of the compared runs" });
    expect(slider.getAttribute("aria-valuetext")).toBe("3.000 s");
    await user.click(within(dialog).getByRole("button", { name: "Play" }));
    await waitFor(() => expect(Number.parseFloat(clock.textContent ?? "")).toBeGreaterThan(3.05));
    await user.click(within(dialog).getByRole("button", { name: "Pause" }));
    const axes = within(dialog).getByRole("region", { name: /^Shared axes/ });
    expect(
      within(axes)
        .getAllByRole("figure")
        .map((figure) => figure.getAttribute("aria-label")),
    ).toEqual([
      "Maximum lag",
      "Longest queue",
      "Slowest write",
      "Acknowledged",
      "Lost",
      "Stale reads",
      "Missed in searches",
    ]);
  });

  it("plays the runs with live counts before showing the table in classroom mode", async () => {
    const { user, dialog } = await openCompare();
    await tableIn(dialog);
    await user.click(within(dialog).getByRole("button", { name: "Present" }));
    expect(within(dialog).getByRole("button", { name: "Pause" })).toBeVisible();
    // Playback has begun, so the fault may already be named before the question.
    expect(within(dialog).getByText(/Who loses what\?$/)).toBeVisible();
    expect(within(dialog).queryByRole("table")).toBeNull();
    const counts = () =>
      within(dialog)
        .getAllByRole("definition")
        .map(({ textContent }) => Number(textContent));
    expect(counts()).toHaveLength(8);
    await waitFor(() => expect(counts()[0]).toBeGreaterThan(0));
    await user.click(within(dialog).getByRole("button", { name: "Show the table" }));
    expect(within(within(dialog).getByRole("table")).getAllByRole("rowheader")).toHaveLength(8);
    expect(within(dialog).getByRole("list", { name: "Results by concern" })).toBeVisible();
    await user.keyboard("{PageUp}");
    expect(within(dialog).queryByRole("table")).toBeNull();
    await user.click(within(dialog).getByRole("button", { name: "Settings and details" }));
    expect(within(dialog).getByRole("combobox", { name: "Speed" })).toHaveDisplayValue("1×");
    expect(within(dialog).getByRole("combobox", { name: "Duration" })).toBeVisible();
  });

  it.each([
    [20, 1],
    [60, 5],
    [300, 20],
    [3_600, 20],
  ])("shows %i s to a class at %i×", (length, rate) => {
    expect(choosePlaybackRate({ from: seconds(5), to: seconds(5 + length) })).toBe(rate);
  });

  it("can be cancelled and restarted", async () => {
    const { user, dialog } = await openCompare();
    await user.selectOptions(within(dialog).getByRole("combobox", { name: "Duration" }), "3600");
    await user.click(await within(dialog).findByRole("button", { name: "Cancel" }));
    expect(within(dialog).getByRole("status").textContent).toContain("Cancelled");
    await user.selectOptions(within(dialog).getByRole("combobox", { name: "Duration" }), "10");
    await tableIn(dialog);
  });

  it("offers to compare branches when there are any", async () => {
    const { user, dialog, store, session } = await openCompare({}, []);
    expect(within(dialog).queryByRole("button", { name: "Branches" })).toBeNull();
    const { inputs } = await session.inputs();
    const commands = [{ at: seconds(5), command: { kind: "heal" } as const }];
    store.patchState({
      branches: [{ id: 7, name: "Healed", inputs: { ...inputs, commands }, at: seconds(6) }],
      currentBranch: {
        id: 8,
        name: "Left alone",
      },
    });
    await user.click(await within(dialog).findByRole("button", { name: "Branches" }));
    await waitFor(() =>
      expect(
        within(dialog)
          .getAllByRole("columnheader")
          .map(({ textContent }) => textContent),
      ).toEqual(["Left alone", "Healed"]),
    );
    expect(dialog.textContent).toContain("shortly before they diverge at 4.000 s");
  });

  it("shows an error when the worker fails", async () => {
    const broken = () => Promise.reject(new Error("out of memory"));
    const openComparison = () => ({
      advance: broken,
      choose: broken,
      pictures: broken,
      points: broken,
      close: () => undefined,
    });
    const { user } = await renderApp({ frame: picture, openComparison });
    await chooseView(user, "Compare modes");
    expect((await screen.findByRole("alert")).textContent).toBe("The runs could not be compared: out of memory");
  });
});
