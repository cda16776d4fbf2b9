/** Turns the messages that a lesson mentions into a diagram, whose times count from the first message. */
import { type Address, isReplica } from "../../../base/ids.ts";
import { type Micros, micros, timeBetween, toMillis, ZERO } from "../../../base/units.ts";
import type { ChronicleMessage } from "../../../model/protocol/events/chronicle.ts";
import type { MemberStatus } from "../../../model/protocol/steps/clusterStatus.ts";
import type { DiagramContent } from "../../layout/messageDiagram/diagramContent.ts";
import { assembleDiagram, type ColumnOptions, type SelectedMessage, type SelectedStep } from "./assembleDiagram.ts";
import { type MessageSequence, measurePath } from "./messageSequence.ts";

/** Limits the diagram to this multiple of the write's latency, so that the critical path stays readable. */
const MAX_LENGTH_FACTOR = 2;

export function formatWholeMillis(time: Micros): string {
  return `${Math.round(toMillis(time))} ms`;
}

export function toSequenceContent(sequence: MessageSequence, options: ColumnOptions): DiagramContent {
  const { messages, writePath, searchPath, labels, endAt } = sequence;
  const begin = micros(Math.min(...messages.map(({ sentAt }) => sentAt)));
  const sinceBegin = (at: Micros): Micros => timeBetween(begin, at);
  const last = Math.max(...messages.map(({ arrivesAt }) => sinceBegin(arrivesAt)));
  const longest = MAX_LENGTH_FACTOR * (measurePath(writePath) ?? last);
  const now = endAt === undefined ? micros(Math.min(last, longest)) : sinceBegin(endAt);
  const toArrow = (message: ChronicleMessage): SelectedMessage => {
    const { id, from, to, term, sentAt, sentIn, arrivesAt, arrivedIn } = message;
    const pathStart = [writePath, searchPath].find((path) => path.includes(message))?.[0]?.sentAt;
    // Both ends are rounded before the subtraction, so that the latencies along a path add up to its total.
    const round = (at: Micros): number => Math.round(toMillis(timeBetween(pathStart ?? begin, at)));
    const label = labels?.get(id) ?? (pathStart === undefined ? "" : `${round(arrivesAt) - round(sentAt)} ms`);
    const [start, end] = [
      { at: sinceBegin(sentAt), event: sentIn },
      { at: sinceBegin(arrivesAt), event: arrivedIn },
    ];
    return {
      id,
      from,
      to,
      term,
      label,
      start,
      end,
      fate: end.at > now ? "inFlight" : "arrived",
      isMinor: label === "",
    };
  };
  const arrows = messages.map(toArrow).filter(({ start }) => start.at < now);
  // Without terms and roles, the heads need only one line, which leaves a projector's height to the time axis.
  const replicas = [...new Set(arrows.flatMap(({ from, to }) => [from, to]))].filter(isReplica);
  const members = replicas.map((address): MemberStatus => ({ address, state: "up", role: "peer", term: 0 }));
  const status = { members, disconnectedLinks: [] };
  const toStep = (actor: Address, { at, event }: SelectedMessage["end"]): readonly SelectedStep[] =>
    at > now ? [] : [{ id: event, at, actor, marks: [], sentences: [], status }];
  const steps = arrows
    .flatMap(({ from, to, start, end }) => [...toStep(from, start), ...toStep(to, end)])
    .sort((a, b) => a.at - b.at);
  const content = assembleDiagram({ initial: { at: ZERO, status, marks: [] }, steps, messages: arrows, now }, options);
  const operations = [writePath, searchPath].flatMap((path) => {
    const [request, reply] = [path[0], path.at(-1)].map((end) => content.arrows.find(({ id }) => id === end?.id));
    return request === undefined
      ? []
      : { client: request.from, firstStep: request.start.step, lastStep: reply?.end.step };
  });
  return { ...content, operations };
}
