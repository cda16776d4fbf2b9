/** The time that a rebuild of the index takes, and what a rebuild does to searches in this run. */

import { formatDuration } from "../../../../../base/formatTime.ts";
import { millis } from "../../../../../base/units.ts";
import type { RunConfig } from "../../../../../model/protocol/config/config.ts";
import { defaultVisitTime } from "../../../../../model/protocol/search/searchTime.ts";
import { rewriteRun } from "../../../../controllers/runLifecycle.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { type AppServices, useServices } from "../../../shared/hooks/appContext.ts";
import { INSERT_TIME_SETTING } from "./indexSettings.ts";
import { NumberSettingField } from "./NumberSettingField.tsx";

/** Long enough to notice beside the network's latency, and short enough for the default rate of searches. */
const SCAN_TIME = millis(100);
const SLOW_SCANS = `exact searches that take ${formatDuration(SCAN_TIME)}`;

/** No command changes the time of a search, so the run is replayed with it. */
async function replayWithScanTime(services: AppServices): Promise<void> {
  await rewriteRun(services, (inputs) => {
    const { cluster } = inputs.config;
    const costs = { scanTime: SCAN_TIME, visitTime: cluster.visitTime || defaultVisitTime(SCAN_TIME) };
    return {
      inputs: { ...inputs, config: { ...inputs.config, cluster: { ...cluster, ...costs } } },
      name: `With ${SLOW_SCANS}`,
      isReplay: true,
      describe: (branchName) => `The run was replayed with ${SLOW_SCANS}. The earlier run is kept as “${branchName}”.`,
    };
  });
}

export function RebuildField({ config }: { readonly config: RunConfig }) {
  const services = useServices();
  const { searchIndex, scanTime } = config.cluster;
  const isUnnoticed = Boolean(searchIndex?.insertTime) && !scanTime;
  return (
    <>
      <NumberSettingField setting={INSERT_TIME_SETTING} config={config} />
      <p className="note">
        A replica rebuilds its index after a restart, or after it receives its data again. Meanwhile it searches
        exactly.
        {isUnnoticed ? " An exact search takes no time in this run, so a rebuild slows nothing down." : ""}
      </p>
      {isUnnoticed ? (
        <Button onClick={() => void replayWithScanTime(services)}>
          Replay with {formatDuration(SCAN_TIME)} per exact search
        </Button>
      ) : null}
    </>
  );
}
