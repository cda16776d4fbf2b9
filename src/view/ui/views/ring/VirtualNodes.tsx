/** The ring that the run's machines would have with another number of virtual nodes, and each machine's share. */
import type { ReactNode } from "react";
import { plural } from "../../../../base/formatText.ts";
import { type MachineId, machineName } from "../../../../model/protocol/shards/shards.ts";
import type { RingLayout } from "./hashRing.ts";
import { RingOutline } from "./RingFigure.tsx";

function RingShare({ ring, machine }: { readonly ring: RingLayout; readonly machine: MachineId }): ReactNode {
  const fraction = ring.arcs.reduce((sum, arc) => sum + (arc.machine === machine ? arc.position - arc.from : 0), 0);
  // An even share fills a third of the cell.
  const width = `${Math.min(60, (100 * fraction * ring.machines.length) / 3)}%`;
  return (
    <td className="tabular-nums nowrap">
      <span className="hash-ring-share" style={{ width }} /> {Math.round(100 * fraction)}%
    </td>
  );
}

interface VirtualNodesProps {
  readonly actual: RingLayout;
  readonly alternative: RingLayout;
}

export function VirtualNodes({ actual, alternative }: VirtualNodesProps): ReactNode {
  const points = plural(alternative.virtualNodes, "point");
  const [firstOwner, ...otherOwners] = new Set(alternative.reassignedArcs.map(({ machine }) => machineName(machine)));
  const legend = firstOwner === undefined ? "" : `thick arcs: ${otherOwners.length === 0 ? firstOwner : "moved"}`;
  return (
    <div className="hash-ring-frame">
      <svg
        className="hash-ring-figure"
        viewBox="-170 -170 340 340"
        role="img"
        aria-label={`The hash ring with ${points} per machine.`}
      >
        <RingOutline ring={alternative} tickLength={28} />
        <text className="bold" y={-32}>
          {points}
        </text>
        <text y={-4}>per machine</text>
        <text y={36}>{legend}</text>
      </svg>
      <div className="hash-ring-hosts">
        <table aria-label="Each machine’s share of the ring">
          <thead>
            <tr>
              <th scope="col">
                <span className="sr-only">Machine</span>
              </th>
              <th scope="col">Share with {plural(actual.virtualNodes, "point")}</th>
              <th scope="col">Share with {points}</th>
            </tr>
          </thead>
          <tbody>
            {actual.machines.map((machine) => (
              <tr key={machine}>
                <th scope="row">{machineName(machine)}</th>
                <RingShare ring={actual} machine={machine} />
                <RingShare ring={alternative} machine={machine} />
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </div>
  );
}
