/** Suggests how to restore writes, by trying each recovery action on a copy of the cluster's state. */

import { CONTROLLER, type ReplicaId, replicaIds } from "../../../base/ids.ts";
import {
  type HypotheticalChange,
  predictController,
  predictMetadata,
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
  readonly stateAfter: ClusterHealthInputs;
}

/** Updates which replicas the controller reaches after a repair. */
function reconnect(facts: ClusterHealthInputs, change: HypotheticalChange): ClusterHealthInputs {
  const { controller, metadata, replicas, disconnectedLinks } = facts;
  const ids = listReplicaIds(replicas);
  if (metadata !== undefined)
    return { ...facts, metadata: predictMetadata(metadata, replicaIds(Math.max(...ids)), change) };
  if (controller === undefined) return facts;
  const controllerAfter = predictController(controller, replicaIds(Math.max(...ids)), change);
  if (controllerAfter.group !== undefined || controllerAfter.status !== "up")
    return { ...facts, controller: controllerAfter };
  return {
    ...facts,
    controller: { ...controllerAfter, connected: ids.filter((id) => isConnected(disconnectedLinks, id, CONTROLLER)) },
  };
}

function listRemedies({ inputs, deadReplicas, liveReplicas }: ClusterHealth): readonly Remedy[] {
  const createRemedy = (step: StoryButton, replica: ReplicaSummary, change: Partial<ReplicaSummary>): Remedy => ({
    step,
    stateAfter: reconnect(
      {
        ...inputs,
        replicas: inputs.replicas.map((candidate) => (candidate === replica ? { ...candidate, ...change } : candidate)),
      },
      { restartedAddress: replica.replicaId },
    ),
  });
  const remediesForFault = (fault: "paused" | "refusesWrites", createButton: (id: ReplicaId) => StoryButton) =>
    liveReplicas
      .filter(({ conditions }) => conditions[fault])
      .map((replica) =>
        createRemedy(createButton(replica.replicaId), replica, {
          conditions: { ...replica.conditions, [fault]: false },
        }),
      );
  const restarts = deadReplicas.map((replica) =>
    createRemedy(createRestartButton(replica.replicaId), replica, {
      alive: true,
      role: replica.role === "peer" ? "peer" : "follower",
    }),
  );
  const healRemedies =
    inputs.disconnectedLinks.length === 0
      ? []
      : [{ step: createHealButton(), stateAfter: reconnect({ ...inputs, disconnectedLinks: [] }, { groups: [] }) }];
  const repairs = inputs.controller === undefined ? [] : listControllerRepairs(inputs.controller);
  return [
    ...repairs.map(({ step, ...change }) => ({ step, stateAfter: reconnect(inputs, change) })),
    ...healRemedies,
    ...restarts,
    ...remediesForFault("paused", createResumeButton),
    ...remediesForFault("refusesWrites", createAcceptWritesButton),
  ];
}

/**
 * Suggests the first action whose result satisfies `isFixed`, or else any recovery action. Undefined if there is none.
 */
export function suggestFix(
  health: ClusterHealth,
  isFixed: (healthAfter: ClusterHealth) => boolean,
): StorySuggestion | undefined {
  const remedies = listRemedies(health);
  const bestRemedy =
    remedies.find(({ stateAfter }) => isFixed(assessClusterHealth(stateAfter, health.config))) ?? remedies[0];
  return bestRemedy && { question: "How can writes resume?", button: bestRemedy.step };
}
