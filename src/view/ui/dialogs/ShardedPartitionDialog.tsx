/** The dialog that partitions a sharded cluster's machines, and previews which side can still write to each shard. */

import { useState } from "react";
import { isClient } from "../../../base/ids.ts";
import { type MachineId, machineName, shardName, sideToJoin } from "../../../model/protocol/shards.ts";
import { isOrAre } from "../../narration/storyPhrases.ts";
import { formatList } from "../../store/format.ts";
import { findPartitionSides, withAttachedClients } from "../../store/shardedSelectors.ts";
import { useView } from "../hooks/appContext.ts";
import { PartitionDialogFrame } from "./PartitionDialogFrame.tsx";
import { findWritableShards } from "./partitionOutlook.ts";

export function ShardedPartitionDialog() {
  const sharded = useView((state) => state.sharded);
  const cluster = useView((state) => state.config?.cluster);
  const clients = useView((state) => state.clients);
  const [off, setOff] = useState<readonly MachineId[]>(() =>
    sharded === undefined ? [] : findPartitionSides(sharded).slice(1).flat(),
  );
  if (sharded === undefined || cluster === undefined) return null;
  const ids = sharded.machines.map(({ id }) => id);
  const rest = ids.filter((id) => !off.includes(id));
  const sides = [off, rest].filter((side) => side.length > 0);
  const shops = clients.map(({ clientId }) => clientId);
  const joined = formatList(sideToJoin(sides, ids).map(machineName));
  const isUp = (id: MachineId) => sharded.machines.some((one) => one.id === id && one.isUp);
  const describeSide = (machines: readonly MachineId[]) => {
    const [running, down] = [machines.filter(isUp), machines.filter((id) => !isUp(id))];
    const shards = findWritableShards(cluster, sharded.shards, running);
    const what = shards.length === 0 ? "no write quorum for any shard" : `a write quorum for ${formatList(shards)}`;
    const lacksShops = shards.length > 0 && !withAttachedClients(machines, shops, sharded).some(isClient);
    return [
      ...(running.length > 0
        ? [`On ${formatList(running.map(machineName))}: ${what}${lacksShops ? ", but no client" : ""}.`]
        : []),
      ...(down.length > 0 ? [`${formatList(down.map(machineName))} ${isOrAre(down)} down.`] : []),
    ].join(" ");
  };
  const kept = sides.flatMap((side) => findWritableShards(cluster, sharded.shards, side.filter(isUp)));
  const split = sharded.shards.map((_, shard) => shardName(shard)).filter((name) => !kept.includes(name));
  const cuts = off.flatMap((from) => rest.map((to) => ({ from, to })));
  // The grid marks the smaller side as isolated, which may not be the selected side. Existing partitions can change the
  // sides.
  const [largest = []] = findPartitionSides({ machines: sharded.machines, cuts });
  const marked = sharded.cuts.length > 0 ? [] : rest.filter((id) => isUp(id) && !largest.includes(id));
  const outlook = [
    ...sides.map(describeSide),
    ...(split.length > 0 ? [`Neither side has a write quorum for ${formatList(split)}.`] : []),
    ...(marked.length > 0 ? [`The overview will show ${formatList(marked.map(machineName))} as isolated.`] : []),
    `New machines will join the same side as ${joined}.`,
  ];
  return (
    <PartitionDialogFrame
      description="Choose the machines to separate from the rest. Their local clients go with them."
      wide={false}
      groups={sides.map((side) => withAttachedClients(side, shops, sharded))}
      outlook={outlook}
    >
      <fieldset className="line gap-4 wrap">
        <legend className="only-read">Machines to isolate</legend>
        {ids.map((id) => (
          <label key={id} className="row target">
            <input
              type="checkbox"
              checked={off.includes(id)}
              onChange={({ target }) => setOff(target.checked ? [...off, id] : off.filter((one) => one !== id))}
            />
            {machineName(id)}
          </label>
        ))}
      </fieldset>
    </PartitionDialogFrame>
  );
}
