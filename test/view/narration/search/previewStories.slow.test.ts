// Checks the preview's stories against the cluster's actual state under random faults.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientIds, clientSlotOf, nameOf, type ReplicaId, replicaIds } from "../../../../src/base/ids.ts";
import { nextChance, type RngState, randomIntBelow, rngStream, StreamKind } from "../../../../src/base/rng.ts";
import { addTime, millis, seconds } from "../../../../src/base/units.ts";
import { queryReplica } from "../../../../src/host/replicaRunner.ts";
import { compareSearch, type SearchableRun } from "../../../../src/host/searchComparison.ts";
import { readTarget } from "../../../../src/model/client/state.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import { kindOfCluster } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_WORKLOAD } from "../../../../src/model/protocol/config/defaults.ts";
import { compareVersions } from "../../../../src/model/protocol/item.ts";
import type { JudgedNeighbour, SearchComparison } from "../../../../src/model/protocol/search/searchComparison.ts";
import { narratePreview, type PreviewContext } from "../../../../src/view/narration/search/previewStories.ts";
import { createStoryContext } from "../../../../src/view/narration/storyContext.ts";
import { createFrameApplier } from "../../../../src/view/store/applyFrame.ts";
import { predictRead } from "../../../../src/view/store/search/readPrediction.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { derivePreview } from "../../../../src/view/ui/shared/hooks/useSearchPreview.ts";
import { ClusterOracle, parseFirstReplicaId } from "../../../support/clusterOracle.ts";
import {
  captureRunFrame,
  findButtonProblem,
  findFalseSentences,
  findStyleProblems,
  type NarrationClaim,
  toSentenceTemplate,
} from "../../../support/narrationChecker.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

const K = 4;

function randomFault(rng: RngState): Command {
  const id = assertDefined(replicaIds(3)[randomIntBelow(rng, 3)], "a replica");
  const near = [...replicaIds(3), ...clientIds(3)].filter(() => nextChance(rng, 0.5));
  const choices: readonly Command[] = [
    { kind: "crash", replicaId: id },
    { kind: "restart", replicaId: id },
    { kind: "restart", replicaId: id },
    { kind: "pause", replicaId: id, lasts: millis(900) },
    { kind: "isolate", replicaId: id },
    { kind: "partition", groups: [near] },
    { kind: "heal" },
    { kind: "heal" },
  ];
  return assertDefined(choices[randomIntBelow(rng, choices.length)], "a trouble");
}

/** Whether a replica that `id` cannot reach accepts writes, or could after an election. */
function isSavedBeyond(truth: ClusterOracle, id: ReplicaId): boolean {
  const beyond = truth.members.filter((one) => !truth.linked(id, one.id) && truth.isAwake(one.id));
  return beyond.some((one) => truth.unled || (truth.isLeading(one.id) && truth.saves(one.id)) || truth.canWin(one.id));
}

/** The sentences that may describe a replica's answer, each with a check of its truth. */
function claimsAbout(
  { trueNearest, answers, latestItems }: SearchComparison,
  { replicaId: server, clientId: shop }: Pick<PreviewContext, "replicaId" | "clientId">,
): readonly NarrationClaim[] {
  const own = answers.find(({ replicaId }) => replicaId === server);
  const held = (id: string) => own?.neighbours.find((found) => found.id === id);
  const order = (item: JudgedNeighbour) => compareVersions(held(item.id)?.version ?? item.version, item.version);
  const isSame = trueNearest.every((item) => held(item.id) !== undefined && order(item) === 0);
  const isNew = ({ id, version }: JudgedNeighbour) => {
    const known = latestItems.find((one) => one.id === id);
    return known === undefined || compareVersions(version, known.version) > 0;
  };
  /** Writes that are not acknowledged yet are no fault, whether they changed an item or pushed one out. */
  const isAhead = own?.unconfirmed !== undefined || trueNearest.some((item) => order(item) > 0);
  const isRight = isSame || isAhead || own?.neighbours.some(isNew) === true;
  const reached = (t: ClusterOracle, id: ReplicaId) => {
    const [leader] = t.leaders;
    const sources = t.unled ? t.members.filter((one) => one.alive && one.id !== id).map((one) => one.id) : [leader];
    return sources.some((source) => source !== undefined && (source === id || t.linked(source, id)));
  };
  const asked = ({ run }: ClusterOracle) =>
    readTarget(assertDefined(run.state.clients[clientSlotOf(shop)], "a client"), run.state.now);
  const lacks = (words: string | undefined) => Number(words) === own?.lag?.entries;
  return [
    [
      /^(r\d) is missing (\d+) writes?$/,
      (t, [, who = "", count]) => lacks(count) && !reached(t, parseFirstReplicaId(who)),
    ],
    [
      /^(r\d) awaits (\d+) writes?$/,
      (t, [, who = "", count]) => Number(count) === own?.lag?.queued && reached(t, parseFirstReplicaId(who)),
    ],
    [/^(r\d) has (\d+) writes? to apply$/, (_, [, , count]) => lacks(count) && own?.lag?.queued === 0],
    [/^(r\d) lacks (\d+) writes?$/, (t, [, , count]) => t.unled && lacks(count)],
    [
      /^Paused (r\d) lacks (\d+) writes?$/,
      (t, [, who = "", count]) => t.isPaused(parseFirstReplicaId(who)) && lacks(count),
    ],
    [/^(r\d) is missing a write$/, () => own?.lag === undefined],
    [/^(r\d)’s results are correct$/, (t) => t.unled || isRight],
    [/^Every item in them is up to date$/, (t) => t.unled || isRight],
    [/^An acknowledged write (?:was lost|is at risk)$/, (t) => t.lost > 0],
    [/^The client (?:sees stale|(will keep seeing) wrong) results$/, (t) => t.unled || !isSame],
    [/^They include an unacknowledged write$/, (t) => t.unled || isRight],
    [/^Its missing writes do not affect them$/, (t) => server !== undefined && !reached(t, server) && isRight],
    [/^No answer for client c\d$/, () => server === undefined || own?.alive === false],
    [/^(r\d) is down$/, (t, [, who = ""]) => !t.isAlive(parseFirstReplicaId(who))],
    [/^(r\d) is paused$/, (t, [, who = ""]) => t.isPaused(parseFirstReplicaId(who))],
    [/^After a timeout, the client tries another replica$/, () => true],
    [/^(r\d) is unreachable$/, (t, [, who = ""]) => !t.linked(shop, parseFirstReplicaId(who))],
    [
      /^The replicas it asks cannot answer right now$/,
      (t) => t.unled || !t.linked(shop, asked(t)) || !t.canVote(asked(t)),
    ],
    [/^What (if r\d is isolated|has changed since then)$|^Which guarantees still hold$/, () => true],
    [/^What happens when the partition heals$/, (t) => t.hasCut],
    [
      /^(r\d)’s tab has the correct results$/,
      (t, [, who = ""]) => {
        const id = parseFirstReplicaId(who);
        const other = answers.find(({ replicaId }) => replicaId === id);
        const isCurrent = (item: JudgedNeighbour) =>
          other?.unconfirmed?.includes(item.id) ||
          other?.neighbours.some((found) => found.id === item.id && compareVersions(found.version, item.version) >= 0);
        return t.isAlive(id) && trueNearest.every(isCurrent);
      },
    ],
    [/^Choose a tab to see that replica’s own data$/, () => true],
    [/^What will r\d miss$/, () => true],
    [/^Wait until the other side adds or updates an item$/, (t) => server !== undefined && isSavedBeyond(t, server)],
  ];
}

/** Returns one run's false sentences and the situations that it covered. */
async function read(seed: number, mode: "asynchronous" | "quorum" | "leaderless") {
  const rng = rngStream(seed, StreamKind.faults, 34);
  const workload = { ...DEFAULT_WORKLOAD, dataset: "colours", writesPerSecond: 12 } as const;
  const config = { seed, network: DEFAULT_NETWORK, workload, cluster: { ...DEFAULT_CLUSTER, mode } };
  const run = withMonitor(new InlineRun(config, tinyDataset));
  const stores: SearchableRun = {
    isExact: true,
    query: async (id, name, ...about) =>
      queryReplica(assertDefined(run.replicas.get(id), "a running replica"), name, ...about),
  };
  const store = createViewStore();
  const apply = createFrameApplier(store);
  const wrong: string[] = [];
  const met = new Set<string>();
  for (let at = seconds(1); at <= seconds(12); at = addTime(at, millis(230))) {
    run.runUntil(at);
    if (nextChance(rng, 0.2)) run.command(randomFault(rng));
    const frame = captureRunFrame(run);
    apply({ ...frame, frame, branchPoint: undefined });
    const state = store.getState();
    const angle = randomIntBelow(rng, 628) / 100;
    const comparison = await compareSearch(run.state, stores, Float32Array.of(Math.cos(angle), Math.sin(angle)), K);
    const truth = new ClusterOracle(run);
    for (const shop of clientIds(3)) {
      const facts = {
        config: frame.config,
        replicas: state.replicas,
        disconnectedLinks: state.disconnectedLinks,
        prediction: predictRead(frame, shop),
      };
      const watching = derivePreview({ clientId: shop }, comparison, facts);
      const story = narratePreview(createStoryContext(state, frame.config), watching);
      met.add(toSentenceTemplate(story.headline));
      const faults = [
        // A preview button needs no question, because the headline motivates it.
        ...findStyleProblems(story).filter((fault) => !/^no question for/.test(fault)),
        ...findFalseSentences(claimsAbout(comparison, watching), truth, story),
        ...(story.button === undefined ? [] : [findButtonProblem(story.button, truth, state) ?? []].flat()),
      ];
      for (const fault of faults) wrong.push(`${nameOf(shop)} at ${at}: ${fault}`);
    }
  }
  expect(kindOfCluster(config.cluster) === "leaderless").toBe(mode === "leaderless");
  return { wrong, met };
}

it("every preview story is true under random faults", async () => {
  const met = new Set<string>();
  for (const [seed, mode] of [
    [1, "asynchronous"],
    [2, "quorum"],
    [3, "quorum"],
    [4, "leaderless"],
    [5, "asynchronous"],
    [6, "quorum"],
  ] as const) {
    const found = await read(seed, mode);
    expect(found.wrong.slice(0, 5), `seed ${seed}, ${mode}`).toEqual([]);
    for (const situation of found.met) met.add(situation);
  }
  const situations = [/^r# is missing # write/, /^r# awaits # write/, /results are correct/, /^No answer for/];
  expect(situations.filter((situation) => ![...met].some((one) => situation.test(one)))).toEqual([]);
});
