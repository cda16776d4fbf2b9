/** Changes the mode of replication. A running cluster cannot gain or lose its leader, so another repeats the run. */

import type { ReplicationMode } from "../../model/protocol/config.ts";
import { isOtherCluster } from "../../model/protocol/converted.ts";
import { MODE_TITLES } from "../store/kindOfRun.ts";
import { convertedRun, otherClusterSentence } from "../store/otherCluster.ts";
import { giveCommand } from "./giveCommand.ts";
import { onOwnRun } from "./ownRun.ts";
import { retellRun } from "./runChanges.ts";
import type { AppServices } from "./services.ts";

/** Sets the mode of replication. If that needs another kind of cluster, the run is repeated there. */
export async function chooseMode(services: AppServices, mode: ReplicationMode): Promise<void> {
  const now = services.store.getState().config?.cluster.mode;
  if (now !== undefined && isOtherCluster(now, mode)) await onOwnRun(services, () => changeCluster(services, mode));
  else await giveCommand(services, { kind: "setMode", mode });
}

/** Repeats the open run up to now in a cluster of the other kind. The former run is kept as a branch. */
async function changeCluster(services: AppServices, mode: ReplicationMode): Promise<void> {
  await retellRun(services, (inputs, now) => {
    if (!isOtherCluster(inputs.config.cluster.mode, mode)) return undefined;
    const feed = inputs.config.shards === undefined ? services.store.getState().feed : [];
    return {
      inputs: convertedRun(mode, inputs, now, feed),
      name: `${MODE_TITLES[mode]}, from the beginning`,
      tellsAnew: true,
      says: (kept) => otherClusterSentence(mode, kept),
    };
  });
}
