/** Restores the cluster, but only at the cost that the user has seen. */
import { deepEqual } from "../../../base/equality.ts";
import type { RestorePoint } from "../../../model/protocol/backups/backups.ts";
import { dispatchCommand } from "../dispatchCommand.ts";
import type { AppServices } from "../services.ts";

/** The diagram lags behind a playing run, in which the cost grows and backups expire. Returns true if it restored. */
export async function restoreCluster(
  services: AppServices,
  restorePoint: RestorePoint,
  category: string,
): Promise<boolean> {
  await services.session.pause();
  const { backups, writes } = await services.session.query("backups", category);
  if ([...backups, ...writes].some((point) => deepEqual(point, restorePoint)))
    return dispatchCommand(
      services,
      { kind: "restoreBackup", to: restorePoint.to, replayLog: restorePoint.replayed > 0 },
      { resume: "always" },
    );
  services.store.getState().notify("The run has moved on. Check the new cost, then press Restore again.");
  return false;
}
