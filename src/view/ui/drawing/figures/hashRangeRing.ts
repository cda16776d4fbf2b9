/**
 * Draws a leaderless replica's hash-tree ranges as ring segments, clockwise from the top. A range that differs from the
 * merged data of all replicas is amber, outlined and thicker.
 */
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { appendSvg, writeAttribute } from "./domUpdates.ts";

/** Sizes in CSS pixels: the gap between two pieces, and how far a piece projects when it differs. */
const GAP = 2.5;
const OUT = 2;

/** Adds the ring of a replica's hash ranges to `parent`, with its centre at the origin. */
export function createHashRangeRing(parent: Element) {
  const agreeing = appendSvg(parent, "path", "stage-range");
  const differing = appendSvg(parent, "path", "stage-range", { "data-differs": "" });
  let sizes: StageSizes | undefined;
  let drawn = "";

  const resize = (next: StageSizes) => {
    sizes = next;
    drawn = "";
  };

  /** Each entry is true if that range is up to date. */
  const draw = (ranges: readonly boolean[]) => {
    const key = ranges.join();
    if (sizes === undefined || key === drawn) return;
    drawn = key;
    const { ring, ringWidth } = sizes;
    const [inner, outer] = [ring - ringWidth / 2, ring + ringWidth / 2];
    const pathOf = (agrees: boolean, out: number) =>
      ranges.map((held, at) => (held === agrees ? sector(at, ranges.length, inner - out, outer + out) : "")).join("");
    writeAttribute(agreeing, "d", pathOf(true, 0));
    writeAttribute(differing, "d", pathOf(false, OUT));
  };

  return { resize, draw };
}

/** SVG path data for piece number `at` of a ring with `count` equal pieces. */
function sector(at: number, count: number, inner: number, outer: number): string {
  const point = (radius: number, share: number, side: number) => {
    // The angle depends on the radius, so that the gap has the same width inside and outside.
    const angle = share * 2 * Math.PI + (side * GAP) / 2 / radius;
    return `${(Math.sin(angle) * radius).toFixed(2)} ${(-Math.cos(angle) * radius).toFixed(2)}`;
  };
  const [from, to] = [at / count, (at + 1) / count];
  const arc = (radius: number, sweep: number) => `A${radius.toFixed(2)} ${radius.toFixed(2)} 0 0 ${sweep} `;
  return `M${point(outer, from, 1)}${arc(outer, 1)}${point(outer, to, -1)}L${point(inner, to, -1)}${arc(inner, 0)}${point(inner, from, 1)}Z`;
}
