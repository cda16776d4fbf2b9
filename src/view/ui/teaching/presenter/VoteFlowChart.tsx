/** A Sankey chart of how students changed their answers between the first and second vote. */
import { Check } from "lucide-react";
import type { LectureOption } from "./windowChannel.ts";
import "./classSession.css";

/** With more rows, the labels would be illegible. */
const MAX_ROWS = 5;

/** The gap between rows, as a fraction of the largest count. */
const ROW_GAP_FRACTION = 0.1;

/** In a chart that is 100 units wide. */
const BAR_WIDTH = 5;

interface VoteFlowChartProps {
  readonly options: readonly LectureOption[];
  /** `moves[from][to]` is the number of phones that changed from one answer to another. */
  readonly moves: readonly (readonly number[])[];
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, value) => total + value, 0);

/** If there are too many answers, drops the wrong ones that nobody chose. */
function selectRows(options: readonly LectureOption[]) {
  const allRows = options.map((option, index) => ({
    ...option,
    place: index,
    first: option.first ?? 0,
    second: option.second ?? 0,
  }));
  return allRows.filter(({ first, second, isRight }) => allRows.length <= MAX_ROWS || isRight || first + second > 0);
}

/** False for curve questions, whose answers need the space that the ribbons would take. */
export function canDrawVoteFlow({ options, moves }: VoteFlowChartProps): boolean {
  return moves.length > 0 && selectRows(options).length <= MAX_ROWS && options.every(({ curve }) => curve === "");
}

/** Lays out the rows from top to bottom. One vote is one unit of height. The rows are equal, so each fits its label. */
function layoutRows(options: readonly LectureOption[]) {
  const rows = selectRows(options);
  const height = (1 + ROW_GAP_FRACTION) * Math.max(...rows.flatMap(({ first, second }) => [first, second]));
  return rows.map((row, index) => {
    const middle = (index + 0.5) * height;
    return { ...row, height, left: middle - row.first / 2, right: middle - row.second / 2 };
  });
}

function ribbon(from: number, to: number, width: number): string {
  const downPath = `M${BAR_WIDTH} ${from}C50 ${from} 50 ${to} ${100 - BAR_WIDTH} ${to}`;
  return `${downPath}v${width}C50 ${to + width} 50 ${from + width} ${BAR_WIDTH} ${from + width}z`;
}

export function VoteFlowChart({ options, moves }: VoteFlowChartProps) {
  const rows = layoutRows(options);
  const countMoved = (from: { readonly place: number }, to: { readonly place: number }) =>
    moves[from.place]?.[to.place] ?? 0;
  const ribbons = rows.flatMap((from, fromIndex) =>
    rows.map((to, toIndex) => {
      const start = from.left + sum(rows.slice(0, toIndex).map((earlierRow) => countMoved(from, earlierRow)));
      const end = to.right + sum(rows.slice(0, fromIndex).map((earlierRow) => countMoved(earlierRow, to)));
      return { from, to, phones: countMoved(from, to), path: ribbon(start, end, countMoved(from, to)) };
    }),
  );
  const visibleRibbons = ribbons.filter(({ phones }) => phones > 0);
  const changes = visibleRibbons.filter(({ from, to }) => from !== to);
  const description = changes
    .map(({ from, to, phones }) => `${phones} switched from “${from.say}” to “${to.say}”.`)
    .join(" ");
  return (
    <div className="class-session-moves medium" style={{ gridTemplateRows: `auto repeat(${rows.length}, 1fr)` }}>
      <p className="class-session-moves-head justify-between small muted flex" aria-hidden="true">
        <span>first vote</span>
        <span>after discussion</span>
      </p>
      {rows.map(({ place, say, first, second, isRight }) => (
        <p key={place} className={isRight ? "class-session-moves-row bold" : "class-session-moves-row"}>
          <span className="text-right">
            {say} {isRight ? <Check size="0.9em" aria-label="correct" /> : null}
          </span>
          <span className="bold tabular-nums text-right">
            <span className="sr-only">first vote </span>
            {first}
          </span>
          <span className="bold tabular-nums">
            <span className="sr-only">after discussion </span>
            {second}
          </span>
        </p>
      ))}
      <svg
        viewBox={`0 0 100 ${sum(rows.map(({ height }) => height))}`}
        preserveAspectRatio="none"
        role="img"
        aria-label={description || "Nobody changed their answer."}
      >
        {visibleRibbons.map(({ from, to, path }) => (
          <path key={`${from.place} ${to.place}`} d={path} data-won={to.isRight && !from.isRight ? "" : undefined} />
        ))}
        {rows.map(({ place, left, right, first, second }) => (
          <g key={place}>
            <rect x={0} y={left} width={BAR_WIDTH} height={first} />
            <rect x={100 - BAR_WIDTH} y={right} width={BAR_WIDTH} height={second} />
          </g>
        ))}
      </svg>
    </div>
  );
}
