/** The past of a run up to the displayed instant: its events, the commands that changed it, and recent losses. */
import type { Address, ReplicaId } from "../../base/ids.ts";
import type { Command } from "../../model/protocol/commands.ts";
import type { ClusterEvent } from "../../model/protocol/events.ts";
import type { RunFacts } from "../store/runFacts.ts";

/** A command that was carried out. */
interface Done {
  readonly event: ClusterEvent;
  readonly command: Command;
  /** True when a person on this page gave the command. */
  readonly isOwn: boolean;
}

/** Events and commands up to the displayed instant. */
export interface StoryPast {
  readonly events: readonly ClusterEvent[];
  /** Commands that changed servers, the network or settings, the oldest first. */
  readonly done: readonly Done[];
}

/** Commands that only send requests, or set how many the shops send. They do not change the story. */
const ASKING: ReadonlySet<Command["kind"]> = new Set(["write", "search", "retry", "setRates"]);

/** Selects the events up to the displayed instant, and the commands among them that changed something. */
export function pastOf({ feed, travelled }: Pick<RunFacts, "feed" | "travelled">): StoryPast {
  const events = feed.filter(({ sequence }) => sequence <= travelled.fact);
  const done = events.flatMap((event): readonly Done[] => {
    const { fact } = event;
    if (fact.kind !== "commandDone" || ASKING.has(fact.command.kind)) return [];
    return [{ event, command: fact.command, isOwn: fact.by === undefined }];
  });
  return { events, done };
}

const CUTS: ReadonlySet<Command["kind"]> = new Set(["partition", "isolate", "cut"]);

/** True if the command cuts links of the network. */
export function isCut({ kind }: Command): boolean {
  return CUTS.has(kind);
}

const LEAVING: ReadonlySet<Command["kind"]> = new Set([...CUTS, "crash", "pause", "refuseWrites"]);

/** True if the command keeps a server from taking part. */
export function takesAway({ kind }: Command): boolean {
  return LEAVING.has(kind);
}

/** The sides of the last cut once no link is cut any more; undefined if only a single link was cut. */
export function healedCut({ done }: StoryPast, cuts: readonly unknown[]): readonly (readonly Address[])[] | undefined {
  const last = done.findLast(({ command }) => isCut(command))?.command;
  if (last === undefined || cuts.length > 0) return undefined;
  if (last.kind === "partition") return last.groups;
  return last.kind === "isolate" ? [[last.replicaId]] : undefined;
}

/** True when the run already had a command for which `isIt` returns true. */
export function wasDone({ done }: StoryPast, isIt: (command: Command) => boolean): boolean {
  return done.some(({ command }) => isIt(command));
}

/** Commands that bring servers back. They do not end the story of a loss, which often becomes visible only then. */
const MENDING: ReadonlySet<Command["kind"]> = new Set(["heal", "restart", "resume"]);

/** The event of the last loss; undefined if a command that is not in {@link MENDING} has followed. */
export function freshLoss({ events, done }: StoryPast): ClusterEvent | undefined {
  const loss = events.findLast(({ fact }) => fact.kind === "writeLost");
  const last = done.findLast(({ command }) => !MENDING.has(command.kind));
  return loss === undefined || (last !== undefined && last.event.sequence > loss.sequence) ? undefined : loss;
}

/** The event with which `leader` won its last election; undefined when the list of events no longer has it. */
export function election({ events }: StoryPast, leader: ReplicaId): ClusterEvent | undefined {
  return events.findLast(
    (event) => event.source === "replica" && event.replicaId === leader && event.fact.kind === "becameLeader",
  );
}
