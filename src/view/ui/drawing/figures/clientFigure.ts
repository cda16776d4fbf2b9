/** A client on the stage: a box with its open requests, and the result of the last request. */

import { formatDuration } from "../../../../base/formatTime.ts";
import { type Micros, micros } from "../../../../base/units.ts";
import type { ClientFrame, OperationFrame } from "../../../../model/protocol/requests/clientFrame.ts";
import type { ClientLayout, StageLayout } from "../../../layout/stage/stageLayout.ts";
import { CLIENT_NAME_WIDTHS, SMALL_TEXT_SIZE } from "../../../layout/stage/stageSizes.ts";
import { shownName } from "../../../names/shownNames.ts";
import { formatClientName } from "../../../narration/storyPhrases.ts";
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
import { MENU_BUTTON_ATTRIBUTES } from "./figureSet.ts";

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
  readonly words: string;
  /** The words that matter even if the layout has reserved no space for a caption. */
  readonly brief?: string;
  readonly sign: keyof typeof STATUS_ICONS;
}

/** The text and the sign that the stage shows for a client. */
export interface ClientSummary extends Outcome {
  readonly what: string;
}

/**
 * Picks the request to show: the pending write, unless another write finished after it began, or else the last request.
 */
function mainRequest({ last, openWrite }: ClientFrame): OperationFrame | undefined {
  const isWrite = last?.what === "put" || last?.what === "delete";
  const isNewer = isWrite && openWrite !== undefined && (last.endedAt ?? 0) >= openWrite.askedAt;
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
  if (last === undefined) return { what: "", words: "", sign: "none" };
  const operation = last.id === "" || last.what === "search" ? last.what : `${last.what} ${last.id}`;
  const result = missedWrite ?? outcome(last, redirectedBy, clientTimeout);
  return { what: operation, ...result };
}

/** Describes a response that does not reflect the client's own acknowledged write. */
export function describeMissedWrite({ last, missed }: ClientFrame): Outcome | undefined {
  const isAnswer = last?.outcome === "answered" || last?.outcome === "empty";
  if (missed === undefined || !isAnswer) return undefined;
  const missedText = missed.deleted ? "missed its delete" : "missed its write";
  return { words: `${missedText} from ${formatDuration(missed.age)} ago`, brief: missedText, sign: "warning" };
}

function outcome(
  { outcome: kind, target, askedAt, endedAt }: OperationFrame,
  redirectedBy: string | undefined,
  timeout: Micros,
): Outcome {
  const targetName = shownName(target);
  const durationText = endedAt === undefined ? "" : ` in ${formatDuration(micros(Math.max(0, endedAt - askedAt)))}`;
  switch (kind) {
    case "open":
      if (redirectedBy !== undefined) return { words: `redirected by ${redirectedBy}`, sign: "redirected" };
      return { words: `waiting for ${targetName}`, sign: "open" };
    case "acknowledged":
      return { words: `acknowledged${durationText}`, sign: "good" };
    case "answered":
      return { words: `${targetName} answered${durationText}`, sign: "good" };
    case "empty":
      return { words: `${targetName} found nothing`, sign: "empty" };
    case "unknown":
      return { words: `no reply in ${formatDuration(timeout)}: unknown`, sign: "unknown" };
    case "failed":
      return { words: "rejected, nothing written", sign: "failed" };
  }
}

interface ClientView {
  readonly client: ClientFrame;
  readonly story: ClientSummary;
  readonly isSelected: boolean;
  readonly isFocusStop: boolean;
  readonly realNow: number;
  readonly isUnhurried: boolean;
}

/** The heights needed for two lines of text, a normal-size name and a small name. */
const MIN_HEIGHTS = { open: 40, name: 24, smallName: 15 };

/** Throttles text changes so that they can be read. */
const TEXT_UPDATE_INTERVAL_MS = 700;

/** Appends an element that shows a client's name, last request and status icon. */
export function createClientFigure(parent: Element, clientId: ClientFrame["clientId"]) {
  const element = appendHtml(parent, "div", "stage-client", { ...MENU_BUTTON_ATTRIBUTES, "data-client": clientId });
  // The client's accessible name already has the same information.
  const ariaHidden = { "aria-hidden": "true" };
  const name = appendHtml(element, "span", "bold", ariaHidden);
  const openRequests = appendHtml(element, "span", "quiet small", ariaHidden);
  const caption = appendHtml(element, "span", "stage-client-words small", ariaHidden);
  const prefix = appendHtml(caption, "span", "faint");
  const outcome = appendHtml(caption, "span", "");
  // Speech input matches the visible words against the accessible name, so they must not run together.
  for (const part of [name, openRequests, prefix]) part.after(" ");
  const icon = appendSvg(element, "svg", "stage-sign", {
    ...ariaHidden,
    viewBox: "-9 -9 18 18",
    "stroke-linecap": "round",
  });
  const signPath = appendSvg(icon, "path", "", { "stroke-width": 1.8 });
  let isPlaced = false;
  let isPlainDetail = false;
  let isBrief = false;
  let textUpdatedAt = Number.NEGATIVE_INFINITY;

  const applyLayout = ({ pill, label, align, touch }: ClientLayout, { sizes, spareLabels }: StageLayout) => {
    isPlaced = true;
    // The position is a transform, so that a client moves smoothly to its new side when a partition separates it from
    // its home.
    writeStyle(element, "transform", `translate(${Math.round(pill.x)}px, ${Math.round(pill.y)}px)`);
    writeStyle(element, "--touch", `${touch}px`);
    writeBox(element, { width: pill.width, height: pill.height });
    isPlainDetail = sizes.detail === "plain";
    const hasFullName = pill.width >= CLIENT_NAME_WIDTHS.small;
    const isSmall = pill.height < MIN_HEIGHTS.name || (hasFullName && pill.width < CLIENT_NAME_WIDTHS.normal);
    isBrief = label === undefined && sizes.copy === undefined;
    textUpdatedAt = Number.NEGATIVE_INFINITY;
    const box = label ?? spareLabels?.get(clientId);
    writeAttributes(element, {
      "data-words": isBrief || box === undefined ? "asked" : sizes.copy ? "followed" : "always",
      "data-above": box && box.y < pill.y ? "" : undefined,
      "data-align": align,
      "data-small": isSmall ? "" : undefined,
    });
    writeBox(caption, box ? { ...box, x: box.x - pill.x, y: box.y - pill.y } : {});
    writeStyle(caption, "font-size", label && sizes.textSize > SMALL_TEXT_SIZE ? "var(--text-2)" : "");
    setVisible(name, pill.height >= MIN_HEIGHTS.smallName);
    setVisible(openRequests, !isPlainDetail && pill.height >= MIN_HEIGHTS.open);
    writeText(name, hasFullName ? formatClientName(clientId) : shownName(clientId));
  };

  const draw = ({ client, story: summary, isSelected, isFocusStop, realNow, isUnhurried }: ClientView) => {
    if (!isPlaced) return;
    writeAttribute(element, "data-selected", isSelected ? "" : undefined);
    writeAttribute(element, "tabindex", isFocusStop ? 0 : -1);
    if (!isUnhurried && realNow - textUpdatedAt < TEXT_UPDATE_INTERVAL_MS && realNow >= textUpdatedAt) return;
    textUpdatedAt = realNow;
    const count = `${client.open} active`;
    const request = summary.what === "" ? [] : [[summary.what, summary.words].filter(Boolean).join(": ")];
    // The name begins with the visible text.
    const facts = openRequests.hidden ? [...request, count] : [count, ...request];
    writeText(openRequests, count);
    writeAttribute(element, "aria-label", [formatClientName(clientId), ...facts].join(", "));
    writeText(prefix, isBrief ? "" : summary.what);
    writeText(outcome, isBrief ? (summary.brief ?? "") : summary.words);
    setVisible(caption, isBrief ? summary.brief !== undefined : summary.what !== "");
    writeAttribute(element, "data-sign", summary.sign);
    // A tick only means that a reply arrived, but beside stale results it would read as "correct".
    setVisible(icon, summary.sign !== "none" && !(isPlainDetail && summary.sign === "good"));
    writeAttribute(signPath, "d", STATUS_ICONS[summary.sign]);
  };

  return { place: applyLayout, draw, remove: () => element.remove() };
}
