/** Lets the user choose a restore point and see its cost. Choosing pauses the run, so that the cost holds still. */
import { type ReactNode, useState } from "react";
import { type Micros, NEVER } from "../../../../base/units.ts";
import type { BackupOverview } from "../../../../model/protocol/backups/backups.ts";
import { restoreCluster } from "../../../controllers/backups/restoreCluster.ts";
import { pauseRun } from "../../../controllers/timeline/playback.ts";
import { describeCost } from "../../../narration/backups/restoreText.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { RestoreResult } from "./RestoreResult.tsx";
import { RestoreSlider } from "./RestoreSlider.tsx";
import { listOfferedPoints } from "./restorePoints.ts";
import { WriteStrip } from "./WriteStrip.tsx";

interface RestoreControlsProps {
  readonly overview: BackupOverview;
  /** Further buttons. */
  readonly children?: ReactNode;
}

/** True if the latest restore brought products back, and they have not been deleted again. */
function isRecovered({ clusterRestores, deletion }: BackupOverview): boolean {
  const latest = clusterRestores.at(-1);
  return latest !== undefined && latest.items > 0 && latest.at >= (deletion?.at ?? 0);
}

export function RestoreControls({ overview, children }: RestoreControlsProps) {
  const services = useServices();
  const isPlaying = useViewState((state) => state.isPlaying);
  const [replaysLog, setReplaysLog] = useState(false);
  const [choice, setChoice] = useState({ to: NEVER, restores: 0 });
  const { category, problem, writes } = overview;
  const restoreCount = overview.clusterRestores.length;
  const points = listOfferedPoints(overview, replaysLog);
  const point = points.findLast(({ to }) => to <= choice.to) ?? points[0];
  if (point === undefined || problem !== undefined)
    return (
      <>
        <WriteStrip overview={overview} showsContents />
        <p>{problem}</p>
      </>
    );
  const showsResult = isRecovered(overview) && choice.restores !== restoreCount;
  const choose = (to: Micros) => {
    setChoice({ to, restores: restoreCount });
    if (isPlaying) void pauseRun(services);
  };
  const press = () => {
    if (showsResult || isPlaying) choose(point.to);
    else void restoreCluster(services, point, category);
  };
  const verb = isPlaying ? "Pause to restore" : "Restore and play";
  const lacksLog = replaysLog && !writes.some(({ backupAt }) => backupAt === point.backupAt);
  return (
    <>
      {showsResult ? (
        <>
          <WriteStrip overview={overview} showsContents />
          <RestoreResult overview={overview} />
        </>
      ) : (
        <>
          <h2 className="bold">Drag the restore point to a {replaysLog ? "write" : "backup"}</h2>
          <WriteStrip overview={overview} showsContents plannedRestore={point}>
            <RestoreSlider overview={overview} points={points} value={point} onChange={({ to }) => choose(to)} />
          </WriteStrip>
          <p className="strong" id="restore-cost">
            {describeCost(point, category)}
            {restoreCount > 0 ? " in total" : ""}.
            {lacksLog ? (
              <span className="muted">
                {" "}
                {point.backupAt < (overview.omittedUntil ?? 0)
                  ? "The writes after this backup are too old to choose from."
                  : "This backup has no log to replay."}
              </span>
            ) : null}
          </p>
        </>
      )}
      <div className="backup-actions row wrap">
        {showsResult ? null : (
          <>
            <label className="row tap-target grow nowrap">
              <input
                type="checkbox"
                checked={replaysLog}
                onChange={({ target }) => {
                  setReplaysLog(target.checked);
                  choose(choice.to === NEVER ? point.to : choice.to);
                }}
              />
              Replay the log
            </label>
            {children}
          </>
        )}
        <Button
          kind={showsResult ? undefined : "main"}
          aria-describedby={showsResult ? undefined : "restore-cost"}
          onClick={press}
        >
          {showsResult ? "Choose another restore point" : verb}
        </Button>
      </div>
    </>
  );
}
