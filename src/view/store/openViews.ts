/** The open views form a stack: closing the view that is shown uncovers the view that was opened before it. */

import type { ReplicaId } from "../../base/ids.ts";
import type { ComparedSettings, ComparisonBasis } from "../../model/protocol/comparison.ts";
import type { WhyQuestion } from "../../model/protocol/events/chronicle.ts";
import type { ReplicaPair } from "../../model/protocol/search/searchComparison.ts";
import { openShardFor, type ShardOpening, type ShardSelection } from "./shards/shardSelection.ts";
import { getViewName, isPageView, type MainViewName, VIEWS, type ViewName } from "./views.ts";

/** The selected event or message in the message diagram. */
export type DiagramSelection = Extract<WhyQuestion, { readonly kind: "event" | "message" }>;

/** What the user has chosen in Compare. The rest depends on the run. */
export interface CompareChoices {
  readonly basis?: ComparisonBasis | undefined;
  /** The duration in virtual seconds. */
  readonly seconds?: number | undefined;
  /** The id of the other branch. */
  readonly branch?: number | undefined;
  readonly columns?: readonly ComparedSettings[] | undefined;
}

export interface OpenViews {
  /** The view that is shown. */
  readonly view: MainViewName;
  /** The views below it, the oldest first. The stage is below them all, and is not listed. */
  readonly coveredViews: readonly MainViewName[];
  /**
   * Set while the page's first run opens, if the address rather than the run decides the views. Empty once the user has
   * opened or closed a view meanwhile.
   */
  readonly requestedViews: readonly MainViewName[] | undefined;
  /** The event that the user last asked "Why?" about. The message diagram shows the explanation. */
  readonly why: WhyQuestion | undefined;
  /** True if "Why?" opened the message diagram, which then closes with the explanation. */
  readonly isOpenedByWhy: boolean;
  readonly spacetimeSelection: DiagramSelection | undefined;
  /** The replica whose vectors the embedding map shows. Undefined for all replicas. */
  readonly mapReplica: ReplicaId | undefined;
  /** Set while the embedding map shows one search on two replicas, side by side. */
  readonly mapPair: ReplicaPair | undefined;
  /** The result that the user asked to see on the map, and the vector of its query. */
  readonly mapMark: { readonly itemId: string; readonly query: Float32Array | undefined } | undefined;
  readonly compareChoices: CompareChoices | undefined;
}

/** The oldest first, and without the stage. */
export function listOpenViews({ view, coveredViews }: OpenViews): readonly MainViewName[] {
  return view === "stage" ? [] : [...coveredViews, view];
}

type ViewsAndShard = OpenViews & ShardSelection;

/**
 * Opens exactly these views, without checking that the run supports them. Views that stay open keep their selection. A
 * view that needs a shard opens one.
 */
export function withViews(pictures: readonly MainViewName[], before?: ViewsAndShard): OpenViews & ShardOpening {
  const keepOnly = (name: ViewName): OpenViews | undefined =>
    pictures.map(getViewName).includes(name) ? before : undefined;
  const features = pictures.map((view) => VIEWS[getViewName(view)].feature);
  return {
    ...(before && openShardFor(before, features)),
    view: pictures.at(-1) ?? "stage",
    coveredViews: pictures.slice(0, -1),
    requestedViews: before?.requestedViews && [],
    why: keepOnly("spacetime")?.why,
    isOpenedByWhy: false,
    spacetimeSelection: keepOnly("spacetime")?.spacetimeSelection,
    mapReplica: keepOnly("map")?.mapReplica,
    mapPair: keepOnly("map")?.mapPair,
    mapMark: keepOnly("map")?.mapMark,
    compareChoices: keepOnly("compare")?.compareChoices,
  };
}

/** Closes the view that is shown, and Compare and the drill below it, so that a view of the open run appears. */
export function withRunUncovered(before: ViewsAndShard): ReturnType<typeof withViews> {
  const views = before.coveredViews.filter((view) => !isPageView(view));
  return withViews(views, before);
}

/** A view that is already open moves to the top. Showing the stage closes every view. */
export function withViewOnTop(view: MainViewName, before: ViewsAndShard): ReturnType<typeof withViews> {
  const others = listOpenViews(before).filter((name) => getViewName(name) !== getViewName(view));
  return withViews(view === "stage" ? [] : [...others, view], before);
}
