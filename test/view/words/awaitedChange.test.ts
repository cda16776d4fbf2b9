// A note that asks people to wait for the next change: once that is saved, the story goes on.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { clientId, type ReplicaId } from "../../../src/base/ids.ts";
import { nextBelow, rngStream, Stream } from "../../../src/base/rng.ts";
import { after, type Micros, millis, seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inline.ts";
import {
  DEFAULT_CLUSTER,
  DEFAULT_NETWORK,
  DEFAULT_WORKLOAD,
  type ReplicationMode,
} from "../../../src/model/protocol/config.ts";
import { frameApplier } from "../../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { storyOf } from "../../../src/view/words/story.ts";
import { cases } from "../../support/cases.ts";
import { ClusterTruth, idsIn } from "../../support/clusterTruth.ts";
import { monitored } from "../../support/monitored.ts";
import { pictureOf } from "../../support/storyClaims.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const WAITING = /^Wait until (r\d|the others) ha(?:s|ve) saved the next (change|product)\.$/;

/**
 * Cuts a leader off with its shop, where messages take `oneWay`. Returns how often the note came, and the instants at which
 * it still stood though a change that was sent since had been saved.
 */
function waitsAfterCut(seed: number, mode: ReplicationMode, oneWay: Micros) {
  const rng = rngStream(seed, Stream.faults, 31);
  const run = monitored(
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
  const apply = frameApplier(store);
  run.runUntil(after(seconds(4), millis(nextBelow(rng, 1_000))));
  const leader = present(new ClusterTruth(run).leaders[0], "a leader");
  run.command({ kind: "partition", groups: [[leader, clientId(leader)]] });
  let since: { readonly at: Micros; readonly note: string } | undefined;
  const shown = new Set<string>();
  const late: Micros[] = [];
  for (let at = run.state.now; at < seconds(14); at = after(at, millis(100))) {
    run.runUntil(at);
    const frame = pictureOf(run);
    apply({ ...frame, frame, cut: undefined });
    const { note = "" } = storyOf(store.getState());
    const [, who, what] = WAITING.exec(note) ?? [];
    if (who === undefined) {
      since = undefined;
      continue;
    }
    shown.add(note);
    if (since?.note !== note) since = { at, note };
    const isByThem = (id: ReplicaId) => (who === "the others" ? id !== leader : idsIn(who).includes(id));
    const from = since.at;
    const isSaved = store
      .getState()
      .feed.some(
        ({ at: savedAt, fact }) =>
          fact.kind === "writeAcknowledged" &&
          (what === "change" || fact.operation.kind === "put") &&
          savedAt - fact.latency > from &&
          [...run.state.members].some(({ id, status }) => isByThem(id) && status.currentTerm === fact.version.term),
      );
    if (isSaved) late.push(at);
  }
  return { shown: [...shown], late };
}

describe("a note that asks to wait for the next change", () => {
  it.each<[ReplicationMode, number, RegExp]>([
    ["asynchronous", 12, /^Wait until r\d has/],
    ["asynchronous", 60, /^Wait until r\d has/],
    ["quorum", 12, /^Wait until the others/],
    ["quorum", 60, /^Wait until the others/],
  ])("goes once that is saved: %s, %i ms away", (mode, oneWay, note) => {
    const runs = Array.from({ length: cases(10, 2) }, (_, at) => waitsAfterCut(at + 1, mode, millis(oneWay)));
    expect(runs.flatMap(({ late }) => late)).toEqual([]);
    expect(runs.some(({ shown }) => shown.some((one) => note.test(one)))).toBe(true);
  });
});
