/** Starts the cluster that the form or the stepper for N describes on the stage. */
import { deepEqual } from "../../../../base/equality.ts";
import { plural } from "../../../../base/formatText.ts";
import { SerialQueue } from "../../../../base/serialQueue.ts";
import type { ClusterSetup } from "../../../../drill/drillTypes.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";
import { configForStage, describeConfig, readOpenConfig } from "../../../controllers/config/openCluster.ts";
import { proposeNewRun, startRun } from "../../../controllers/runLifecycle.ts";
import type { AppServices } from "../../../controllers/services.ts";
import { createRunInputs, INITIAL_PLAYHEAD_TIME } from "../../../store/runInputs.ts";
import { draftOfSetup } from "./clusterDraft.ts";
import { type ResolvedDraft, resolveDraft } from "./resolveDraft.ts";

/** The open run's settings at the time when the form opened. */
export interface OpenCluster {
  readonly config: RunConfig;
  readonly setup: ClusterSetup;
}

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

const steps = new SerialQueue();

/** Starts a new run with `delta` more replicas. Asks first if the run has a script, or if the form would warn. */
export function stepReplicaCount(services: AppServices, delta: number): Promise<void> {
  return steps.enqueue(async () => {
    const openConfig = await readOpenConfig(services);
    const { inputs } = await services.session.inputs();
    // After a quick earlier step, no frame shows the new run yet.
    const baseConfig = inputs.commands.length === 0 ? inputs.config : openConfig;
    const replicaCount = baseConfig.cluster.replicaCount + delta;
    const { setup, problems, warnings } = resizeSetup(describeConfig(baseConfig), replicaCount);
    const { notify, scenario, openDialog } = services.store.getState();
    if (setup === undefined) return notify(`N cannot be ${replicaCount}. ${Object.values(problems).join(" ")}`);
    const config = configForStage(setup, baseConfig);
    const needsConsent = scenario !== undefined || warnings.length > 0 || inputs.commands.some(({ script }) => script);
    if (needsConsent && config.shards === undefined) return await proposeNewRun(services, { replicaCount }, config);
    const size = `${plural(replicaCount, "replica")}${config.shards === undefined ? "" : " per shard"}`;
    const run = { inputs: createRunInputs(config), at: INITIAL_PLAYHEAD_TIME };
    if (!needsConsent) return await startRun(services, run.inputs, run.at, `Started a new run with ${size}.`);
    const sentence = [`A new run starts with ${size}. Undo brings this run back.`, ...warnings].join(" ");
    openDialog({ kind: "newRun", change: { ...run, sentence } });
  });
}
