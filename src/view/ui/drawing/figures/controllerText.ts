/** The text of the controller's box and of its countdowns. */

import { isReplica, type ReplicaId } from "../../../../base/ids.ts";
import { type Micros, micros, seconds, toMillis } from "../../../../base/units.ts";
import type { ControllerFrame, Countdown } from "../../../../model/protocol/controller/controller.ts";
import { conditionOf } from "../../../../model/protocol/controller/controllerMembers.ts";
import { countUnitedMembers } from "../../../../model/protocol/controller/controllerPrediction.ts";
import type { ControllerBox } from "../../../layout/controller/controllerPlacement.ts";
import { clampBetween } from "../../../layout/geometry.ts";
import { displayName } from "../../../names/shownNames.ts";
import { CONDITION_LABELS, describeMembers } from "../../../store/controller/controllerStatusText.ts";
import { formatNames } from "../../../store/format.ts";

/** Lists up to three replicas by name. In a longer list, three or more consecutive ones become a range: "r1–r4, r7". */
export function formatReplicaRanges(replicas: readonly ReplicaId[]): string {
  const runs: string[][] = [];
  for (const id of replicas.toSorted((a, b) => a - b)) {
    if (replicas.length <= 3 || !replicas.some((other) => other === id - 1)) runs.push([]);
    runs.at(-1)?.push(displayName(id));
  }
  return runs.flatMap((run) => (run.length < 3 ? run : `${run[0]}–${run.at(-1)}`)).join(", ") || "none";
}

/** The lines of the box from top to bottom. */
export const CONTROLLER_LINES = ["name", "alias", "leader", "inSync", "down"] as const;

/** A database's own name for its controller. */
export interface ControllerAlias {
  readonly database: string;
  readonly name: string;
}

/** Why a controller with members does not work, in a few words; undefined if it does, or was stopped as a whole. */
export function describeVacancy(
  controller: Pick<ControllerFrame, "status" | "group">,
  now: Micros,
): string | undefined {
  const { group } = controller;
  if (group?.election) return `election: ${(Math.max(0, group.election.endsAt - now) / seconds(1)).toFixed(1)} s left`;
  if (group === undefined || conditionOf(controller) !== "noMajority") return undefined;
  return `no majority: ${countUnitedMembers(group)} of ${group.members.length}`;
}

/** True if every member of the controller runs on a data machine. */
export function isColocated({ group }: Pick<ControllerFrame, "group">): boolean {
  return group?.members.every(({ address }) => isReplica(address)) === true;
}

/** A line that does not apply or fit is empty. */
export function buildControllerLines(
  controller: ControllerFrame,
  alias: ControllerAlias | undefined,
  { rowCount, isLarge }: Pick<ControllerBox, "rowCount" | "isLarge">,
  now: Micros,
): Readonly<Record<(typeof CONTROLLER_LINES)[number], string>> {
  const { status, assignment, down } = controller;
  const condition = conditionOf(controller);
  if (rowCount === 1)
    return {
      name: condition === "up" ? "controller" : CONDITION_LABELS[condition],
      alias: "",
      leader: "",
      inSync: "",
      down: "",
    };
  const hasSpareRow = down.length === 0 || rowCount === CONTROLLER_LINES.length;
  const name = status === "up" ? "controller" : `controller ${status}`;
  const noLeaderText = describeVacancy(controller, now);
  const locationNote = isColocated(controller) ? "not a machine" : "";
  return {
    name: hasSpareRow ? name : (noLeaderText ?? name),
    alias: hasSpareRow
      ? (noLeaderText ?? (alias ? `${isLarge ? `${alias.database}: ` : ""}${alias.name}` : locationNote))
      : "",
    leader: `leader ${displayName(assignment.leader)}, term ${assignment.term}`,
    inSync: `in sync: ${formatReplicaRanges(assignment.inSync)}`,
    down: down.length === 0 ? "" : `${isLarge ? "declared " : ""}down: ${formatReplicaRanges(down)}`,
  };
}

/** The controller's accessible name. */
export function describeController(controller: ControllerFrame, alias?: ControllerAlias, isSharded = false): string {
  const { assignment, down, group } = controller;
  return [
    alias === undefined ? "controller" : `controller (${alias.database}: ${alias.name})`,
    CONDITION_LABELS[conditionOf(controller)],
    ...(group === undefined ? [] : [describeMembers(group, isSharded)]),
    `appointed ${displayName(assignment.leader)} in term ${assignment.term}`,
    `in sync: ${formatNames(assignment.inSync) || "none"}`,
    ...(down.length === 0 ? [] : [`declared down: ${formatNames(down)}`]),
  ].join(", ");
}

interface CountdownText {
  /** Such as "r2 silent for". */
  readonly subject: string;
  /** Such as "12 of 33 s". */
  readonly time: string;
  /** How much of the bar is filled, from 0 to 1. A silence or lag grows, and a leader's remaining time shrinks. */
  readonly fraction: number;
}

/** `otherCount` counts the later timeouts of the same kind that share this countdown's bar. */
export function describeCountdown(
  { kind, replicaId, since, endsAt }: Countdown,
  now: Micros,
  otherCount = 0,
): CountdownText {
  const totalMs = toMillis(micros(endsAt - since));
  const elapsedMs = clampBetween(0, toMillis(micros(now - since)), totalMs);
  const [unit, unitMs, stepMs] = totalMs < 1_000 ? ["ms", 1, 1] : ["s", 1_000, totalMs < 10_000 ? 100 : 1_000];
  const totalSteps = Math.round(totalMs / stepMs);
  const elapsedSteps =
    elapsedMs === totalMs ? totalSteps : clampBetween(0, Math.round(elapsedMs / stepMs), totalSteps - 1);
  const format = (steps: number) => ((steps * stepMs) / unitMs).toFixed(stepMs === unitMs ? 0 : 1);
  const fraction = totalMs > 0 ? elapsedMs / totalMs : 1;
  const subject = otherCount === 0 ? displayName(replicaId) : `${displayName(replicaId)} +${otherCount}`;
  const progress = { time: `${format(elapsedSteps)} of ${format(totalSteps)} ${unit}`, fraction };
  const remaining = { time: `in ${format(totalSteps - elapsedSteps)} ${unit}`, fraction: 1 - fraction };
  switch (kind) {
    case "silence":
      return { subject: `${subject} silent for`, ...progress };
    case "lag":
      return { subject: `${subject} stalled for`, ...progress };
    case "lease":
      return { subject: `${subject}’s lease ends`, ...remaining };
    case "demotion":
      return { subject: `${subject} steps down`, ...remaining };
  }
}
