/** The dialog that cuts some machines off, and says where most copies of each shard would then run. */

import { useState } from "react";
import { isClient } from "../../../base/ids.ts";
import type { ShardFrame } from "../../../model/protocol/frame.ts";
import { type MachineId, machineName, shardName, sideToJoin } from "../../../model/protocol/shards.ts";
import { list } from "../../store/format.ts";
import { storeSides, withClients } from "../../store/wholeStore.ts";
import { isOrAre } from "../../words/wording.ts";
import { useView } from "../appContext.ts";
import { CutFrame } from "./CutFrame.tsx";

/** The shards that have more than half of their copies on these machines. */
function mostlyOn(shards: readonly ShardFrame[], machines: readonly MachineId[]): readonly string[] {
  return shards.flatMap(({ copies }, shard) => {
    const voters = copies.filter(({ membership }) => membership === "voter");
    const here = voters.filter(({ machine }) => machines.some((id) => id === machine)).length;
    return here * 2 > voters.length ? [shardName(shard)] : [];
  });
}

export function CutDialog() {
  const store = useView((state) => state.store);
  const clients = useView((state) => state.clients);
  const [off, setOff] = useState<readonly MachineId[]>(() =>
    store === undefined ? [] : storeSides(store).slice(1).flat(),
  );
  if (store === undefined) return null;
  const ids = store.machines.map(({ id }) => id);
  const rest = ids.filter((id) => !off.includes(id));
  const sides = [off, rest].filter((side) => side.length > 0);
  const shops = clients.map(({ clientId }) => clientId);
  const joined = list(sideToJoin(sides, ids).map(machineName));
  const isUp = (id: MachineId) => store.machines.some((one) => one.id === id && one.isUp);
  const said = (machines: readonly MachineId[]) => {
    const [running, down] = [machines.filter(isUp), machines.filter((id) => !isUp(id))];
    const shards = mostlyOn(store.shards, running);
    const what = shards.length === 0 ? "no shard has most of its copies" : `most copies of ${list(shards)}`;
    const lacksShops = shards.length > 0 && !withClients(machines, shops, store).some(isClient);
    return [
      ...(running.length > 0
        ? [`On ${list(running.map(machineName))}: ${what}${lacksShops ? ", but no shop" : ""}.`]
        : []),
      ...(down.length > 0 ? [`${list(down.map(machineName))} ${isOrAre(down)} down.`] : []),
    ].join(" ");
  };
  const kept = sides.flatMap((side) => mostlyOn(store.shards, side.filter(isUp)));
  const split = store.shards.map((_, shard) => shardName(shard)).filter((name) => !kept.includes(name));
  const cuts = off.flatMap((from) => rest.map((to) => ({ from, to })));
  // The picture marks the smaller side, which need not be the chosen one. Earlier cuts may leave other sides.
  const [largest = []] = storeSides({ machines: store.machines, cuts });
  const marked = store.cuts.length > 0 ? [] : rest.filter((id) => isUp(id) && !largest.includes(id));
  const outlook = [
    ...sides.map(said),
    ...(split.length > 0 ? [`On neither side: most copies of ${list(split)}.`] : []),
    ...(marked.length > 0 ? [`The picture then marks ${list(marked.map(machineName))} as cut off.`] : []),
    `A machine that joins later is on the side of ${joined}.`,
  ];
  return (
    <CutFrame
      description="Choose machines that hear no others from now on. The shops beside them are cut off too."
      wide={false}
      groups={sides.map((side) => withClients(side, shops, store))}
      outlook={outlook}
    >
      <fieldset className="line gap-4 wrap">
        <legend className="only-read">Machines to cut off</legend>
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
    </CutFrame>
  );
}
