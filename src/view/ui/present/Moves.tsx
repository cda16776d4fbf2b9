/** The reveal after two votes: both counts of each answer, and a ribbon for the phones that went from one to another. */
import { Check } from "lucide-react";
import type { LectureOption } from "./messages.ts";
import "./room.css";

/** Most answers that have a row with a legible text. */
const MOST_ROWS = 5;

/** The lowest row and the room between two rows, as shares of the larger vote. */
const LOWEST = 0.3;
const BETWEEN = 0.05;

/** Width of a bar at each side, in a picture that is 100 wide. */
const BAR = 5;

interface MovesProps {
  readonly options: readonly LectureOption[];
  /** The number of phones that went from each answer to each. */
  readonly moves: readonly (readonly number[])[];
}

const sum = (numbers: readonly number[]) => numbers.reduce((all, some) => all + some, 0);

/** The answers that get a row, with their places. Among many, those that nobody gave are left out. */
function rowsOf(options: readonly LectureOption[]) {
  const all = options.map((option, place) => ({
    ...option,
    place,
    first: option.first ?? 0,
    second: option.second ?? 0,
  }));
  return all.filter(({ first, second, isRight }) => all.length <= MOST_ROWS || isRight || first + second > 0);
}

/** True when the moves can be drawn. Curves need the room of the ribbons. */
export function canDrawMoves({ options, moves }: MovesProps): boolean {
  return moves.length > 0 && rowsOf(options).length <= MOST_ROWS && options.every(({ curve }) => curve === "");
}

/** The rows from the top down, in votes as the unit of height. */
function placedRows(options: readonly LectureOption[]) {
  const rows = rowsOf(options);
  const all = Math.max(sum(rows.map(({ first }) => first)), sum(rows.map(({ second }) => second)));
  const heights = rows.map(({ first, second }) => Math.max(first, second, LOWEST * all) + BETWEEN * all);
  return rows.map((row, at) => {
    const height = heights[at] ?? 0;
    const middle = sum(heights.slice(0, at)) + height / 2;
    return { ...row, height, left: middle - row.first / 2, right: middle - row.second / 2 };
  });
}

function ribbon(from: number, to: number, width: number): string {
  const down = `M${BAR} ${from}C50 ${from} 50 ${to} ${100 - BAR} ${to}`;
  return `${down}v${width}C50 ${to + width} 50 ${from + width} ${BAR} ${from + width}z`;
}

export function Moves({ options, moves }: MovesProps) {
  const rows = placedRows(options);
  const moved = (from: { readonly place: number }, to: { readonly place: number }) =>
    moves[from.place]?.[to.place] ?? 0;
  const ribbons = rows.flatMap((from, one) =>
    rows.map((to, two) => {
      const start = from.left + sum(rows.slice(0, two).map((above) => moved(from, above)));
      const end = to.right + sum(rows.slice(0, one).map((above) => moved(above, to)));
      return { from, to, phones: moved(from, to), path: ribbon(start, end, moved(from, to)) };
    }),
  );
  const drawn = ribbons.filter(({ phones }) => phones > 0);
  const changes = drawn.filter(({ from, to }) => from !== to);
  const spoken = changes.map(({ from, to, phones }) => `${phones} went from “${from.say}” to “${to.say}”.`).join(" ");
  return (
    <div
      className="room-moves medium"
      style={{ gridTemplateRows: `auto ${rows.map(({ height }) => `minmax(0, ${height}fr)`).join(" ")}` }}
    >
      <p className="room-moves-head apart small quiet line" aria-hidden="true">
        <span>alone</span>
        <span>after talking</span>
      </p>
      {rows.map(({ place, say, first, second, isRight }) => (
        <p key={place} className={isRight ? "room-moves-row bold" : "room-moves-row"}>
          <span className="to-right">
            {say} {isRight ? <Check size="0.9em" aria-label="right" /> : null}
          </span>
          <span className="bold digits to-right">
            <span className="only-read">first vote </span>
            {first}
          </span>
          <span className="bold digits">
            <span className="only-read">after talking </span>
            {second}
          </span>
        </p>
      ))}
      <svg
        viewBox={`0 0 100 ${sum(rows.map(({ height }) => height))}`}
        preserveAspectRatio="none"
        role="img"
        aria-label={spoken || "No phone changed its answer."}
      >
        {drawn.map(({ from, to, path }) => (
          <path key={`${from.place} ${to.place}`} d={path} data-won={to.isRight && !from.isRight ? "" : undefined} />
        ))}
        {rows.map(({ place, left, right, first, second }) => (
          <g key={place}>
            <rect x={0} y={left} width={BAR} height={first} />
            <rect x={100 - BAR} y={right} width={BAR} height={second} />
          </g>
        ))}
      </svg>
    </div>
  );
}
