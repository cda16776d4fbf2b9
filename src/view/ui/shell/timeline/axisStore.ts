/**
 * The timeline's UI state: visible range, lanes and inspection cursor. It does not change every frame, because
 * {@link AxisState.visibleRangeAt} derives the range while following the run. Times are in virtual microseconds, and
 * `now` is the end of the run.
 */
import { createStore, type StoreApi } from "zustand/vanilla";
import type { ClusterKind } from "../../../../model/protocol/config/config.ts";
import {
  AVAILABLE_LANES,
  DEFAULT_LANES,
  type LaneName,
  type LanesByClusterKind,
} from "../../../layout/timeline/timelineRows.ts";
import {
  followRun,
  INITIAL_TIME_VIEW,
  panTimeView,
  resolveTimeView,
  revealTime,
  type TimeView,
  zoomTimeView,
} from "../../../layout/timeline/timeWindow.ts";

/** A row of the timeline that can be under the pointer. */
export type RowName = "marks" | "band" | "ruler" | LaneName;

/** What the user is inspecting: a pointer position in CSS pixels, or a fixed time. */
export type AxisCursor =
  | { readonly kind: "pointer"; readonly x: number; readonly row: RowName }
  | { readonly kind: "instant"; readonly at: number };

interface AxisState {
  readonly view: TimeView;
  readonly cursor: AxisCursor | undefined;
  /** The visible lanes in their order, for each cluster type. */
  readonly lanes: LanesByClusterKind;
  readonly showLane: (lane: LaneName, isVisible: boolean) => void;
  /** Scales the visible span by `factor`, keeping `anchor` in place. */
  readonly zoomBy: (factor: number, anchor: number, now: number) => void;
  /** Pans by `duration`. On reaching `now`, the view follows the run again. */
  readonly panBy: (duration: number, now: number) => void;
  /** Keeps the end of the run in view from now on. */
  readonly follow: () => void;
  /** Resets the view for a newly opened run. */
  readonly open: (view: TimeView) => void;
  readonly visibleRangeAt: (now: number) => TimeView;
  /** Sets the inspection cursor. Undefined shows the current values. */
  readonly setCursor: (cursor: AxisCursor | undefined) => void;
  /** Pans, if necessary, to bring `at` into view. */
  readonly reveal: (at: number, now: number) => void;
  /** Moves the inspection cursor to `at` and brings it into view. */
  readonly readInstant: (at: number, now: number) => void;
}

export type AxisStore = StoreApi<AxisState>;

/** The visible lanes after `lane` was shown or hidden, in every cluster type that has this lane. */
function withLane(lanes: LanesByClusterKind, lane: LaneName, isVisible: boolean): LanesByClusterKind {
  const nextLanes = (kind: ClusterKind) =>
    AVAILABLE_LANES[kind].filter((name) => (name === lane ? isVisible : lanes[kind].includes(name)));
  return { led: nextLanes("led"), leaderless: nextLanes("leaderless") };
}

export function createAxisStore(): AxisStore {
  return createStore<AxisState>()((set, get) => ({
    view: INITIAL_TIME_VIEW,
    lanes: DEFAULT_LANES,
    showLane: (lane, isVisible) => set(({ lanes }) => ({ lanes: withLane(lanes, lane, isVisible) })),
    cursor: undefined,
    zoomBy: (factor, anchor, now) => set({ view: zoomTimeView(get().view, factor, anchor, now) }),
    panBy: (duration, now) => set({ view: panTimeView(get().view, duration, now) }),
    follow: () => set({ view: followRun(get().view) }),
    open: (view) => set({ view, cursor: undefined }),
    visibleRangeAt: (now) => resolveTimeView(get().view, now),
    reveal: (at, now) => {
      const { view } = get();
      const next = revealTime(view, at, now);
      if (next !== view) set({ view: next });
    },
    setCursor: (cursor) => set({ cursor }),
    readInstant: (at, now) => {
      const clampedAt = Math.min(Math.max(at, 0), now);
      set({ cursor: { kind: "instant", at: clampedAt }, view: revealTime(get().view, clampedAt, now) });
    },
  }));
}
