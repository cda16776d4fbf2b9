/** Suggests how to restore writes, by trying each recovery action on a copy of the cluster's state. */

import { CONTROLLER, type ReplicaId, replicaIds } from "../../../base/ids.ts";
import {
  type SupposedChange,
  supposeController,
  supposeMetadata,
} from "../../../model/protocol/controller/controllerPrediction.ts";
import { isConnected } from "../../store/clusterSelectors.ts";
import { listReplicaIds } from "../../store/membership/membershipView.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { assessClusterHealth, type ClusterHealth, type ClusterHealthInputs } from "../clusterHealth.ts";
import { listControllerRepairs } from "../controller/controllerButtons.ts";
import {
  createAcceptWritesButton,
  createHealButton,
  createRestartButton,
  createResumeButton,
} from "../storyButtons.ts";
import type { StoryButton, StorySuggestion } from "../storyTypes.ts";

interface Remedy {
  readonly step: StoryButton;
  /** The cluster's state after this action. */
  readonly after: ClusterHealthInputs;
}

/** Updates which replicas the controller reaches after a repair. */
function reconnect(facts: ClusterHealthInputs, change: SupposedChange): ClusterHealthInputs {
  const { controller, metadata, replicas, cuts } = facts;
  const ids = listReplicaIds(replicas);
  if (metadata !== undefined)
    return { ...facts, metadata: supposeMetadata(metadata, replicaIds(Math.max(...ids)), change) };
  if (controller === undefined) return facts;
  const after = supposeController(controller, replicaIds(Math.max(...ids)), change);
  if (after.group !== undefined || after.status !== "up") return { ...facts, controller: after };
  return { ...facts, controller: { ...after, connected: ids.filter((id) => isConnected(cuts, id, CONTROLLER)) } };
}

function listRemedies({ facts, dead, alive }: ClusterHealth): readonly Remedy[] {
  const remedy = (step: StoryButton, replica: ReplicaSummary, change: Partial<ReplicaSummary>): Remedy => ({
    step,
    after: reconnect(
      { ...facts, replicas: facts.replicas.map((one) => (one === replica ? { ...one, ...change } : one)) },
      { started: replica.replicaId },
    ),
  });
  const ending = (fault: "paused" | "refusesWrites", stepFor: (id: ReplicaId) => StoryButton) =>
    alive
      .filter(({ conditions }) => conditions[fault])
      .map((one) => remedy(stepFor(one.replicaId), one, { conditions: { ...one.conditions, [fault]: false } }));
  const started = dead.map((one) =>
    remedy(createRestartButton(one.replicaId), one, { alive: true, role: one.role === "peer" ? "peer" : "follower" }),
  );
  const healed =
    facts.cuts.length === 0
      ? []
      : [{ step: createHealButton(), after: reconnect({ ...facts, cuts: [] }, { groups: [] }) }];
  const repairs = facts.controller === undefined ? [] : listControllerRepairs(facts.controller);
  return [
    ...repairs.map(({ step, ...change }) => ({ step, after: reconnect(facts, change) })),
    ...healed,
    ...started,
    ...ending("paused", createResumeButton),
    ...ending("refusesWrites", createAcceptWritesButton),
  ];
}

/**
 * Suggests the first action whose result satisfies `works`, or else any recovery action. Undefined if there is none.
 */
export function suggestFix(
  health: ClusterHealth,
  works: (after: ClusterHealth) => boolean,
): StorySuggestion | undefined {
  const remedies = listRemedies(health);
  const best = remedies.find(({ after }) => works(assessClusterHealth(after, health.config))) ?? remedies[0];
  return best && { question: "How can writes resume?", step: best.step };
}
