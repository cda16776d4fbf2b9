/** Tells the page which features the open run supports. */

import { whyUnsupported } from "../../model/protocol/features.ts";
import type { Feature } from "../../model/protocol/featureTable.ts";
import type { RunState } from "./runState.ts";
import type { MainViewName, OpenDialog } from "./uiState.ts";

type OpenCluster = Pick<RunState, "config"> & Partial<Pick<RunState, "sharded">>;

export const FEATURE_OF_DIALOG: Readonly<Partial<Record<OpenDialog["kind"], Feature>>> = {
  compare: "comparison",
  gameDay: "randomFaults",
  regions: "regions",
  ownLesson: "lessonEditor",
  seed: "newRun",
  newRun: "newRun",
  values: "valueTable",
};

/** The diagrams are not listed: a link or a lesson opens them before the run's first frame, so they check for themselves. */
export const FEATURE_OF_VIEW: Readonly<Partial<Record<MainViewName, Feature>>> = {
  rules: "conflictView",
  spacetime: "spacetime",
  both: "spacetime",
};

/** Why the open run lacks the feature. Undefined if it has the feature, no feature is needed or no run is open. */
export function selectUnsupportedReason(
  { config, sharded }: OpenCluster,
  feature: Feature | undefined,
): string | undefined {
  // A frame's `config` describes the shard that is shown, so it never has `shards` itself.
  return feature && config && whyUnsupported(feature, { cluster: config.cluster, shards: sharded?.config });
}

export function selectSupports(state: OpenCluster, feature: Feature | undefined): boolean {
  return selectUnsupportedReason(state, feature) === undefined;
}
