/** Stories about a rolling restart of a sharded cluster's machines. */

import { formatDuration } from "../../../base/formatTime.ts";
import type { ShardedClusterFrame } from "../../../model/protocol/frame.ts";
import { machineName, ROLLING_RESTART_TIMEOUT } from "../../../model/protocol/shards/shards.ts";
import { formatList } from "../../store/format.ts";
import type { MachineSummary } from "../../store/shards/shardedSelectors.ts";
import { createCommandButton } from "../storyButtons.ts";
import { formatWriteCount, hasOrHave, spellNumber } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import { describeLateLosses, describeWriteOutages } from "../writes/writeOutcomeText.ts";
import { describeUnavailableMachines, joinReasonsIfShort } from "./machineStatusText.ts";
import { isCatchUpPartitioned, type ShardedStoryContext } from "./shardAvailability.ts";
import { createShowShardButton, pickBestRecoveryButton, REAL_TIME_BUTTON } from "./shardedStoryButtons.ts";

type Restarts = NonNullable<ShardedClusterFrame["restarts"]>;

/** Offers to stop after the current batch of machines, unless it is the last. */
function offerCancel({ pendingMachines }: Restarts, label: string): Pick<Story, "secondaryButton"> {
  return pendingMachines.length === 0 ? {} : { secondaryButton: createCommandButton(label, { kind: "cancelOrder" }) };
}

/** True while the next batch waits for the previous batch to catch up. */
function isCatchingUp({ pendingMachines, batch, phase }: Restarts): boolean {
  return phase === "catchesUp" && pendingMachines.length > 0 && batch.length > 0;
}

/** True while the restart waits because any further batch would make a shard unavailable. */
function isProtectingQuorum({ pendingMachines, phase }: Restarts): boolean {
  return phase === "spares" && pendingMachines.length > 0;
}

function describeRestartProgress(restarts: Restarts): string {
  const { pendingMachines, batch } = restarts;
  const subject = batch.length > 3 ? `${spellNumber(batch.length)} machines` : formatList(batch.map(machineName));
  if (isProtectingQuorum(restarts)) return "The restart is waiting, because continuing would stop a shard.";
  if (batch.length === 0)
    return pendingMachines.length === 0 ? "The restart was cancelled." : "The restart is beginning.";
  if (isCatchingUp(restarts)) return `The restart waits until ${subject} ${hasOrHave(batch)} caught up.`;
  return `The restart ${pendingMachines.length === 0 ? "ends with" : "has reached"} ${subject}.`;
}

/** The story during a rolling restart while every shard still accepts writes. */
export function narrateShardedRestart(context: ShardedStoryContext, restarts: Restarts): Story {
  const { sharded, deadMachines, pausedMachines, machines, state } = context;
  const isInBatch = ({ id }: Pick<MachineSummary, "id">) => restarts.batch.includes(id);
  const awaitedContext = {
    deadMachines: deadMachines.filter(isInBatch),
    pausedMachines: pausedMachines.filter(isInBatch),
    sharded: isCatchUpPartitioned(context, restarts.batch) ? sharded : { ...sharded, disconnectedLinks: [] },
  };
  const catchingUp = isCatchingUp(restarts) ? pickBestRecoveryButton({ ...context, ...awaitedContext }) : undefined;
  const remedy = isProtectingQuorum(restarts) ? pickBestRecoveryButton(context) : catchingUp;
  const unavailableText = describeUnavailableMachines(context);
  const baseStory = {
    headline: remedy === undefined ? "A rolling restart is in progress." : "The rolling restart has stalled.",
    reason: joinReasonsIfShort(unavailableText === "" ? "" : `${unavailableText}.`, describeRestartProgress(restarts)),
    ...offerCancel(restarts, "Cancel restart"),
  };
  if (remedy !== undefined) {
    const note = `The restart is abandoned after waiting ${formatDuration(ROLLING_RESTART_TIMEOUT)}.`;
    return { ...baseStory, explainedFailures: "someFailures", question: "How can it continue?", button: remedy, note };
  }
  if ((state.playbackRate ?? 1) < 1)
    return { ...baseStory, question: "Do all shards stay available?", button: REAL_TIME_BUTTON };
  return {
    ...baseStory,
    question: "What is happening inside a shard?",
    button: createShowShardButton(machines.find(isInBatch)?.shards[0] ?? 0),
  };
}

/** Summarises what the last rolling restart cost the clients, until the next command. */
export function narrateRestartOutcome({ sharded }: ShardedStoryContext): Story | undefined {
  const { lastRestart, commands, requests, shards } = sharded;
  if (lastRestart === undefined || commands.some(({ at }) => at >= lastRestart.to)) return undefined;
  const { from, to, isComplete, failed, lost } = lastRestart;
  const lossText = lost === 0 ? "Nothing was lost." : `${formatWriteCount(lost)} ${lost === 1 ? "was" : "were"} lost.`;
  const lateLossText = lost === 0 ? undefined : describeLateLosses(lastRestart);
  const longestOutage = Math.max(
    0,
    shards.findIndex(({ counters }) => counters.acknowledgedWritesLost > 0),
  );
  return {
    headline: `The rolling restart ${isComplete ? "is complete" : "ended early"}. ${lossText}`,
    reason: `${describeWriteOutages(requests, from, to)} Since the restart began, ${failed === 0 ? "no write" : formatWriteCount(failed)} ${failed > 1 ? "were" : "was"} unsuccessful.`,
    question: "What is happening inside a shard?",
    button: createShowShardButton(longestOutage),
    ...(lateLossText && { note: `Of the losses, ${lateLossText}` }),
  };
}

/** Adds a progress note and a cancel button to `story` if a rolling restart is in progress. */
export function withRestartProgress(story: Story, restarts: Restarts | undefined): Story {
  if (restarts === undefined) return story;
  const note = joinReasonsIfShort(story.note ?? "", describeRestartProgress(restarts));
  return { ...story, note, ...offerCancel(restarts, "Cancel restart") };
}
