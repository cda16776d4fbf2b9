/** The choices of a store of shards that hold from its beginning: healing, and zones. Each repeats the open run. */
import { healingTime, PAGE_HEALS_AFTER, type ShardsConfig } from "../../../model/protocol/shards.ts";
import { attempt } from "../../page/attempt.ts";
import { changeHealing, changeZones } from "../../page/changeShards.ts";
import { shortTime } from "../../store/format.ts";
import { useServices, useView } from "../appContext.ts";
import { Segmented } from "../controls/Segmented.tsx";

export function StoreSegments({ shards }: { readonly shards: ShardsConfig }) {
  const services = useServices();
  const { healAfter, zones = [], machines } = shards;
  const time = healAfter ?? PAGE_HEALS_AFTER;
  const canHeal = useView(({ config }) => config && healingTime({ ...config, shards: { ...shards, healAfter: time } }));
  const counts = [...new Set([0, 2, 3, zones.length])].filter((count) => count <= machines || count === zones.length);
  return (
    <>
      {canHeal === undefined ? null : (
        <div className="kind-of-shards row wrap pad-y-2 pad-x-4">
          <span aria-hidden="true">New copies</span>
          <Segmented
            label="New copies in the place of lost ones"
            value={healAfter === undefined ? "never" : "after"}
            choices={[
              { value: "after", label: `After ${shortTime(time)}` },
              { value: "never", label: "Never" },
            ]}
            onChoose={(value) =>
              void attempt(services, () => changeHealing(services, value === "after" ? time : undefined))
            }
          />
        </div>
      )}
      <div className="kind-of-shards row wrap pad-y-2 pad-x-4">
        <span aria-hidden="true">Zones</span>
        <Segmented
          label="Zones"
          value={String(zones.length)}
          choices={counts.map((count) => ({ value: String(count), label: count === 0 ? "None" : String(count) }))}
          onChoose={(value) => void attempt(services, () => changeZones(services, Number(value)))}
        />
      </div>
    </>
  );
}
