/** A sharded or unsharded run with the story that the page would show, and the complete trace to judge it by. */
import { addTime, type Micros } from "../../src/base/units.ts";
import { validateUserCommand } from "../../src/model/cluster/commandTargets.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import type { Command } from "../../src/model/protocol/commands.ts";
import type { RunConfig } from "../../src/model/protocol/config/config.ts";
import type { ClusterEvent } from "../../src/model/protocol/events/events.ts";
import type { ShardsConfig } from "../../src/model/protocol/shards/shards.ts";
import type { ShardedRun } from "../../src/model/shards/shardedRun.ts";
import { type Story, selectStory } from "../../src/view/narration/selectStory.ts";
import { selectShardedStory } from "../../src/view/narration/shards/shardedStories.ts";
import { createFrameApplier } from "../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../src/view/store/viewStore.ts";
import { captureRunFrame } from "./narrationChecker.ts";
import { recordClusterEvents } from "./recordEvents.ts";
import { captureShardedFrame, createMonitoredShardedRun } from "./shardedClusters.ts";
import { tinyDataset } from "./tinyDataset.ts";
import { withMonitor } from "./withMonitor.ts";

export class NarratedRun {
  readonly run: InlineRun | ShardedRun;
  readonly store = createViewStore();
  readonly #apply = createFrameApplier(this.store);
  readonly #traces: readonly (readonly ClusterEvent[])[];

  constructor(config: RunConfig, shards?: ShardsConfig, dataset = tinyDataset) {
    this.run =
      shards === undefined
        ? withMonitor(new InlineRun(config, dataset))
        : createMonitoredShardedRun({ ...config, shards }, dataset);
    this.#traces = (this.run instanceof InlineRun ? [this.run] : this.run.shards).map(recordClusterEvents);
  }

  /** Ignores a command that does not apply at the moment. */
  give(command: Command): void {
    const { run } = this;
    const problem = run instanceof InlineRun ? validateUserCommand(run.state, command) : run.sharded.problemOf(command);
    if (problem === undefined) run.command(command);
  }

  storyAfter(span: Micros): Story {
    this.run.runUntil(addTime(this.run.at, span));
    return this.storyAtOnce();
  }

  /** Handles no event, not even one that is due now, as in a paused run. */
  storyAtOnce(): Story {
    const { run } = this;
    const frame = run instanceof InlineRun ? captureRunFrame(run) : captureShardedFrame(run);
    this.#apply({ ...frame, frame, branchPoint: undefined });
    return selectShardedStory(this.store.getState()) ?? selectStory(this.store.getState());
  }

  eventsSince(from: number): readonly ClusterEvent[] {
    return this.#traces.flat().filter(({ at }) => at >= from);
  }
}
