/** Moves the space-time diagram's labels so that they do not overlap. */
import { type Box, overlapArea, type Point } from "../../../layout/geometry.ts";

/** A text at the point `at`, in CSS pixels. */
export interface DiagramLabel {
  readonly text: string;
  readonly at: Point;
  readonly anchor: "start" | "middle" | "end";
  readonly colour: string;
  readonly isStrong: boolean;
  /** True for the name of a message, which may stand on either side of its arrow. */
  readonly hasTwoSides?: boolean;
}

/** Average width of a letter, and height of a line, in CSS pixels. */
const CHARACTER_WIDTH_PX = 7;
const LINE_HEIGHT_PX = 15;

/** Distance in CSS pixels by which a label that changes sides moves, so that it is as far from its arrow as before. */
const ASIDE = 16;

/** Places for a label: its own, then the other side of its arrow, then the lines below and above. */
const MOVES = [0, 1, -1, 2].flatMap((lines) => [
  { lines, isAside: false },
  { lines, isAside: true },
]);

/** The label `lines` lower, or on the other side of its arrow. */
function moved(label: DiagramLabel, { lines, isAside }: (typeof MOVES)[number]): DiagramLabel {
  const y = label.at.y + lines * LINE_HEIGHT_PX;
  if (!isAside) return { ...label, at: { x: label.at.x, y } };
  return { ...label, anchor: "end", at: { x: label.at.x - ASIDE, y } };
}

function boxOf({ text, at, anchor }: DiagramLabel): Box {
  const width = text.length * CHARACTER_WIDTH_PX;
  const x = anchor === "start" ? at.x : anchor === "end" ? at.x - width : at.x - width / 2;
  return { x, y: at.y - LINE_HEIGHT_PX + 3, width, height: LINE_HEIGHT_PX };
}

/**
 * Letters stay inside their message shapes. Bold labels are placed next, then the rest. A label that does not fit is
 * dropped.
 */
export function resolveLabelOverlaps(labels: readonly DiagramLabel[]): readonly DiagramLabel[] {
  const isLetter = ({ anchor }: DiagramLabel) => anchor === "middle";
  const placed = labels.filter(isLetter).map((label) => ({ label, box: boxOf(label) }));
  const others = labels.filter((label) => !isLetter(label));
  const inTurn = [...others.filter(({ isStrong }) => isStrong), ...others.filter(({ isStrong }) => !isStrong)];
  for (const label of inTurn) {
    const moves = MOVES.filter(({ isAside }) => !isAside || label.hasTwoSides === true);
    for (const move of moves) {
      const free = moved(label, move);
      const box = boxOf(free);
      if (placed.some((other) => overlapArea(other.box, box) > 0)) continue;
      placed.push({ label: free, box });
      break;
    }
  }
  return placed.map(({ label }) => label);
}
