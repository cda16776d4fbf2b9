/**
 * The box of a replica of any kind. From top to bottom it has a header, a timer, the vectors with notes over them, the
 * rows that `stageSizes.ts` allots, and a footer. The queue is at its right edge.
 */

import type { ReplicaId } from "../../../../base/ids.ts";
import type { ReplicaLayout } from "../../../layout/stage/clientSlots.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import type { createBacklogFigures } from "./backlogFigures.ts";
import { arrangeWords, type BoxContent } from "./boxContent.ts";
import {
  appendHtml,
  appendSvg,
  MENU_BUTTON_ATTRIBUTES,
  setVisible,
  writeAttribute,
  writeAttributes,
  writeBox,
  writeStyle,
  writeText,
} from "./domUpdates.ts";
import { createTextLine } from "./textLine.ts";

/** Selection, focus and time, which influence how a replica is drawn. */
export interface ReplicaUiState {
  readonly isSelected: boolean;
  readonly isFocusStop: boolean;
  /** The cluster's lost writes. Zero while a lesson asks about them. */
  readonly lostCount: number;
  /** True if the narration says that only this replica had the lost writes. */
  readonly hadLostWrites: boolean;
  /** What the vectors, the index and the followed item add to the accessible name. */
  readonly extraTexts: readonly (string | undefined)[];
  readonly isAnimated: boolean;
  /** Real time of this frame in milliseconds. */
  readonly realNow: number;
  /** True when even very short states may be shown immediately. */
  readonly isSlowMotion: boolean;
  /** True while paused, when no update is throttled. */
  readonly isPaused: boolean;
}

/** Shortest real time in milliseconds between two changes of the name for screen readers. */
const ARIA_LABEL_INTERVAL_MS = 250;
/** Numbers that changed in every frame would be unreadable, and would dominate the cost of drawing. */
const TEXT_UPDATE_INTERVAL_MS = 90;
const VECTOR_TOOLTIP =
  "Each point is an item's vector. An amber dot is stale, an amber ring missing, a diamond at risk and a red cross lost.";

export type ReplicaBox = ReturnType<typeof createReplicaBox>;

/** `createBacklog` is loaded lazily, with the d3 scales that it needs. */
export function createReplicaBox(parent: Element, replicaId: ReplicaId, createBacklog?: typeof createBacklogFigures) {
  const element = appendHtml(parent, "div", "stage-replica", { ...MENU_BUTTON_ATTRIBUTES, "data-replica": replicaId });
  // The replica's accessible name has the same information.
  const content = appendHtml(element, "div", "stage-content", { "aria-hidden": "true" });
  const header = appendHtml(content, "div", "stage-header");
  const name = appendHtml(header, "span", "stage-name");
  const mark = appendHtml(header, "span", "stage-member");
  const role = createTextLine(header, "stage-role");
  const term = appendHtml(header, "span", "stage-term");
  const strip = appendHtml(content, "div", "stage-timer");
  const timer = appendHtml(strip, "div", "");
  const canvas = appendHtml(content, "canvas", "stage-vectors");
  const cross = appendSvg(content, "svg", "stage-cross", { viewBox: "-12 -12 24 24" });
  appendSvg(cross, "path", "", { d: "M-10-10L10 10M-10 10L10-10" });
  const footer = appendHtml(content, "div", "stage-footer");
  const backlog = createBacklog?.(content, footer);
  const footerLine = createTextLine(footer, "");
  const body = appendHtml(content, "div", "stage-rows");
  const noteSpace = appendHtml(body, "div", "stage-note-space");
  const notes = createTextLine(noteSpace, "stage-note-list");
  const copy = appendHtml(body, "div", "stage-copy");
  const log = appendSvg(body, "svg", "stage-log");
  const index = appendHtml(body, "div", "stage-index");
  const details = createTextLine(body, "stage-details");
  appendHtml(content, "div", "stage-frame");
  let sizes: StageSizes | undefined;
  let nameUpdatedAt = Number.NEGATIVE_INFINITY;
  let lastTextUpdate: { readonly at: number; readonly key: string } | undefined;

  const applyLayout = ({ box }: ReplicaLayout, next: StageSizes): void => {
    const { body: area, rows, headerHeight, footerHeight, height } = next;
    sizes = next;
    lastTextUpdate = undefined;
    writeBox(element, box);
    writeAttributes(element, {
      "data-size": next.name,
      "data-terse": next.isTerse ? "" : undefined,
      "data-follows": next.isFollowing ? "" : undefined,
    });
    writeBox(header, { height: headerHeight });
    writeBox(strip, { x: area.x, y: headerHeight, width: area.width });
    writeBox(canvas, { ...area, height: rows.vectors });
    writeBox(cross, footerHeight === 0 ? {} : { ...area, height: next.freeHeight });
    writeBox(body, area);
    writeBox(footer, { ...area, y: height - footerHeight - 1, height: footerHeight - 3 });
    writeBox(log, { width: area.width, height: rows.log });
    writeBox(index, { height: rows.index });
    writeBox(details.element, { height: rows.note });
    setVisible(canvas, rows.vectors > 0);
    writeAttribute(noteSpace, "title", rows.vectors > 0 ? VECTOR_TOOLTIP : undefined);
    setVisible(log, rows.log > 0);
    copy.replaceChildren();
    backlog?.pile.resize(next);
  };

  const drawWords = (view: BoxContent, boxSizes: StageSizes): void => {
    const words = arrangeWords(view, boxSizes);
    writeText(name, view.name);
    role.setText(words.header);
    writeText(term, words.term);
    notes.setText(words.notes);
    writeAttribute(notes.element, "data-folded", words.hasNotes ? undefined : "");
    details.setText(boxSizes.rows.note > 0 ? view.details : []);
    footerLine.setText(words.footer);
    backlog?.drawLag(view.lag);
    backlog?.pile.draw(view.queue);
  };

  const draw = (view: BoxContent, { isSelected, isFocusStop, isPaused, realNow, extraTexts }: ReplicaUiState): void => {
    if (sizes === undefined) return;
    writeAttributes(element, {
      "data-look": view.look,
      "data-hue": view.hue,
      "data-apart": view.nonVoter && (view.nonVoter.isRemoved ? "removed" : "joins"),
      "data-selected": isSelected ? "" : undefined,
      tabindex: isFocusStop ? 0 : -1,
    });
    writeStyle(timer, "width", `${Math.round(200 * (view.timer?.share ?? 0)) / 2}%`);
    writeAttribute(strip, "data-state", view.timer && (view.timer.isUrgent ? "urgent" : "running"));

    const isRecent = (at: number, interval: number): boolean => !isPaused && realNow >= at && realNow - at < interval;
    const key = `${view.look} ${view.role} ${view.term}`;
    if (lastTextUpdate?.key !== key || !isRecent(lastTextUpdate.at, TEXT_UPDATE_INTERVAL_MS)) {
      lastTextUpdate = { at: realNow, key };
      drawWords(view, sizes);
    }
    if (isRecent(nameUpdatedAt, ARIA_LABEL_INTERVAL_MS)) return;
    nameUpdatedAt = realNow;
    writeAttribute(element, "aria-label", [view.accessibleName, ...extraTexts].filter(Boolean).join(", "));
  };

  /** `slots` are the fixed places that other code fills. */
  return { element, canvas, slots: { mark, strip, copy, log, index }, applyLayout, draw };
}
