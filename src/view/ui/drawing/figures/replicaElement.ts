/** The HTML element shared by both kinds of replica figure. It holds the glyph, the card and a fault badge. */

import type { ReplicaLayout } from "../../../layout/stage/stageLayout.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { appendHtml, appendSvg, writeAttribute, writeBox, writeStyle } from "./domUpdates.ts";
import { createFaultBadge } from "./faultBadge.ts";
import { MENU_BUTTON_ATTRIBUTES } from "./figureSet.ts";
import type { MachineFault } from "./machineFaults.ts";
import type { NonVoterStatus } from "./membershipIndicators.ts";

/** Selection, focus and time, which influence how a replica is drawn. */
export interface ReplicaUiState {
  readonly isSelected: boolean;
  /** True if the card is expanded because the replica is hovered or selected. */
  readonly isOpen: boolean;
  readonly isFocusStop: boolean;
  /** Lost writes that only this replica had stored. Zero unless the narration is about them. */
  readonly lostCount: number;
  /** What the index indicator says, for the accessible name. */
  readonly indexText?: string | undefined;
  /** The replica's version of the followed item, for the accessible name. */
  readonly copyText?: string | undefined;
  readonly isAnimated: boolean;
  /** Real time of this frame in milliseconds. */
  readonly realNow: number;
  /** True when even very short states may be shown immediately. */
  readonly isSlowMotion: boolean;
  /** True while paused, when no update is throttled. */
  readonly isPaused: boolean;
}

/** The facts that every replica has, in a cluster of any kind. */
interface NodeFacts {
  readonly accessibleName: string;
  readonly faults: readonly MachineFault[];
  readonly nonVoter: NonVoterStatus | undefined;
}

/** Shortest real time in milliseconds between two changes of the name for screen readers. */
const ARIA_LABEL_INTERVAL_MS = 250;
/** Text that changed every frame would be unreadable, and would dominate the card's rendering cost. */
const TEXT_UPDATE_INTERVAL_MS = 90;

/** Adds a replica to `parent`, with a disc that `makeGlyph` draws. */
export function createReplicaElement<Glyph extends { readonly resize: (sizes: StageSizes) => void }>(
  parent: Element,
  replicaId: number,
  makeGlyph: (drawing: Element) => Glyph,
) {
  const element = appendHtml(parent, "div", "stage-replica", { ...MENU_BUTTON_ATTRIBUTES, "data-replica": replicaId });
  const glyph = makeGlyph(appendSvg(element, "svg", "stage-disc", { "aria-hidden": "true" }));
  const faultBadge = createFaultBadge(element);
  let nameUpdatedAt = Number.NEGATIVE_INFINITY;
  let lastTextUpdate: { at: number; key: string } | undefined;

  const applyLayout = (layout: ReplicaLayout, sizes: StageSizes): void => {
    writeBox(element, { x: layout.x, y: layout.y });
    writeStyle(element, "--touch", `${Math.round(layout.touchRadius)}px`);
    faultBadge.applyLayout(layout);
    lastTextUpdate = undefined;
    glyph.resize(sizes);
  };

  /** Whether to skip this text update. A change of `textKey` or of the card's expansion is never skipped. */
  const isTextThrottled = (textKey: string, { isOpen, realNow, isPaused }: ReplicaUiState): boolean => {
    const key = `${textKey} ${isOpen}`;
    const age = realNow - (lastTextUpdate?.at ?? Number.NEGATIVE_INFINITY);
    if (!isPaused && lastTextUpdate?.key === key && age >= 0 && age < TEXT_UPDATE_INTERVAL_MS) return true;
    lastTextUpdate = { at: realNow, key };
    return false;
  };

  const draw = (
    { accessibleName, faults, nonVoter }: NodeFacts,
    { isSelected, isOpen, isFocusStop, isPaused, realNow, indexText, copyText }: ReplicaUiState,
  ): void => {
    faultBadge.draw(faults, isOpen);
    writeAttribute(element, "data-apart", nonVoter && (nonVoter.isRemoved ? "removed" : "joins"));
    writeAttribute(element, "data-selected", isSelected ? "" : undefined);
    writeAttribute(element, "data-open", isOpen ? "" : undefined);
    writeAttribute(element, "tabindex", isFocusStop ? 0 : -1);
    if (!isPaused && realNow - nameUpdatedAt < ARIA_LABEL_INTERVAL_MS && realNow >= nameUpdatedAt) return;
    nameUpdatedAt = realNow;
    writeAttribute(element, "aria-label", [accessibleName, indexText, copyText].filter(Boolean).join(", "));
  };

  return { element, glyph, applyLayout, isTextThrottled, draw, remove: () => element.remove() };
}
