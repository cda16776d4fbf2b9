// A note that asks the user to wait for the next write disappears once that write is acknowledged.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, type ReplicaId } from "../../../../src/base/ids.ts";
import { randomIntBelow, rngStream, StreamKind } from "../../../../src/base/rng.ts";
import { addTime, type Micros, millis, seconds } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import type { ReplicationMode } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK, DEFAULT_WORKLOAD } from "../../../../src/model/protocol/config/defaults.ts";
import { selectStory } from "../../../../src/view/narration/selectStory.ts";
import { createFrameApplier } from "../../../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../../../src/view/store/viewStore.ts";
import { caseCount } from "../../../support/cases.ts";
import { ClusterOracle, parseReplicaIds } from "../../../support/clusterOracle.ts";
import { captureRunFrame } from "../../../support/narrationChecker.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";
import { withMonitor } from "../../../support/withMonitor.ts";

const WAITING = /^Wait until (r\d|the other side) (?:acknowledges the next|adds or updates an) (write|item)\.$/;

/**
 * Isolates the leader with its client at a latency of `oneWay`. Returns the notes shown, and the times when one
 * remained after a later write had been acknowledged.
 */
function waitsAfterCut(seed: number, mode: ReplicationMode, oneWay: Micros) {
  const rng = rngStream(seed, StreamKind.faults, 31);
  const run = withMonitor(
    new InlineRun(
      {
        seed,
        cluster: { ...DEFAULT_CLUSTER, mode, electionTimeout: { min: millis(300), max: millis(600) } },
        network: {
          ...DEFAULT_NETWORK,
          quality: { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: oneWay } },
        },
        workload: { ...DEFAULT_WORKLOAD, dataset: "colours", writesPerSecond: 1 },
      },
      tinyDataset,
    ),
  );
  const store = createViewStore();
  const apply = createFrameApplier(store);
  run.runUntil(addTime(seconds(4), millis(randomIntBelow(rng, 1_000))));
  const leader = assertDefined(new ClusterOracle(run).leaders[0], "a leader");
  run.command({ kind: "partition", groups: [[leader, clientId(leader)]] });
  let since: { readonly at: Micros; readonly note: string } | undefined;
  const shown = new Set<string>();
  const late: Micros[] = [];
  for (let at = run.state.now; at < seconds(14); at = addTime(at, millis(100))) {
    run.runUntil(at);
    const frame = captureRunFrame(run);
    apply({ ...frame, frame, branchPoint: undefined });
    const { note = "" } = selectStory(store.getState());
    const [, who, what] = WAITING.exec(note) ?? [];
    if (who === undefined) {
      since = undefined;
      continue;
    }
    shown.add(note);
    if (since?.note !== note) since = { at, note };
    const isByThem = (id: ReplicaId) => (who === "the other side" ? id !== leader : parseReplicaIds(who).includes(id));
    const from = since.at;
    const isSaved = store
      .getState()
      .eventFeed.some(
        ({ at: savedAt, fact }) =>
          fact.kind === "writeAcknowledged" &&
          (what === "write" || fact.operation.kind === "put") &&
          savedAt - fact.latency > from &&
          [...run.state.replicas].some(({ id, status }) => isByThem(id) && status.currentTerm === fact.version.term),
      );
    if (isSaved) late.push(at);
  }
  return { shown: [...shown], late };
}

describe("a note that asks the user to wait for the next write", () => {
  it.each<[ReplicationMode, number, RegExp]>([
    ["asynchronous", 12, /^Wait until r\d acknowledges/],
    ["asynchronous", 60, /^Wait until r\d acknowledges/],
    ["quorum", 12, /^Wait until the other side/],
    ["quorum", 60, /^Wait until the other side/],
  ])("disappears once it is acknowledged: %s, %i ms latency", (mode, oneWay, note) => {
    const runs = Array.from({ length: caseCount(10, 2) }, (_, at) => waitsAfterCut(at + 1, mode, millis(oneWay)));
    expect(runs.flatMap(({ late }) => late)).toEqual([]);
    expect(runs.some(({ shown }) => shown.some((one) => note.test(one)))).toBe(true);
  });
});
