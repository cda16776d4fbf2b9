/** Collects what `failingClientStories.ts` needs to know about an unsharded cluster. */

import { ZERO } from "../../../base/units.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { supports } from "../../../model/protocol/config/features.ts";
import type { RequestsFrame } from "../../../model/protocol/requests/requests.ts";
import { searchTime } from "../../../model/protocol/search/searchTime.ts";
import { displayName } from "../../names/shownNames.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { isResponsive } from "../clusterHealth.ts";
import { suggestFix } from "../faults/suggestFix.ts";
import type { StoryContext } from "../storyContext.ts";
import type { StoryButton } from "../storyTypes.ts";
import { findWritableReplicas } from "../writes/writeAvailability.ts";
import type { ClientExperience } from "./failingClientStories.ts";
import { CRITICAL_DELAY_FRACTION } from "./failureCauses.ts";

const SHOW_QUEUES_BUTTON: StoryButton = { label: "Show the queues", action: { kind: "showDiagram", diagram: "load" } };

function isOverloaded(
  { cluster, workload }: RunConfig,
  { replicaId, inboxDepth, indexRebuild, conditions: { slowFactor } }: ReplicaSummary,
): boolean {
  const search = searchTime(cluster, replicaId, workload.k, indexRebuild !== undefined);
  const queueDelay = inboxDepth * slowFactor * (cluster.processingCost + search);
  return (
    queueDelay >=
    CRITICAL_DELAY_FRACTION * Math.min(workload.clientTimeout, cluster.queueTimeout || workload.clientTimeout)
  );
}

export function assessClientExperience(
  { run, state, health, history }: StoryContext,
  requests: RequestsFrame,
): ClientExperience {
  return {
    run,
    requests,
    now: state.virtualNow,
    changedAt: history.executedCommands.at(-1)?.event.at ?? ZERO,
    groups: [health],
    hosts: health.liveReplicas.filter(isResponsive).map((replica) => ({
      id: replica.replicaId,
      name: displayName(replica.replicaId),
      conditions: replica.conditions,
      isOverloaded: isOverloaded(run, replica),
    })),
    recovery: suggestFix(health, (healthAfter) => findWritableReplicas(healthAfter, "now").length > 0)?.button,
    showQueuesButton: supports("overload", run) ? SHOW_QUEUES_BUTTON : undefined,
  };
}
