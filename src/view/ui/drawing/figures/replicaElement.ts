/** The HTML element shared by both kinds of replica figure. It holds the glyph, the card and a fault badge. */

import { plural } from "../../../../base/formatText.ts";
import type { ReplicaLayout } from "../../../layout/stageLayout.ts";
import type { StageSizes } from "../../../layout/stageSizes.ts";
import { appendHtml, appendSvg, setVisible, writeAttribute, writeBox, writeStyle, writeText } from "./domUpdates.ts";
import { MENU_BUTTON_ATTRIBUTES } from "./figureSet.ts";
import { FAULT_ICONS, type MachineFault } from "./machineFaults.ts";
import type { NonVoterStatus } from "./membershipIndicators.ts";

/** Selection, focus and time, which influence how a replica is drawn. */
export interface ReplicaUiState {
  readonly isSelected: boolean;
  /** True if the card is expanded because the replica is hovered or selected. */
  readonly isOpen: boolean;
  readonly isFocusStop: boolean;
  /** Lost writes that only this replica had stored. Zero unless the narration is about them. */
  readonly gone: number;
  /** What the index indicator says, for the accessible name. */
  readonly indexText?: string | undefined;
  readonly glides: boolean;
  /** Real time of this frame in milliseconds. */
  readonly realNow: number;
  /** True when even very short states may be shown immediately. */
  readonly isUnhurried: boolean;
  /** True while paused, when no update is throttled. */
  readonly isStill: boolean;
}

/** The facts that every replica has, in a cluster of any kind. */
interface NodeFacts {
  readonly accessibleName: string;
  readonly faults: readonly MachineFault[];
  readonly apart: NonVoterStatus | undefined;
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
  const plate = createFaultBadge(element);
  let namedAt = Number.NEGATIVE_INFINITY;
  let worded: { at: number; key: string } | undefined;

  const place = (at: ReplicaLayout, sizes: StageSizes): void => {
    writeBox(element, { x: at.x, y: at.y });
    writeStyle(element, "--touch", `${Math.round(at.touch)}px`);
    plate.place(at);
    worded = undefined;
    glyph.resize(sizes);
  };

  /** Whether to skip this text update. A change of `said` or of the card's expansion is never skipped. */
  const wordsWait = (said: string, { isOpen, realNow, isStill }: ReplicaUiState): boolean => {
    const key = `${said} ${isOpen}`;
    const age = realNow - (worded?.at ?? Number.NEGATIVE_INFINITY);
    if (!isStill && worded?.key === key && age >= 0 && age < TEXT_UPDATE_INTERVAL_MS) return true;
    worded = { at: realNow, key };
    return false;
  };

  const draw = (
    { accessibleName, faults, apart }: NodeFacts,
    { isSelected, isOpen, isFocusStop, isStill, realNow, indexText }: ReplicaUiState,
  ): void => {
    plate.draw(faults, isOpen);
    writeAttribute(element, "data-apart", apart && (apart.isRemoved ? "removed" : "joins"));
    writeAttribute(element, "data-selected", isSelected ? "" : undefined);
    writeAttribute(element, "data-open", isOpen ? "" : undefined);
    writeAttribute(element, "tabindex", isFocusStop ? 0 : -1);
    if (!isStill && realNow - namedAt < ARIA_LABEL_INTERVAL_MS && realNow >= namedAt) return;
    namedAt = realNow;
    writeAttribute(element, "aria-label", indexText === undefined ? accessibleName : `${accessibleName}, ${indexText}`);
  };

  return { element, glyph, place, wordsWait, draw, remove: () => element.remove() };
}

/** The badge widths needed to name one and two faults. Further faults are only counted. */
const BADGE_TEXT_WIDTHS = [100, 300];

function createFaultBadge(parent: Element) {
  const room = appendHtml(parent, "div", "stage-fault-space", { "aria-hidden": "true" });
  const element = appendHtml(room, "div", "stage-fault box strong", { hidden: "" });
  const sign = appendSvg(appendSvg(element, "svg", "", { viewBox: "-9 -9 18 18" }), "path", "", { "stroke-width": 2 });
  const label = appendHtml(element, "span", "");
  let most = 0;

  const place = ({ x, y, plate }: ReplicaLayout) => {
    if (plate === undefined) return;
    writeBox(room, { ...plate, x: plate.x - x, y: plate.y - y });
    writeAttribute(room, "data-align", plate.align);
    most = BADGE_TEXT_WIDTHS.filter((width) => plate.width >= width).length;
    writeAttribute(room, "data-icon-only", most === 0 ? "" : undefined);
  };

  /** With `isOpen`, shows the text even if only the icon fits. */
  const draw = (faults: readonly MachineFault[], isOpen: boolean) => {
    const [first] = faults;
    setVisible(element, first !== undefined);
    if (first === undefined) return;
    const named = faults.slice(0, Math.max(1, most)).map(({ words }) => words);
    const more = faults.length - named.length;
    writeAttribute(sign, "d", FAULT_ICONS[first.kind]);
    writeText(label, (more > 0 ? [...named, plural(more, "more fault")] : named).join(", "));
    setVisible(label, most > 0 || isOpen);
  };

  return { place, draw };
}
