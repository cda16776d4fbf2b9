/** Controls for a sharded cluster's self-healing and zones. Both apply from the start, so a change replays the run. */

import { PAGE_HEAL_DELAY, type ShardsConfig } from "../../../model/protocol/shards.ts";
import { notifyOnError } from "../../controllers/notifyOnError.ts";
import { setRepairDelay, setZoneCount } from "../../controllers/shardSettings.ts";
import { selectSupports } from "../../store/featureSupport.ts";
import { formatShortDuration } from "../../store/format.ts";
import { FeatureFields } from "../controls/FeatureFields.tsx";
import { SegmentedControl } from "../controls/SegmentedControl.tsx";
import { useServices, useView } from "../hooks/appContext.ts";

export function ShardOptions({ shards }: { readonly shards: ShardsConfig }) {
  const services = useServices();
  const { healAfter, zones = [], machines } = shards;
  const time = healAfter ?? PAGE_HEAL_DELAY;
  const canHeal = useView((state) => selectSupports(state, "healing"));
  const counts = [...new Set([0, 2, 3, zones.length])].filter((count) => count <= machines || count === zones.length);
  return (
    <>
      <div className="pad-y-2 pad-x-4">
        <FeatureFields feature="healing">
          <div className="mode-shards row wrap">
            <span aria-hidden="true">Rebuild lost replicas</span>
            <SegmentedControl
              label="Rebuild lost replicas"
              value={healAfter === undefined || !canHeal ? "never" : "after"}
              choices={[
                { value: "after", label: `After ${formatShortDuration(time)}` },
                { value: "never", label: "Never" },
              ]}
              onChoose={(value) =>
                void notifyOnError(services, () => setRepairDelay(services, value === "after" ? time : undefined))
              }
            />
          </div>
        </FeatureFields>
      </div>
      <div className="mode-shards row wrap pad-y-2 pad-x-4">
        <span aria-hidden="true">Zones</span>
        <SegmentedControl
          label="Zones"
          value={String(zones.length)}
          choices={counts.map((count) => ({ value: String(count), label: count === 0 ? "None" : String(count) }))}
          onChoose={(value) => void notifyOnError(services, () => setZoneCount(services, Number(value)))}
        />
      </div>
    </>
  );
}
