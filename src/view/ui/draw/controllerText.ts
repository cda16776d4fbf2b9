/** The text of the controller's box and of its countdowns. */
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { type Micros, micros, toMillis } from "../../../base/units.ts";
import type { ControllerFrame, Countdown } from "../../../model/protocol/controller.ts";
import { clampBetween } from "../../layout/geometry.ts";
import type { ControllerBox } from "../../layout/stageInput.ts";
import { formatNames } from "../../store/format.ts";

/** Lists up to three replicas by name. In a longer list, three or more consecutive ones become a range: "r1–r4, r7". */
export function formatReplicaRanges(replicas: readonly ReplicaId[]): string {
  const runs: string[][] = [];
  for (const id of replicas.toSorted((a, b) => a - b)) {
    if (replicas.length <= 3 || !replicas.some((other) => other === id - 1)) runs.push([]);
    runs.at(-1)?.push(nameOf(id));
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

/** A line that does not apply or fit is empty. */
export function buildControllerLines(
  { status, assignment, down }: ControllerFrame,
  alias: ControllerAlias | undefined,
  { rows, isLarge }: Pick<ControllerBox, "rows" | "isLarge">,
): Readonly<Record<(typeof CONTROLLER_LINES)[number], string>> {
  if (rows === 1) return { name: status === "up" ? "controller" : status, alias: "", leader: "", inSync: "", down: "" };
  const hasSpareRow = down.length === 0 || rows === CONTROLLER_LINES.length;
  return {
    name: status === "up" ? "controller" : `controller ${status}`,
    alias: alias && hasSpareRow ? `${isLarge ? `${alias.database}: ` : ""}${alias.name}` : "",
    leader: `leader ${nameOf(assignment.leader)}, term ${assignment.term}`,
    inSync: `in sync: ${formatReplicaRanges(assignment.inSync)}`,
    down: down.length === 0 ? "" : `${isLarge ? "declared " : ""}down: ${formatReplicaRanges(down)}`,
  };
}

/** The controller's accessible name. */
export function describeController({ status, assignment, down }: ControllerFrame, alias?: ControllerAlias): string {
  return [
    alias === undefined ? "controller" : `controller (${alias.database}: ${alias.name})`,
    status === "up" ? "running" : status,
    `appointed ${nameOf(assignment.leader)} in term ${assignment.term}`,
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
  readonly share: number;
}

/** `others` counts the later timeouts of the same kind that share this countdown's bar. */
export function describeCountdown(
  { kind, replicaId, since, endsAt }: Countdown,
  now: Micros,
  others = 0,
): CountdownText {
  const totalMs = toMillis(micros(endsAt - since));
  const elapsedMs = clampBetween(0, toMillis(micros(now - since)), totalMs);
  const [unit, unitMs, stepMs] = totalMs < 1_000 ? ["ms", 1, 1] : ["s", 1_000, totalMs < 10_000 ? 100 : 1_000];
  const totalSteps = Math.round(totalMs / stepMs);
  const elapsedSteps =
    elapsedMs === totalMs ? totalSteps : clampBetween(0, Math.round(elapsedMs / stepMs), totalSteps - 1);
  const format = (steps: number) => ((steps * stepMs) / unitMs).toFixed(stepMs === unitMs ? 0 : 1);
  const share = totalMs > 0 ? elapsedMs / totalMs : 1;
  const who = others === 0 ? nameOf(replicaId) : `${nameOf(replicaId)} +${others}`;
  const spent = { time: `${format(elapsedSteps)} of ${format(totalSteps)} ${unit}`, share };
  const left = { time: `in ${format(totalSteps - elapsedSteps)} ${unit}`, share: 1 - share };
  switch (kind) {
    case "silence":
      return { subject: `${who} silent for`, ...spent };
    case "lag":
      return { subject: `${who} stalled for`, ...spent };
    case "lease":
      return { subject: `${who}’s lease ends`, ...left };
    case "demotion":
      return { subject: `${who} steps down`, ...left };
  }
}
