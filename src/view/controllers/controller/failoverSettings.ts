/** Changes how a cluster fails over. Each change applies from the beginning, so it starts or replays a run. */

import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { removeController } from "../../../model/protocol/config/convertClusterType.ts";
import type { ControllerConfig } from "../../../model/protocol/controller/controller.ts";
import type { MetadataConfig } from "../../../model/protocol/leaderless/metadata.ts";
import { replaceController } from "../../store/controller/controllerPlacements.ts";
import { addController } from "../../store/controller/failoverConversion.ts";
import { configForNewRun } from "../../store/membership/membershipView.ts";
import {
  createPatchedRun,
  createRunInputs,
  INITIAL_PLAYHEAD_TIME,
  selectReplayableCommands,
} from "../../store/runInputs.ts";
import { intention } from "../intentions/intention.ts";
import { rewriteRun, startRun } from "../runLifecycle.ts";
import type { AppServices } from "../services.ts";

export type Failover = "election" | "controller";

/** Starts a run without commands from the current settings, as one undo step. */
export const startConvertedRun = intention(async (turn, convert: (config: RunConfig) => RunConfig, notice: string) => {
  const config = configForNewRun(turn.store.getState()) ?? (await turn.session.inputs()).inputs.config;
  const { config: current } = createPatchedRun(config, {});
  await startRun(turn, createRunInputs(convert(current)), INITIAL_PLAYHEAD_TIME, notice);
});

export function setFailover(services: AppServices, failover: Failover): Promise<void> {
  return failover === "controller"
    ? startConvertedRun(services, addController, "Started a new run, in which a controller appoints the leader.")
    : startConvertedRun(services, removeController, "Started a new run, in which the replicas elect the leader.");
}

/** Repeats the run up to now as if it had always had the changed options. */
async function replayWithOptions(
  services: AppServices,
  subject: string,
  change: (config: RunConfig) => RunConfig,
): Promise<void> {
  await rewriteRun(services, (inputs, now) => {
    const { config } = inputs;
    return {
      inputs: {
        ...inputs,
        config: change(config),
        commands: selectReplayableCommands(inputs, now),
      },
      name: `Other ${subject} options, from the beginning`,
      isReplay: true,
      describe: (branch) => `The run was replayed with the new options. The earlier run is kept as “${branch}”.`,
    };
  });
}

export function setControllerOptions(services: AppServices, controller: ControllerConfig): Promise<void> {
  return replayWithOptions(services, "controller", (config) => replaceController(config, controller));
}

export function setMetadataOptions(services: AppServices, metadata: MetadataConfig | undefined): Promise<void> {
  return replayWithOptions(services, "metadata", ({ cluster: { metadata: _, ...cluster }, ...config }) => ({
    ...config,
    cluster: { ...cluster, ...(metadata && { metadata }) },
  }));
}
