/** Pauses the run shortly after a delete or a restore. Otherwise the good backups would expire while the user reads. */
import { useEffect, useRef } from "react";
import { seconds } from "../../../../base/units.ts";
import type { BackupOverview } from "../../../../model/protocol/backups/backups.ts";
import { pauseRun } from "../../../controllers/timeline/playback.ts";
import { useServices } from "../../shared/hooks/appContext.ts";

const TIME_TO_NOTICE = seconds(8);
const TIME_TO_SETTLE = seconds(2);

function findPauseTime({ deletion, restore }: BackupOverview): number | undefined {
  if (deletion === undefined) return undefined;
  return restore !== undefined && restore.at >= deletion.at
    ? restore.at + TIME_TO_SETTLE
    : deletion.at + TIME_TO_NOTICE;
}

/** Pauses only when playback passes that time, so the user can play on. */
export function usePauseToDecide(overview: BackupOverview | undefined): void {
  const services = useServices();
  const previous = useRef(overview?.at);
  useEffect(() => {
    const from = previous.current;
    previous.current = overview?.at;
    if (overview === undefined || from === undefined || !services.store.getState().isPlaying) return;
    const pauseAt = findPauseTime(overview);
    if (pauseAt !== undefined && from < pauseAt && pauseAt <= overview.at) void pauseRun(services);
  }, [services, overview]);
}
