/** The marks on a search's target, and their legend. They differ in shape as well as in colour. */

import { group } from "d3";
import type { ReactNode } from "react";
import { formatList } from "../../../../base/formatText.ts";
import type { MarkedItem, ReplicaSearch } from "../../../store/search/searchPair.ts";
import { isLossMark } from "../../../store/search/searchTable.ts";
import { MARK_NAMES } from "../parts/search/SearchLegend.tsx";

const DISC = "M-1 0A1 1 0 1 0 1 0A1 1 0 1 0-1 0Z";
const SQUARE = "M-1-1H1V1H-1Z";

/** Outlines with a radius of about 1. */
const SHAPES = {
  query: "M-1.3 0H1.3M0-1.3V1.3",
  start: SQUARE,
  stop: "M-.7 0A.7 .7 0 1 0 .7 0A.7 .7 0 1 0-.7 0Z",
  deleted: `${DISC}M-.7-.7L.7 .7M-.7 .7L.7-.7`,
  returned: DISC,
  wrong: "M0-1.4L1.3 1H-1.3Z",
  missed: "M0-1.4L1.4 0L0 1.4L-1.4 0Z",
  absent: DISC,
  lost: "M-1-1L1 1M-1 1L1-1",
} as const;

export type MarkShape = keyof typeof SHAPES;

export function getItemShape({ isReturned, mark }: MarkedItem): MarkShape {
  if (mark === "lost") return "lost";
  if (isReturned) return mark === undefined || mark === "unconfirmed" ? "returned" : "wrong";
  return mark === "skipped" || mark === "displaced" ? "missed" : "absent";
}

export function describeItemMark({ isReturned, mark }: MarkedItem): string {
  if (mark === undefined || (isReturned && mark === "unconfirmed")) return "returned";
  if (isReturned && mark === "unsearchable") return "result that awaits a refresh";
  if (mark === "unconfirmed") return "changed by an unacknowledged write";
  return isReturned && !isLossMark(mark) ? `${MARK_NAMES[mark]} result` : MARK_NAMES[mark];
}

interface MarkProps {
  readonly shape: MarkShape;
  readonly x: number;
  readonly y: number;
  readonly size: number;
  /** The id of the item that the mark stands for. */
  readonly item?: string;
  readonly title?: string;
}

export function Mark({ shape, x, y, size, item, title }: MarkProps): ReactNode {
  return (
    <path
      className="target-mark"
      data-shape={shape}
      data-item={item}
      d={SHAPES[shape]}
      transform={`translate(${x} ${y}) scale(${size})`}
    >
      {title === undefined ? null : <title>{title}</title>}
    </path>
  );
}

function LegendEntry({
  shape,
  children,
}: {
  readonly shape: MarkShape | "route" | "link";
  readonly children: string;
}): ReactNode {
  return (
    <li className="row gap-1">
      <svg className="target-sample" viewBox="-10 -10 20 20" aria-hidden="true">
        {shape === "route" || shape === "link" ? (
          <path className={`target-${shape}`} d="M-10 0H10" />
        ) : (
          <Mark shape={shape} x={0} y={0} size={6} />
        )}
      </svg>
      {children}
    </li>
  );
}

interface TargetLegendProps {
  readonly searches: readonly ReplicaSearch[];
  /** False while the marks of the results would give away an answer. */
  readonly isRevealed: boolean;
  readonly hasHops: boolean;
}

export function TargetLegend({ searches, isRevealed, hasHops }: TargetLegendProps): ReactNode {
  const items = isRevealed ? searches.flatMap((search) => search.items) : [];
  const marks = group(items, getItemShape);
  const hasGraph = searches.some(({ path }) => path?.graph !== undefined);
  const hasPath = searches.some(({ path }) => path !== undefined);
  return (
    <ul className="target-legend flex wrap muted" aria-label="Legend of the searches">
      <LegendEntry shape="query">query: closer is more similar</LegendEntry>
      {hasHops && isRevealed ? (
        <>
          <LegendEntry shape="route">path</LegendEntry>
          <LegendEntry shape="stop">hop</LegendEntry>
        </>
      ) : null}
      {hasGraph && !isRevealed ? <LegendEntry shape="link">link between similar vectors</LegendEntry> : null}
      {hasPath && isRevealed ? <LegendEntry shape="link">link checked</LegendEntry> : null}
      {[...marks].map(([shape, markedItems]) => (
        <LegendEntry key={shape} shape={shape}>
          {formatList([...new Set(markedItems.map(describeItemMark))], "or")}
        </LegendEntry>
      ))}
    </ul>
  );
}
