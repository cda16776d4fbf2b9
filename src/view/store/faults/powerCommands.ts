/** The commands that power the whole cluster off or on. With shards they name machines, whichever shard is shown. */
import type { Command } from "../../../model/protocol/commands.ts";
import type { ViewState } from "../viewStore.ts";

export type PowerState = "off" | "on";

type PoweredParts = Pick<ViewState, "replicas"> & Partial<Pick<ViewState, "sharded" | "controller">>;

/** Leaves out whatever is already in that state, so the list is empty if there is nothing to do. */
export function listPowerCommands(
  { sharded, replicas, controller }: PoweredParts,
  power: PowerState,
): readonly Command[] {
  const isOn = power === "on";
  const machines =
    sharded?.machines ??
    replicas
      .filter(({ membership }) => membership !== "left")
      .map(({ replicaId, alive }) => ({ id: replicaId, isUp: alive }));
  const commands = machines
    .filter(({ isUp }) => isUp !== isOn)
    .map(({ id }): Command => ({ kind: isOn ? "restart" : "crash", replicaId: id }));
  if (controller === undefined || (controller.status !== "down") === isOn) return commands;
  return [{ kind: isOn ? "restartController" : "crashController" }, ...commands];
}
