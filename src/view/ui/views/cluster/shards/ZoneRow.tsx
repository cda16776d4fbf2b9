/** The zone headers of the shard grid. Each brackets its machines and has a menu of actions for all of them. */

import type { ShardedClusterFrame } from "../../../../../model/protocol/frame.ts";
import { type MachineId, type ShardsConfig, zoneOf } from "../../../../../model/protocol/shards/shards.ts";
import type { HypotheticalChange } from "../../../../store/selection/selectionState.ts";
import { getRunningMachinesInZone } from "../../../../store/shards/shardedSelectors.ts";
import { useServices } from "../../../shared/hooks/appContext.ts";
import { HeaderMenuButton } from "./HeaderMenuButton.tsx";
import { buildZoneMenu } from "./machineMenus.ts";

interface ZoneProps {
  readonly sharded: ShardedClusterFrame;
  readonly previewedChange: HypotheticalChange | undefined;
}

interface BracketProps extends ZoneProps {
  readonly zone: string;
  /** True above a single machine, where only the name has space. */
  readonly isNarrow: boolean;
}

/**
 * A click opens the zone's menu. During an outage preview for another zone, it moves the preview to this one instead.
 */
function Bracket({ sharded, previewedChange, zone, isNarrow }: BracketProps) {
  const services = useServices();
  const isPreviewed = previewedChange?.kind === "dark" && previewedChange.zone === zone;
  const isChoice =
    previewedChange?.kind === "dark" && !isPreviewed && getRunningMachinesInZone(sharded, zone).length > 0;
  const choose = () => services.store.getState().previewChange({ kind: "dark", zone });
  return (
    <HeaderMenuButton
      className={`shards-zone full-width text-centre truncate ${isPreviewed ? "bold" : "strong"}`}
      aria-label={`Zone ${zone}`}
      name={`zone ${zone}`}
      listEntries={(frame) => buildZoneMenu(frame, zone)}
      onChoose={isChoice ? choose : undefined}
    >
      {zone.length > 2 || isNarrow ? zone : `zone ${zone}`}
    </HeaderMenuButton>
  );
}

interface ZoneRowProps extends ZoneProps {
  /** Gives the zone of each machine, including one that joins only in a what-if preview. */
  readonly config: ShardsConfig;
  readonly machines: readonly MachineId[];
  /** The names of the columns at the right of the machines. */
  readonly sideColumns: readonly string[];
}

/** The first row of the table. Neighbouring machines of one zone share a bracket. */
export function ZoneRow({ config, machines, sideColumns, ...bracket }: ZoneRowProps) {
  const names = machines.map((id) => zoneOf(config, id)?.name ?? "");
  const starts = names.flatMap((zone, start) => (zone === names[start - 1] ? [] : [{ zone, start }]));
  return (
    <tr className="shards-zones">
      <td />
      {starts.map(({ zone, start }, position) => (
        <th key={machines[start]} scope="col" colSpan={(starts[position + 1]?.start ?? names.length) - start}>
          <Bracket {...bracket} zone={zone} isNarrow={names[start + 1] !== zone} />
        </th>
      ))}
      {sideColumns.map((name) => (
        <td key={name} className="shards-aside" />
      ))}
    </tr>
  );
}
