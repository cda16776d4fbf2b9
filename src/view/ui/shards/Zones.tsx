/** The zones of a store: a bracket above the machines of each, with the verbs of a machine for all of them. */
import { useRef, useState } from "react";
import type { StoreFrame } from "../../../model/protocol/frame.ts";
import { type MachineId, type ShardsConfig, zoneOf } from "../../../model/protocol/shards.ts";
import type { Supposed } from "../../store/interfaceState.ts";
import { runningIn } from "../../store/wholeStore.ts";
import { useServices } from "../appContext.ts";
import { EntryList } from "../stage/FigureMenu.tsx";
import { entriesOfZone } from "./machineEntries.ts";

interface ZoneProps {
  readonly store: StoreFrame;
  readonly supposed: Supposed | undefined;
}

/** A press opens the menu of the zone. While a person considers that another zone goes dark, it considers this one. */
function Bracket({ store, supposed, zone }: ZoneProps & { readonly zone: string }) {
  const services = useServices();
  const button = useRef<HTMLButtonElement>(null);
  const [opened, setOpened] = useState<"pointer" | "key">();
  const isSupposed = supposed?.what === "dark" && supposed.zone === zone;
  const isChoice = supposed?.what === "dark" && !isSupposed && runningIn(store, zone).length > 0;
  const { current: element } = button;
  const press = (isByKey: boolean) => {
    if (isChoice) services.store.setState({ supposed: { what: "dark", zone } });
    else setOpened(isByKey ? "key" : "pointer");
  };
  return (
    <>
      <button
        ref={button}
        type="button"
        className={`shards-zone wide to-middle one-line ${isSupposed ? "bold" : "strong"}`}
        aria-label={`Zone ${zone}`}
        aria-haspopup={isChoice ? undefined : "menu"}
        aria-expanded={isChoice ? undefined : opened !== undefined}
        // Pressing a key causes a click without a pointer.
        onClick={({ detail }) => press(detail === 0)}
      >
        {zone.length > 2 ? zone : `zone ${zone}`}
      </button>
      {opened === undefined || element === null ? null : (
        <EntryList
          name={`zone ${zone}`}
          entries={entriesOfZone(store, zone)}
          element={element}
          anchor={element}
          isByKey={opened === "key"}
          isOpen
          onClose={() => setOpened(undefined)}
        />
      )}
    </>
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
          <Bracket {...bracket} zone={zone} />
        </th>
      ))}
      {asides.map((name) => (
        <td key={name} className="shards-part" />
      ))}
    </tr>
  );
}
