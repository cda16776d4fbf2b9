/** Menu entries for a machine or a zone in a store of shards. Its faults affect every copy on it. */
import type { Command } from "../../../model/protocol/commands.ts";
import type { StoreFrame } from "../../../model/protocol/frame.ts";
import type { MachineId } from "../../../model/protocol/shards.ts";
import { RESTART_ALL } from "../../page/memberEntries.ts";
import { takeStep } from "../../page/steps.ts";
import { whyNotCompared } from "../../store/course.ts";
import type { Supposed } from "../../store/interfaceState.ts";
import { hasVote } from "../../store/roster.ts";
import { type MachineSummary, machinesIn, machinesOf, runningIn, storeSides } from "../../store/wholeStore.ts";
import type { AppServices } from "../appContext.ts";
import { givingCommands, type MenuEntry, type MenuGroup } from "../stage/menuEntry.ts";
import { clockEntries, diskEntries, pauseEntries, slowEntries } from "../stage/replicaEntries.ts";

/**
 * Returns a function that shows what a change of machines would do; undefined ends that. A lesson prevents this where
 * it would answer a question.
 */
export function supposing(supposed: Supposed | undefined): (services: AppServices) => void {
  return ({ store }) => {
    const held = whyNotCompared(store.getState());
    if (held === undefined) store.setState({ supposed });
    else store.getState().notify(held);
  };
}

/** True if a shard cannot save while these machines are down, even with all others there. */
function needsOneOf({ shards }: StoreFrame, turn: readonly MachineId[]): boolean {
  return shards.some(({ copies, strength: { voters, needed } }) => {
    const stopped = copies.filter((copy) => hasVote(copy) && turn.some((id) => id === copy.machine));
    return voters - stopped.length < needed;
  });
}

/** The warning for a restart in these turns, by default one for each machine; undefined if it goes on unnoticed. */
export function restartWarning(
  store: StoreFrame,
  turns = store.machines.map(({ id }): readonly MachineId[] => [id]),
): string | undefined {
  if (store.restarts !== undefined) return undefined;
  if (turns.some((turn) => needsOneOf(store, turn))) return "Some shards stop saving during their turn.";
  const cutOff = storeSides(store).slice(1).flat();
  const isAway = ({ id, isUp, isPaused }: MachineSummary) => !isUp || isPaused || cutOff.includes(id);
  const isRisky = machinesOf(store).some((one) => one.shards.length > 0 && isAway(one));
  return isRisky ? "A machine is away. The restart may have to wait for it." : undefined;
}

interface Possible {
  /** True when some link of the network is cut. */
  readonly isHealable: boolean;
  /** True when the other machines have room for the copies of this one. */
  readonly canLeave: boolean;
  /** The warning for a restart of all machines, if there is one. */
  readonly warning: string | undefined;
}

/** The menu entries for one machine, in groups. */
export function entriesOfMachine(
  { id, isUp, isPaused, shards }: MachineSummary,
  { isHealable, canLeave, warning }: Possible,
): readonly MenuGroup[] {
  const giving = (entry: string, name: string, kind: "crash" | "restart" | "resume" | "isolate"): MenuEntry => {
    return { id: entry, name, perform: givingCommands([{ kind, replicaId: id }]) };
  };
  const pausing: MenuEntry = isPaused
    ? giving("resume", "Resume", "resume")
    : { id: "pause", name: "Pause, as garbage collection does…", choices: pauseEntries(id) };
  // A damaged record belongs to a single copy, so the entry for it is in the menu of the shard.
  const disk = diskEntries(id).filter((entry) => entry.id !== "corrupt");
  const leaving: MenuEntry = {
    id: "leaves",
    name: "What if it leaves?",
    perform: supposing({ what: "leaves", machine: id }),
  };
  return [
    [
      isUp ? giving("kill", "Kill", "crash") : giving("restart", "Restart", "restart"),
      giving("isolate", "Cut off from all others", "isolate"),
    ],
    [
      ...(isUp ? [pausing] : []),
      { id: "slow", name: "Slow down…", choices: slowEntries(id) },
      { id: "disk", name: "Disk…", choices: disk },
      { id: "clock", name: "Clock…", choices: clockEntries(id) },
      {
        id: "restartAll",
        name: "Restart all, one after another",
        note: warning,
        perform: givingCommands([RESTART_ALL]),
      },
    ],
    ...((isUp || shards.length === 0) && canLeave ? [[leaving]] : []),
    ...(isHealable
      ? [[{ id: "heal", name: "Heal the network", key: "H", perform: givingCommands([{ kind: "heal" }]) }]]
      : []),
  ];
}

/** The menu entries for all machines of a zone. One undo takes an entry back. */
export function entriesOfZone(store: StoreFrame, zone: string): readonly MenuGroup[] {
  const entry = (id: string, name: string, [first, ...more]: readonly Command[]): readonly MenuEntry[] =>
    first === undefined
      ? []
      : [{ id, name, perform: (services) => takeStep(services, { kind: "give", commands: [first, ...more] }) }];
  const all = machinesIn(store, zone).map(({ id }) => id);
  const up = runningIn(store, zone);
  const kills = up.map((replicaId) => ({ kind: "crash", replicaId }) as const);
  const restarts = all.filter((id) => !up.includes(id)).map((replicaId) => ({ kind: "restart", replicaId }) as const);
  const zones = (store.config.zones ?? []).map(({ name }) => machinesIn(store, name).map(({ id }) => id));
  const groups = [
    [
      ...entry("kill", "Kill its machines", kills),
      ...entry("restart", "Restart its machines", restarts),
      ...entry("isolate", "Cut off from all others", [{ kind: "partition", groups: [all] }]),
      ...entry("restartAll", "Restart all, zone by zone", [{ ...RESTART_ALL, byZone: true }]).map((one) => ({
        ...one,
        note: restartWarning(store, zones),
      })),
    ],
    up.length === 0 ? [] : [{ id: "dark", name: "What if it goes dark?", perform: supposing({ what: "dark", zone }) }],
    entry("heal", "Heal the network", store.cuts.length === 0 ? [] : [{ kind: "heal" }]),
  ];
  return groups.filter(({ length }) => length > 0);
}
