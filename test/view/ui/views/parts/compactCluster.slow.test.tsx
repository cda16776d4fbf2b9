// The compact cluster and the diagrams that show it, on real runs.
import { act, render, screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { Profiler, type ReactNode } from "react";
import { describe, expect, it, vi } from "vitest";
import { millis, seconds } from "../../../../../src/base/units.ts";
import { CompactCluster } from "../../../../../src/view/ui/views/parts/compactCluster/CompactCluster.tsx";
import "../../../../../src/view/ui/views/parts/compactCluster/MemberMenu.tsx";
import { AppContext } from "../../../../../src/view/ui/shared/hooks/appContext.ts";
import HistoryDiagram from "../../../../../src/view/ui/views/history/HistoryDiagram.tsx";
import LoadDiagram from "../../../../../src/view/ui/views/load/LoadDiagram.tsx";
import LogsDiagram from "../../../../../src/view/ui/views/logs/LogsDiagram.tsx";
import HashRingDiagram from "../../../../../src/view/ui/views/ring/HashRingDiagram.tsx";
import { compileInputs } from "../../../../support/compileInputs.ts";
import { createHeadlessPage, type HeadlessPage, openShard } from "../../../../support/headlessPage.ts";
import { lessonNamed, lessonStops } from "../../../../support/lessonStops.ts";

const TENT = "p-082";
const ISOLATE_R1 = { at: "1s", do: "isolate", replica: "r1" };
const SHARDS = { count: 3, machines: 3, placement: "ring" };

async function show(view: ReactNode, scenario: object = {}, at = seconds(3)): Promise<HeadlessPage> {
  const page = await createHeadlessPage();
  await page.session.open(
    compileInputs({ cluster: { leader: "r1" }, workload: { dataset: "products" }, ...scenario }),
    at,
  );
  await waitFor(() => expect(page.store.getState().virtualNow).toBe(at));
  render(
    <AppContext value={page}>
      <main>{view}</main>
    </AppContext>,
  );
  return page;
}

/** The members' accessible names, with " | " for a wall. */
function readCluster(): string {
  return within(screen.getByRole("group", { name: "Compact cluster" }))
    .getAllByRole("list")
    .map((side) =>
      within(side)
        .getAllByRole("button")
        .map((button) => button.getAttribute("aria-label"))
        .join("; "),
    )
    .join(" | ");
}

describe("the compact cluster", () => {
  it.each([
    ["a wall between two leaders", { actions: [ISOLATE_R1] }, /^r1, old leader, term 1 \| .*r[23], leader, term 2/],
    [
      "dead and paused replicas",
      {
        actions: [
          { at: "1s", do: "crash", replica: "r2" },
          { at: "1s", do: "pause", replica: "r3" },
        ],
      },
      /; r2, down; r3, follower, term 1, paused$/,
    ],
    [
      "a one-way cut without a wall",
      { cluster: { mode: "leaderless" }, actions: [{ at: "1s", do: "cut", from: "r1", to: "r3" }] },
      /^r1, replica, cut to r3; r2, replica; r3, replica$/,
    ],
    [
      "the controller's side",
      { cluster: { controller: {} }, actions: [ISOLATE_R1] },
      /^r1[^;]* \| r2.*; controller, up$/,
    ],
    ["machines for all shards", { cluster: {}, shards: SHARDS }, /^m1, .*; m2, .*; m3, /],
  ])("shows %s", async (_, scenario, expected) => {
    await show(<CompactCluster />, scenario);
    expect(readCluster()).toMatch(expected);
  });

  it.each([
    ["r2", {}],
    ["m2", { cluster: {}, shards: SHARDS }],
  ])("isolates, heals, kills and restarts %s, which keeps the focus", async (name, scenario) => {
    await show(<CompactCluster />, scenario);
    const member = () => screen.getByRole("button", { name: new RegExp(`^${name},`) });
    const choose = async (entry: string, expected: RegExp) => {
      await userEvent.click(member());
      await userEvent.click(await screen.findByRole("menuitem", { name: entry }));
      await waitFor(() => expect(readCluster()).toMatch(expected));
      await waitFor(() => expect(member()).toHaveFocus());
    };
    await choose("Isolate", /\| .2,[^;]*$/);
    await choose("Heal the network", /^[^|]*$/);
    await choose("Kill", /2, down/);
    await choose("Restart", /2, (?!down)/);
  });

  it("opens no menu while a lesson waits for an answer", async () => {
    const scenario = lessonNamed("deposed-leader");
    const at = scenario.lesson.scenes.findIndex(({ ask }) => ask !== undefined);
    const { lessonProgress } = await (await lessonStops(scenario)).stopAt(at, "asking");
    const { store } = await show(<CompactCluster />);
    act(() => store.patchState({ scenario, lessonProgress }));
    await userEvent.click(screen.getByRole("button", { name: /^r1/ }));
    expect(screen.queryByRole("button", { expanded: true })).toBeNull();
    expect(JSON.stringify(store.getState().notice)).toContain("waiting for your answer");
  });

  it("does not render again while only writes arrive", async () => {
    const onRender = vi.fn();
    const view = (
      <Profiler id="cluster" onRender={onRender}>
        <CompactCluster />
      </Profiler>
    );
    const { session, store } = await show(view, { workload: { writesPerSecond: 20 } });
    await session.runTo(seconds(4));
    await waitFor(() => expect(store.getState().virtualNow).toBe(seconds(4)));
    expect(onRender).toHaveBeenCalledOnce();
  });
});

describe("the diagrams in free play", () => {
  it("moves from an empty history to a written product, with each replica's price and the read's source", async () => {
    const actions = [
      { at: "1s", do: "cut", from: "r1", to: "r3" },
      { at: "1s", do: "write", id: TENT, draft: 1 },
      { at: "1100ms", do: "read", client: "c2", id: TENT, to: "r3" },
    ];
    const { session, store } = await show(
      <HistoryDiagram />,
      { cluster: { leader: "r1", readPolicy: "any" }, actions },
      millis(500),
    );
    await screen.findByText("No client has read or written this item yet.");
    expect(screen.queryByText(/Drag its dot/)).toBeNull();
    await session.runTo(millis(1_140));
    await screen.findByRole("slider", { name: /^c2 reads €289.00 from r3,/ });
    expect(store.getState().chosenItem).toBe(TENT);
    const cluster = screen.getByRole("group", { name: "Compact cluster" });
    await waitFor(() => expect(cluster).toHaveTextContent(/r1.*€245.90r2.*€245.90r3.*€289.00$/));
  });

  it("does not call a paused replica down in the load chart", async () => {
    const actions = [
      { at: "500ms", do: "crash", replica: "r2" },
      { at: "500ms", do: "pause", replica: "r3" },
    ];
    await show(<LoadDiagram />, { actions });
    expect(await screen.findByRole("img", { name: /r2 down, r3 paused from 0 s/ })).toBeVisible();
  });

  it("gives the newest entries of a long log their own columns", async () => {
    await show(<LogsDiagram />, { workload: { writesPerSecond: 20 } });
    expect(screen.getAllByRole("gridcell", { name: /^r1, / })).toHaveLength(10);
  });

  it("shows the logs of a shard once it is open", async () => {
    const page = await show(null, { cluster: {}, shards: SHARDS });
    await openShard(page, 1);
    render(
      <AppContext value={page}>
        <LogsDiagram />
      </AppContext>,
    );
    await waitFor(() => expect(readCluster()).toMatch(/^m3, /));
    expect(screen.getByRole("heading", { name: "Logs of shard B" })).toBeVisible();
    expect(screen.getAllByRole("rowheader", { name: /^m\d: / })).toHaveLength(3);
  });

  it("names the machines that follow the shards on a crowded ring", async () => {
    await show(<HashRingDiagram />, { cluster: {}, shards: SHARDS });
    expect(screen.getByRole("img", { name: /hash ring/ })).toHaveTextContent(/^(m\d){1,3}[A-C]{3}.*48 virtual nodes$/);
  });
});
