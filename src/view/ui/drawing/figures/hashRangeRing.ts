/**
 * Draws a leaderless replica's hash-tree ranges as ring segments, clockwise from the top. A range that differs from the
 * merged data of all replicas is amber, outlined and thicker.
 */
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { appendSvg, writeAttribute } from "./domUpdates.ts";

/** Sizes in CSS pixels: the gap between two pieces, and how far a piece projects when it differs. */
const GAP_PX = 2.5;
const PROJECTION_PX = 2;

/** Adds the ring of a replica's hash ranges to `parent`, with its centre at the origin. */
export function createHashRangeRing(parent: Element) {
  const agreeingPath = appendSvg(parent, "path", "stage-range");
  const differingPath = appendSvg(parent, "path", "stage-range", { "data-differs": "" });
  let sizes: StageSizes | undefined;
  let drawnKey = "";

  const resize = (next: StageSizes) => {
    sizes = next;
    drawnKey = "";
  };

  /** Each entry is true if that range is up to date. */
  const draw = (ranges: readonly boolean[]) => {
    const key = ranges.join();
    if (sizes === undefined || key === drawnKey) return;
    drawnKey = key;
    const { ringRadius, ringWidth } = sizes;
    const [inner, outer] = [ringRadius - ringWidth / 2, ringRadius + ringWidth / 2];
    const pathOf = (isAgreeing: boolean, projection: number) =>
      ranges
        .map((rangeAgrees, index) =>
          rangeAgrees === isAgreeing ? sector(index, ranges.length, inner - projection, outer + projection) : "",
        )
        .join("");
    writeAttribute(agreeingPath, "d", pathOf(true, 0));
    writeAttribute(differingPath, "d", pathOf(false, PROJECTION_PX));
  };

  return { resize, draw };
}

/** SVG path data for piece number `index` of a ring with `count` equal pieces. */
function sector(index: number, count: number, inner: number, outer: number): string {
  const point = (radius: number, fraction: number, side: number) => {
    // The angle depends on the radius, so that the gap has the same width inside and outside.
    const angle = fraction * 2 * Math.PI + (side * GAP_PX) / 2 / radius;
    return `${(Math.sin(angle) * radius).toFixed(2)} ${(-Math.cos(angle) * radius).toFixed(2)}`;
  };
  const [from, to] = [index / count, (index + 1) / count];
  const arc = (radius: number, sweep: number) => `A${radius.toFixed(2)} ${radius.toFixed(2)} 0 0 ${sweep} `;
  return `M${point(outer, from, 1)}${arc(outer, 1)}${point(outer, to, -1)}L${point(inner, to, -1)}${arc(inner, 0)}${point(inner, from, 1)}Z`;
}
