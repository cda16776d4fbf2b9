/** A narrated run that takes its commands from the stage's real menus. */

import { assertDefined } from "../../src/base/assert.ts";
import { majorityOf, type ReplicaId, replicaId } from "../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../src/base/units.ts";
import { validateUserCommand } from "../../src/model/cluster/commandTargets.ts";
import { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import type { Problem } from "../../src/model/cluster/valueChecks.ts";
import type { UserCommand } from "../../src/model/protocol/commands.ts";
import { hasLeader } from "../../src/model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, RunConfig, WorkloadConfig } from "../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import type { DatasetContent } from "../../src/model/protocol/dataset.ts";
import type { CommandOutcome } from "../../src/model/protocol/session.ts";
import type { ShardsConfig } from "../../src/model/protocol/shards/shards.ts";
import { IntentionQueue } from "../../src/view/controllers/intentions/intentionQueue.ts";
import type { AppServices } from "../../src/view/controllers/services.ts";
import type { Story } from "../../src/view/narration/storyTypes.ts";
import { FrameSource } from "../../src/view/store/frameSource.ts";
import type { ReplicaSummary } from "../../src/view/store/runState.ts";
import type { MenuEntry } from "../../src/view/ui/views/cluster/stage/menuEntry.ts";
import { buildReplicaMenu } from "../../src/view/ui/views/cluster/stage/replicaMenu.ts";
import { ClusterOracle, DiskHistory, QuorumHistory } from "./clusterOracle.ts";
import { FakeSession } from "./fakeSession.ts";
import { inlineServices } from "./inlineServices.ts";
import { NarratedRun } from "./narratedRun.ts";
import { captureRunFrame, findFalseSentences, type NarrationClaim } from "./narrationChecker.ts";

/** Five replicas with majority quorums by default. If there is a leader, it is r1. */
export function buildMenuConfig(
  cluster: Partial<ClusterConfig>,
  workload: Partial<WorkloadConfig> = {},
  seed = 1,
): RunConfig {
  const run = defaultRun(seed);
  const merged = { ...run.cluster, replicaCount: 5, ...cluster };
  const quorum = majorityOf(merged.replicaCount);
  const initialLeader = hasLeader(merged) ? replicaId(1) : undefined;
  return {
    ...run,
    cluster: { ...merged, writeQuorum: quorum, readQuorum: quorum, initialLeader },
    workload: { ...run.workload, dataset: "colours", ...workload },
  };
}

/** Like a playing page, a command for the next message waits for one. */
const MESSAGE_WAIT = seconds(2);

export class MenuRun extends NarratedRun {
  readonly rejections: NonNullable<Problem>[] = [];
  readonly session = new FakeSession({ answer: (command) => this.#send(command) });
  readonly services: AppServices = {
    ...inlineServices,
    session: this.session,
    // The narrated run fills the store itself.
    intentions: new IntentionQueue(this.session, this.store, { refresh: async () => undefined }),
    store: this.store,
    frames: new FrameSource(),
    openComparison: () => {
      throw new Error("Nothing is compared here.");
    },
  };

  constructor(config: RunConfig, shards?: ShardsConfig, dataset?: DatasetContent) {
    super(config, shards, dataset);
    this.storyAfter(seconds(1));
  }

  get #unsharded(): InlineRun {
    return assertDefined(this.run instanceof InlineRun ? this.run : undefined, "a run without shards");
  }

  #send(command: UserCommand): CommandOutcome {
    const run = this.#unsharded;
    const deadline = run.at + MESSAGE_WAIT;
    while (validateUserCommand(run.state, command)?.field === "flight" && run.at < deadline) run.runFor(millis(5));
    const problem = validateUserCommand(run.state, command);
    if (problem !== undefined) {
      this.rejections.push(problem);
      return { isAccepted: false, problem };
    }
    run.command(command);
    return { isAccepted: true, at: run.at };
  }

  /** Ignores the sentences that none of `claims` covers. */
  findFalseClaims(claims: readonly NarrationClaim[], story: Story): readonly string[] {
    const past = {
      holders: new DiskHistory(),
      needs: new QuorumHistory(),
      told: [],
      saved: [],
      events: this.eventsSince(0),
    };
    return findFalseSentences([...claims, [/^/, () => true]], new ClusterOracle(this.#unsharded, past), story);
  }

  replica(id: ReplicaId): ReplicaSummary {
    return assertDefined(
      this.store.getState().replicas.find((one) => one.replicaId === id),
      "the replica",
    );
  }

  menuOf(id: ReplicaId): readonly MenuEntry[] {
    // A frame takes the run's new events, so the store has to get them first.
    this.storyAfter(ZERO);
    const frame = this.run instanceof InlineRun ? captureRunFrame(this.run) : undefined;
    return buildReplicaMenu(id, this.store.getState(), frame).flat();
  }

  /** Chooses a top-level entry of a replica's menu. */
  async choose(id: ReplicaId, name: string): Promise<void> {
    await assertDefined(this.menuOf(id).find((entry) => entry.name === name)?.perform, name)(this.services);
  }
}
