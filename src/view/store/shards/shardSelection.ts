/** Tells whether the UI shows the overview of all shards or a single shard, and which shard to open. */

import { FEATURES, type Feature } from "../../../model/protocol/config/featureTable.ts";
import type { ShardedClusterFrame, ShardFrame } from "../../../model/protocol/frame.ts";
import { countUnsuccessful } from "../../../model/protocol/requests/requests.ts";
import type { ShardNames } from "../../../model/protocol/shards/shards.ts";
import { OWN_NAMES } from "../../names/shownNames.ts";
import { INITIAL_SEARCH } from "../search/searchPanelState.ts";
import { getViewName, isPageView, type MainViewName, VIEWS } from "../views.ts";

/** The fields of the store that tell what is shown. */
export interface ShardSelection {
  readonly sharded?: ShardedClusterFrame | undefined;
  /** The shard that the user has opened. */
  readonly shard?: number | undefined;
  /** Set while the store has the totals of the overview. */
  readonly allShards?: object | undefined;
}

/** The overview stays after a shard is selected, until the first frame for that shard arrives. */
export function isShardOverview({ sharded, shard, allShards }: ShardSelection): boolean {
  return sharded !== undefined && (shard === undefined || (sharded.selectedShard !== shard && allShards !== undefined));
}

/** The shard whose events, numbers and replicas the frame or the store has. An unsharded cluster is shard 0. */
export function getShownShard({ sharded }: Pick<ShardSelection, "sharded">): number {
  return sharded?.selectedShard ?? 0;
}

/** The names for `displayName`. Compare and the drill show other runs than the open one. */
export function selectShownNames(
  state: ShardSelection & { readonly shardNames: ShardNames; readonly view: MainViewName },
): ShardNames {
  return isShardOverview(state) || isPageView(state.view) ? OWN_NAMES : state.shardNames;
}

/** Changes when replicas that are on the screen get other names: in another shard, or after a move. */
export function selectNamingKey(state: ShardSelection): string {
  const { sharded } = state;
  if (sharded === undefined || isShardOverview(state)) return "";
  return `${sharded.selectedShard} ${sharded.completedMoves.filter(({ shard }) => shard === sharded.selectedShard).length}`;
}

/** Measures of a shard's trouble, the most serious first. */
const TROUBLES: readonly ((shard: ShardFrame) => number)[] = [
  ({ violatedVerdicts }) => violatedVerdicts.filter(({ brokenPromise }) => brokenPromise).length,
  ({ quorumHealth }) =>
    Number(quorumHealth.isBlocked === true || quorumHealth.connectedVoters < quorumHealth.requiredVoters),
  ({ counters, doomedWrites, stranded }) => counters.acknowledgedWritesLost + doomedWrites + (stranded?.count ?? 0),
  ({ leader, leaderships }) => Number(leader === undefined && leaderships.length > 0),
  ({ requests }) => countUnsuccessful(requests.writes),
  ({ quorumHealth }) => quorumHealth.voterCount - quorumHealth.connectedVoters,
];

/** The shard that is in the most serious trouble, or else the first shard. */
function findTroubledShard({ shards }: ShardedClusterFrame): number {
  const amounts = TROUBLES.map((measure) => shards.map(measure)).find((values) => Math.max(...values) > 0);
  return amounts?.indexOf(Math.max(...amounts)) ?? 0;
}

export function isPerShard(feature: Feature | undefined): boolean {
  return feature !== undefined && "perShard" in FEATURES[feature];
}

/** True for a view that shows one shard of a sharded cluster at a time. */
export function isShardView(view: MainViewName): boolean {
  return isPerShard(VIEWS[getViewName(view)].feature);
}

/** What the user has selected belongs to the overview or to one shard. */
export const NO_SELECTION = {
  previewedChange: undefined,
  selection: undefined,
  comparison: undefined,
  search: INITIAL_SEARCH,
  chosenItem: undefined,
};

export type ShardOpening = Partial<typeof NO_SELECTION & { readonly shard: number }>;

/** Opens the shard that is in trouble, if no shard is open and one of the features needs a shard. */
export function openShardFor(
  { sharded, shard }: ShardSelection,
  features: readonly (Feature | undefined)[],
): ShardOpening {
  if (sharded === undefined || shard !== undefined || !features.some(isPerShard)) return {};
  return { ...NO_SELECTION, shard: findTroubledShard(sharded) };
}
