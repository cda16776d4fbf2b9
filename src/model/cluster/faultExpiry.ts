/** Schedules the commands that end timed faults. The schedule is sorted by time and is part of the run's state. */
import type { ReplicaId } from "../../base/ids.ts";
import { addTime, type Micros } from "../../base/units.ts";
import type { ScheduledFault, World } from "./world.ts";

/** Schedules a command, usually the end of a fault, for when `duration` has passed. */
export function scheduleCommand(
  { now, gameDay: { repairs } }: World,
  duration: Micros,
  scheduledFault: ScheduledFault,
): void {
  const at = addTime(now, duration);
  const index = repairs.findIndex((repair) => repair.at > at);
  repairs.splice(index < 0 ? repairs.length : index, 0, { ...scheduledFault, at });
}

/** Cancels the start that a rolling restart has scheduled for a replica. Returns true if there was one. */
export function cancelScheduledRestart({ gameDay: { repairs } }: World, replicaId: ReplicaId): boolean {
  const index = repairs.findIndex(
    ({ by, command }) => by === "order" && command.kind === "restart" && command.replicaId === replicaId,
  );
  if (index >= 0) repairs.splice(index, 1);
  return index >= 0;
}

/** Cancels the scheduled end of a replica's pause, which is over already. Otherwise it could end a later pause. */
export function cancelScheduledResume({ gameDay: { repairs } }: World, replicaId: ReplicaId): void {
  const index = repairs.findIndex(
    ({ by, command }) => by === "time" && command.kind === "resume" && command.replicaId === replicaId,
  );
  if (index >= 0) repairs.splice(index, 1);
}
