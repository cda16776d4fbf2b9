/** The refresh interval. It cannot change during a run, so the same events are replayed with the new value. */

import { formatDuration } from "../../../../../base/formatTime.ts";
import { type Micros, micros, millis, seconds, ZERO } from "../../../../../base/units.ts";
import type { RunConfig } from "../../../../../model/protocol/config/config.ts";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { type AppServices, useServices } from "../../../shared/hooks/appContext.ts";
import { replayWithSetting } from "./replayWithSetting.ts";

const COMMON_INTERVALS = [ZERO, millis(200), seconds(1), seconds(5), seconds(30)];

function replayWithInterval(services: AppServices, refreshInterval: Micros): Promise<void> {
  const setting = refreshInterval === 0 ? "no refresh interval" : `a refresh every ${formatDuration(refreshInterval)}`;
  return replayWithSetting(services, { refreshInterval }, setting);
}

export function RefreshField({ config }: { readonly config: RunConfig }) {
  const services = useServices();
  const { refreshInterval = ZERO } = config.cluster;
  const intervals = [...new Set([...COMMON_INTERVALS, refreshInterval])].sort((a, b) => a - b);
  return (
    <>
      <SelectField
        label="Refresh interval"
        isInline
        value={String(refreshInterval)}
        choices={intervals.map((interval) => ({
          value: String(interval),
          label: interval === 0 ? "None" : formatDuration(interval),
        }))}
        onChoose={(choice) => void replayWithInterval(services, micros(Number(choice)))}
      />
      <p className="note">
        {refreshInterval === 0
          ? "A write is searchable as soon as a replica applies it."
          : "A write is searchable only after the replica’s next refresh. Reads by id do not wait for it."}{" "}
        Changing this replays the run.
      </p>
    </>
  );
}
