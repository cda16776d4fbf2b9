/** The zones of a store: a bracket above the machines of each, with the verbs of a machine for all of them. */
import type { StoreFrame } from "../../../model/protocol/frame.ts";
import { type MachineId, type ShardsConfig, zoneOf } from "../../../model/protocol/shards.ts";
import type { Supposed } from "../../store/interfaceState.ts";
import { runningIn } from "../../store/wholeStore.ts";
import { useServices } from "../appContext.ts";
import { HeadButton } from "./HeadButton.tsx";
import { entriesOfZone } from "./machineEntries.ts";

interface ZoneProps {
  readonly store: StoreFrame;
  readonly supposed: Supposed | undefined;
}

interface BracketProps extends ZoneProps {
  readonly zone: string;
  /** True above a single machine, where only the name has room. */
  readonly isNarrow: boolean;
}

/** A press opens the menu of the zone. While a person considers that another zone goes dark, it considers this one. */
function Bracket({ store, supposed, zone, isNarrow }: BracketProps) {
  const services = useServices();
  const isSupposed = supposed?.what === "dark" && supposed.zone === zone;
  const isChoice = supposed?.what === "dark" && !isSupposed && runningIn(store, zone).length > 0;
  const choose = () => services.store.setState({ supposed: { what: "dark", zone } });
  return (
    <HeadButton
      className={`shards-zone wide to-middle one-line ${isSupposed ? "bold" : "strong"}`}
      aria-label={`Zone ${zone}`}
      name={`zone ${zone}`}
      entriesIn={(now) => entriesOfZone(now, zone)}
      onChoose={isChoice ? choose : undefined}
    >
      {zone.length > 2 || isNarrow ? zone : `zone ${zone}`}
    </HeadButton>
  );
}

interface ZoneRowProps extends ZoneProps {
  /** The settings with the zone of each of `machines`, also of one whose joining a person considers. */
  readonly config: ShardsConfig;
  readonly machines: readonly MachineId[];
  /** The names of the columns at the right of the machines. */
  readonly asides: readonly string[];
}

/** The first row of the table. Neighbouring machines of one zone share a bracket. */
export function ZoneRow({ config, machines, asides, ...bracket }: ZoneRowProps) {
  const names = machines.map((id) => zoneOf(config, id)?.name ?? "");
  const starts = names.flatMap((zone, at) => (zone === names[at - 1] ? [] : [{ zone, at }]));
  return (
    <tr className="shards-zones">
      <td />
      {starts.map(({ zone, at }, place) => (
        <th key={machines[at]} scope="col" colSpan={(starts[place + 1]?.at ?? names.length) - at}>
          <Bracket {...bracket} zone={zone} isNarrow={names[at + 1] !== zone} />
        </th>
      ))}
      {asides.map((name) => (
        <td key={name} className="shards-part" />
      ))}
    </tr>
  );
}
