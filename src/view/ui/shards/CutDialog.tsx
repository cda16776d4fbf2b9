/** The dialog that cuts some machines off, and names the shards that have most of their copies on each side. */
import { useState } from "react";
import { type MachineId, machineName, shardName, sideToJoin } from "../../../model/protocol/shards.ts";
import { giveCommand } from "../../page/giveCommand.ts";
import { list } from "../../store/format.ts";
import { storeSides, withClients } from "../../store/wholeStore.ts";
import { useServices, useView } from "../appContext.ts";
import { DialogFrame } from "../controls/DialogFrame.tsx";

/** The shards that have more than half of their copies on these machines. */
function mostlyOn(
  shards: readonly { readonly copies: readonly { readonly machine: MachineId }[] }[],
  machines: readonly MachineId[],
): readonly string[] {
  return shards.flatMap(({ copies }, shard) => {
    const here = copies.filter(({ machine }) => machines.includes(machine)).length;
    return here * 2 > copies.length ? [shardName(shard)] : [];
  });
}

export default function CutDialog({ onClose }: { readonly onClose: () => void }) {
  const services = useServices();
  const store = useView((state) => state.store);
  const clients = useView((state) => state.clients);
  const [off, setOff] = useState<readonly MachineId[]>(() =>
    store === undefined ? [] : storeSides(store).slice(1).flat(),
  );
  if (store === undefined) return null;
  const ids = store.machines.map(({ id }) => id);
  const rest = ids.filter((id) => !off.includes(id));
  const isWhole = off.length === 0 || rest.length === 0;
  const cut = async () => {
    const shops = clients.map(({ clientId }) => clientId);
    const groups = [off, rest].map((side) => withClients(side, shops, store));
    if (await giveCommand(services, { kind: "partition", groups })) onClose();
  };
  const said = (machines: readonly MachineId[]) => {
    const shards = mostlyOn(store.shards, machines);
    const what = shards.length === 0 ? "no shard has most of its copies" : `most copies of ${list(shards)}`;
    return `On ${list(machines.map(machineName))}: ${what}.`;
  };
  return (
    <DialogFrame
      title="Cut the network"
      description="Choose machines that hear no others from now on. The shops beside them are cut off too."
      onClose={onClose}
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
      <div role="status">
        {isWhole ? (
          <p>Everyone is on one side: nothing would be cut.</p>
        ) : (
          <>
            {[off, rest].map((side) => (
              <p key={side.join()}>{said(side)}</p>
            ))}
            <p>A machine that joins later is on the side of {list(sideToJoin([off, rest], ids).map(machineName))}.</p>
          </>
        )}
      </div>
      <div className="line wrap last">
        <button type="button" className="button" onClick={onClose}>
          Cancel
        </button>
        <button type="button" className="button" data-kind="main" disabled={isWhole} onClick={() => void cut()}>
          Cut the network
        </button>
      </div>
    </DialogFrame>
  );
}
