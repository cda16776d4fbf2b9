// While nothing happens the story stays as it is, however long one looks.
import { describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { after, millis, seconds } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inline.ts";
import type { Command } from "../../../src/model/protocol/commands.ts";
import { defaultRun, FIRST_SEED, type ReplicationMode } from "../../../src/model/protocol/config.ts";
import { frameApplier } from "../../../src/view/store/applyFrame.ts";
import { createViewStore } from "../../../src/view/store/viewStore.ts";
import { storyOf } from "../../../src/view/words/story.ts";
import { everyCase } from "../../support/cases.ts";
import { monitored } from "../../support/monitored.ts";
import { pictureOf } from "../../support/storyClaims.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const [r1, r2, c1, c2] = [replicaId(1), replicaId(2), clientId(1), clientId(2)];
const MODES: readonly ReplicationMode[] = ["asynchronous", "quorum", "synchronous", "leaderless"];

/** What was done, and then nothing more. */
const DONE: readonly (readonly [what: string, commands: readonly Command[]])[] = [
  ["nothing was done", []],
  ["the leader is down", [{ kind: "crash", replicaId: r1 }]],
  ["a server is down", [{ kind: "crash", replicaId: r2 }]],
  ["the leader is cut off with its shop", [{ kind: "partition", groups: [[r1, c1]] }]],
  ["the leader is cut off alone", [{ kind: "partition", groups: [[r1]] }]],
  ["a server is cut off with its shop", [{ kind: "partition", groups: [[r2, c2]] }]],
  ["a server is paused", [{ kind: "pause", replicaId: r2 }]],
  ["a server refuses copies", [{ kind: "refuseWrites", replicaId: r2 }]],
];

/** The stories that are told in 10 s, once all shops have found out what happened. */
function toldAfter(mode: ReplicationMode, commands: readonly Command[]): ReadonlySet<string> {
  const { cluster, workload, ...rest } = defaultRun(FIRST_SEED);
  const config = { ...rest, cluster: { ...cluster, mode }, workload: { ...workload, dataset: "colours" } } as const;
  const run = monitored(new InlineRun(config, tinyDataset));
  const store = createViewStore();
  const apply = frameApplier(store);
  run.runUntil(seconds(5));
  for (const command of commands) run.command(command);
  const told = new Set<string>();
  for (let at = seconds(12); at <= seconds(22); at = after(at, millis(100))) {
    run.runUntil(at);
    const frame = pictureOf(run);
    apply({ ...frame, frame, cut: undefined });
    const { sentence, reason, question, step, note } = storyOf(store.getState());
    told.add([sentence, reason, question, step?.label, note].join(" | "));
  }
  return told;
}

describe.each(DONE)("where %s", (what, commands) => {
  // Every commit tries each deed in one mode, by turns.
  const turn = DONE.findIndex(([name]) => name === what) % MODES.length;

  it.each(MODES.filter((_, at) => everyCase || at === turn))(
    "one story is told for as long as one looks: %s",
    (mode) => {
      expect([...toldAfter(mode, commands)]).toHaveLength(1);
    },
  );
});
