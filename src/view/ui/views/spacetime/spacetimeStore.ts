/**
 * The space-time diagram's state, discarded when it closes. The selection and the "why?" query live in the app's
 * store instead, because links hold them.
 */
import { createStore, type StoreApi } from "zustand/vanilla";
import type { Explanation } from "../../../../model/protocol/events/chronicle.ts";
import { EMPTY_SEGMENT, type EventSpacing, type RunSegment } from "../../../layout/events/spacetime.ts";
import type { TimeDirection } from "../../../layout/events/spacetimeLayout.ts";

/** The state of the answer to a question "why?". */
export type ExplanationState =
  | { readonly kind: "none" }
  | { readonly kind: "asking" }
  | { readonly kind: "unknown" }
  | { readonly kind: "told"; readonly explanation: Explanation };

interface SpacetimeState {
  readonly spacing: EventSpacing;
  /** The user's choice. If undefined, the direction follows the diagram's aspect ratio. */
  readonly direction: TimeDirection | undefined;
  /** The direction in which time runs in the diagram now. */
  readonly shown: TimeDirection;
  /** True while the visible part follows the playhead. */
  readonly isFollowing: boolean;
  readonly answer: ExplanationState;
  readonly passage: RunSegment;
  /** The visible range, in virtual microseconds. */
  readonly window: { readonly from: number; readonly to: number };
}

export type SpacetimeStore = StoreApi<SpacetimeState>;

export function createSpacetimeStore(): SpacetimeStore {
  return createStore<SpacetimeState>()(() => ({
    spacing: "true",
    direction: undefined,
    shown: "right",
    isFollowing: true,
    answer: { kind: "none" },
    passage: EMPTY_SEGMENT,
    window: { from: 0, to: 0 },
  }));
}
