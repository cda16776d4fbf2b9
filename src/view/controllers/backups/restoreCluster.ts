/** Restores the cluster, but only at the cost that the user has seen. */
import { deepEqual } from "../../../base/equality.ts";
import type { RestorePoint } from "../../../model/protocol/backups/backups.ts";
import { dispatchCommand } from "../dispatchCommand.ts";
import { intention } from "../intentions/intention.ts";

/** The diagram lags behind a playing run, in which the cost grows and backups expire. Then the run plays. */
export const restoreCluster = intention(async (turn, restorePoint: RestorePoint, category: string) => {
  await turn.run.pause();
  const { backups, writes } = await turn.session.query("backups", category);
  if (![...backups, ...writes].some((point) => deepEqual(point, restorePoint)))
    return turn.refuse("The run has moved on. Check the new cost, then press Restore again.");
  const { to, replayed } = restorePoint;
  if (await dispatchCommand(turn, { kind: "restoreBackup", to, replayLog: replayed > 0 })) await turn.run.play();
});
