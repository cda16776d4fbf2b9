/**
 * Resolves a command's symbolic target: the current leader, a random replica, or the next message to arrive. The result
 * depends only on the run's state, so a replay finds the same target.
 */
import { assert, assertDefined } from "../../base/assert.ts";
import { nameOf, type ReplicaId } from "../../base/ids.ts";
import { randomIntBelow } from "../../base/rng.ts";
import {
  type Command,
  type CommandProblem,
  LAST_LABEL,
  type ReplicaSelectorCommand,
  type SelectorCommand,
  type SkippedScriptStep,
  type TargetSelector,
  type TimedCommand,
  type UserCommand,
} from "../protocol/commands.ts";
import type { UntargetedCommand } from "../protocol/faults/faultTable.ts";
import { getClusterTypeHooks } from "./clusterTypes.ts";
import { comesBefore } from "./state.ts";
import { validateCommand } from "./validateCommand.ts";
import type { ResolvedCommand } from "./valueChecks.ts";
import { type InFlightMessage, liveLeader, type QueuedInput, type World } from "./world.ts";

/** The command for the replica or message that `command` finds at this instant, or the reason why it finds nothing. */
export function resolveTarget(state: World, command: Exclude<SelectorCommand, SkippedScriptStep>): ResolvedCommand {
  return command.kind === "aimed" ? findReplica(state, command) : findMessage(state, command);
}

/** The reason why the user's command is impossible at this instant; undefined if it is possible. Changes nothing. */
export function validateUserCommand(state: World, requested: UserCommand): CommandProblem | undefined {
  if (requested.kind !== "nextMessage") return validateCommand(state, requested);
  const resolved = findMessage(state, requested);
  return "problem" in resolved ? resolved.problem : validateCommand(state, resolved.command);
}

/** Gives out the labels that no command in a list has yet, the smallest first. */
export class LabelAllocator {
  readonly #usedNumbers: ReadonlySet<number>;
  #last = 0;

  constructor(commands: readonly TimedCommand[]) {
    this.#usedNumbers = new Set(commands.flatMap(({ command }) => (command.kind === "aimed" ? [command.label] : [])));
  }

  /** The next free label; undefined if all labels are taken. */
  allocate(): number | undefined {
    do this.#last += 1;
    while (this.#usedNumbers.has(this.#last));
    return this.#last <= LAST_LABEL ? this.#last : undefined;
  }
}

/** The label of the last command that targeted "the leader" and resolved to `replicaId` in this run. */
function findLeaderLabel({ commands, selectors }: World, replicaId: ReplicaId): number | undefined {
  for (let position = commands.length - 1; position >= 0; position -= 1) {
    const command = commands[position]?.command;
    if (command?.kind !== "aimed" || command.aim !== "leader" || command.was === undefined) continue;
    // The field `was` is not enough here, since these inputs may come from another run.
    if (selectors.targetByLabel.get(command.label) === replicaId) return command.label;
  }
  return undefined;
}

/**
 * Converts a user's command to its recorded form, just before it takes effect. A command to the current leader targets
 * "the leader". A command to a replica that was targeted as leader earlier targets "the same" replica. Other runs with
 * these inputs thus apply it to their own leader. The labels of the later commands in `upcomingCommands` are reserved.
 */
export function toRecordedCommand(
  state: World,
  command: UserCommand,
  upcomingCommands: readonly TimedCommand[] = [],
): Command | SelectorCommand {
  if (!("replicaId" in command)) return command;
  const { replicaId, ...action } = command;
  const selector = selectReplica(state, "leader", 0) === replicaId ? "leader" : "same";
  const label =
    selector === "leader"
      ? new LabelAllocator([...state.commands, ...upcomingCommands]).allocate()
      : findLeaderLabel(state, replicaId);
  if (label === undefined) return command;
  assert(
    selectReplica(state, selector, label) === replicaId,
    `the ${selector} of ${label} is not ${nameOf(replicaId)}`,
  );
  return { kind: "aimed", aim: selector, label, verb: action, was: replicaId };
}

function findReplica(state: World, command: ReplicaSelectorCommand): ResolvedCommand {
  const { aim, label, verb, was } = command;
  const { resolveLeaderTarget } = getClusterTypeHooks(state.config.cluster);
  const id = aim === "leader" ? resolveLeaderTarget(state, was) : selectReplica(state, aim, label, verb);
  if (id === undefined) {
    state.selectors.targetByLabel.delete(label);
    return { problem: { field: "replicaId", message: NO_TARGET_MESSAGES[aim] } };
  }
  state.selectors.targetByLabel.set(label, id);
  return { command: { ...verb, replicaId: id } };
}

const NO_TARGET_MESSAGES: Readonly<Record<TargetSelector, string>> = {
  leader: "There is no leader at the moment.",
  random: "This action does not apply to any replica at the moment.",
  same: "The earlier action with this label found no replica.",
};

function selectReplica(
  state: World,
  selector: TargetSelector,
  label: number,
  action?: UntargetedCommand,
): ReplicaId | undefined {
  switch (selector) {
    case "leader":
      return liveLeader(state)?.id;
    case "random": {
      if (action === undefined) return undefined;
      const validTargets = state.replicas.filter(
        ({ id }) => validateCommand(state, { ...action, replicaId: id }) === undefined,
      );
      if (validTargets.length === 0) return undefined;
      return assertDefined(validTargets[randomIntBelow(state.selectors.rng, validTargets.length)], "a replica to draw")
        .id;
    }
    case "same":
      return state.selectors.targetByLabel.get(label);
  }
}

function findMessage(state: World, command: Extract<SelectorCommand, { kind: "nextMessage" }>): ResolvedCommand {
  const { from, to, of, action } = command;
  const matches = (queued: QueuedInput): queued is InFlightMessage =>
    queued.kind === "message" &&
    queued.from === from &&
    queued.to === to &&
    (of === undefined || queued.message.kind === of);
  let next: InFlightMessage | undefined;
  for (const queued of state.queue.unordered()) {
    if (matches(queued) && (next === undefined || comesBefore(queued, next))) next = queued;
  }
  if (next !== undefined) return { command: { kind: "message", flight: next.id, action } };
  const subject = of === undefined ? "No message" : `No ${of}`;
  return { problem: { field: "flight", message: `${subject} is in flight from ${nameOf(from)} to ${nameOf(to)}.` } };
}
