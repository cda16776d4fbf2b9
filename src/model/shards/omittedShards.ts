/** Decides which shards a search silently leaves out, because its client has reached no replica for `omitAfter`. */
import { type ClientId, clientIds, clientSlotOf } from "../../base/ids.ts";
import { type Micros, minTime, NEVER, timeBetween } from "../../base/units.ts";
import { isDisconnected } from "../network/network.ts";
import type { MachineId } from "../protocol/shards/shards.ts";
import { isPaused, type MachinesState, machineOf } from "./machines.ts";

/** A time in which a client reaches no running replica of a shard. A timed pause ends it without any command. */
interface Absence {
  readonly since: Micros;
  readonly until: Micros;
}

export interface OmissionState extends MachinesState {
  /** By the client's slot, and then by shard. Absent without `omitAfter`. */
  absences?: readonly (readonly (Absence | undefined)[])[];
}

const NO_SHARDS: readonly never[] = [];

function findReturnTime(state: MachinesState, client: ClientId, id: MachineId | undefined): Micros {
  const { network, now } = state;
  const machine = id && machineOf(state, id);
  if (!machine?.isUp || isDisconnected(network, client, machine.id) || isDisconnected(network, machine.id, client))
    return NEVER;
  return isPaused(machine, now) ? machine.pausedUntil : now;
}

/** Call this after every change to the machines, their links or the placement. */
export function reviewAbsences(state: OmissionState): void {
  const { config, table, now, absences } = state;
  if (config.shards.omitAfter === undefined) return;
  state.absences = clientIds(config.workload.clients).map((client, slot) =>
    table.map((machines, shard) => {
      const until = machines.map((id) => findReturnTime(state, client, id)).reduce(minTime, NEVER);
      const previousAbsence = absences?.[slot]?.[shard];
      return until > now
        ? { since: previousAbsence && previousAbsence.until >= now ? previousAbsence.since : now, until }
        : undefined;
    }),
  );
}

/** The `shards` that a search at `at` leaves out. If no shard would remain, the search asks them all and fails. */
export function listOmittedShards(
  { config, absences, table }: OmissionState,
  client: ClientId,
  at: Micros,
  shards?: readonly number[],
): readonly number[] {
  const clientAbsences = absences?.[clientSlotOf(client)];
  const { omitAfter } = config.shards;
  if (clientAbsences === undefined || omitAfter === undefined) return NO_SHARDS;
  const requestedShards = shards ?? [...table.keys()];
  const omittedShards = requestedShards.filter((shard) => {
    const absence = clientAbsences[shard];
    return absence !== undefined && at < absence.until && timeBetween(absence.since, at) >= omitAfter;
  });
  return omittedShards.length < requestedShards.length ? omittedShards : NO_SHARDS;
}

/** For each shard, the clients whose searches leave it out now. Empty without `omitAfter`. */
export function listOmittingClients(state: OmissionState): readonly (readonly ClientId[])[] {
  if (state.absences === undefined) return NO_SHARDS;
  const clients = clientIds(state.config.workload.clients);
  const omittedByClient = clients.map((client) => new Set(listOmittedShards(state, client, state.now)));
  return state.table.map((_, shard) => clients.filter((_client, slot) => omittedByClient[slot]?.has(shard)));
}
