/** A replica's backlog, with a size: the queue as a pile, and the lag as a bar. */

import { range, scaleBand } from "d3";
import { DURATION_SCALE, PILE_SCALE } from "../../../layout/stage/backlogScales.ts";
import { SMALL_TEXT_SIZE, type StageSizes } from "../../../layout/stage/stageSizes.ts";
import { METRIC_NAMES } from "../../../names/metricNames.ts";
import { formatCount } from "../../../store/format.ts";
import type { LagView, QueueView } from "./backlogText.ts";
import {
  appendHtml,
  appendSvg,
  setVisible,
  writeAttribute,
  writeAttributes,
  writeBox,
  writeStyle,
  writeText,
} from "./domUpdates.ts";

const LAG_TOOLTIP = `Lag (${METRIC_NAMES.lag}): the age of the oldest write that this replica has not applied. The bar is full at 10 s.`;

/** The pile's distance from the edges of the box, and the space above it for its count. */
const PILE_MARGIN = 5;
const COUNT_HEIGHT = 14;
const MIN_SLAB_HEIGHT = 4;
/** The length of the word "queue", which stands in the empty part of a pile. */
const WORD_LENGTH = 44;

function createQueuePile(parent: Element) {
  const element = appendHtml(parent, "div", "stage-pile");
  const drawing = appendSvg(element, "svg");
  const word = appendSvg(drawing, "text", "faint centred");
  const slabs = appendSvg(drawing, "path", "stage-slabs");
  const count = appendHtml(element, "span", "stage-pile-count bold");
  let size = { width: 0, height: 0 };

  const resize = ({ width, height, pileWidth, body }: StageSizes): void => {
    size = { width: pileWidth, height: Math.max(0, height - body.y - PILE_MARGIN) };
    writeBox(element, { ...size, x: width - pileWidth - PILE_MARGIN, y: body.y });
    writeAttributes(drawing, size);
    writeAttribute(word, "transform", `translate(${pileWidth / 2 - 1} ${WORD_LENGTH / 2}) rotate(-90)`);
    writeText(word, pileWidth > SMALL_TEXT_SIZE ? "queue" : "");
  };

  /** Undefined hides the pile, as on a leader. */
  const draw = (queue: QueueView | undefined): void => {
    setVisible(element, queue !== undefined);
    if (queue === undefined) return;
    writeAttribute(element, "title", `Queue (${METRIC_NAMES.queue}): ${queue.meaning}. The pile is full at 1,000.`);
    const height = PILE_SCALE(queue.depth) * (size.height - COUNT_HEIGHT);
    const slabCount = Math.min(queue.depth, Math.max(1, Math.floor(height / MIN_SLAB_HEIGHT)));
    const tops = scaleBand(range(slabCount), [size.height - height, size.height]).paddingInner(
      slabCount > 1 ? 0.25 : 0,
    );
    const slabPath = (slab: number): string =>
      `M1 ${tops(slab)?.toFixed(1)}h${size.width - 2}v${tops.bandwidth().toFixed(1)}H1z`;
    writeAttributes(slabs, {
      d: tops.domain().map(slabPath).join(""),
      "data-blocked": queue.isBlocked ? "" : undefined,
    });
    writeText(count, queue.depth === 0 ? "" : formatCount(queue.depth));
    writeStyle(count, "bottom", `${Math.round(height)}px`);
    setVisible(word, size.height - height - (queue.depth === 0 ? 0 : COUNT_HEIGHT) >= WORD_LENGTH);
  };

  return { resize, draw };
}

/** Turns `footer` into the track of the bar. Returns a function that draws a lag, or with undefined hides the bar. */
function createLagBar(footer: HTMLElement): (lag: LagView | undefined) => void {
  const bar = appendHtml(footer, "div", "stage-lag-bar");
  return (lag) => {
    writeAttributes(footer, { "data-lag": lag && (lag.isLong ? "long" : "short"), title: lag && LAG_TOOLTIP });
    writeStyle(bar, "width", `${Math.round(100 * DURATION_SCALE(lag?.duration ?? 0))}%`);
  };
}

/** Adds the pile to `parent`, and the bar to `footer`. */
export function createBacklogFigures(parent: Element, footer: HTMLElement) {
  return { pile: createQueuePile(parent), drawLag: createLagBar(footer) };
}
