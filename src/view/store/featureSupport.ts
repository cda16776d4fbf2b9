/** Tells the page which features the open run supports. */

import type { FeatureGap } from "../../model/protocol/features.ts";
import { findFeatureGap } from "../../model/protocol/features.ts";
import type { Feature } from "../../model/protocol/featureTable.ts";
import type { RunState } from "./runState.ts";
import type { MainViewName, OpenDialog } from "./uiState.ts";

type OpenCluster = Pick<RunState, "config" | "sharded">;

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

const ADVICE: Readonly<Record<FeatureGap["cause"], string>> = {
  raft: "Switch to leaderless mode first.",
  leaderless: "Switch to a mode with a leader first.",
  unsharded: "Turn sharding on first.",
  sharded: "Turn sharding off first.",
  conflictRule: "Change the rule first.",
};

/** Why the open run lacks the feature, and what to change. Undefined if no feature is needed or no run is open. */
export function selectUnsupportedReason(
  { config, sharded }: OpenCluster,
  feature: Feature | undefined,
): string | undefined {
  // A frame's `config` describes the shard that is shown, so it never has `shards` itself.
  const gap = feature && config && findFeatureGap(feature, { cluster: config.cluster, shards: sharded?.config });
  return gap && `${gap.reason} ${ADVICE[gap.cause]}`;
}

export function selectSupports(state: OpenCluster, feature: Feature | undefined): boolean {
  return selectUnsupportedReason(state, feature) === undefined;
}
