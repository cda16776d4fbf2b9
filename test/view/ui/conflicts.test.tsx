// Which text stays: two sides of a cut wrote the same items, and each rule is shown by what their customers still find.
import { screen, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { seconds } from "../../../src/base/units.ts";
import { conflictsIn } from "../../../src/model/watch/conflicts.ts";
import { apart } from "../../support/apart.ts";
import { healthyTrio } from "../../support/frames.ts";
import { leaderlessFive } from "../../support/peerFrames.ts";
import { renderApp } from "../../support/renderApp.tsx";
import "../../../src/view/ui/stage/ConflictTag.tsx";
import "../../../src/view/ui/conflicts/RulesPicture.tsx";

const TITLES = ["The later one stays", "Both stay", "A mix of both stays", "The newer model stays"];

/** The page after a cut that left two texts. */
async function afterACut() {
  const conflicts = conflictsIn(apart(1, "lastWrite").state);
  const { id, texts } = present(conflicts.shown, "a conflict");
  const [earlier, later] = texts;
  if (earlier === undefined || later === undefined) throw new Error("two texts are expected");
  const conflict = { at: seconds(3), since: seconds(1), id, count: 2, texts: [earlier, later] } as const;
  const { cuts: _, groups: __, ...whole } = leaderlessFive;
  const app = await renderApp({ frame: { ...whole, conflict, cuts: [], groups: [] }, shows: "plain" });
  app.session.conflictsNow = conflicts;
  return { ...app, conflict };
}

describe("the comparison of the rules for conflicts", () => {
  it("opens from the story and its key, and shows under each rule who finds the item by which words", async () => {
    const { user, session, conflict } = await afterACut();
    await user.click(screen.getByRole("button", { name: /^See who finds it/ }));
    const picture = await screen.findByRole("region", { name: "Which text stays" });
    expect(picture).toHaveFocus();
    const columns = await within(picture).findByRole("group", { name: "What stays" });
    expect(session.conflictsAsked.at(-1)).toMatchObject({ at: conflict.at, told: conflict.id });
    const buttons = TITLES.map((name) => within(columns).getByRole("button", { name: new RegExp(`^${name}`) }));
    expect(buttons.map((button) => button.getAttribute("aria-pressed"))).toEqual(["true", "false", "false", "false"]);
    // Two searches in each column but the last, where both texts are of one model.
    expect(within(columns).getAllByText(/’s customers search for/)).toHaveLength(6);
    expect(within(columns).getByText("Both used the same model.")).toBeVisible();
    expect(within(columns).getByText("So the later one stays.")).toBeVisible();
    expect(within(columns).getByRole("button", { name: /^Give r\d a newer model/ })).toBeVisible();
    await user.keyboard("{Escape}");
    expect(screen.queryByRole("region", { name: "Which text stays" })).toBeNull();
    await user.keyboard("q");
    expect(await screen.findByRole("region", { name: "Which text stays" })).toBeVisible();
  });

  it("goes on from the end of the cut with the rule that a key or a press chooses", async () => {
    const { user, session, conflict } = await afterACut();
    await user.keyboard("q");
    await screen.findByRole("group", { name: "What stays" });
    await user.keyboard("2");
    const [opened] = session.opened;
    expect(opened?.at).toBe(conflict.at);
    expect(opened?.inputs.commands).toMatchObject([
      { at: conflict.at, command: { kind: "setLeaderless", settings: { conflictRule: "siblings" } } },
    ]);
  });

  it("opens from the mark between the two sides", async () => {
    const { user } = await afterACut();
    await user.click(await screen.findByRole("button", { name: /^two texts of one/ }));
    expect(await screen.findByRole("region", { name: "Which text stays" })).toBeVisible();
  });

  it("opens from the settings too, and says how to make a conflict where there is none", async () => {
    const { user } = await renderApp({ frame: leaderlessFive });
    await user.click(screen.getByRole("tab", { name: "Settings" }));
    await user.click(await screen.findByRole("button", { name: "Which version stays …" }));
    expect(await screen.findByText(/^While the network is cut both sides/)).toBeVisible();
  });

  it("tells of a conflict that comes while the network is cut", async () => {
    const { user, session, emit } = await renderApp({ frame: leaderlessFive, shows: "plain" });
    await user.keyboard("q");
    expect(await screen.findByRole("heading", { name: "Every product has one text." })).toBeVisible();
    session.conflictsNow = conflictsIn(apart(1, "lastWrite").state);
    await emit({ virtualNow: seconds(9) });
    expect(await screen.findByRole("heading", { name: /two texts/ })).toBeVisible();
  });

  it("is nothing for a cluster with a leader", async () => {
    const { user, store } = await renderApp({ frame: healthyTrio });
    await user.keyboard("q");
    expect(store.getState().picture).toBe("stage");
  });
});
