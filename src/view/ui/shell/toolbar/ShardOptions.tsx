/** The controls for a sharded cluster's placement and self-healing. Both apply from the start, so a change replays the run. */

import { formatDuration } from "../../../../base/formatTime.ts";
import type { Micros } from "../../../../base/units.ts";
import {
  PLACEMENTS,
  type Placement,
  type ShardsConfig,
  UI_REPAIR_DELAY,
} from "../../../../model/protocol/shards/shards.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { PLACEMENT_NAMES, setPlacement, setRepairDelay } from "../../../controllers/shards/shardSettings.ts";
import { selectSupports } from "../../../store/featureSupport.ts";
import { FeatureFields } from "../../shared/controls/FeatureFields.tsx";
import { SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";

const choosePlacement = intention(async (turn, placement: Placement) => {
  if (turn.store.getState().sharded?.config.placement !== placement) await setPlacement(turn, placement);
});

const chooseRepairDelay = intention(async (turn, delay: Micros | undefined) => {
  if (turn.store.getState().sharded?.config.healAfter !== delay) await setRepairDelay(turn, delay);
});

export function ShardOptions({ shards }: { readonly shards: ShardsConfig }) {
  const services = useServices();
  const { healAfter } = shards;
  const time = healAfter ?? UI_REPAIR_DELAY;
  const canRepair = useViewState((state) => selectSupports(state, "healing"));
  return (
    <div className="stack pad-y-2 pad-x-2">
      <div className="mode-shards row wrap">
        <span aria-hidden="true">Placement</span>
        <SegmentedControl
          label="Placement"
          value={shards.placement}
          choices={PLACEMENTS.map((value) => ({ value, label: PLACEMENT_NAMES[value] }))}
          onChoose={(value) => void choosePlacement(services, value)}
        />
      </div>
      <FeatureFields feature="healing">
        <div className="mode-shards row wrap">
          <span aria-hidden="true">Rebuild lost replicas</span>
          <SegmentedControl
            label="Rebuild lost replicas"
            value={healAfter === undefined || !canRepair ? "never" : "after"}
            choices={[
              { value: "after", label: `After ${formatDuration(time)}` },
              { value: "never", label: "Never" },
            ]}
            onChoose={(value) => void chooseRepairDelay(services, value === "after" ? time : undefined)}
          />
        </div>
      </FeatureFields>
    </div>
  );
}
