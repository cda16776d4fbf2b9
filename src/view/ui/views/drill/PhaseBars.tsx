/** One run's outage as a bar of its phases, and the times of its lost writes on the same axis. */
import type { CSSProperties, ReactNode } from "react";
import { plural } from "../../../../base/formatText.ts";
import { earlier, later } from "../../../../base/units.ts";
import { formatPhase, listVisiblePhases, type TrialExplanation } from "../../../../data/drill/causeText.ts";
import type { TimeSpan } from "../../../../model/protocol/causes.ts";

/** A narrower part has no room for its label, which then goes below the bar. */
const LABELLED_SHARE = 0.5;

interface Part extends TimeSpan {
  readonly text: string;
  readonly tone: string;
}

function Bar({
  title,
  parts,
  axis,
}: {
  readonly title: string;
  readonly parts: readonly Part[];
  readonly axis: TimeSpan;
}): ReactNode {
  const shareOf = (from: number, to: number): number => (to - from) / Math.max(1, axis.to - axis.from);
  const isLabelled = ({ from, to }: Part): boolean => shareOf(from, to) >= LABELLED_SHARE;
  const place = ({ from, to }: Part): CSSProperties => ({
    marginLeft: `min(${100 * shareOf(axis.from, from)}%, 100% - 3px)`,
    width: `${100 * shareOf(from, to)}%`,
  });
  return (
    <>
      <dt className="quiet">{title}</dt>
      <dd>
        <span className="only-read">{parts.map(({ text }) => text).join(", then ")}</span>
        <div className="drill-bar" aria-hidden="true">
          {parts.map((part) => (
            <span key={`${part.from} ${part.text}`} data-tone={part.tone} style={place(part)}>
              {isLabelled(part) ? <span>{part.text}</span> : null}
            </span>
          ))}
        </div>
        <div className="drill-key quiet" aria-hidden="true">
          {parts
            .filter((part) => !isLabelled(part))
            .map(({ from, tone, text }) => (
              <span key={`${from} ${text}`}>
                <span data-tone={tone} /> {text}
              </span>
            ))}
        </div>
      </dd>
    </>
  );
}

export function PhaseBars({ explanation }: { readonly explanation: TrialExplanation }): ReactNode {
  const phases = listVisiblePhases(explanation);
  const longest = Math.max(...phases.map(({ seconds }) => seconds));
  const lesser = phases.filter(({ seconds }) => seconds < longest);
  const outage = phases.map((phase) => ({
    ...phase,
    text: formatPhase(phase),
    tone: lesser.includes(phase) ? `grey-${lesser.indexOf(phase) % 3}` : "amber",
  }));
  const losses = explanation.losses
    .toSorted((a, b) => a.from - b.from)
    .map((loss, at) => ({ ...loss, text: `${plural(loss.writes, "write")} ${loss.label}`, tone: `red-${at % 2}` }));
  const spans: readonly TimeSpan[] = [...outage, ...losses];
  if (spans.length === 0) return null;
  const axis = spans.reduce((all, { from, to }) => ({ from: earlier(all.from, from), to: later(all.to, to) }));
  return (
    <dl className="drill-bars small">
      {outage.length === 0 ? null : <Bar title="Outage" parts={outage} axis={axis} />}
      {losses.length === 0 ? null : <Bar title="Lost" parts={losses} axis={axis} />}
    </dl>
  );
}
