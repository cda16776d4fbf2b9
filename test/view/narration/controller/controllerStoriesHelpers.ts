import { assertDefined } from "../../../../src/base/assert.ts";
import { type Address, replicaId } from "../../../../src/base/ids.ts";
import { micros, millis, seconds, timeBetween, ZERO } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import type { Command } from "../../../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../../../src/model/protocol/config/config.ts";
import { DEFAULT_CLUSTER, DEFAULT_WORKLOAD, defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { type ControllerConfig, DEFAULT_CONTROLLER } from "../../../../src/model/protocol/controller/controller.ts";
import { findReelectionTime } from "../../../../src/model/protocol/controller/controllerMembers.ts";
import type { Story, StoryButton } from "../../../../src/view/narration/selectStory.ts";
import { findSkipTarget } from "../../../../src/view/store/controller/countdowns.ts";
import { findFutureProblems, findPresentProblems } from "../../../support/controllerClaims.ts";
import { NarratedRun } from "../../../support/narratedRun.ts";

export type Options = Partial<ControllerConfig>;

export const [r1, r2] = [replicaId(1), replicaId(2)];

export const LIKE_OPENSEARCH: Options = {
  pingInterval: seconds(1),
  failoverAfter: seconds(33),
  maxLag: seconds(940),
  detectsDisconnect: true,
};

export const LIKE_PATRONI: Options = {
  pingInterval: seconds(10),
  failoverAfter: seconds(30),
  lease: seconds(20),
  maxLag: seconds(65),
  maxFailoverLag: 150,
  detectsDisconnect: true,
};

export const separate = (...group: Address[]): Command => ({ kind: "partition", groups: [group] });

/** Ignores the button, whose label counts down. */
const saysSame = (a: Story, b: Story | undefined): boolean =>
  a.headline === b?.headline && a.reason === b.reason && a.question === b.question && a.note === b.note;

export function start(options: Options, cluster: Partial<ClusterConfig> = {}, seed = 1) {
  const controller = { ...DEFAULT_CONTROLLER, ...options };
  const narrated = new NarratedRun({
    ...defaultRun(seed),
    cluster: {
      ...DEFAULT_CLUSTER,
      replicaCount: 2,
      mode: "synchronous",
      writeQuorum: 2,
      readQuorum: 1,
      ...cluster,
      controller,
    },
    workload: { ...DEFAULT_WORKLOAD, writesPerSecond: 10 },
  });
  const { run } = narrated;
  if (!(run instanceof InlineRun)) throw new Error("expected a cluster without shards");
  narrated.storyAfter(seconds(1));
  const give = (command: Command, span = seconds(2)): Story => {
    narrated.give(command);
    return narrated.storyAfter(span);
  };
  const press = (button: StoryButton | undefined, span = seconds(2)): Story => {
    const { action } = assertDefined(button, "a button");
    if (action.kind === "skip")
      return narrated.storyAfter(timeBetween(run.at, findSkipTarget(run.state.config, action.countdown)));
    if (action.kind === "sendCommands")
      for (const command of action.commands) if (command.kind !== "nextMessage") narrated.give(command);
    return narrated.storyAfter(span);
  };
  /** Samples the story densely at first, and until every timeout but a very long `maxLag` has ended. */
  const watch = (): readonly string[] => {
    const end = run.at + 1.5 * controller.failoverAfter + findReelectionTime(controller) + seconds(6);
    const samples: { story: Story; at: typeof run.at }[] = [];
    const problems: string[] = [];
    for (
      let gap = 0;
      run.at < end;
      gap = Math.min(Math.round(1.15 * gap) + millis(4), controller.failoverAfter / 4, seconds(2))
    ) {
      const story = narrated.storyAfter(micros(gap));
      samples.push({ story, at: run.at });
      problems.push(...findPresentProblems(story, run.state));
    }
    const events = narrated.eventsSince(0);
    for (const [index, { story, at }] of samples.entries()) {
      if (saysSame(story, samples[index - 1]?.story)) continue;
      const changed = samples.findIndex((later) => later.at > at && !saysSame(story, later.story));
      problems.push(
        ...findFutureProblems({ story, at, shownUntil: samples[changed - 1]?.at ?? run.at }, events, run.state),
      );
    }
    return [...new Set(problems)];
  };
  return { run, store: narrated.store, give, press, watch, story: () => narrated.storyAfter(ZERO) };
}
