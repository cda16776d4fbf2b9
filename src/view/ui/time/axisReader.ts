import type { ReplicaId } from "../../../base/ids.ts";
import { formatClock } from "../../../base/instants.ts";
import type { BandPiece } from "../../layout/timeBand.ts";
import { bucketLength } from "../../layout/timeBuckets.ts";
import type { AxisRows } from "../../layout/timeRows.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { show } from "../draw/svg.ts";
import { type AxisPlace, readPoint } from "./axisGestures.ts";
import { axisKindOf, rowName } from "./axisKinds.ts";
import type { AxisStore } from "./axisStore.ts";
import { labelColumn } from "./labelColumn.ts";
import { everyText, ownerIn, type Reading, readAt, readingSentence, readNow } from "./reading.ts";

interface AxisReaderParts {
  /** The element of the whole axis. It has the role of a slider. */
  readonly surface: HTMLElement;
  readonly markLabel: HTMLElement;
  /** The element of the column of names; undefined on a phone. */
  readonly labels: HTMLElement | undefined;
  readonly axis: AxisStore;
  readonly rows: AxisRows;
  readonly state: () => ViewState;
  readonly place: () => AxisPlace;
  readonly pieces: () => readonly BandPiece[];
  readonly emphasised: () => ReplicaId | undefined;
}

/** Shortest distance in CSS pixels between the centre of a card and the ends of the axis. */
const LABEL_MARGIN = 150;

/** Lanes with one line for each replica. */
const EVERY = ["lag", "queue", "kept", "recall"] as const;

/** A card with text above the time axis. `x` is the horizontal position of its centre in CSS pixels. */
interface Card {
  readonly lines: readonly string[];
  readonly x: number;
}

/** Rows of the time axis that highlight a replica on the page while the pointer is over them. */
const NAMING = [...EVERY, "band"] as const;

/**
 * Shows the values of the time axis at one instant: in the column of names, on a card above the lane under the pointer,
 * and to screen readers. On the stage, the replica to which the value under the pointer belongs is highlighted.
 */
export class AxisReader {
  readonly #parts: AxisReaderParts;
  readonly #showLabels: ReturnType<typeof labelColumn> | undefined;
  #markCard: Card | undefined;
  #laneCard: Card | undefined;
  #ownHover: ReplicaId | undefined;

  constructor(parts: AxisReaderParts) {
    this.#parts = parts;
    this.#showLabels = parts.labels && labelColumn(parts.labels);
  }

  destroy(): void {
    this.#hover(undefined);
  }

  /** Updates the values in the column of names, the card, the highlighted replica and the text for screen readers. */
  refresh(): void {
    const { axis, state, emphasised, pieces } = this.#parts;
    const { lanes, replicas, virtualNow, travelled, allShards } = state();
    const place = this.#parts.place();
    const point = readPoint(axis, place);
    // Values belong to one shard. While all shards of a store are shown, only the instant is told.
    if (allShards !== undefined) {
      const at = point?.at ?? virtualNow;
      this.#laneCard = undefined;
      this.#showCard();
      this.#say(at, formatClock(at));
      return;
    }
    const { reading: chosen } = axis.getState();
    const pointed =
      point !== undefined && chosen?.kind === "pointer" ? NAMING.find((row) => row === chosen.row) : undefined;
    const replica = pointed === undefined ? emphasised() : undefined;
    const stretch = bucketLength(place.window);
    const reading: Reading =
      point === undefined
        ? readNow(lanes, replicas, { now: virtualNow, end: travelled.end }, replica, stretch)
        : readAt(lanes, pieces(), point.at, replica, stretch);
    const kind = axisKindOf(state());
    this.#showLabels?.(reading, kind.bandText(reading), point !== undefined);
    this.#laneCard = point && this.#cardOf(reading, point.x);
    this.#showCard();
    this.#hover(pointed === "band" ? kind.bandOwner(reading) : pointed && ownerIn(reading, pointed));
    this.#speak(reading);
  }

  /** Shows `lines` on the card of a mark; undefined hides the card. */
  readonly labelMark = (lines: readonly string[] | undefined, x: number): void => {
    this.#markCard = lines && { lines, x };
    this.#showCard();
  };

  /** Changes the replica that is highlighted on the page, but keeps a highlight from another part of the page. */
  #hover(replicaId: ReplicaId | undefined): void {
    if (replicaId === this.#ownHover) return;
    const { hovered, hover } = this.#parts.state();
    const mayChange = replicaId !== undefined || hovered === this.#ownHover;
    this.#ownHover = replicaId;
    if (mayChange) hover(replicaId);
  }

  /**
   * Updates the text for screen readers. While time runs and the axis has the focus, the text changes only when a
   * person chooses another instant with keys, because every change is read aloud.
   */
  #speak(reading: Reading): void {
    const { surface, axis, state } = this.#parts;
    const chosen = axis.getState().reading;
    if (chosen !== undefined && chosen.kind !== "instant") return;
    const isFocused = document.activeElement === surface && surface.hasAttribute("aria-valuetext");
    if (chosen === undefined && isFocused && state().playing) return;
    this.#say(reading.at, readingSentence(reading, axisKindOf(state())));
  }

  #say(at: number, text: string): void {
    const { surface, place } = this.#parts;
    surface.setAttribute("aria-valuemax", String(Math.round(place().now / 1_000) / 1_000));
    surface.setAttribute("aria-valuenow", String(Math.round(at / 1_000) / 1_000));
    surface.setAttribute("aria-valuetext", text);
  }

  /** The card with the values of every replica: for the lane under the pointer, or with the keyboard for all. */
  #cardOf(reading: Reading, x: number): Card | undefined {
    const { axis, rows, labels, state } = this.#parts;
    const { reading: chosen } = axis.getState();
    if (chosen === undefined || labels === undefined) return undefined;
    const isRead = (lane: (typeof EVERY)[number]) => chosen.kind === "instant" || chosen.row === lane;
    const shown = EVERY.filter((lane) => rows[lane] !== undefined && isRead(lane));
    const lines = shown.map((lane) => `${rowName(lane, axisKindOf(state()))}: ${everyText(reading, lane) || "–"}`);
    return lines.length === 0 ? undefined : { lines, x };
  }

  #showCard(): void {
    const { markLabel, place } = this.#parts;
    const card = this.#markCard ?? this.#laneCard;
    show(markLabel, card !== undefined);
    if (card === undefined) return;
    markLabel.replaceChildren(...card.lines.map(lineElement));
    const furthest = Math.max(LABEL_MARGIN, place().width - LABEL_MARGIN);
    const x = Math.min(Math.max(card.x, LABEL_MARGIN), furthest);
    markLabel.style.transform = `translateX(calc(${x}px - 50%))`;
  }
}

function lineElement(line: string): HTMLElement {
  const element = document.createElement("div");
  element.textContent = line;
  return element;
}
