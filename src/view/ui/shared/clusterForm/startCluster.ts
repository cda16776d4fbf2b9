/** Starts the cluster that the form describes on the stage. */
import { deepEqual } from "../../../../base/equality.ts";
import type { ClusterSetup } from "../../../../data/drill/drillTypes.ts";
import type { RunConfig } from "../../../../model/protocol/config.ts";
import { configForStage } from "../../../controllers/openCluster.ts";
import { proposeNewRun, startRun } from "../../../controllers/runLifecycle.ts";
import type { AppServices } from "../../../controllers/services.ts";
import { createRunInputs, INITIAL_PLAYHEAD_TIME } from "../../../store/runInputs.ts";
import { draftOfSetup } from "./clusterDraft.ts";
import { resolveDraft } from "./resolveDraft.ts";

/** The open run's settings at the time when the form opened. */
export interface OpenCluster {
  readonly config: RunConfig;
  readonly setup: ClusterSetup;
}

function changesOnlyReplicas(initial: ClusterSetup, setup: ClusterSetup, replicas: number): boolean {
  const draft = { ...draftOfSetup(initial), typed: { replicas: String(replicas) } };
  return deepEqual(resolveDraft({ initial, purpose: "stage" }, draft).setup, setup);
}

/**
 * Starts a new run as one undo step. If only the replica count changes, a dialog first offers to change the members
 * of the open run instead.
 */
export async function startCluster(services: AppServices, open: OpenCluster, setup: ClusterSetup): Promise<void> {
  const config = deepEqual(setup, open.setup) ? open.config : configForStage(setup, open.config);
  const { replicaCount } = config.cluster;
  const isResized = config.shards === undefined && replicaCount !== open.config.cluster.replicaCount;
  if (isResized && changesOnlyReplicas(open.setup, setup, replicaCount))
    return await proposeNewRun(services, { replicaCount }, config);
  await startRun(services, createRunInputs(config), INITIAL_PLAYHEAD_TIME, "Started a new run with your cluster.");
}
