// Plays a scenario file as the page does, one frame at a time, and keeps the complete trace to judge the frames by.
import { assertDefined } from "../../src/base/assert.ts";
import { addTime, type Micros, ZERO } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import { createRun, replay } from "../../src/model/history/replay.ts";
import { addObserver } from "../../src/model/observers/combineObservers.ts";
import type { ClusterEvent } from "../../src/model/protocol/events/events.ts";
import type { Frame } from "../../src/model/protocol/frame.ts";
import { ShardedRun } from "../../src/model/shards/shardedRun.ts";
import { compileRun } from "./compileInputs.ts";
import { captureRunFrame } from "./narrationChecker.ts";
import { captureShardedFrame } from "./shardedClusters.ts";

export class WatchedScenario {
  readonly run;
  /** The events of the cluster, or of its first shard, which is the one that the frames describe. */
  readonly events: ClusterEvent[] = [];
  readonly #scenario;
  readonly #dataset;

  /** `file` has the options of a scenario file. */
  constructor(file: object) {
    this.#scenario = compileRun(file);
    this.#dataset = datasetByName(this.#scenario.config.workload.dataset);
    this.run = createRun(this.#scenario, this.#dataset);
    addObserver(this.cluster.state, { fact: (event) => void this.events.push(event) });
  }

  get cluster() {
    return assertDefined(this.run.clusters[0], "the first shard");
  }

  *playFrames(interval: Micros): Generator<Frame> {
    const { run } = this;
    const { config, commands, until } = this.#scenario;
    for (let at = addTime(ZERO, interval); at <= until; at = addTime(at, interval)) {
      replay({ config, commands }, this.#dataset, at, run);
      if (run instanceof InlineRun) yield captureRunFrame(run);
      else if (run instanceof ShardedRun) yield captureShardedFrame(run);
    }
  }
}
