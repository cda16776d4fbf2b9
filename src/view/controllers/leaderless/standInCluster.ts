/** Starts a run with or without stand-ins, which cannot join or leave a running cluster. */
import { removeStandIns } from "../../../model/protocol/config/convertClusterType.ts";
import { firstPageRun } from "../../../model/protocol/config/defaults.ts";
import { DEFAULT_LEADERLESS } from "../../../model/protocol/leaderless/leaderless.ts";
import { createPatchedRun } from "../../store/runInputs.ts";
import { NO_TRAFFIC } from "../../store/traffic.ts";
import { startConvertedRun } from "../controller/failoverSettings.ts";
import type { AppServices } from "../services.ts";

/** Keeps only the seed and the dataset. Other traffic would hide the handover, and anti-entropy could overtake it. */
export function startStandInCluster(services: AppServices): Promise<void> {
  return startConvertedRun(
    services,
    ({ seed, workload: { dataset } }) => {
      const { config } = createPatchedRun(firstPageRun(seed), { dataset });
      const leaderless = { ...DEFAULT_LEADERLESS, sloppyQuorum: true, antiEntropy: false };
      const workload = { ...config.workload, ...NO_TRAFFIC };
      return { ...config, workload, cluster: { ...config.cluster, mode: "leaderless", standIns: 2, leaderless } };
    },
    "Started a new run with a sloppy quorum, and without other traffic or anti-entropy.",
  );
}

export function startWithoutStandIns(services: AppServices): Promise<void> {
  return startConvertedRun(services, removeStandIns, "Started a new run without stand-ins.");
}
