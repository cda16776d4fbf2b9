import type { ReplicaId } from "../../../base/ids.ts";
import { formatClock } from "../../../base/instants.ts";
import type { BandPiece } from "../../layout/timeBand.ts";
import { bucketLength } from "../../layout/timeBuckets.ts";
import type { AxisRows } from "../../layout/timeRows.ts";
import { instantAt } from "../../layout/timeWindow.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { show } from "../draw/svg.ts";
import { type AxisPlace, readingX } from "./axisGestures.ts";
import { axisKindOf } from "./axisKinds.ts";
import type { AxisStore } from "./axisStore.ts";
import { LabelColumn } from "./labelColumn.ts";
import { everyText, type Reading, readAt, readingSentence, readNow } from "./reading.ts";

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
const EVERY_NAMES = { lag: "Lag", kept: "Kept", recall: "Recall" };

/** A card with text above the time axis. `x` is the horizontal position of its centre in CSS pixels. */
interface Card {
  readonly lines: readonly string[];
  readonly x: number;
}

/** Rows of the time axis that highlight a replica on the page while the pointer is over them. */
const NAMING = ["lag", "queue", "kept", "recall", "band"] as const;

/**
 * Shows the values of the time axis at one instant: in the column of names, on a card above the lane under the pointer,
 * and to screen readers. On the stage, the replica to which the value under the pointer belongs is highlighted.
 */
export class AxisReader {
  readonly #parts: AxisReaderParts;
  readonly #labels: LabelColumn | undefined;
  #markCard: Card | undefined;
  #laneCard: Card | undefined;
  #ownHover: ReplicaId | undefined;

  constructor(parts: AxisReaderParts) {
    this.#parts = parts;
    this.#labels = parts.labels && new LabelColumn(parts.labels);
  }

  destroy(): void {
    this.#hover(undefined);
  }

  /** The instant whose values a person reads; undefined while the present values are shown. */
  get instant(): number | undefined {
    const { axis, place } = this.#parts;
    const { reading } = axis.getState();
    const { window, width } = place();
    if (reading === undefined || readingX(axis, place()) === undefined) return undefined;
    return reading.kind === "instant" ? reading.at : instantAt(window, width, reading.x);
  }

  /** Updates the values in the column of names, the card, the highlighted replica and the text for screen readers. */
  refresh(): void {
    const { state, emphasised, pieces, place } = this.#parts;
    const { lanes, replicas, virtualNow, travelled, allShards } = state();
    const reads = this.instant;
    if (allShards !== undefined) {
      this.#readInstant(reads ?? virtualNow);
      return;
    }
    const replica = this.#pointedLane === undefined ? emphasised() : undefined;
    const stretch = bucketLength(place().window);
    const reading: Reading =
      reads === undefined
        ? readNow(lanes, replicas, { now: virtualNow, end: travelled.end }, replica, stretch)
        : readAt(lanes, pieces(), reads, replica, stretch);
    this.#labels?.show(reading, axisKindOf(state()).bandText(reading), reads !== undefined);
    this.#laneCard = this.#cardOf(reading);
    this.#showCard();
    this.#hoverUnder(reading);
    this.#speak(reading);
  }

  /** Shows the instant `at` without values, which belong to one shard, while all shards of a store are shown. */
  #readInstant(at: number): void {
    const { surface, place } = this.#parts;
    this.#laneCard = undefined;
    this.#showCard();
    surface.setAttribute("aria-valuemax", String(Math.round(place().now / 1_000) / 1_000));
    surface.setAttribute("aria-valuenow", String(Math.round(at / 1_000) / 1_000));
    surface.setAttribute("aria-valuetext", formatClock(at));
  }

  /** Shows `lines` on the card of a mark; undefined hides the card. */
  readonly labelMark = (lines: readonly string[] | undefined, x: number): void => {
    this.#markCard = lines && { lines, x };
    this.#showCard();
  };

  /** The row under the pointer; undefined if this row does not highlight a replica. */
  get #pointedLane(): (typeof NAMING)[number] | undefined {
    const { reading } = this.#parts.axis.getState();
    if (reading?.kind !== "pointer" || this.instant === undefined) return undefined;
    return NAMING.find((row) => row === reading.row);
  }

  /** Highlights the replica with the worst value in the lane under the pointer, or the replica in the band. */
  #hoverUnder(reading: Reading): void {
    const lane = this.#pointedLane;
    if (lane === undefined) this.#hover(undefined);
    else if (lane === "band") this.#hover(axisKindOf(this.#parts.state()).bandOwner(reading));
    else {
      const value = reading[lane];
      const isHealthy = value?.value === (lane === "recall" ? 1 : 0);
      this.#hover(isHealthy ? undefined : value?.replicaId);
    }
  }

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
    const { surface, axis, place, state } = this.#parts;
    const chosen = axis.getState().reading;
    if (chosen !== undefined && chosen.kind !== "instant") return;
    const isFocused = document.activeElement === surface && surface.hasAttribute("aria-valuetext");
    if (chosen === undefined && isFocused && state().playing) return;
    surface.setAttribute("aria-valuemax", String(Math.round(place().now / 1_000) / 1_000));
    surface.setAttribute("aria-valuenow", String(Math.round(reading.at / 1_000) / 1_000));
    surface.setAttribute("aria-valuetext", readingSentence(reading, axisKindOf(state())));
  }

  /** The card with the values of every replica: for the lane under the pointer, or with the keyboard for all. */
  #cardOf(reading: Reading): Card | undefined {
    const { axis, place, rows, state } = this.#parts;
    const { reading: chosen } = axis.getState();
    const x = readingX(axis, place());
    if (chosen === undefined || x === undefined || this.#labels === undefined) return undefined;
    const names = { ...EVERY_NAMES, queue: axisKindOf(state()).queue };
    const isRead = (lane: (typeof EVERY)[number]) => chosen.kind === "instant" || chosen.row === lane;
    const shown = EVERY.filter((lane) => rows[lane] !== undefined && isRead(lane));
    const lines = shown.map((lane) => `${names[lane]}: ${everyText(reading, lane) || "–"}`);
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
