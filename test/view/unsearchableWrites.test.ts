// The page tells a write that awaits a refresh apart from one that replication has not delivered.
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { clientId, replicaId } from "../../src/base/ids.ts";
import { millis, seconds } from "../../src/base/units.ts";
import { INITIAL_HOLDINGS_CURSOR, REPLICA_ITEM_STATES } from "../../src/model/protocol/replication/replicaContents.ts";
import { describeSearchQuality } from "../../src/view/narration/search/clientSearchText.ts";
import { getProductNote } from "../../src/view/narration/search/productNotes.ts";
import { selectStory } from "../../src/view/narration/selectStory.ts";
import { convertRunToMode, describeModeConversion } from "../../src/view/store/leaderless/modeConversion.ts";
import { getClientResults } from "../../src/view/store/search/clientResults.ts";
import { predictRead } from "../../src/view/store/search/readPrediction.ts";
import { buildRecommendations } from "../../src/view/store/search/recommendations.ts";
import { buildSearchTable } from "../../src/view/store/search/searchTable.ts";
import { compileTestScenario } from "../cli/scenarioHelpers.ts";
import { createHeadlessPage } from "../support/headlessPage.ts";
import {
  hashAfterReopening,
  openPausedSession,
  roundTripDocument,
  sessionToRunContent,
} from "../support/runRoundTrip.ts";

const SHOE = { client: "c1", id: "shoe", text: "red shoe for trail running" };
const C1 = clientId(1);

/** At 2.4 s, r1 has applied the shoe, r2 has not received it, and r3 has refreshed. */
function createInputs(readPolicy = "any") {
  const { config, commands } = compileTestScenario({
    format: "replicascope-scenario",
    version: 1,
    cluster: { leader: "r1", refreshInterval: "1s", readPolicy, electionTimeout: ["2s", "4s"] },
    network: { links: [{ from: "r1", to: "r2", latency: { constant: "500ms" } }] },
    workload: { clients: 3 },
    actions: [
      { at: "2s", do: "write", ...SHOE, name: "Shoe" },
      { at: "2200ms", do: "search", client: "c2", text: SHOE.text },
      { at: "2300ms", do: "search", client: "c1", text: SHOE.text },
      { at: "4s", do: "write", ...SHOE, name: "New shoe" },
      { at: "6s", do: "delete", client: "c1", id: SHOE.id },
    ],
    until: "8s",
  });
  return { config, commands };
}

it.each([
  [2_400, "missing", "here, but not yet searchable"],
  [4_400, "outdated", "update not yet searchable"],
  [6_400, "ghost", "deleted, but still searchable"],
])("marks the results and the map at %i ms, while the lagging replica's item is %s", async (at, lagMark, note) => {
  const inputs = createInputs();
  const session = await openPausedSession(inputs, seconds(8));
  await session.seek(millis(at));
  const [query] = inputs.commands.flatMap(({ command }) => (command.kind === "search" ? [command.values] : []));
  const comparison = await session.query("search", assertDefined(query, "a query"), 5);
  const { rows, extraRows } = buildSearchTable(comparison);
  const row = [...rows, ...extraRows].find(({ item }) => item.id === SHOE.id);
  expect(row?.cells.map(({ mark }) => mark)).toEqual(["unsearchable", lagMark, undefined]);

  const { answer } = getClientResults(await session.pull(), comparison, C1);
  expect(answer?.products.map(getProductNote)).toContainEqual({ label: note });
  expect(buildRecommendations(comparison, replicaId(1), "", 5)).toMatchObject({ state: "wrong", missing: [] });

  const { updates, replicas } = await session.query("holdings", INITIAL_HOLDINGS_CURSOR);
  const position = assertDefined(updates.positions[updates.ids.indexOf(SHOE.id)], "the shoe's position");
  expect(replicas.map(({ itemStates }) => REPLICA_ITEM_STATES[itemStates[position] ?? 0] === "unsearchable")).toEqual([
    true,
    false,
    false,
  ]);
});

it("names the right cause in receipts, the story and explanations", async () => {
  const { session, store } = await createHeadlessPage();
  await session.open(createInputs(), millis(2_400));
  await vi.waitFor(() => expect(store.getState().virtualNow).toBe(millis(2_400)));
  const state = store.getState();
  expect(state.searches.map((search) => describeSearchQuality(search).split(";")[0])).toEqual([
    "Stale: 1 not yet searchable",
    "Stale: 1 missing",
  ]);
  expect(selectStory(state).reason).toBe("r1 had the write, but had not refreshed its search index yet.");
  const causes = [];
  for (const { at, sequence } of state.eventFeed.filter(({ fact }) => fact.kind === "answered")) {
    const why = await session.query("why", { kind: "fact", at, sequence });
    causes.push(why?.reason.causes.map(({ claim }) => claim));
  }
  expect(causes).toMatchObject([[{ state: "absent" }], [{ state: "unsearchable" }]]);
});

it.each([
  ["leader", "no"],
  ["session", "yes"],
  ["monotonic", "no"],
  ["linearizable", "yes"],
  ["bounded", "perhaps"],
])("predicts whether a %s search waits: %s", async (policy, waits) => {
  const session = await openPausedSession(createInputs(policy), millis(2_150));
  expect(predictRead(await session.pull(), C1).waits).toBe(waits);
});

it("keeps the interval in a link, and drops it with a notice in leaderless mode", async () => {
  const inputs = createInputs();
  const content = await sessionToRunContent(await openPausedSession(inputs, seconds(5)));
  expect(await hashAfterReopening(roundTripDocument(content))).toBe(content.moment.hash);
  expect(convertRunToMode("leaderless", inputs, seconds(5), []).config.cluster.refreshInterval).toBeUndefined();
  expect(describeModeConversion("leaderless", "Main", inputs)).toContain("no refresh interval");
});
