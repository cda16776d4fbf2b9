/** A client on the stage: a box with its open requests, and the result of the last request. */

import { formatDuration } from "../../../../base/formatTime.ts";
import { type Micros, micros } from "../../../../base/units.ts";
import type { ClientFrame, OperationFrame } from "../../../../model/protocol/requests/clientFrame.ts";
import { OUTCOME_WORDS } from "../../../../model/protocol/requests/outcomes.ts";
import type { ClientLayout } from "../../../layout/stage/clientSlots.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import { isRoomyBox } from "../../../layout/stage/stageSizes.ts";
import { displayName } from "../../../names/shownNames.ts";
import { formatClientName } from "../../../narration/storyPhrases.ts";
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

/** SVG path data for each state of the last request. */
const STATUS_ICONS = {
  none: "",
  open: "M-3.5 0h.1M0 0h.1M3.5 0h.1",
  good: "M-3.6 .2L-1.1 2.8L3.6-2.6",
  empty: "M-3 3L3-3",
  unknown: "M-2.2-1.6A2.3 2.3 0 1 1 .8 .6Q0 1 0 1.9M0 4.2v.1",
  redirected: "M-4 3V-1.5H4M1.4-4L4-1.5L1.4 1",
  warning: "M0-4V.6M0 4v.1",
  failed: "M-3.5 0H3.5",
} as const;

interface Outcome {
  readonly text: string;
  /** The words that matter even if the box has no lines for a caption. */
  readonly briefText?: string;
  readonly icon: keyof typeof STATUS_ICONS;
}

/** The text and the sign that the stage shows for a client. */
export interface ClientSummary extends Outcome {
  readonly operation: string;
}

/**
 * Picks the request to show: the pending write, unless another write finished after it began, or else the last request.
 */
function mainRequest({ last, openWrite }: ClientFrame): OperationFrame | undefined {
  const isWrite = last?.operation === "put" || last?.operation === "delete";
  const isNewer = isWrite && openWrite !== undefined && (last.endedAt ?? 0) >= openWrite.startedAt;
  return isNewer ? last : (openWrite ?? last);
}

/**
 * Describes a client's most relevant request. A read-your-writes violation takes priority. `redirectedBy` names a
 * replica that is currently redirecting the client.
 */
export function summariseClient(
  client: ClientFrame,
  redirectedBy: string | undefined,
  clientTimeout: Micros,
): ClientSummary {
  const missedWrite = describeMissedWrite(client);
  const last = missedWrite === undefined ? mainRequest(client) : client.last;
  if (last === undefined) return { operation: "", text: "", icon: "none" };
  const operation = last.id === "" || last.operation === "search" ? last.operation : `${last.operation} ${last.id}`;
  const result = missedWrite ?? outcome(last, redirectedBy, clientTimeout);
  return { operation, ...result };
}

/** Describes a response that does not reflect the client's own acknowledged write. */
export function describeMissedWrite({ last, missedWrite }: ClientFrame): Outcome | undefined {
  const isAnswer = last?.outcome === "answered" || last?.outcome === "empty";
  if (missedWrite === undefined || !isAnswer) return undefined;
  const missedText = missedWrite.deleted ? "missed its delete" : "missed its write";
  return { text: `${missedText} from ${formatDuration(missedWrite.age)} ago`, briefText: missedText, icon: "warning" };
}

function outcome(
  { outcome: kind, operation, target, startedAt, endedAt }: OperationFrame,
  redirectedBy: string | undefined,
  timeout: Micros,
): Outcome {
  const targetName = displayName(target);
  const durationText = endedAt === undefined ? "" : ` in ${formatDuration(micros(Math.max(0, endedAt - startedAt)))}`;
  switch (kind) {
    case "open":
      if (redirectedBy !== undefined) return { text: `redirected by ${redirectedBy}`, icon: "redirected" };
      return { text: `waiting for ${targetName}`, icon: "open" };
    case "acknowledged":
      return { text: `acknowledged${durationText}`, icon: "good" };
    case "succeededLate":
      return { text: `acknowledged ${OUTCOME_WORDS.succeededLate}${durationText}`, icon: "warning" };
    case "answered":
      return { text: `${targetName} answered${durationText}`, icon: "good" };
    case "empty":
      return { text: `${targetName} found nothing`, icon: "empty" };
    case "unknown": {
      const word = OUTCOME_WORDS[operation === "get" || operation === "search" ? "unanswered" : kind];
      return { text: `no reply in ${formatDuration(timeout)}: ${word}`, icon: "unknown" };
    }
    case "failed":
      return { text: `${OUTCOME_WORDS.failed}, nothing written`, icon: "failed" };
  }
}

interface ClientView {
  readonly client: ClientFrame;
  readonly story: ClientSummary;
  readonly isSelected: boolean;
  readonly isFocusStop: boolean;
  readonly realNow: number;
  readonly isSlowMotion: boolean;
}

/** The width that "client c1" needs, and the height below which a box in a column has no name. */
const MIN_FULL_NAME_WIDTH = 64;
const MIN_NAME_HEIGHT = 15;
const MIN_CAPTION_HEIGHT = 40;
/** The widest margin around a box that also reacts to touch. */
const MAX_TOUCH_MARGIN = 4;
/** Throttles text changes so that they can be read. */
const TEXT_UPDATE_INTERVAL_MS = 700;

/** Appends an element that shows a client's name, last request and status icon. */
export function createClientFigure(parent: Element, clientId: ClientFrame["clientId"]) {
  const element = appendHtml(parent, "div", "stage-client", { ...MENU_BUTTON_ATTRIBUTES, "data-client": clientId });
  // The client's accessible name already has the same information.
  const ariaHidden = { "aria-hidden": "true" };
  const name = appendHtml(element, "span", "bold", ariaHidden);
  const caption = appendHtml(element, "span", "stage-client-words small", ariaHidden);
  const prefix = appendHtml(caption, "span", "faint");
  const outcome = appendHtml(caption, "span", "");
  // Speech input matches the visible words against the accessible name, so they must not run together.
  for (const part of [name, prefix]) part.after(" ");
  const icon = appendSvg(element, "svg", "stage-sign", {
    ...ariaHidden,
    viewBox: "-9 -9 18 18",
    "stroke-linecap": "round",
  });
  const signPath = appendSvg(icon, "path", "", { "stroke-width": 1.8 });
  let isPlainDetail = false;
  let isBrief = false;
  let textUpdatedAt = Number.NEGATIVE_INFINITY;

  const applyLayout = ({ box }: ClientLayout, { size, sizes, hasClientColumns }: StageLayout) => {
    // The position is a transform, so that a client moves smoothly to its new side when a partition separates it from
    // its home.
    writeStyle(element, "transform", `translate(${Math.round(box.x)}px, ${Math.round(box.y)}px)`);
    writeStyle(element, "--touch", `${hasClientColumns ? 0 : MAX_TOUCH_MARGIN}px`);
    writeBox(element, { width: box.width, height: box.height });
    isPlainDetail = sizes.scope !== "all";
    isBrief = !sizes.hasClientCaption || box.height < MIN_CAPTION_HEIGHT;
    textUpdatedAt = Number.NEGATIVE_INFINITY;
    writeAttributes(element, {
      "data-words": isBrief ? "asked" : sizes.isFollowing ? "followed" : "always",
      // A caption that appears on demand extends towards the middle of the stage.
      "data-above": box.y > size.height / 2 ? "" : undefined,
      "data-align": box.x > size.width / 2 ? "end" : "start",
      "data-small": box.height < MIN_CAPTION_HEIGHT || !isRoomyBox(sizes) ? "" : undefined,
    });
    setVisible(name, box.height >= MIN_NAME_HEIGHT);
    writeText(name, box.width >= MIN_FULL_NAME_WIDTH ? formatClientName(clientId) : displayName(clientId));
  };

  const draw = ({ client, story: summary, isSelected, isFocusStop, realNow, isSlowMotion }: ClientView) => {
    writeAttribute(element, "data-selected", isSelected ? "" : undefined);
    writeAttribute(element, "tabindex", isFocusStop ? 0 : -1);
    if (!isSlowMotion && realNow - textUpdatedAt < TEXT_UPDATE_INTERVAL_MS && realNow >= textUpdatedAt) return;
    textUpdatedAt = realNow;
    const request = summary.operation === "" ? [] : [[summary.operation, summary.text].filter(Boolean).join(": ")];
    // The name begins with the visible text.
    const facts = [formatClientName(clientId), ...request, `${client.openRequestCount} active`];
    writeAttribute(element, "aria-label", facts.join(", "));
    writeText(prefix, isBrief ? "" : summary.operation);
    writeText(outcome, isBrief ? (summary.briefText ?? "") : summary.text);
    setVisible(caption, isBrief ? summary.briefText !== undefined : summary.operation !== "");
    writeAttribute(element, "data-sign", summary.icon);
    // A tick only means that a reply arrived, but beside stale results it would read as "correct".
    setVisible(icon, summary.icon !== "none" && !(isPlainDetail && summary.icon === "good"));
    writeAttribute(signPath, "d", STATUS_ICONS[summary.icon]);
  };

  return { element, applyLayout, draw };
}
