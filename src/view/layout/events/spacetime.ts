/** The space-time diagram's model: its time scale, a lifeline for each participant, and message arrows. */
import { bisector } from "d3";
import {
  type Address,
  CONTROLLER,
  type ControllerId,
  clientIds,
  isReplica,
  type ReplicaId,
  replicaIds,
} from "../../../base/ids.ts";
import type { ControllerStatus } from "../../../model/protocol/controller/controller.ts";
import type { InitialControllerState } from "../../../model/protocol/controller/controllerChronicle.ts";
import type {
  ChronicleEvent,
  ChronicleMessage,
  InitialReplicaState,
} from "../../../model/protocol/events/chronicle.ts";
import { FAULTS, isControllerCommand } from "../../../model/protocol/faults/faultTable.ts";
import type { Role } from "../../../model/protocol/replication/step.ts";

/** A contiguous part of a run, with its events in time order. Times are in virtual microseconds. */
export interface RunSegment {
  readonly from: number;
  readonly to: number;
  readonly initialStates: readonly InitialReplicaState[];
  readonly controller?: InitialControllerState | undefined;
  readonly events: readonly ChronicleEvent[];
  readonly messages: readonly ChronicleMessage[];
}

export const EMPTY_SEGMENT: RunSegment = { from: 0, to: 0, initialStates: [], events: [], messages: [] };

/** Whether events are spaced in proportion to time ("true") or evenly. */
export type EventSpacing = "true" | "even";

/** Axis units between evenly spaced events. With proportional spacing, one unit is a millisecond. */
const EVEN_STEP = 4;

/** A strictly increasing mapping from virtual microseconds to axis positions (`positionOf`), and its inverse. */
export interface TimeScale {
  readonly positionOf: (at: number) => number;
  readonly timeOf: (position: number) => number;
}

const TRUE_SCALE: TimeScale = { positionOf: (at) => at / 1_000, timeOf: (position) => position * 1_000 };

const byValue = bisector((value: number) => value);

/** Linear interpolation between the nearest two of the given values, and continuation with `slope` outside them. */
function interpolate(from: readonly number[], to: readonly number[], value: number, slope: number): number {
  const index = byValue.right(from, value) - 1;
  const [x0, y0] = [from[Math.max(0, index)] ?? 0, to[Math.max(0, index)] ?? 0];
  const [x1, y1] = [from[index + 1], to[index + 1]];
  if (index < 0 || x1 === undefined || y1 === undefined) return y0 + (value - x0) * slope;
  return y0 + ((value - x0) / (x1 - x0)) * (y1 - y0);
}

/** With even spacing, an event's position depends only on its id, so it does not move when more events load. */
export function timeScale({ events }: RunSegment, spacing: EventSpacing): TimeScale {
  if (spacing === "true") return TRUE_SCALE;
  const instants: number[] = [];
  const positions: number[] = [];
  for (const { at, id } of events) {
    if (id < 0 || at === instants.at(-1)) continue;
    instants.push(at);
    positions.push(id * EVEN_STEP);
  }
  if (instants.length < 2) return TRUE_SCALE;
  return {
    positionOf: (at) => interpolate(instants, positions, at, 1 / 1_000),
    timeOf: (position) => interpolate(positions, instants, position, 1_000),
  };
}

/** Returns each lifeline's offset across the time axis, in pixels. The controller comes first, and clients last. */
export function layoutLifelines(
  replicas: number,
  clients: number,
  availableSpace: number,
  hasController = false,
): ReadonlyMap<Address, number> {
  const addresses: readonly Address[] = [...replicaIds(replicas), ...clientIds(clients)];
  // There is some extra space between replicas and clients.
  // The controller has extra space for its long name.
  const first = hasController ? 1.5 : 0;
  const step = availableSpace / Math.max(1, first + addresses.length + (clients > 0 ? 0.5 : 0));
  const lines = addresses.map((address, index): [Address, number] => [
    address,
    step * (first + index + 0.5 + (isReplica(address) ? 0 : 0.5)),
  ]);
  return new Map(hasController ? [[CONTROLLER, step / 2], ...lines] : lines);
}

/** An interval, in virtual microseconds, during which a replica's state, term and role are constant. */
export interface LifelineInterval {
  readonly address: ReplicaId | ControllerId;
  readonly from: number;
  readonly to: number;
  readonly state: "up" | "down" | "paused";
  readonly term: number;
  readonly role: Role | "controller";
}

/** The replica that permanently leaves the cluster in this event, if any. */
function departingReplica({ actor, facts }: ChronicleEvent): Address | undefined {
  for (const { fact } of facts) {
    if (fact.kind === "removalHeard") return actor;
    if (fact.kind === "replicaLeft") return fact.replicaId;
  }
  return undefined;
}

function restoresCluster({ actor, facts }: ChronicleEvent): boolean {
  return (
    actor === undefined &&
    facts.some(({ fact }) => fact.kind === "commandDone" && fact.command.kind === "restoreBackup")
  );
}

/** The state of a replica after `event`. Events of others, and commands that were not executed, change nothing. */
export function replicaStateAfter(previous: InitialReplicaState, event: ChronicleEvent): InitialReplicaState {
  const { actor, trigger, replicaState } = event;
  if (departingReplica(event) === previous.replicaId) return { ...previous, hasLeft: true };
  if (actor !== previous.replicaId && !restoresCluster(event)) return previous;
  if (trigger.kind !== "command") return replicaState === undefined ? previous : { ...previous, replicaState };
  // A replica that stops keeps its term on disk, but no longer leads.
  const stoppedStanding = previous.replicaState && { ...previous.replicaState, role: "follower" as const };
  switch (trigger.command.kind) {
    case "crash":
      return { ...previous, alive: false, paused: false, replicaState: stoppedStanding };
    case "restart":
    case "wipe":
    case "restoreBackup":
      return { ...previous, alive: true, paused: false, replicaState: stoppedStanding };
    case "pause":
      return { ...previous, paused: true };
    case "resume":
      return { ...previous, paused: false };
    default:
      return previous;
  }
}

function stateOf({
  alive,
  paused,
  replicaState,
}: InitialReplicaState): Pick<LifelineInterval, "state" | "term" | "role"> {
  const state = alive ? (paused ? "paused" : "up") : "down";
  return { state, term: replicaState?.term ?? 0, role: replicaState?.role ?? "follower" };
}

export function controllerStatusAfter(
  previous: ControllerStatus,
  { actor, trigger, facts }: ChronicleEvent,
): ControllerStatus {
  // The line shows a controller without a leading member as down.
  if (facts.some(({ fact }) => fact.kind === "controllerResumed")) return "up";
  if (actor !== CONTROLLER && previous === "up" && facts.some(({ fact }) => fact.kind === "controllerStopped"))
    return "down";
  return actor === CONTROLLER && trigger.kind === "command" && isControllerCommand(trigger.command)
    ? (FAULTS[trigger.command.kind].to ?? previous)
    : previous;
}

function buildControllerIntervals({ from, to, controller, events }: RunSegment): readonly LifelineInterval[] {
  if (controller === undefined) return [];
  const finished: LifelineInterval[] = [];
  let openInterval: LifelineInterval = {
    address: CONTROLLER,
    from,
    to,
    state: controller.status,
    term: 0,
    role: "controller",
  };
  for (const event of events) {
    const state = controllerStatusAfter(openInterval.state, event);
    if (state === openInterval.state) continue;
    if (event.at > openInterval.from) finished.push({ ...openInterval, to: event.at });
    openInterval = { ...openInterval, from: event.at, state };
  }
  return [...finished, openInterval];
}

/** The lines of all replicas and the controller, divided into intervals without changes. */
export function buildLifelineIntervals(segment: RunSegment): readonly LifelineInterval[] {
  const { from, to, initialStates, events } = segment;
  const presentReplicas = initialStates.filter(({ hasLeft, joinsAt = from }) => hasLeft !== true && joinsAt <= to);
  const openByAddress = new Map<Address, { replicaState: InitialReplicaState; interval: LifelineInterval }>(
    presentReplicas.map((replicaState) => [
      replicaState.replicaId,
      {
        replicaState,
        interval: {
          address: replicaState.replicaId,
          from: Math.max(from, replicaState.joinsAt ?? from),
          to,
          ...stateOf(replicaState),
        },
      },
    ]),
  );
  const intervals: LifelineInterval[] = [];
  const advance = (address: Address, event: ChronicleEvent): void => {
    const line = openByAddress.get(address);
    if (line === undefined) return;
    const { interval } = line;
    line.replicaState = replicaStateAfter(line.replicaState, event);
    const next = { ...interval, from: event.at, ...stateOf(line.replicaState) };
    if (next.state === interval.state && next.term === interval.term && next.role === interval.role) return;
    if (event.at > interval.from) intervals.push({ ...interval, to: event.at });
    line.interval = next;
  };
  for (const event of events) {
    const departingId = departingReplica(event);
    const last = departingId && openByAddress.get(departingId);
    if (last) {
      intervals.push({ ...last.interval, to: event.at });
      openByAddress.delete(departingId);
    }
    if (event.actor !== undefined) advance(event.actor, event);
    else for (const address of openByAddress.keys()) advance(address, event);
  }
  return [
    ...intervals,
    ...[...openByAddress.values()].map(({ interval }) => interval),
    ...buildControllerIntervals(segment),
  ];
}

/** A message's arrow. Times are in virtual microseconds. */
export interface MessageArrow {
  readonly message: ChronicleMessage;
  readonly sentAt: number;
  readonly arrivesAt: number;
  /** The share of the arrow that is drawn, from 0 to 1. It is less than 1 for a lost message. */
  readonly drawnFraction: number;
}

/** The arrows of all messages, in order of sending. The arrow of a lost message ends after 20 to 90 % of its length. */
export function buildMessageArrows({ messages }: RunSegment): readonly MessageArrow[] {
  return messages
    .map((message): MessageArrow => {
      const { sentAt, arrivesAt, lost } = message;
      const drawnFraction = lost === undefined ? 1 : (lost.at - sentAt) / Math.max(1, arrivesAt - sentAt);
      return {
        message,
        sentAt,
        arrivesAt,
        drawnFraction: lost === undefined ? 1 : Math.min(0.9, Math.max(0.2, drawnFraction)),
      };
    })
    .sort((a, b) => a.sentAt - b.sentAt);
}

/** The longest travel time in microseconds. An arrow that started this long before a window may still be visible. */
export function maxTravelTime(arrows: readonly MessageArrow[]): number {
  return arrows.reduce((longest, { sentAt, arrivesAt }) => Math.max(longest, arrivesAt - sentAt), 0);
}

/**
 * Returns the arrows that overlap a time range. `arrows` must be sorted by send time, and `longest` is their maximum
 * travel time.
 */
export function arrowsWithin(
  arrows: readonly MessageArrow[],
  longest: number,
  from: number,
  to: number,
): readonly MessageArrow[] {
  const bySending = bisector(({ sentAt }: MessageArrow) => sentAt);
  const candidates = arrows.slice(bySending.right(arrows, from - longest - 1), bySending.right(arrows, to));
  return candidates.filter(({ arrivesAt }) => arrivesAt >= from);
}
