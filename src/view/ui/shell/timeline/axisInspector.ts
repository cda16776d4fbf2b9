/** Displays the timeline's values at the inspected time. */

import { formatClock, formatDuration } from "../../../../base/formatTime.ts";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { LeaderInterval } from "../../../layout/timeline/leaderIntervals.ts";
import type { AxisRows } from "../../../layout/timeline/timelineRows.ts";
import { bucketLength } from "../../../layout/timeline/writeBuckets.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { setVisible } from "../../drawing/figures/domUpdates.ts";
import { axisKindOf, metricName, rowName } from "../../drawing/timeAxis/axisKinds.ts";
import {
  describeLaneValues,
  formatAllReplicas,
  type LaneValues,
  notableReplica,
  readLanesAt,
  readLanesAtPlayhead,
} from "../../drawing/timeAxis/laneValues.ts";
import { describeOutagesAt, findOutageAt, type OutageBars } from "../../drawing/timeAxis/outageBars.ts";
import { type AxisViewport, cursorPosition } from "./axisGestures.ts";
import type { AxisStore } from "./axisStore.ts";
import { createLabelUpdater } from "./labelColumn.ts";

interface AxisInspectorOptions {
  /** The element of the whole axis. It has the role of a slider. */
  readonly surface: HTMLElement;
  readonly markLabel: HTMLElement;
  /** The element of the column of names; undefined for an inline axis. */
  readonly labels: HTMLElement | undefined;
  readonly axis: AxisStore;
  readonly rows: AxisRows;
  readonly state: () => ViewState;
  readonly getViewport: () => AxisViewport;
  readonly getLeaderIntervals: () => readonly LeaderInterval[];
  readonly outages: () => OutageBars;
  readonly getHighlighted: () => ReplicaId | undefined;
}

/** Minimum distance between a tooltip's centre and the ends of the axis, in CSS pixels. */
const LABEL_MARGIN = 150;

const PER_REPLICA_LANES = ["lag", "queue", "kept", "recall"] as const;

/** `x` is the tooltip's centre, in CSS pixels. */
interface Tooltip {
  readonly lines: readonly string[];
  readonly x: number;
}

/** Rows of the timeline that highlight a replica on the page while the pointer is over them. */
const HIGHLIGHTING_ROWS = [...PER_REPLICA_LANES, "band"] as const;

/**
 * Updates the label column, the tooltip and the screen reader text, and highlights the hovered value's replica on the
 * stage.
 */
export class AxisInspector {
  readonly #parts: AxisInspectorOptions;
  readonly #showLabels: ReturnType<typeof createLabelUpdater> | undefined;
  #markCard: Tooltip | undefined;
  #laneCard: Tooltip | undefined;
  #ownHover: ReplicaId | undefined;

  constructor(parts: AxisInspectorOptions) {
    this.#parts = parts;
    this.#showLabels = parts.labels && createLabelUpdater(parts.labels);
  }

  destroy(): void {
    this.#hover(undefined);
  }

  refresh(): void {
    const { axis, state, getHighlighted, getLeaderIntervals } = this.#parts;
    const { lanes, replicas, virtualNow, extent, allShards } = state();
    const viewport = this.#parts.getViewport();
    const point = cursorPosition(axis, viewport);
    const at = point?.at ?? virtualNow;
    const bars = this.#parts.outages();
    const outages = describeOutagesAt(bars, at, viewport.now);
    // Metrics are per shard, so the view of all shards reports only the time and the outages.
    if (allShards !== undefined) {
      this.#laneCard = point && createTooltip(outages, point.x);
      this.#showCard();
      this.#announce(at, [formatClock(at), ...outages].join(". "));
      return;
    }
    const { cursor } = axis.getState();
    const pointedLane =
      point !== undefined && cursor?.kind === "pointer"
        ? HIGHLIGHTING_ROWS.find((row) => row === cursor.row)
        : undefined;
    const replica = pointedLane === undefined ? getHighlighted() : undefined;
    const bucketSpan = bucketLength(viewport.window);
    const values: LaneValues =
      point === undefined
        ? readLanesAtPlayhead(lanes, replicas, { now: virtualNow, end: extent.end }, replica, bucketSpan)
        : readLanesAt(lanes, getLeaderIntervals(), point.at, replica, bucketSpan);
    const kind = axisKindOf(state());
    const outage = findOutageAt(bars.overall, at, bars.knownUntil ?? viewport.now);
    const texts = {
      band: kind.bandText(values),
      outages: outage === undefined || outage.isSlow ? "" : formatDuration(at - outage.from),
    };
    this.#showLabels?.(values, texts, point !== undefined);
    this.#laneCard = point && createTooltip([...outages, ...this.#listReplicaValues(values)], point.x);
    this.#showCard();
    this.#hover(
      pointedLane === "band" ? kind.bandReplicaOf(values) : pointedLane && notableReplica(values, pointedLane),
    );
    this.#speak(values, outages);
  }

  /** Shows a marker's tooltip, or hides it if `lines` is undefined. */
  readonly labelMark = (lines: readonly string[] | undefined, x: number): void => {
    this.#markCard = lines && { lines, x };
    this.#showCard();
  };

  /** Hides the tooltip and ends the inspection. Returns false if no tooltip was shown. */
  readonly dismiss = (): boolean => {
    if ((this.#markCard ?? this.#laneCard) === undefined) return false;
    this.labelMark(undefined, 0);
    this.#parts.axis.getState().setCursor(undefined);
    return true;
  };

  /** Changes the replica that is highlighted on the page, but keeps a highlight from another part of the page. */
  #hover(replicaId: ReplicaId | undefined): void {
    if (replicaId === this.#ownHover) return;
    const { hoveredReplica: hoveredId, hover } = this.#parts.state();
    const mayChange = replicaId !== undefined || hoveredId === this.#ownHover;
    this.#ownHover = replicaId;
    if (mayChange) hover(replicaId);
  }

  /**
   * Screen readers announce every change on a focused slider, so during playback only keyboard input updates its text.
   */
  #speak(values: LaneValues, outages: readonly string[]): void {
    const { surface, axis, state } = this.#parts;
    const cursor = axis.getState().cursor;
    if (cursor !== undefined && cursor.kind !== "instant") return;
    const isFocused = document.activeElement === surface && surface.hasAttribute("aria-valuetext");
    if (cursor === undefined && isFocused && state().isPlaying) return;
    this.#announce(values.at, [describeLaneValues(values, axisKindOf(state())), ...outages].join(". "));
  }

  #announce(at: number, text: string): void {
    const { surface, getViewport } = this.#parts;
    surface.setAttribute("aria-valuemax", String(Math.round(getViewport().now / 1_000) / 1_000));
    surface.setAttribute("aria-valuenow", String(Math.round(at / 1_000) / 1_000));
    surface.setAttribute("aria-valuetext", text);
  }

  /** Every replica's value: for the hovered lane, or for all lanes when using the keyboard. */
  #listReplicaValues(values: LaneValues): readonly string[] {
    const { axis, rows, labels, state } = this.#parts;
    const { cursor } = axis.getState();
    if (cursor === undefined || labels === undefined) return [];
    const isRead = (lane: (typeof PER_REPLICA_LANES)[number]) => cursor.kind === "instant" || cursor.row === lane;
    const shownLanes = PER_REPLICA_LANES.filter((lane) => rows[lane] !== undefined && isRead(lane));
    return shownLanes.map((lane) => {
      const name = [rowName(lane, axisKindOf(state())), metricName(lane)].filter(Boolean).join(", ");
      return `${name}: ${formatAllReplicas(values, lane) || "–"}`;
    });
  }

  #showCard(): void {
    const { markLabel, getViewport } = this.#parts;
    const card = this.#markCard ?? this.#laneCard;
    setVisible(markLabel, card !== undefined);
    if (card === undefined) return;
    markLabel.replaceChildren(...card.lines.map(lineElement));
    const furthest = Math.max(LABEL_MARGIN, getViewport().width - LABEL_MARGIN);
    const x = Math.min(Math.max(card.x, LABEL_MARGIN), furthest);
    markLabel.style.transform = `translateX(calc(${x}px - 50%))`;
  }
}

function createTooltip(lines: readonly string[], x: number): Tooltip | undefined {
  return lines.length === 0 ? undefined : { lines, x };
}

function lineElement(line: string): HTMLElement {
  const element = document.createElement("div");
  element.textContent = line;
  return element;
}
