/** Schedules the commands that end timed faults. The schedule is sorted by time and is part of the run's state. */
import type { ReplicaId } from "../../base/ids.ts";
import { after, type Micros } from "../../base/units.ts";
import type { ScheduledFault, World } from "./world.ts";

/** Schedules a command, usually the end of a fault, for when the time `lasts` has passed. */
export function scheduleCommand({ now, gameDay: { repairs } }: World, lasts: Micros, strike: ScheduledFault): void {
  const at = after(now, lasts);
  const place = repairs.findIndex((later) => later.at > at);
  repairs.splice(place < 0 ? repairs.length : place, 0, { ...strike, at });
}

/** Cancels the start that a rolling restart has scheduled for a replica. Returns true if there was one. */
export function cancelScheduledRestart({ gameDay: { repairs } }: World, replicaId: ReplicaId): boolean {
  const at = repairs.findIndex(
    ({ by, command }) => by === "order" && command.kind === "restart" && command.replicaId === replicaId,
  );
  if (at >= 0) repairs.splice(at, 1);
  return at >= 0;
}

/** Cancels the scheduled end of a replica's pause, which is over already. Otherwise it could end a later pause. */
export function cancelScheduledResume({ gameDay: { repairs } }: World, replicaId: ReplicaId): void {
  const at = repairs.findIndex(
    ({ by, command }) => by === "time" && command.kind === "resume" && command.replicaId === replicaId,
  );
  if (at >= 0) repairs.splice(at, 1);
}
