/** Words for the progress of a copy that moves to another machine, and for the machine that holds it up. */

import { slotOf } from "../../base/ids.ts";
import type { StoreFrame } from "../../model/protocol/frame.ts";
import { type CopyMove, type MachineId, machineName } from "../../model/protocol/shards.ts";
import { isConnected } from "../store/clusterShape.ts";

type Places = Pick<StoreFrame, "machines" | "shards" | "cuts">;

/** The machine for which a moving copy has to wait; undefined if it need not wait. */
function awaited(
  { machines, shards, cuts }: Places,
  { shard, copy, from, to, phase }: CopyMove,
): MachineId | undefined {
  const isAway = (id: MachineId) => machines.some((one) => one.id === id && (!one.isUp || one.isPaused));

  const away = [from, to].find(isAway);
  if (away !== undefined) return away;
  if (!isConnected(cuts, from, to)) return from;
  // The copy stops for its move only when all other copies of the shard are up and have caught up.
  const others = (shards[shard]?.copies ?? []).flatMap(({ machine, membership }, slot) =>
    slot === slotOf(copy) || membership !== "voter" ? [] : (machine ?? []),
  );
  return phase === "ready" ? others.find((machine) => isAway(machine) || !isConnected(cuts, machine, from)) : undefined;
}

/** The progress of a move in a few words, such as "40 %" or "waits for m3". */
export function moveWords(store: Places, move: CopyMove): string {
  const { phase, done } = move;
  const machine = phase === "stopped" ? undefined : awaited(store, move);
  if (machine !== undefined) return `waits for ${machineName(machine)}`;
  switch (phase) {
    case "waits":
      return "waits";
    case "copies":
      return `${Math.round(done * 100)} %`;
    case "handsOver":
      return "hands over";
    case "ready":
      return "ready";
    case "stopped":
      return "starts";
  }
}
