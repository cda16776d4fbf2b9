/** Starts the cluster that the form or the stepper for N describes on the stage. */
import { deepEqual } from "../../../../base/equality.ts";
import { plural } from "../../../../base/formatText.ts";
import type { ClusterSetup } from "../../../../drill/drillTypes.ts";
import {
  configForStage,
  describeConfig,
  type OpenCluster,
  readOpenConfig,
} from "../../../controllers/config/openCluster.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { proposeNewRun, startRun } from "../../../controllers/runLifecycle.ts";
import type { AppServices } from "../../../controllers/services.ts";
import { createRunInputs, INITIAL_PLAYHEAD_TIME } from "../../../store/runInputs.ts";
import { draftOfSetup } from "./clusterDraft.ts";
import { type ResolvedDraft, resolveDraft } from "./resolveDraft.ts";

function resizeSetup(initial: ClusterSetup, replicas: number): ResolvedDraft {
  return resolveDraft(
    { initial, purpose: "stage" },
    { ...draftOfSetup(initial), editedTexts: { replicas: String(replicas) } },
  );
}

/**
 * Starts a new run as one undo step. If only the replica count changes, a dialog first offers to change the members
 * of the open run instead.
 */
export async function startCluster(services: AppServices, open: OpenCluster, setup: ClusterSetup): Promise<void> {
  const config = deepEqual(setup, open.setup) ? open.config : configForStage(setup, open.config);
  const { replicaCount } = config.cluster;
  const isResized = config.shards === undefined && replicaCount !== open.config.cluster.replicaCount;
  if (isResized && deepEqual(resizeSetup(open.setup, replicaCount).setup, setup))
    return await proposeNewRun(services, { replicaCount }, config);
  await startRun(services, createRunInputs(config), INITIAL_PLAYHEAD_TIME, "Started a new run with your cluster.");
}

/** Starts a new run with `delta` more replicas. Asks first if the run has a script, or if the form would warn. */
export const stepReplicaCount = intention(async (turn, delta: number): Promise<void> => {
  const baseConfig = await readOpenConfig(turn);
  const { inputs } = await turn.session.inputs();
  const replicaCount = baseConfig.cluster.replicaCount + delta;
  const { setup, problems, warnings } = resizeSetup(describeConfig(baseConfig), replicaCount);
  const { scenario, openDialog } = turn.store.getState();
  if (setup === undefined) return turn.refuse(`N cannot be ${replicaCount}. ${Object.values(problems).join(" ")}`);
  const config = configForStage(setup, baseConfig);
  const needsConsent = scenario !== undefined || warnings.length > 0 || inputs.commands.some(({ script }) => script);
  if (needsConsent && config.shards === undefined) return await proposeNewRun(turn, { replicaCount }, config);
  const size = `${plural(replicaCount, "replica")}${config.shards === undefined ? "" : " per shard"}`;
  const run = { inputs: createRunInputs(config), at: INITIAL_PLAYHEAD_TIME };
  if (!needsConsent) return await startRun(turn, run.inputs, run.at, `Started a new run with ${size}.`);
  const sentence = [`A new run starts with ${size}. Undo brings this run back.`, ...warnings].join(" ");
  openDialog({ kind: "newRun", change: { ...run, sentence } });
});
