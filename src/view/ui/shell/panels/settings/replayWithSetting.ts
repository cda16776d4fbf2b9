/** Changes a setting that is fixed during a run, by replaying the same commands with the new value. */
import type { ClusterConfig } from "../../../../../model/protocol/config/config.ts";
import { rewriteRun } from "../../../../controllers/runLifecycle.ts";
import type { AppServices } from "../../../shared/hooks/appContext.ts";

/** `setting` completes "replayed with". */
export async function replayWithSetting(
  services: AppServices,
  change: Partial<ClusterConfig>,
  setting: string,
): Promise<void> {
  await rewriteRun(services, (inputs) => ({
    inputs: { ...inputs, config: { ...inputs.config, cluster: { ...inputs.config.cluster, ...change } } },
    name: `With ${setting}`,
    isReplay: true,
    describe: (branchName) => `The run was replayed with ${setting}. The earlier run is kept as “${branchName}”.`,
  }));
}
