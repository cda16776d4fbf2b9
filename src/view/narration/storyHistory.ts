/** Queries the run's history up to the playhead: events, commands and recent losses. */
import type { ReplicaId } from "../../base/ids.ts";
import type { Command } from "../../model/protocol/commands.ts";
import type { ClusterEvent } from "../../model/protocol/events/events.ts";
import { hasEffect, isFaultKind } from "../../model/protocol/faults/faultTable.ts";
import { FAULT_DISPLAY } from "../store/faults/faultDisplay.ts";
import type { RunState } from "../store/runState.ts";

export interface ExecutedCommand {
  readonly event: ClusterEvent;
  readonly command: Command;
  readonly isByUser: boolean;
}

/** Events and commands up to the playhead. */
export interface StoryHistory {
  readonly events: readonly ClusterEvent[];
  /** Commands that changed replicas, the network or settings, oldest first. */
  readonly executedCommands: readonly ExecutedCommand[];
}

/** Commands that only generate client traffic or copy data. They do not affect the story. */
const WORKLOAD_COMMANDS: ReadonlySet<Command["kind"]> = new Set([
  "write",
  "read",
  "search",
  "retry",
  "setRates",
  "backup",
]);

/** Selects the events up to the playhead, and the commands among them that changed the cluster. */
export function selectStoryHistory({ eventFeed, extent }: Pick<RunState, "eventFeed" | "extent">): StoryHistory {
  const events = eventFeed.filter(({ sequence }) => sequence <= extent.lastSequence);
  const executedCommands = events.flatMap((event): readonly ExecutedCommand[] => {
    const { fact } = event;
    if (fact.kind !== "commandDone" || WORKLOAD_COMMANDS.has(fact.command.kind)) return [];
    return [{ event, command: fact.command, isByUser: fact.by === undefined }];
  });
  return { events, executedCommands };
}

export function isPartitionCommand(command: Command): boolean {
  return hasEffect(command, "disconnect");
}

/** True if the command stops a replica from participating. */
export function disablesReplica(command: Command): boolean {
  return hasEffect(command, "stop", "stall", "disconnect");
}

export function hasExecuted({ executedCommands }: StoryHistory, matches: (command: Command) => boolean): boolean {
  return executedCommands.some(({ command }) => matches(command));
}

/** Returns the last lost write, unless a command without `revealsLoss` has followed it. */
export function findRecentLoss({ events, executedCommands }: StoryHistory): ClusterEvent | undefined {
  const lossEvent = events.findLast(({ fact }) => fact.kind === "writeLost");
  const last = executedCommands.findLast(
    ({ command: { kind } }) => !(isFaultKind(kind) && FAULT_DISPLAY[kind].revealsLoss),
  );
  return lossEvent === undefined || (last !== undefined && last.event.sequence > lossEvent.sequence)
    ? undefined
    : lossEvent;
}

/** The event with which `leader` won its last election; undefined when the list of events no longer has it. */
export function findElectionWin({ events }: StoryHistory, leader: ReplicaId): ClusterEvent | undefined {
  return events.findLast(
    (event) => event.source === "replica" && event.replicaId === leader && event.fact.kind === "becameLeader",
  );
}
