// The story does not change while nothing happens.
import { describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { addTime, millis, seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import type { ReplicationMode } from "../../../src/model/protocol/config/config.ts";
import { defaultRun, FIRST_SEED } from "../../../src/model/protocol/config/defaults.ts";
import { selectStory } from "../../../src/view/narration/selectStory.ts";
import { createFrameApplier } from "../../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { isLongSuite } from "../../support/cases.ts";
import { captureRunFrame } from "../../support/narrationChecker.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import { withMonitor } from "../../support/withMonitor.ts";

const [r1, r2, c1, c2] = [replicaId(1), replicaId(2), clientId(1), clientId(2)];
const MODES: readonly ReplicationMode[] = ["asynchronous", "quorum", "synchronous", "leaderless"];

/** Commands that are issued once, after which the run is left alone. */
const SETUPS: readonly (readonly [what: string, commands: readonly Command[]])[] = [
  ["nothing was done", []],
  ["the leader is down", [{ kind: "crash", replicaId: r1 }]],
  ["a replica is down", [{ kind: "crash", replicaId: r2 }]],
  ["the leader is isolated with its client", [{ kind: "partition", groups: [[r1, c1]] }]],
  ["the leader is isolated alone", [{ kind: "partition", groups: [[r1]] }]],
  ["a replica is isolated with its client", [{ kind: "partition", groups: [[r2, c2]] }]],
  ["a replica is paused", [{ kind: "pause", replicaId: r2 }]],
  ["a replica refuses copies", [{ kind: "refuseWrites", replicaId: r2 }]],
];

/** The distinct stories over 10 s, starting once all clients have noticed the fault. */
function collectStories(mode: ReplicationMode, commands: readonly Command[]): ReadonlySet<string> {
  const { cluster, workload, ...rest } = defaultRun(FIRST_SEED);
  const config = { ...rest, cluster: { ...cluster, mode }, workload: { ...workload, dataset: "colours" } } as const;
  const run = withMonitor(new InlineRun(config, tinyDataset));
  const store = createViewStore();
  const apply = createFrameApplier(store);
  run.runUntil(seconds(5));
  for (const command of commands) run.command(command);
  const told = new Set<string>();
  for (let at = seconds(12); at <= seconds(22); at = addTime(at, millis(100))) {
    run.runUntil(at);
    const frame = captureRunFrame(run);
    apply({ ...frame, frame, branchPoint: undefined });
    const { headline, reason, question, button, note } = selectStory(store.getState());
    told.add([headline, reason, question, button?.label, note].join(" | "));
  }
  return told;
}

describe.each(SETUPS)("when %s", (what, commands) => {
  // `test:all` tests each setup in one mode, in rotation.
  const turn = SETUPS.findIndex(([name]) => name === what) % MODES.length;

  it.each(MODES.filter((_, at) => isLongSuite || at === turn))("the story stays the same: %s", (mode) => {
    expect([...collectStories(mode, commands)]).toHaveLength(1);
  });
});
