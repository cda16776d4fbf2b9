/** Replays a partition or crash with a different write quorum. The current run is saved as a branch. */
import { replicaIds } from "../../../base/ids.ts";
import { type Micros, seconds, ZERO } from "../../../base/units.ts";
import type { Command, TimedCommand } from "../../../model/protocol/commands.ts";
import { isImportedDataset } from "../../../model/protocol/dataset.ts";
import { hasEffect } from "../../../model/protocol/faults/faultTable.ts";
import type { WhatIfQuestion } from "../../../model/protocol/lessons/lessonScenes.ts";
import { defaultQuorumSize } from "../../../model/protocol/replication/quorumSizes.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import type { ModeSwitch } from "../../../model/protocol/writes/modeCounts.ts";
import type { WhatIfChoice } from "../../store/lessons/whatIfState.ts";
import type { RunState } from "../../store/runState.ts";
import type { WhatIfOffer } from "../lessons/whatIfPreviews.ts";
import { rewriteRun } from "../runLifecycle.ts";
import type { AppServices } from "../services.ts";
import { getRateToRestore, playInRealTime, REAL_TIME_NOTICE } from "../timeline/realTimePlayback.ts";
import { captureModeResults } from "./replicationMode.ts";

/** True for a partition or crash that the user caused, rather than the script. */
function isUserFault({ command, script }: TimedCommand): boolean {
  return script !== true && hasEffect(command.kind === "aimed" ? command.verb : command, "stop", "disconnect");
}

function buildQuorumCommands(copies: number, { cluster }: RunInputs["config"]): readonly Command[] {
  return [
    { kind: "setMode", mode: "quorum" },
    { kind: "setQuorum", writeQuorum: copies, readQuorum: cluster.readQuorum },
  ];
}

/**
 * Sets the write quorum to `copies` just before the user's fault at `at`. Returns undefined if there is no such fault.
 */
export function withQuorumAtFault(inputs: RunInputs, at: Micros, copies: number): RunInputs | undefined {
  const { commands, config } = inputs;
  const index = commands.findLastIndex((timed) => timed.at === at && isUserFault(timed));
  const cause = commands[index];
  if (cause === undefined) return undefined;
  const settings = buildQuorumCommands(copies, config);
  return {
    ...inputs,
    commands: [
      ...commands.slice(0, index),
      ...settings.map((command) => ({ at, command })),
      cause,
      ...commands.slice(index + 1).filter(({ script }) => script === true),
    ],
  };
}

/**
 * Overrides the last mode or quorum setting before `at` with a write quorum of `copies`. All other commands are
 * unchanged.
 */
function withRetroactiveQuorum(inputs: RunInputs, at: Micros, copies: number): RunInputs {
  const { commands, config } = inputs;
  const isChoice = ({ command }: TimedCommand) => command.kind === "setMode" || command.kind === "setQuorum";
  const index = commands.findLastIndex((timed) => timed.at <= at && isChoice(timed));
  const settings = buildQuorumCommands(copies, config).map((command) => ({ at: commands[index]?.at ?? ZERO, command }));
  return { ...inputs, commands: commands.toSpliced(index + 1, 0, ...settings) };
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
    valueIndex + 1 === start ? inputs : withRetroactiveQuorum(inputs, cause, valueIndex + 1);
  return { question, suggested: [defaultQuorumSize(values.length) - 1], from: ZERO, until: now, end: now, inputsOf };
}

/** Replays the partition or crash at time `at` with a write quorum of `copies`. */
export async function replayFaultWithQuorum(services: AppServices, at: Micros, copies: number): Promise<void> {
  await rewriteRun(services, (before, now) => {
    const inputs = withQuorumAtFault(before, at, copies);
    if (inputs === undefined) return "There is no partition or crash to replay.";
    const modeSwitch: ModeSwitch = { at, to: "quorum", earlier: captureModeResults(services, now) };
    const rate = getRateToRestore(services);
    return {
      inputs,
      at,
      name: `Replay with a quorum of ${copies}`,
      isReplay: true,
      rate,
      describe: (branch) =>
        `Your later actions, such as healing, are not repeated. The earlier run is kept as “${branch}”.${rate === undefined ? "" : ` ${REAL_TIME_NOTICE}`}`,
      onOpened: async () => {
        services.store.getState().recordModeSwitch(modeSwitch);
        await playInRealTime(services);
      },
    };
  });
}
