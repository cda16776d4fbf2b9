/** Lists the shards on each machine, with one column for each placement strategy that is compared. */
import { countMovedReplicas } from "../../../../model/protocol/shards/placement.ts";
import { type MachineId, machineName, shardName } from "../../../../model/protocol/shards/shards.ts";
import type { HashRing, PlacementChange } from "./hashRing.ts";

function HostedShards({ before, after, machine }: PlacementChange & { readonly machine: MachineId }) {
  const hostedShards = after.flatMap((hosts, shard) => (hosts.includes(machine) ? [shard] : []));
  if (hostedShards.length === 0) return <span className="muted">none</span>;
  return hostedShards.map((shard) => {
    const hasMoved = !before[shard]?.includes(machine);
    return (
      <span key={shard} className="hash-ring-shard" data-moved={hasMoved ? "" : undefined}>
        {shardName(shard)}
        <span className="sr-only">{hasMoved ? " (moved), " : ", "}</span>
      </span>
    );
  });
}

export function HostTable({ ring, hasModulo }: { readonly ring: HashRing; readonly hasModulo: boolean }) {
  const { machines, actual, modulo } = ring;
  const countMoves = ({ before, after }: PlacementChange) => countMovedReplicas(before, after);
  const columns = hasModulo
    ? [
        { heading: `Ring: ${countMoves(actual)}\u00a0moved`, change: actual },
        { heading: `Modulo: ${countMoves(modulo)}\u00a0would\u00a0move`, change: modulo },
      ]
    : [{ heading: "Shards", change: actual }];
  return (
    <div className="hash-ring-hosts">
      <table aria-label="Shards on each machine">
        <thead>
          <tr>
            <th scope="col">
              <span className="sr-only">Machine</span>
            </th>
            {columns.map(({ heading }) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {machines.map((machine) => (
            <tr key={machine}>
              <th scope="row">{machineName(machine)}</th>
              {columns.map(({ heading, change }) => (
                <td key={heading}>
                  <HostedShards {...change} machine={machine} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {columns.some(({ change }) => countMoves(change) > 0) ? (
        <p className="muted">Circled shards came from another machine.</p>
      ) : null}
    </div>
  );
}
