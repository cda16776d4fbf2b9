// Tests the view that compares conflict resolution rules after a partition.
import { screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { conflictsIn } from "../../../../../src/model/observers/leaderless/conflictOutcomes.ts";
import type { FollowedItem } from "../../../../../src/model/protocol/following/followedItem.ts";
import { runPartitionedWorkload } from "../../../../support/divergedClusters.ts";
import { FakeSession } from "../../../../support/fakeSession.ts";
import { healthyTrio } from "../../../../support/frames.ts";
import { leaderlessFive } from "../../../../support/leaderlessFrames.ts";
import { runPriceConflict } from "../../../../support/priceConflict.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import { openSettings } from "../../../../support/settings.ts";
import { getVerdict } from "../../../../support/toolbar.ts";
import "../../../../../src/view/ui/views/cluster/stage/ConflictTag.tsx";
import "../../../../../src/view/ui/views/conflicts/ConflictRulesView.tsx";

const TITLES = ["Last write wins", "Keep both", "Average both", "Newest model wins"];

/** Renders the app after a partition that left two versions of an item. */
async function renderAfterConflict() {
  const conflicts = conflictsIn(runPartitionedWorkload(1, "lastWrite").state);
  const { id, texts } = assertDefined(conflicts.selected, "a conflict");
  const [earlier, later] = texts;
  if (earlier === undefined || later === undefined) throw new Error("two texts are expected");
  const conflict = { at: seconds(3), since: seconds(1), id, count: 2, texts: [earlier, later] } as const;
  const { disconnectedLinks: _, groups: __, ...whole } = leaderlessFive;
  const app = await renderApp({ frame: { ...whole, conflict, disconnectedLinks: [], groups: [] }, shows: "plain" });
  app.session.conflictsNow = conflicts;
  return { ...app, conflict };
}

describe("the conflict rules view", () => {
  it("opens from the story or with Q, and shows the search results under each rule", async () => {
    const { user, session, conflict } = await renderAfterConflict();
    await user.click(screen.getByRole("button", { name: /^See who can find it/ }));
    const picture = await screen.findByRole("region", { name: "Conflict resolution" });
    expect(picture).toHaveFocus();
    const columns = await within(picture).findByRole("group", { name: "Conflict rule" });
    expect(session.conflictsAsked.at(-1)).toMatchObject({ at: conflict.at, preferredId: conflict.id });
    const buttons = TITLES.map((name) => within(columns).getByRole("button", { name: new RegExp(`^${name}`) }));
    expect(buttons.map((button) => button.getAttribute("aria-pressed"))).toEqual(["true", "false", "false", "false"]);
    // Each column has two searches, except the last, because both versions use the same embedding model.
    expect(within(columns).getAllByText(/’s customers search for/)).toHaveLength(6);
    expect(within(columns).getByText("Both used the same model.")).toBeVisible();
    expect(within(columns).getByText("So the later write wins.")).toBeVisible();
    expect(within(columns).getByRole("button", { name: /^Give r\d a newer model/ })).toBeVisible();
    await user.keyboard("{Escape}");
    expect(screen.queryByRole("region", { name: "Conflict resolution" })).toBeNull();
    await user.keyboard("q");
    expect(await screen.findByRole("region", { name: "Conflict resolution" })).toBeVisible();
  });

  it("replays from the end of the partition with the chosen rule", async () => {
    const { user, session, conflict } = await renderAfterConflict();
    await user.keyboard("q");
    await screen.findByRole("group", { name: "Conflict rule" });
    await user.keyboard("2");
    const [opened] = session.opened;
    expect(opened?.at).toBe(conflict.at);
    expect(opened?.inputs.commands).toMatchObject([
      { at: conflict.at, command: { kind: "setLeaderless", settings: { conflictRule: "siblings" } } },
    ]);
  });

  it("opens from the conflict marker on the stage", async () => {
    const { user } = await renderAfterConflict();
    await user.click(await screen.findByRole("button", { name: /^two versions of one/ }));
    expect(await screen.findByRole("region", { name: "Conflict resolution" })).toBeVisible();
  });

  it("opens from the settings, and explains how conflicts arise if there is none", async () => {
    const { user, store } = await renderApp({ frame: leaderlessFive });
    await openSettings({ user, store }, "Leaderless replication");
    await user.click(await screen.findByRole("button", { name: "Conflict resolution…" }));
    expect(await screen.findByText(/^During a partition, both sides/)).toBeVisible();
  });

  it("drops a partition's conflict after a seek to the time before it", async () => {
    const { user, session, emit } = await renderAfterConflict();
    await emit({ disconnectedLinks: [{ from: replicaId(1), to: replicaId(2) }], virtualNow: seconds(5) });
    await user.keyboard("q");
    const columns = await screen.findByRole("group", { name: "Conflict rule" });
    session.conflictsNow = new FakeSession().conflictsNow;
    await emit({ virtualNow: seconds(2) });
    await waitFor(() => expect(columns).not.toBeInTheDocument());
  });

  it("shows a conflict that appears during a partition", async () => {
    const { user, session, emit } = await renderApp({ frame: leaderlessFive, shows: "plain" });
    await user.keyboard("q");
    expect(await screen.findByRole("heading", { name: "There are no conflicts." })).toBeVisible();
    session.conflictsNow = conflictsIn(runPartitionedWorkload(1, "lastWrite").state);
    await emit({ virtualNow: seconds(9) });
    expect(await screen.findByRole("heading", { name: /two (conflicting )?versions/ })).toBeVisible();
  });

  it("shows both prices, and which one the last write discards", async () => {
    const { user, session } = await renderApp({ frame: leaderlessFive, shows: "plain" });
    session.conflictsNow = conflictsIn(runPriceConflict().state);
    await user.keyboard("q");
    expect(await screen.findByRole("heading", { name: /^One product, two prices/ })).toBeVisible();
    expect(screen.getByRole("list", { name: "Conflicting versions" })).toHaveTextContent(/r1 wrote€10.*r3 wrote€99/);
    expect(screen.getByText("€99 wins, and €10 is discarded.")).toBeVisible();
  });

  it("turns to the followed product while it has a conflict, as does the toolbar's verdict", async () => {
    const { user, session, emit } = await renderApp({ frame: leaderlessFive, shows: "plain" });
    const followedItem: FollowedItem = {
      ...{ id: "p-007", shard: 0, latest: undefined, prices: [], copies: [], messages: [], operations: [] },
      ...{ step: undefined, isAtStep: false, hasLaterFault: false, stepCount: 0 },
      conflict: [3, 2].map((number) => ({ number, payload: undefined, repeatsPrice: false })),
    };
    await user.keyboard("q");
    await emit({ followedItem, verdicts: healthyTrio.verdicts });
    await waitFor(() => expect(session.conflictsAsked.at(-1)?.id).toBe("p-007"));
    expect(getVerdict()).toHaveTextContent("conflicting writes");
    await emit({ followedItem: { ...followedItem, conflict: [] } });
    expect(getVerdict()).not.toHaveTextContent("conflict");
  });

  it("does not open for a leader-based cluster", async () => {
    const { user, store } = await renderApp({ frame: healthyTrio });
    await user.keyboard("q");
    expect(store.getState().view).toBe("stage");
  });
});
