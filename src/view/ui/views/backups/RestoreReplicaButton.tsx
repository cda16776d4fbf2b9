/** Restores one follower from the newest backup that has the deleted products. */
import { nameOf } from "../../../../base/ids.ts";
import type { BackupOverview } from "../../../../model/protocol/backups/backups.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { findLastIntactBackup } from "../../../narration/backups/backupStories.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

export function RestoreReplicaButton({ overview }: { readonly overview: BackupOverview }) {
  const services = useServices();
  const only = useViewState(({ replicas }) => replicas.findLast(({ role }) => role !== "leader")?.replicaId);
  const isPlaying = useViewState((state) => state.isPlaying);
  const backup = findLastIntactBackup(overview);
  if (only === undefined || backup === undefined || overview.problem !== undefined) return null;
  const isWaiting = !isPlaying && overview.restore?.at === overview.at;
  const press = async () => {
    if (isWaiting) return services.session.play();
    // In a playing run, the products would be gone again before they could be drawn.
    await services.session.pause();
    await dispatchCommand(services, { kind: "restoreBackup", to: backup.to, replayLog: false, only });
  };
  return (
    <Button onClick={() => void notifyOnError(services, press)}>
      {isWaiting ? "Continue the run" : `Restore ${nameOf(only)} alone`}
    </Button>
  );
}
