/** Says whether backups continue, and lets the user start them in a run that has none to come. */
import { type ReactElement, useEffect, useState } from "react";
import { type Micros, seconds, toSeconds, ZERO } from "../../../../base/units.ts";
import type { BackupOverview } from "../../../../model/protocol/backups/backups.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { canStartBackups, describeBackupSchedule } from "../../../narration/backups/backupStories.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

const BACKUP_INTERVAL = seconds(10);

/** When the script takes its last backup; 0 if it takes none, and undefined until that is known. */
function useLastScriptedBackup(): Micros | undefined {
  const services = useServices();
  const script = useViewState(({ runId, extent }) => `${runId} ${extent.scriptEnd}`);
  const [lastBackup, setLastBackup] = useState<{ readonly script: string; readonly at: Micros }>();
  useEffect(() => {
    void notifyOnError(services, async () => {
      const { inputs } = await services.session.inputs();
      const last = inputs.commands.findLast((entry) => entry.script && entry.command.kind === "backup");
      setLastBackup({ script, at: last?.at ?? ZERO });
    });
  }, [services, script]);
  return lastBackup?.script === script ? lastBackup.at : undefined;
}

export function BackupSchedule({ overview }: { readonly overview: BackupOverview }): ReactElement | null {
  const services = useServices();
  const lastScriptedAt = useLastScriptedBackup();
  if (lastScriptedAt === undefined) return null;
  const { at, backups } = overview;
  const isScripted = lastScriptedAt > at;
  const text = describeBackupSchedule(overview, isScripted);
  const start = (): Promise<unknown> =>
    dispatchCommand(services, { kind: "backup", interval: BACKUP_INTERVAL }, { playsRealTime: true });
  return (
    <>
      {text === undefined ? null : <p className="diagram-story-note muted">{text}</p>}
      {isScripted || !canStartBackups(overview) ? null : (
        <Button kind={backups.length === 0 ? "main" : undefined} onClick={() => void start()}>
          Back up now and every {toSeconds(BACKUP_INTERVAL)}&nbsp;s
        </Button>
      )}
    </>
  );
}
