/**
 * Commands to replicas, rewritten for other runs. Older inputs and files may name a replica only by its id. If that
 * replica led at that instant, the command becomes a command for "the leader", and a later command to that replica
 * becomes a command for "the same" replica: both hit the leader of the other run.
 */
import type { ReplicaId } from "../../base/ids.ts";
import { LabelAllocator } from "../cluster/commandTargets.ts";
import type { ClusterView } from "../cluster/observer.ts";
import { liveLeader } from "../cluster/world.ts";
import type { TimedCommand } from "../protocol/commands.ts";

/** A command of one run in the form in which another run takes it. */
export interface RewrittenCommand {
  readonly timedCommand: TimedCommand;
  /** The replica that the command hit in its first run; undefined for a command that names its replica. */
  readonly originalTarget: ReplicaId | undefined;
}

export class CommandRetargeter {
  /** Label of the last command that hit each replica while that replica led. */
  readonly #labels = new Map<ReplicaId, number>();
  readonly #labelAllocator: LabelAllocator;

  constructor(commands: readonly TimedCommand[]) {
    this.#labelAllocator = new LabelAllocator(commands);
  }

  /** Retargets `timedCommand` for use in other runs. Call this just before the run applies the returned command. */
  retarget(state: ClusterView, timedCommand: TimedCommand): TimedCommand {
    const { command } = timedCommand;
    if (!("replicaId" in command)) return timedCommand;
    const { replicaId, ...action } = command;
    const isLeader = liveLeader(state)?.id === replicaId;
    const label = isLeader ? this.#labelAllocator.allocate() : this.#labels.get(replicaId);
    if (label === undefined) return timedCommand;
    this.#labels.set(replicaId, label);
    return { ...timedCommand, command: { kind: "aimed", aim: isLeader ? "leader" : "same", label, verb: action } };
  }
}

/** The replica that a command for "the leader" or "the same" replica has just hit; undefined for other commands. */
export function replicaHitBy(state: ClusterView, command: TimedCommand["command"]): ReplicaId | undefined {
  return command.kind === "aimed" ? state.selectors.targetByLabel.get(command.label) : undefined;
}
