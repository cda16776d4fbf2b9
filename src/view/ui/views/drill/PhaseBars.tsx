/** One run's outage as a bar of its phases, and the times of its lost writes on the same axis. */
import type { ReactNode } from "react";
import { plural } from "../../../../base/formatText.ts";
import { maxTime, minTime } from "../../../../base/units.ts";
import { formatPhase, listVisiblePhases, type TrialExplanation } from "../../../../drill/causeText.ts";
import type { TimeSpan } from "../../../../model/protocol/requests/causes.ts";
import { type BarPart, fractionOfAxis } from "./barParts.ts";
import { TimeBar } from "./TimeBar.tsx";

/** A narrower part has no room for its label, which then goes below the bar. */
const MIN_LABELLED_FRACTION = 0.5;

function Bar({
  title,
  parts,
  axis,
}: {
  readonly title: string;
  readonly parts: readonly Omit<BarPart, "textPosition">[];
  readonly axis: TimeSpan;
}): ReactNode {
  const placedParts = parts.map(
    (part): BarPart => ({
      ...part,
      textPosition: fractionOfAxis(part, axis) >= MIN_LABELLED_FRACTION ? "inside" : "below",
    }),
  );
  return (
    <TimeBar
      title={title}
      description={parts.map(({ text }) => text).join(", then ")}
      parts={placedParts}
      axis={axis}
    />
  );
}

export function PhaseBars({ explanation }: { readonly explanation: TrialExplanation }): ReactNode {
  const phases = listVisiblePhases(explanation);
  const longest = Math.max(...phases.map(({ seconds }) => seconds));
  const shorterPhases = phases.filter(({ seconds }) => seconds < longest);
  const outage = phases.map((phase) => ({
    ...phase,
    text: formatPhase(phase),
    tone: shorterPhases.includes(phase) ? `grey-${shorterPhases.indexOf(phase) % 3}` : "amber",
  }));
  const losses = explanation.losses
    .toSorted((a, b) => a.from - b.from)
    .map((loss, index) => ({
      ...loss,
      text: `${plural(loss.writes, "write")} ${loss.label}`,
      tone: `red-${index % 2}`,
    }));
  const spans: readonly TimeSpan[] = [...outage, ...losses];
  if (spans.length === 0) return null;
  const axis = spans.reduce((total, { from, to }) => ({ from: minTime(total.from, from), to: maxTime(total.to, to) }));
  return (
    <dl className="drill-bars small">
      {outage.length === 0 ? null : <Bar title="Outage" parts={outage} axis={axis} />}
      {losses.length === 0 ? null : <Bar title="Lost" parts={losses} axis={axis} />}
    </dl>
  );
}
