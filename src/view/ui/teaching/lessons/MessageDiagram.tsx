/**
 * A sequence diagram of one write or election in a lesson, with a line for each replica and client and an arrow for
 * each message. It is the space-time diagram reduced to the messages that the lesson's text mentions.
 */

import { ticks } from "d3";
import { useEffect, useState } from "react";
import { type Address, CONTROLLER, homeReplicaOf, isClient, nameOf } from "../../../../base/ids.ts";
import { type Micros, micros, toMillis } from "../../../../base/units.ts";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import type { MessageShape } from "../../../../model/protocol/network/messages.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import {
  extractMessageSequence,
  MAX_SEQUENCE_EVENTS,
  type MessageSequence,
  type SequenceArrow,
  sequenceParticipants,
} from "../../../layout/events/messageSequence.ts";
import { selectMessageDiagramSpan } from "../../../store/lessons/lessonProgress.ts";
import { getPreviousWriteLatency } from "../../../store/lessons/whatIfState.ts";
import { stableTermHues } from "../../drawing/figures/termHues.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useReportViewReady } from "../../shared/hooks/useViewReady.ts";
import { MemberWhatIfValues } from "../whatIf/MemberWhatIfValues.tsx";
import { useHighlightedMember } from "./LessonMarkers.tsx";
import "./messageDiagram.css";

/** An arrow shows its latency only if it spans at least this fraction of the diagram's width. */
const MIN_LABELLED_ARROW_WIDTH = 0.06;

const VOTE_LABELS: Partial<Record<MessageShape, string>> = {
  voteRequest: "vote?",
  voteGranted: "yes",
  voteRefused: "no",
};

const ms = (time: number) => `${Math.round(toMillis(micros(time)))} ms`;
/** Rounds both ends before subtracting, so that the latencies along a path add up to the total. */
const formatLatency = ({ sentAfter, arrivesAfter }: SequenceArrow) =>
  `${Math.round(toMillis(arrivesAfter)) - Math.round(toMillis(sentAfter))} ms`;
const toPercent = (part: number) => `${100 * part}%`;
const memberName = (member: Address) => (isClient(member) ? `client ${nameOf(member)}` : nameOf(member));

/**
 * Fetches the messages for the current step. During a what-if preview, the old diagram stays until the next is ready.
 */
function useStepMessages(): { readonly sequence: MessageSequence | undefined } | undefined {
  const services = useServices();
  const [from, to] = [
    useViewState((state) => selectMessageDiagramSpan(state)?.from),
    useViewState((state) => selectMessageDiagramSpan(state)?.to),
  ];
  const preview = useViewState((state) => state.preview);
  const hasWhatIf = useViewState(({ whatIf }) => whatIf !== undefined);
  const [result, setResult] = useState<{ readonly to: Micros; readonly sequence: MessageSequence | undefined }>();
  useEffect(() => {
    if (from === undefined || to === undefined) return undefined;
    let isMounted = true;
    void notifyOnError(services, () =>
      services.session.query("chronicle", { from, to, limit: MAX_SEQUENCE_EVENTS }),
    ).then(
      (part) =>
        isMounted &&
        setResult({ to, sequence: part && extractMessageSequence(part, preview === undefined ? undefined : to) }),
    );
    return () => {
      isMounted = false;
    };
  }, [services, from, to, preview]);
  return result?.to === to || hasWhatIf ? result : undefined;
}

/** The diagram in words, for screen readers. */
function describeDiagram({ arrows, clientWait }: MessageSequence): string {
  const steps = arrows
    .filter(({ isDecisive }) => isDecisive)
    .map(
      (arrow) =>
        `${memberName(arrow.from)} to ${memberName(arrow.to)}: ${arrow.label ?? VOTE_LABELS[arrow.shape] ?? formatLatency(arrow)}.`,
    );
  return [
    "Messages over time.",
    ...steps,
    ...(clientWait === undefined ? [] : [`Acknowledged after ${ms(clientWait)}.`]),
  ].join(" ");
}

function regionOf(member: Address, { regions, replicaCount }: ClusterConfig): string | undefined {
  const replicaId = isClient(member) ? homeReplicaOf(member, replicaCount) : member;
  return regions.find(({ replicas }) => replicas.some((id) => id === replicaId))?.name;
}

interface ArrowProps {
  readonly arrow: SequenceArrow;
  readonly length: Micros;
  /** The height of a member's line, from 0 to 1. */
  readonly heightOf: (member: Address) => number;
}

/** The line of a message. One that arrives after the end of the diagram stops there. */
function ArrowLine({
  arrow: { from, to, sentAfter, arrivesAfter, shape, term, isDecisive },
  length,
  heightOf,
}: ArrowProps) {
  const hueOf = stableTermHues(useViewState(({ lanes }) => lanes.leaderships));
  if (sentAfter >= length) return null;
  const drawnFraction = Math.min(1, (length - sentAfter) / (arrivesAfter - sentAfter));
  const x = toPercent(Math.min(1, arrivesAfter / length));
  const y = toPercent(heightOf(from) + drawnFraction * (heightOf(to) - heightOf(from)));
  const isCopy = drawnFraction === 1 && (shape === "entries" || shape === "copy");
  return (
    <g className="message-diagram-arrow" data-decisive={isDecisive ? "" : undefined}>
      {isCopy ? <rect className="message-diagram-entry" x={x} y={y} fill={`var(--term-${hueOf(term ?? 1)})`} /> : null}
      <line
        x1={toPercent(sentAfter / length)}
        y1={toPercent(heightOf(from))}
        x2={x}
        y2={y}
        markerEnd={drawnFraction === 1 && isDecisive ? "url(#message-diagram-head)" : undefined}
      />
    </g>
  );
}

/** Labels a decisive message with its latency or vote, clear of the other members' lines. */
function ArrowLabel({ arrow, length, heightOf, gap }: ArrowProps & { readonly gap: number }) {
  const { from, to, sentAfter, arrivesAfter, shape, isDecisive } = arrow;
  const text =
    arrow.label ??
    VOTE_LABELS[shape] ??
    ((arrivesAfter - sentAfter) / length < MIN_LABELLED_ARROW_WIDTH ? undefined : formatLatency(arrow));
  if (!isDecisive || text === undefined) return null;
  const rise = heightOf(to) - heightOf(from);
  const fraction = gap / 2 / Math.abs(rise);
  // A reply is labelled near its end, so that its label lines up with the request's label.
  const part = rise > 0 ? fraction : 1 - fraction;
  const isFirst =
    to === CONTROLLER || shape === "voteRequest" || shape === "write" || shape === "entries" || shape === "copy";
  return (
    <text
      className="message-diagram-words bold"
      x={toPercent((sentAfter + part * (arrivesAfter - sentAfter)) / length)}
      y={toPercent(heightOf(from) + part * rise)}
      dx={isFirst ? "-0.7em" : "0.7em"}
      dy={isFirst === rise > 0 ? "0.25em" : "-0.25em"}
      textAnchor={isFirst ? "end" : "start"}
    >
      {text}
    </text>
  );
}

/** Marks how long the client waited before the what-if value was changed. */
function OriginalLatency({ length }: Pick<MessageSequence, "length">) {
  const former = useViewState((state) =>
    state.preview === undefined ? undefined : getPreviousWriteLatency(state.whatIf),
  );
  if (former === undefined || former > toMillis(length)) return null;
  const x = toPercent(former / toMillis(length));
  const isOnRight = 2 * former > toMillis(length);
  return (
    <g className="message-diagram-previous">
      <line x1={x} x2={x} y2="100%" />
      <text
        className="message-diagram-words"
        x={x}
        y="100%"
        dx={isOnRight ? "-0.3em" : "0.3em"}
        dy="-0.7em"
        textAnchor={isOnRight ? "end" : "start"}
      >
        was {Math.round(former)} ms
      </text>
    </g>
  );
}

function Diagram({ sequence }: { readonly sequence: MessageSequence }) {
  const cluster = useViewState(({ config }) => config?.cluster);
  const highlighted = useHighlightedMember();
  const { arrows, length, clientWait, search } = sequence;
  const members = sequenceParticipants(sequence);
  const gap = 1 / members.length;
  const heightOf = (member: Address) => (members.indexOf(member) + 0.5) * gap;
  return (
    <div className="message-diagram-frame" role="img" aria-label={describeDiagram(sequence)}>
      <div className="message-diagram-names">
        {members.map((member) => (
          <p key={member} className="message-diagram-name" data-looked={member === highlighted ? "" : undefined}>
            <b className="bold">{memberName(member)}</b>{" "}
            <span className="muted">{cluster && regionOf(member, cluster)}</span> <MemberWhatIfValues member={member} />
          </p>
        ))}
      </div>
      <svg className="message-diagram-plot" aria-hidden="true">
        <marker
          id="message-diagram-head"
          viewBox="0 0 10 10"
          refX="9"
          refY="5"
          markerWidth="4.5"
          markerHeight="4.5"
          orient="auto"
        >
          <path d="M0 0L10 5L0 10Z" />
        </marker>
        {clientWait === undefined ? null : (
          <>
            <rect className="message-diagram-wait" width={toPercent(clientWait / length)} height="100%" />
            <text className="message-diagram-acknowledged bold" y="-0.7em">
              acknowledged after {ms(clientWait)}
            </text>
          </>
        )}
        <OriginalLatency length={length} />
        {search === undefined ? null : (
          <text
            className="message-diagram-words bold"
            x={toPercent(search.answeredAfter / length)}
            y={toPercent(heightOf(search.client))}
            dx="0.5em"
            dy="-0.7em"
          >
            search: {ms(search.answeredAfter - search.askedAfter)}
          </text>
        )}
        {members.map((member) => (
          <line
            key={member}
            className="message-diagram-line"
            x2="100%"
            y1={toPercent(heightOf(member))}
            y2={toPercent(heightOf(member))}
          />
        ))}
        {ticks(0, length, 3).map((tick) => (
          <text
            key={tick}
            className="message-diagram-tick"
            x={toPercent(tick / length)}
            y="100%"
            dy="1em"
            textAnchor="middle"
          >
            {ms(tick)}
          </text>
        ))}
        {arrows.map((arrow) => (
          <ArrowLine key={arrow.id} arrow={arrow} length={length} heightOf={heightOf} />
        ))}
        {(search === undefined ? arrows : []).map((arrow) => (
          <ArrowLabel key={arrow.id} arrow={arrow} length={length} heightOf={heightOf} gap={gap} />
        ))}
      </svg>
    </div>
  );
}

/** Replaces the stage during lesson steps that are about messages. */
export default function MessageDiagram() {
  const result = useStepMessages();
  useReportViewReady(result !== undefined);
  if (result === undefined) return null;
  return (
    <section className="message-diagram stack" aria-label="Messages over time">
      {result.sequence === undefined ? (
        <p className="place-centre stack muted">There has been no write or failover since the last scene.</p>
      ) : (
        <Diagram sequence={result.sequence} />
      )}
    </section>
  );
}
