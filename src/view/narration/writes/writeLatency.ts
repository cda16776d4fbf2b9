/** Compares the measured write latency before and after the last change to the run. */

import { type Micros, ZERO } from "../../../base/units.ts";
import type { WriteSample } from "../../../model/protocol/samples.ts";
import type { ClientSummary } from "../../store/runState.ts";
import type { StoryContext } from "../storyContext.ts";

/** Each value is the latency of an actual write, or undefined if there was none. */
export interface LatencyComparison {
  readonly now: Micros | undefined;
  readonly before: Micros | undefined;
}

/** The median is taken over this many writes. Later writes are ignored, so that the text stays stable. */
const SAMPLE_SIZE = 3;

function medianLatency(saves: readonly WriteSample[]): Micros | undefined {
  return saves.map(({ latency }) => latency).sort((a, b) => a - b)[Math.floor((saves.length - 1) / 2)];
}

/**
 * Compares these clients' first writes after the last command or election with their last writes before that command.
 */
export function compareWriteLatency(
  { state, history }: StoryContext,
  selectedClients: readonly ClientSummary[],
): LatencyComparison {
  const changedAt = history.executedCommands.at(-1)?.event.at ?? ZERO;
  const electedAt = history.events.findLast(({ fact }) => fact.kind === "becameLeader")?.at ?? ZERO;
  // After rewinding, the list of writes extends beyond the playhead.
  const lastEventAt = history.events.at(-1)?.at ?? ZERO;
  const writesBefore: WriteSample[] = [];
  const writesSince: WriteSample[] = [];
  for (const write of state.lanes.writes) {
    if (write.at > lastEventAt || writesSince.length === SAMPLE_SIZE) break;
    if (!selectedClients.some(({ clientId }) => clientId === write.client)) continue;
    if (write.at <= changedAt) writesBefore.push(write);
    else if (write.at - write.latency >= Math.max(changedAt, electedAt)) writesSince.push(write);
  }
  return { now: medianLatency(writesSince), before: medianLatency(writesBefore.slice(-SAMPLE_SIZE)) };
}
