/**
 * The picture of a lesson that tells a time or an election: a line for each server and shop, and an arrow for each
 * message. It has the form of the space-time diagram, with only the messages that the sentence is about.
 */
import { ticks } from "d3";
import { useEffect, useState } from "react";
import { type Address, homeOf, isClient, nameOf } from "../../../base/ids.ts";
import { type Micros, micros, toMillis } from "../../../base/units.ts";
import type { ClusterConfig } from "../../../model/protocol/config.ts";
import type { MessageShape } from "../../../model/protocol/messages.ts";
import { type MessageWay, MOST_WAY_EVENTS, membersOfWay, messageWay, type WayArrow } from "../../layout/messageWay.ts";
import { attempt } from "../../page/attempt.ts";
import { playOf, spanOfMessages } from "../../store/course.ts";
import { formerWriteTime } from "../../store/dragging.ts";
import { useServices, useView } from "../appContext.ts";
import { usePictureStands } from "../awaitedPicture.ts";
import { historyHues } from "../draw/hues.ts";
import { PictureNumbers } from "../numbers/PictureNumbers.tsx";
import { lookOf } from "./CoursePins.tsx";
import "./messageDiagram.css";

/** Least share of the diagram's width at which an arrow has its time beside it. */
const ROOM_FOR_TIME = 0.06;

const VOTE_WORDS: Partial<Record<MessageShape, string>> = {
  voteRequest: "asks",
  voteGranted: "yes",
  voteRefused: "no",
};

const ms = (time: number) => `${Math.round(toMillis(micros(time)))} ms`;
/** The time of a message from its rounded ends, so that the times of a way add up to the whole. */
const took = ({ sent, arrives }: WayArrow) => `${Math.round(toMillis(arrives)) - Math.round(toMillis(sent))} ms`;
const share = (part: number) => `${100 * part}%`;
const memberName = (member: Address) => (isClient(member) ? "shop" : nameOf(member));

/** The diagram of the present step, once the run has told its messages. That of a preview stays until the next is there. */
function useWay(): { readonly way: MessageWay | undefined } | undefined {
  const services = useServices();
  const [from, to] = [useView((state) => spanOfMessages(state)?.from), useView((state) => spanOfMessages(state)?.to)];
  const preview = useView((state) => state.preview);
  const hasDrag = useView(({ dragging }) => dragging !== undefined);
  const [found, setFound] = useState<{ readonly to: Micros; readonly way: MessageWay | undefined }>();
  useEffect(() => {
    if (from === undefined || to === undefined) return undefined;
    let isWanted = true;
    void attempt(services, () => services.session.ask("chronicle", { from, to, limit: MOST_WAY_EVENTS })).then(
      (part) => isWanted && setFound({ to, way: part && messageWay(part, preview === undefined ? undefined : to) }),
    );
    return () => {
      isWanted = false;
    };
  }, [services, from, to, preview]);
  return found?.to === to || hasDrag ? found : undefined;
}

/** The diagram in words, for screen readers. */
function wayWords({ arrows, waited }: MessageWay): string {
  const steps = arrows
    .filter(({ isDecisive }) => isDecisive)
    .map((arrow) => `${memberName(arrow.from)} to ${memberName(arrow.to)}: ${VOTE_WORDS[arrow.shape] ?? took(arrow)}.`);
  return ["Messages over time.", ...steps, ...(waited === undefined ? [] : [`“Saved” after ${ms(waited)}.`])].join(" ");
}

function regionOf(member: Address, { regions, replicaCount }: ClusterConfig): string | undefined {
  const server = isClient(member) ? homeOf(member, replicaCount) : member;
  return regions.find(({ replicas }) => replicas.some((id) => id === server))?.name;
}

interface ArrowProps {
  readonly arrow: WayArrow;
  readonly length: Micros;
  /** The height of a member's line, from 0 to 1. */
  readonly heightOf: (member: Address) => number;
}

/** The line of a message. One that arrives after the end of the diagram stops there. */
function ArrowLine({ arrow: { from, to, sent, arrives, shape, term, isDecisive }, length, heightOf }: ArrowProps) {
  const hueOf = historyHues(useView(({ lanes }) => lanes.leaderships));
  if (sent >= length) return null;
  const reach = Math.min(1, (length - sent) / (arrives - sent));
  const x = share(Math.min(1, arrives / length));
  const y = share(heightOf(from) + reach * (heightOf(to) - heightOf(from)));
  const isCopy = reach === 1 && (shape === "entries" || shape === "copy");
  return (
    <g className="way-arrow" data-decisive={isDecisive ? "" : undefined}>
      {isCopy ? <rect className="way-copy" x={x} y={y} fill={`var(--term-${hueOf(term ?? 1)})`} /> : null}
      <line
        x1={share(sent / length)}
        y1={share(heightOf(from))}
        x2={x}
        y2={y}
        markerEnd={reach === 1 && isDecisive ? "url(#way-head)" : undefined}
      />
    </g>
  );
}

/** The time that a decisive message took, or what it said. It stands clear of the other members' lines. */
function ArrowWords({ arrow, length, heightOf, gap }: ArrowProps & { readonly gap: number }) {
  const { from, to, sent, arrives, shape, isDecisive } = arrow;
  const words = VOTE_WORDS[shape] ?? ((arrives - sent) / length < ROOM_FOR_TIME ? undefined : took(arrow));
  if (!isDecisive || words === undefined) return null;
  const rise = heightOf(to) - heightOf(from);
  const along = gap / 2 / Math.abs(rise);
  // An answer has its words near its end, so that they are at the height of those of its question.
  const part = rise > 0 ? along : 1 - along;
  const isFirst = shape === "voteRequest" || shape === "write" || shape === "entries" || shape === "copy";
  return (
    <text
      className="way-words bold"
      x={share((sent + part * (arrives - sent)) / length)}
      y={share(heightOf(from) + part * rise)}
      dx={isFirst ? "-0.7em" : "0.7em"}
      dy={isFirst === rise > 0 ? "0.25em" : "-0.25em"}
      textAnchor={isFirst ? "end" : "start"}
    >
      {words}
    </text>
  );
}

/** A line at the time that the shop waited before a number was moved. */
function FormerWait({ length }: Pick<MessageWay, "length">) {
  const former = useView((state) => (state.preview === undefined ? undefined : formerWriteTime(state.dragging)));
  if (former === undefined || former > toMillis(length)) return null;
  const x = share(former / toMillis(length));
  const isRight = 2 * former > toMillis(length);
  return (
    <g className="way-former">
      <line x1={x} x2={x} y2="100%" />
      <text
        className="way-words"
        x={x}
        y="100%"
        dx={isRight ? "-0.3em" : "0.3em"}
        dy="-0.7em"
        textAnchor={isRight ? "end" : "start"}
      >
        was {Math.round(former)} ms
      </text>
    </g>
  );
}

function Diagram({ way }: { readonly way: MessageWay }) {
  const cluster = useView(({ config }) => config?.cluster);
  const looked = useView((state) => {
    const play = playOf(state);
    return play && state.preview === undefined ? lookOf(play) : undefined;
  });
  const { arrows, length, waited, search } = way;
  const members = membersOfWay(way);
  const gap = 1 / members.length;
  const heightOf = (member: Address) => (members.indexOf(member) + 0.5) * gap;
  return (
    <div className="way-frame" role="img" aria-label={wayWords(way)}>
      <div className="way-names">
        {members.map((member) => (
          <p key={member} className="way-name" data-looked={member === looked ? "" : undefined}>
            <b className="bold">{memberName(member)}</b>{" "}
            <span className="quiet">{cluster && regionOf(member, cluster)}</span> <PictureNumbers member={member} />
          </p>
        ))}
      </div>
      <svg className="way-plot" aria-hidden="true">
        <marker id="way-head" viewBox="0 0 10 10" refX="9" refY="5" markerWidth="4.5" markerHeight="4.5" orient="auto">
          <path d="M0 0L10 5L0 10Z" />
        </marker>
        {waited === undefined ? null : (
          <>
            <rect className="way-wait" width={share(waited / length)} height="100%" />
            <text className="way-saved bold" y="-0.7em">
              “saved” after {ms(waited)}
            </text>
          </>
        )}
        <FormerWait length={length} />
        {search === undefined ? null : (
          <text
            className="way-words bold"
            x={share(search.answered / length)}
            y={share(heightOf(search.client))}
            dx="0.5em"
            dy="-0.7em"
          >
            search: {ms(search.answered - search.asked)}
          </text>
        )}
        {members.map((member) => (
          <line key={member} className="way-line" x2="100%" y1={share(heightOf(member))} y2={share(heightOf(member))} />
        ))}
        {ticks(0, length, 3).map((at) => (
          <text key={at} className="way-tick" x={share(at / length)} y="100%" dy="1em" textAnchor="middle">
            {ms(at)}
          </text>
        ))}
        {arrows.map((arrow) => (
          <ArrowLine key={arrow.id} arrow={arrow} length={length} heightOf={heightOf} />
        ))}
        {(search === undefined ? arrows : []).map((arrow) => (
          <ArrowWords key={arrow.id} arrow={arrow} length={length} heightOf={heightOf} gap={gap} />
        ))}
      </svg>
    </div>
  );
}

/** The messages of the present step of a lesson, in the place of the stage. */
export default function MessageDiagram() {
  const found = useWay();
  usePictureStands(found !== undefined);
  if (found === undefined) return null;
  return (
    <section className="way rows" aria-label="Messages over time">
      {found.way === undefined ? (
        <p className="centre rows quiet">No order and no vote was sent since the last stop.</p>
      ) : (
        <Diagram way={found.way} />
      )}
    </section>
  );
}
