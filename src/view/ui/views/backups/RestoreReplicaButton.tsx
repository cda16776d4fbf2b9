/** Restores one follower from the newest backup that has the deleted products. */

import { nameOf } from "../../../../base/ids.ts";
import type { BackupOverview } from "../../../../model/protocol/backups/backups.ts";
import type { Command } from "../../../../model/protocol/commands.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { playRun } from "../../../controllers/timeline/playback.ts";
import { findLastIntactBackup } from "../../../narration/backups/backupStories.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useReplacesStepOffer } from "../../shared/hooks/useReplacesStepOffer.ts";

/** In a playing run, the products would be gone again before they could be drawn. */
const pauseAndRestore = intention(async (turn, command: Command) => {
  await turn.run.pause();
  await dispatchCommand(turn, command);
});

interface RestoreReplicaProps {
  readonly overview: BackupOverview;
  /** True while some replicas still have the products, so that the run has to play before anything is decided. */
  readonly isSpreading?: boolean;
}

export function RestoreReplicaButton({ overview, isSpreading = false }: RestoreReplicaProps) {
  const services = useServices();
  const only = useViewState(({ replicas }) => replicas.findLast(({ role }) => role !== "leader")?.replicaId);
  const isPlaying = useViewState((state) => state.isPlaying);
  const backup = findLastIntactBackup(overview);
  const isShown = only !== undefined && backup !== undefined && overview.problem === undefined;
  const isWaiting = !isPlaying && (isSpreading || overview.restore?.at === overview.at);
  useReplacesStepOffer(isShown && isWaiting);
  if (!isShown) return null;
  const command: Command = { kind: "restoreBackup", to: backup.to, replayLog: false, only };
  return (
    <Button onClick={() => void (isWaiting ? playRun(services) : pauseAndRestore(services, command))}>
      {isWaiting ? "Continue the run" : `Restore ${nameOf(only)} alone`}
    </Button>
  );
}
