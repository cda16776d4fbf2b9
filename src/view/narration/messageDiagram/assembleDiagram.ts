/** Completes the steps that were selected for a diagram: adds its columns, the initial state, roles and captions. */

import { formatClock } from "../../../base/formatTime.ts";
import { type Address, homeReplicaOf, isClient, isReplica } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import type { EventId } from "../../../model/protocol/events/chronicle.ts";
import { isStandIn } from "../../../model/protocol/leaderless/standIns.ts";
import type { RequestId } from "../../../model/protocol/replication/log.ts";
import type { ClusterStatus } from "../../../model/protocol/steps/clusterStatus.ts";
import type {
  ArrowEnd,
  DiagramArrow,
  DiagramColumn,
  DiagramContent,
  DiagramMark,
  DiagramOperation,
  DiagramStep,
} from "../../layout/messageDiagram/diagramContent.ts";
import { findSides } from "../../layout/messageDiagram/partitions.ts";
import { displayName, withNamesAsOf } from "../../names/shownNames.ts";
import { formatNames } from "../../store/format.ts";
import { describeFaults, describeStatusChange, findMember, nameSubject } from "./statusText.ts";

export interface SelectedStep extends Omit<DiagramStep, "caption"> {
  /** What happened, apart from receiving and sending. */
  readonly sentences: readonly string[];
  /** The client's requests that the step sends or ends. */
  readonly requests?: readonly { readonly id: RequestId; readonly hasEnded: boolean }[];
}

export interface SelectedMessage extends Omit<DiagramArrow, "start" | "end"> {
  readonly start: { readonly at: Micros; readonly event: EventId | undefined };
  readonly end: { readonly at: Micros; readonly event: EventId | undefined };
}

export interface DiagramSource {
  readonly initial: Pick<DiagramStep, "at" | "status" | "marks">;
  readonly steps: readonly SelectedStep[];
  /** The cluster at the end, if it may have changed since the last step. */
  readonly finalStatus?: ClusterStatus | undefined;
  readonly messages: readonly SelectedMessage[];
  readonly now: Micros;
}

export interface ColumnOptions {
  readonly cluster: Pick<ClusterConfig, "regions" | "replicaCount" | "standIns">;
  /** Clients that get a column even if they take no part, so that the columns stay in place during playback. */
  readonly clients?: readonly Address[];
}

/** Moves each stand-in next to the replicas on its side of the first partition, so that its arrows cross no divide. */
function groupStandIns(
  addresses: readonly Address[],
  statuses: readonly ClusterStatus[],
  cluster: ColumnOptions["cluster"],
): readonly Address[] {
  const sides = statuses.map((status) => findSides(status, addresses)).find(({ length }) => length > 1) ?? [];
  const rank = (address: Address): number => {
    if (!isReplica(address) || !isStandIn(cluster, address)) return address;
    const side = sides.find((members) => members.includes(address)) ?? [];
    return side.findLast((member) => isReplica(member) && !isStandIn(cluster, member)) ?? address;
  };
  return addresses.toSorted((a, b) => rank(a) - rank(b));
}

/** The first client stands on the left, and the controller and the other clients on the right. */
function listColumns(
  { initial, steps, messages, finalStatus = initial.status }: DiagramSource,
  { cluster, clients = [] }: ColumnOptions,
): readonly DiagramColumn[] {
  const statuses = new Set([...[initial, ...steps].map(({ status }) => status), finalStatus]);
  const addresses = [
    ...new Set([
      ...[...statuses].flatMap(({ members }) => members.map(({ address }) => address)),
      ...steps.flatMap(({ actor }) => actor ?? []),
      ...messages.flatMap(({ from, to }) => [from, to]),
      ...clients,
    ]),
  ].sort((a, b) => a - b);
  const firstClient = addresses.filter(isClient).slice(0, 1);
  const ordered = cluster.standIns === undefined ? addresses : groupStandIns(addresses, [...statuses], cluster);
  return [...new Set([...firstClient, ...ordered])].map((address) => {
    const home = isClient(address) ? homeReplicaOf(address, cluster.replicaCount) : address;
    const region = cluster.regions.find(({ replicas }) => replicas.some((id) => id === home));
    const standIn =
      isReplica(address) && isStandIn(cluster, address) && ({ detail: "stand-in", isStandIn: true } as const);
    return { address, name: displayName(address), detail: region?.name, ...standIn };
  });
}

const ROLE_NAMES = {
  leader: "leader",
  candidate: "candidate",
  preCandidate: "pre-vote",
  follower: "follower",
} as const;

/** A box for the actor's new role, or for a term other than the last one that its line has shown. */
function markRole(
  { actor, status }: SelectedStep,
  before: ClusterStatus,
  shownTerm: number | undefined,
): readonly DiagramMark[] {
  const [previous, member] = [findMember(before, actor), findMember(status, actor)];
  if (member === undefined || member.role === "peer" || member.role === "controller") return [];
  const { address, role, term } = member;
  if (previous?.role === role && shownTerm === term) return [];
  if (previous?.role === role && role === "follower") return [{ address, text: `term ${term}`, tone: "term" }];
  return [
    { address, text: ROLE_NAMES[role], tone: "term", note: role === "preCandidate" ? undefined : `term ${term}` },
  ];
}

/** Adds the marks of roles, and a band for each change that no step explains. */
function addStatusChanges(source: DiagramSource, addresses: readonly Address[]): readonly SelectedStep[] {
  const { initial, steps, finalStatus, now } = source;
  // The change happened at some time up to `at`.
  const describeChange = (before: ClusterStatus, status: ClusterStatus, at: Micros): readonly SelectedStep[] => {
    const change = describeStatusChange(before, status, addresses);
    const band = { text: `Meanwhile: ${change}`, isRoutine: false };
    return change === ""
      ? []
      : [{ id: undefined, at, actor: undefined, band, marks: [], sentences: [band.text], status }];
  };
  const shownTerms = new Map<Address | undefined, number | undefined>(
    initial.status.members.map(({ address, term }) => [address, term]),
  );
  const rows = steps.flatMap((step, index): readonly SelectedStep[] => {
    const { at, actor, status, band, marks } = step;
    const before = (steps[index - 1] ?? initial).status;
    const marked = { ...step, marks: [...markRole(step, before, shownTerms.get(actor)), ...marks] };
    const [previous, member] = [findMember(before, actor), findMember(status, actor)];
    shownTerms.set(actor, member?.term);
    // A fault's band explains the fault, and any other step explains its actor's role.
    if (status === before || band?.isRoutine === false) return [marked];
    if (previous && !member) return [{ ...marked, status: before }, ...describeChange(before, status, at)];
    const members = status.members.map((other) =>
      other === member && previous ? { ...previous, state: other.state } : other,
    );
    return [...describeChange(before, { ...status, members }, at), marked];
  });
  return [...rows, ...(finalStatus ? describeChange((steps.at(-1) ?? initial).status, finalStatus, now) : [])];
}

function nameMessage({ label }: SelectedMessage): string {
  return label === "" ? "a reply" : `“${label}”`;
}

function nameObjects(addresses: readonly Address[]): string {
  return formatNames([...new Set(addresses)]);
}

function writeCaption(
  { actor, sentences }: SelectedStep,
  received: readonly SelectedMessage[],
  sent: readonly SelectedMessage[],
): string {
  const subject = actor === undefined ? "" : nameSubject(actor);
  const sendings = [...new Set(sent.map(nameMessage))].map((name) => {
    const receivers = sent.filter((message) => nameMessage(message) === name).map(({ to }) => to);
    return `${name} to ${nameObjects(receivers)}`;
  });
  return [
    ...received.map((message) => `${subject} receives ${nameMessage(message)} from ${nameObjects([message.from])}.`),
    ...sentences,
    ...(sent.length === 0 ? [] : [`${subject} sends ${sendings.join(", and ")}.`]),
  ].join(" ");
}

/** A caption mentions the messages that are lost between its step and the next. */
function describeLosses(lost: readonly SelectedMessage[]): readonly string[] {
  return [...new Set(lost.map(({ from }) => from))].map((sender) => {
    const receivers = lost.filter(({ from }) => from === sender).map(({ to }) => to);
    const route = `from ${nameObjects([sender])} to ${nameObjects(receivers)}`;
    return receivers.length === 1 ? `The message ${route} is lost.` : `The messages ${route} are lost.`;
  });
}

function listOperations(steps: readonly SelectedStep[]): readonly DiagramOperation[] {
  const operations: DiagramOperation[] = [];
  const openOperations = new Map<RequestId, DiagramOperation>();
  for (const [index, { actor: client, requests = [] }] of steps.entries())
    for (const { id, hasEnded } of requests) {
      if (client === undefined) continue;
      const open = openOperations.get(id) ?? { client, firstStep: hasEnded ? undefined : index, lastStep: undefined };
      openOperations.set(id, open);
      if (!hasEnded) continue;
      openOperations.delete(id);
      operations.push({ ...open, lastStep: index });
    }
  return [...operations, ...openOperations.values()].sort((a, b) => (a.firstStep ?? -1) - (b.firstStep ?? -1));
}

function describeInitialState({ at, status, marks }: DiagramSource["initial"], faults: string): SelectedStep {
  const leaders = status.members.filter(({ role }) => role === "leader");
  const values = [...new Set(marks.map(({ text }) => text))].map((text) => {
    const holders = [...new Set(marks.filter((mark) => mark.text === text).map(({ address }) => address))];
    return `${formatNames(holders)} ${holders.length === 1 ? "has" : "have"} ${text}.`;
  });
  const sentences = [
    `The diagram begins at ${formatClock(at)}.`,
    ...leaders.map(({ address, term }) => `${displayName(address)} leads term ${term}.`),
    ...values,
    faults,
  ];
  const band = faults === "" ? undefined : { text: faults, isRoutine: false };
  return { id: undefined, at, actor: undefined, band, marks, status, sentences: sentences.filter(Boolean) };
}

export function assembleDiagram(selection: DiagramSource, options: ColumnOptions): DiagramContent {
  const { initial, messages, now } = selection;
  const columns = listColumns(selection, options);
  const addresses = columns.map(({ address }) => address);
  const first = describeInitialState(initial, describeFaults(initial.status, addresses));
  const steps = [first, ...addStatusChanges(selection, addresses)];
  const indexById = new Map(steps.flatMap(({ id }, index) => (id === undefined ? [] : [[id, index] as const])));
  const findEnd = ({ at, event }: SelectedMessage["start"], address: Address): ArrowEnd => {
    const step = event === undefined ? undefined : indexById.get(event);
    return { at, step: step !== undefined && steps[step]?.actor === address ? step : undefined };
  };
  const lostMessages = messages.filter(({ fate }) => fate === "lost");
  return {
    columns,
    steps: steps.map((step, index): DiagramStep => {
      const { sentences: _, requests: __, ...fields } = step;
      const { id, at, actor } = step;
      const received = messages.filter(({ to, end }) => to === actor && end.event === id);
      const sent = messages.filter(({ from, start }) => from === actor && start.event === id);
      const lost = lostMessages.filter(({ end }) => end.at >= at && end.at < (steps[index + 1]?.at ?? now + 1));
      const caption = withNamesAsOf(at, () => [writeCaption(step, received, sent), ...describeLosses(lost)].join(" "));
      return { ...fields, caption };
    }),
    arrows: messages.map((message) => ({
      ...message,
      start: findEnd(message.start, message.from),
      end: findEnd(message.end, message.to),
    })),
    operations: listOperations(steps),
    now,
  };
}
