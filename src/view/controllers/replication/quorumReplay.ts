/** Replays a partition or crash with a different write quorum. The current run is saved as a branch. */
import { replicaIds } from "../../../base/ids.ts";
import { type Micros, maxTime, micros, seconds, ZERO } from "../../../base/units.ts";
import type { Command, TimedCommand } from "../../../model/protocol/commands.ts";
import { isImportedDataset } from "../../../model/protocol/dataset.ts";
import { hasEffect } from "../../../model/protocol/faults/faultTable.ts";
import type { WhatIfQuestion } from "../../../model/protocol/lessons/lessonScenes.ts";
import { longestLatency } from "../../../model/protocol/network/latency.ts";
import { defaultQuorumSize } from "../../../model/protocol/replication/quorumSizes.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import type { ModeSwitch } from "../../../model/protocol/writes/modeCounts.ts";
import type { LostWrite } from "../../../model/protocol/writes/writeList.ts";
import { REAL_RATE } from "../../layout/timeline/playbackSpeeds.ts";
import type { WhatIfChoice } from "../../store/lessons/whatIfState.ts";
import type { RunState } from "../../store/runState.ts";
import { intention } from "../intentions/intention.ts";
import type { WhatIfOffer } from "../lessons/whatIfPreviews.ts";
import { rewriteRun } from "../runLifecycle.ts";
import { getRateToRestore, REAL_TIME_NOTICE } from "../timeline/playback.ts";
import { captureModeResults } from "./replicationMode.ts";

/** True for a partition or crash that the user caused, rather than the script. */
function isUserFault({ command, script }: TimedCommand): boolean {
  return script !== true && hasEffect(command.kind === "aimed" ? command.verb : command, "stop", "disconnect");
}

function isMessageFault({ command }: TimedCommand): boolean {
  return command.kind === "message" || command.kind === "nextMessage";
}

/**
 * Sets the write quorum to `copies` at `since`, or else right after the last mode or quorum setting before the fault at
 * `at`. All other commands are unchanged.
 */
function withQuorumSince(inputs: RunInputs, since: Micros, at: Micros, copies: number): RunInputs {
  const { commands, config } = inputs;
  const isChoice = ({ command }: TimedCommand) => command.kind === "setMode" || command.kind === "setQuorum";
  const index = commands.findLastIndex((timed) => timed.at < since || (timed.at <= at && isChoice(timed)));
  const settings: readonly Command[] = [
    { kind: "setMode", mode: "quorum" },
    { kind: "setQuorum", writeQuorum: copies, readQuorum: config.cluster.readQuorum },
  ];
  const added = settings.map((command) => ({ at: maxTime(since, commands[index]?.at ?? ZERO), command }));
  return { ...inputs, commands: commands.toSpliced(index + 1, 0, ...added) };
}

/**
 * Sets the write quorum to `copies` for the user's fault at `at`. Of the user's later commands, it keeps only those for
 * messages, which belong to the fault. Returns undefined if there is no such fault.
 */
export function withQuorumAtFault(inputs: RunInputs, at: Micros, copies: number, since = at): RunInputs | undefined {
  const faultIndex = inputs.commands.findLastIndex((timed) => timed.at === at && isUserFault(timed));
  const commands = inputs.commands.filter(
    (timed, index) => index <= faultIndex || timed.script || isMessageFault(timed),
  );
  return faultIndex < 0 ? undefined : withQuorumSince({ ...inputs, commands }, since, at, copies);
}

/** A quorum from the fault at `at` on would come too late for the lost writes that were acknowledged before it. */
function findQuorumStart(lostWrites: readonly LostWrite[], at: Micros): Micros {
  const sendTimes = lostWrites
    .filter(({ lost }) => (lost?.at ?? at) >= at)
    .filter(({ ended, config }) => ended.at - longestLatency(config.network.quality.latency) <= at)
    .map(({ ended, config }) => ended.at - config.workload.clientTimeout);
  return micros(Math.max(ZERO, Math.min(at, ...sendTimes)));
}

/** Longer runs are too expensive to recompute for every quorum size. */
const MAX_WHAT_IF_DURATION = seconds(300);

/**
 * Creates a what-if control for the write quorum at the time of the fault, `cause`. Returns undefined if the run is
 * unsuitable.
 */
export function createQuorumWhatIf(facts: RunState, cause: Micros): WhatIfOffer | undefined {
  const { config, verdicts, virtualNow: now, membership, sharded } = facts;
  const start = verdicts.find(({ name }) => name === "AcknowledgedWritesKept")?.requiredAcks;
  // Quorum sizes are not comparable across membership changes.
  if (
    config === undefined ||
    start === undefined ||
    (membership ?? sharded) !== undefined ||
    now > MAX_WHAT_IF_DURATION
  )
    return undefined;
  // Each preview would need its own copy of the imported vectors.
  if (isImportedDataset(config.workload.dataset)) return undefined;
  const values = replicaIds(config.cluster.replicaCount).map((_, index) => index + 1);
  const question: WhatIfQuestion = {
    say: `What if it had waited for {copies} of ${values.length} replicas?`,
    numbers: [{ name: "copies", label: "Write quorum", unit: "", values, start }],
    after: "Writes lost: {lost}. Acknowledged: {saved}.",
    results: (["saved", "lost"] as const).map((of) => ({ name: of, measure: { of } })),
  };
  const inputsOf = (inputs: RunInputs, [valueIndex = 0]: WhatIfChoice) =>
    valueIndex + 1 === start ? inputs : withQuorumSince(inputs, ZERO, cause, valueIndex + 1);
  return { question, suggested: [defaultQuorumSize(values.length) - 1], from: ZERO, until: now, end: now, inputsOf };
}

/** Replays the partition or crash at time `at` with a write quorum of `copies`, and plays it in real time. */
export const replayFaultWithQuorum = intention(async (turn, at: Micros, copies: number) => {
  const { run, session, store } = turn;
  const since = findQuorumStart((await session.query("writeList", {})).lost, at);
  const { inputs: before } = await session.inputs();
  const inputs = withQuorumAtFault(before, at, copies, since);
  if (inputs === undefined) return turn.refuse("There is no partition or crash to replay.");
  const start = inputs.commands.find((timed) => !before.commands.includes(timed))?.at ?? at;
  const modeSwitch: ModeSwitch = { at: start, to: "quorum", earlier: captureModeResults(turn) };
  const keepsFaults = inputs.commands.some((timed) => timed.at >= at && !timed.script && isMessageFault(timed));
  const keptText = keepsFaults ? ", except those on messages" : "";
  const rate = getRateToRestore(turn);
  const describe = (branch: string): string =>
    `Your later actions, such as healing, are not repeated${keptText}. The earlier run is kept as “${branch}”.${rate === undefined ? "" : ` ${REAL_TIME_NOTICE}`}`;
  const name = `Replay with a quorum of ${copies}`;
  if (!(await rewriteRun(turn, () => ({ inputs, at, name, isReplay: true, rate, describe })))) return;
  store.getState().recordModeSwitch(modeSwitch);
  await run.setPlaybackRate(REAL_RATE);
  await run.play();
});
