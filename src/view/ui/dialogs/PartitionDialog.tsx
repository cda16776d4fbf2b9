import { useState } from "react";
import { type Address, nameOf } from "../../../base/ids.ts";
import { isPuzzled } from "../../store/puzzle.ts";
import { hasVote } from "../../store/roster.ts";
import { stageNames } from "../../words/wording.ts";
import { useView } from "../appContext.ts";
import { Button } from "../controls/Button.tsx";
import { CutFrame } from "./CutFrame.tsx";
import {
  addressesOf,
  groupsOf,
  isSameSides,
  offeredSides,
  outlook,
  type Participants,
  presetsFor,
  regionPresets,
  type Side,
  type Sides,
  sidesOf,
  withShopsAlong,
} from "./partition.ts";

/**
 * The sides of the present partition; otherwise one server, if possible the leader, alone with its shops.
 * In a puzzle that may be the solution, so everybody begins on one side.
 */
function useSides(members: Participants, isPuzzle: boolean) {
  const groups = useView((state) => state.groups);
  return useState<Sides>(() =>
    groups.length > 0 || isPuzzle ? sidesOf(groups, members) : (presetsFor(members)[1]?.sides ?? sidesOf([], members)),
  );
}

interface RowProps {
  readonly address: Address;
  readonly detail: string;
  readonly side: Side;
  readonly sides: readonly Side[];
  readonly onChoose: (side: Side) => void;
}

function Row({ address, detail, side, sides, onChoose }: RowProps) {
  const name = stageNames([address]);
  return (
    <tr>
      <th scope="row">
        {name} <span className="faint plain">{detail}</span>
      </th>
      {sides.map((choice) => (
        <td key={choice}>
          <label className="centre rows gap-0 pad-x-3 target">
            <input
              type="radio"
              name={`side-${name}`}
              checked={side === choice}
              onChange={() => onChoose(choice)}
              aria-label={`${name} on side ${choice}`}
            />
          </label>
        </td>
      ))}
    </tr>
  );
}

function detailOf(address: Address, { replicas, clients }: Participants): string {
  const client = clients.find(({ clientId }) => clientId === address);
  if (client !== undefined) return `beside ${nameOf(client.home)}`;
  const replica = replicas.find(({ replicaId }) => replicaId === address);
  if (replica?.membership === "removed") return "removed";
  if (replica === undefined || !replica.alive) return "down";
  if (!hasVote(replica)) return "no vote yet";
  if (replica.role === "peer") return "";
  return replica.role === "preCandidate" ? "candidate" : replica.role;
}

interface SideTableProps {
  readonly members: Participants;
  readonly sides: Sides;
  readonly onChange: (sides: Sides) => void;
}

function SideTable({ members, sides, onChange }: SideTableProps) {
  const offered = offeredSides(sides, members.replicas.length);
  return (
    <table className="facts wide">
      <caption className="only-read">The side of every server and shop</caption>
      <thead>
        <tr>
          <th scope="col">Who</th>
          {offered.map((side) => (
            <th key={side} scope="col" className="to-middle">
              {side}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {addressesOf(members).map((address) => (
          <Row
            key={address}
            address={address}
            detail={detailOf(address, members)}
            side={sides.get(address) ?? "A"}
            sides={offered}
            onChoose={(side) => onChange(new Map([...sides, [address, side]]))}
          />
        ))}
      </tbody>
    </table>
  );
}

/** The dialog that cuts the network into sides, and says what each side could still do. */
export function PartitionDialog() {
  const replicas = useView((state) => state.replicas);
  const clients = useView((state) => state.clients);
  const members = { replicas, clients };
  const cluster = useView((state) => state.config?.cluster);
  const isPuzzle = useView(isPuzzled);
  const [sides, setSides] = useSides(members, isPuzzle);
  const presets = [...regionPresets(members, cluster?.regions ?? []), ...presetsFor(members)];
  // Without ready-made sides, a server takes its shops along, as it does when a cut is drawn.
  const choose = (next: Sides) => setSides(isPuzzle ? withShopsAlong(sides, next, members) : next);
  const groups = groupsOf(sides);
  return (
    <CutFrame
      description="Choose a side for everyone. Links between different sides carry nothing until you heal the network."
      wide
      groups={groups}
      outlook={cluster === undefined || isPuzzle ? [] : groups.map((group) => outlook(group, cluster, replicas))}
    >
      {isPuzzle ? null : (
        <fieldset className="buttons">
          <legend className="only-read">Ready-made sides</legend>
          {presets.map((preset, at) => (
            <Button
              // An election changes the names, and the button has to keep the focus.
              key={at}
              className="inverts"
              aria-pressed={isSameSides(preset.sides, sides)}
              onClick={() => setSides(preset.sides)}
            >
              {preset.name}
            </Button>
          ))}
        </fieldset>
      )}
      <div className="dialog-rows scrolls">
        <SideTable members={members} sides={sides} onChange={choose} />
      </div>
    </CutFrame>
  );
}
