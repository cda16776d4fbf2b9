/**
 * Faults that a later command ends, each by its own number. A fault ends on the replica that it hit, and ends alone:
 * while several of one kind overlap on a replica, the one that began last is in force.
 */
import { hasCut, type Network } from "../network/network.ts";
import type { AimedCommand, Command, ReplicaCommand } from "../protocol/commands.ts";
import { type CommandNow, problem } from "./problems.ts";
import type { LastingFault } from "./world.ts";

/** The part of a run, or of a store of shards, that has faults. */
interface Faulty {
  readonly network: Network;
  lasting: readonly LastingFault[];
}

/** The faults that last on a replica, each with the commands that end it whatever its number. */
const ENDED_BY: Readonly<Partial<Record<ReplicaCommand["kind"], readonly ReplicaCommand["kind"][]>>> = {
  crash: ["restart", "wipe"],
  pause: ["resume", "crash", "wipe"],
  refuseWrites: ["acceptWrites"],
  slow: [],
  clock: [],
  disk: [],
  distance: [],
};

/** True if `one` is a fault of the same kind on the same replica as `fault`. */
function isLike({ fault: one }: LastingFault, fault: ReplicaCommand): boolean {
  return one.kind === fault.kind && one.replicaId === fault.replicaId;
}

/** Records a command that was carried out. Without a number it replaces all faults of its kind on the replica. */
export function noteFault(state: Pick<Faulty, "lasting">, fault: ReplicaCommand, number: number | undefined): void {
  const isOver = (one: LastingFault) =>
    one.fault.replicaId === fault.replicaId && (ENDED_BY[one.fault.kind]?.includes(fault.kind) ?? false);
  const others = state.lasting.filter((one) => !isOver(one) && !(number === undefined && isLike(one, fault)));
  state.lasting = fault.kind in ENDED_BY ? [...others, { fault, number }] : others;
}

/** Records a fault that the replica had already, and now has for longer, such as a crash of a replica that is down. */
export function noteRefused(state: Pick<Faulty, "lasting">, fault: ReplicaCommand, number: number | undefined): void {
  const has = state.lasting.some((one) => isLike(one, fault));
  if (has && number !== undefined) state.lasting = [...state.lasting, { fault, number }];
}

const OVER: CommandNow = { problem: problem("ends", "The fault that this would end is over, or never began.") };

/** Finds the command that ends the fault or cut `number` now. `asked` ends such a fault on any replica. */
export function findEnd(state: Faulty, number: number, asked: Command | AimedCommand): CommandNow {
  if (asked.kind === "heal" || asked.kind === "restore") {
    return hasCut(state.network, number) ? { command: asked } : OVER;
  }
  const place = state.lasting.findIndex((one) => one.number === number);
  const ended = state.lasting[place];
  if (ended === undefined || !(asked.kind === "aimed" || "replicaId" in asked)) return OVER;
  state.lasting = state.lasting.toSpliced(place, 1);
  const { replicaId, kind } = ended.fault;
  const left = state.lasting.findLastIndex((one) => isLike(one, ended.fault));
  const other = state.lasting[left];
  if (other === undefined) return { command: { ...(asked.kind === "aimed" ? asked.verb : asked), replicaId } };
  const hasValues = kind === "slow" || kind === "clock" || kind === "disk" || kind === "distance";
  if (hasValues && left < place) return { command: other.fault };
  return { problem: problem("ends", "Another fault of this kind lasts longer there.") };
}
