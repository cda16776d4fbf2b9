/**
 * A replica on the stage: one element of the page with its disc, its card and a plate for its faults. Disc and cells are
 * drawings, all words are text.
 */
import type { ReplicaPlace } from "../../layout/stageLayout.ts";
import type { StageSizes } from "../../layout/stageSizes.ts";
import { plural } from "../../store/format.ts";
import { MENU_BUTTON } from "./figureSet.ts";
import { FAULT_SIGNS, type MachineFault } from "./machineFaults.ts";
import type { Apart } from "./memberMarks.ts";
import { append, appendNode, show, write, writeBox, writeStyle, writeText } from "./svg.ts";

/** Selection, focus and time, which influence how a replica is drawn. */
export interface Attention {
  readonly isSelected: boolean;
  /** True when the card shows everything, because a person looks at it more closely. */
  readonly isOpen: boolean;
  readonly isFocusStop: boolean;
  /** Number of lost changes that only this replica had; 0 when the story is about something else. */
  readonly gone: number;
  readonly glides: boolean;
  /** Real time of this frame in milliseconds. */
  readonly realNow: number;
  /** True when even very short states may be shown immediately. */
  readonly isUnhurried: boolean;
  /** True while virtual time is paused. Everything is then shown exactly as it is. */
  readonly isStill: boolean;
}

/** The facts that every replica has, in a cluster of any kind. */
interface NodeFacts {
  readonly accessibleName: string;
  readonly faults: readonly MachineFault[];
  readonly apart: Apart | undefined;
}

/** Shortest real time in milliseconds between two changes of the name for screen readers. */
const NAME_INTERVAL = 250;
/**
 * Shortest real time in milliseconds between two changes of a card's texts. Texts that change with each frame could not
 * be read, and would take more time than everything else on the card.
 */
const WORDS_INTERVAL = 90;

/** Adds a replica to `parent`, with a disc that `makeGlyph` draws. */
export function replicaNode<Glyph extends { readonly resize: (sizes: StageSizes) => void }>(
  parent: Element,
  replicaId: number,
  makeGlyph: (drawing: Element) => Glyph,
) {
  const element = appendNode(parent, "div", "stage-replica", { ...MENU_BUTTON, "data-replica": replicaId });
  const glyph = makeGlyph(append(element, "svg", "stage-disc", { "aria-hidden": "true" }));
  const plate = faultPlate(element);
  let namedAt = Number.NEGATIVE_INFINITY;
  let worded: { at: number; key: string } | undefined;

  const place = (at: ReplicaPlace, sizes: StageSizes): void => {
    writeBox(element, { x: at.x, y: at.y });
    writeStyle(element, "--touch", `${Math.round(at.touch)}px`);
    plate.place(at);
    worded = undefined;
    glyph.resize(sizes);
  };

  /**
   * True when the texts of the card must not change yet. They may always change when `said` is different, or when a
   * person looks at the card more closely.
   */
  const wordsWait = (said: string, { isOpen, realNow, isStill }: Attention): boolean => {
    const key = `${said} ${isOpen}`;
    const age = realNow - (worded?.at ?? Number.NEGATIVE_INFINITY);
    if (!isStill && worded?.key === key && age >= 0 && age < WORDS_INTERVAL) return true;
    worded = { at: realNow, key };
    return false;
  };

  const draw = (
    { accessibleName, faults, apart }: NodeFacts,
    { isSelected, isOpen, isFocusStop, isStill, realNow }: Attention,
  ): void => {
    plate.draw(faults, isOpen);
    write(element, "data-apart", apart && (apart.isRemoved ? "removed" : "joins"));
    write(element, "data-selected", isSelected ? "" : undefined);
    write(element, "data-open", isOpen ? "" : undefined);
    write(element, "tabindex", isFocusStop ? 0 : -1);
    if (!isStill && realNow - namedAt < NAME_INTERVAL && realNow >= namedAt) return;
    namedAt = realNow;
    write(element, "aria-label", accessibleName);
  };

  return { element, glyph, place, wordsWait, draw, remove: () => element.remove() };
}

/** Least widths of the room for a plate that names one fault, and two. Further faults are counted. */
const NAMES = [100, 300];

/** Adds the plate with the faults of a replica, as a sign and a text. */
function faultPlate(parent: Element) {
  const room = appendNode(parent, "div", "stage-fault-room", { "aria-hidden": "true" });
  const element = appendNode(room, "div", "stage-fault box strong", { hidden: "" });
  const sign = append(append(element, "svg", "", { viewBox: "-9 -9 18 18" }), "path", "", { "stroke-width": 2 });
  const label = appendNode(element, "span", "");
  let most = 0;

  const place = ({ x, y, plate }: ReplicaPlace) => {
    if (plate === undefined) return;
    writeBox(room, { ...plate, x: plate.x - x, y: plate.y - y });
    write(room, "data-align", plate.align);
    most = NAMES.filter((width) => plate.width >= width).length;
  };

  /** Draws the faults. With `isOpen` they have a text even where there is only room for a sign. */
  const draw = (faults: readonly MachineFault[], isOpen: boolean) => {
    const [first] = faults;
    show(element, first !== undefined);
    if (first === undefined) return;
    const named = faults.slice(0, Math.max(1, most)).map(({ words }) => words);
    const more = faults.length - named.length;
    write(sign, "d", FAULT_SIGNS[first.kind]);
    writeText(label, (more > 0 ? [...named, plural(more, "more fault")] : named).join(", "));
    show(label, most > 0 || isOpen);
  };

  return { place, draw };
}
