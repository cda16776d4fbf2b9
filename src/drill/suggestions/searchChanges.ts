/** Proposes other ways for the application to send its searches. */
import { ZERO } from "../../base/units.ts";
import type { Preset } from "../../data/databases/presets.ts";
import { hasLeader } from "../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { canAnyReplicaAnswer, onlyLeaderAnswers } from "../../model/protocol/config/effectiveConfig.ts";
import { SEARCH_TARGETS } from "../optionLabels.ts";
import { listSearchTargets } from "../searchTargets.ts";
import type { ProposedChange } from "./suggestionTypes.ts";

const HEDGE_AFTER_MS = 100;

const HEDGING_CHANGE: ProposedChange = {
  title: "Hedge searches in your application",
  detail: `by asking a second replica after ${HEDGE_AFTER_MS} ms`,
  settings: [{ key: "workload.hedgeAfter", value: `${HEDGE_AFTER_MS}ms` }],
  cost: "Your application has to repeat slow searches itself, which adds load.",
};

const CONFIRMED_LEADER: ProposedChange = {
  title: `Send searches to ${SEARCH_TARGETS.linearizable}`,
  settings: [{ key: "cluster.readPolicy", value: "linearizable" }],
  cost: "The leader carries the load of all searches, and each waits for a round trip to the followers.",
};

export function listSearchChanges(config: RunConfig, preset: Preset | undefined): readonly ProposedChange[] {
  const { cluster, workload } = config;
  return [
    ...(canAnyReplicaAnswer(cluster) && workload.askAgainAfter === ZERO ? [HEDGING_CHANGE] : []),
    ...listSearchTargets(config, preset).map((value) => ({
      title: `Send searches to ${SEARCH_TARGETS[value]}`,
      settings: [{ key: "cluster.readPolicy", value }],
    })),
    ...(preset === undefined && hasLeader(cluster) ? [CONFIRMED_LEADER] : []),
  ];
}

/** What no figure shows if a change, under any name, sends searches elsewhere: load, and staleness within the grace. */
export function describeRoutingCost(original: RunConfig, changed: RunConfig): string | undefined {
  const [wasLeaderOnly, isLeaderOnly] = [original, changed].map(({ cluster }) => onlyLeaderAnswers(cluster.readPolicy));
  if (wasLeaderOnly === isLeaderOnly) return undefined;
  return isLeaderOnly
    ? "The leader carries the load of all searches."
    : "Followers can give stale answers even when nothing fails.";
}
