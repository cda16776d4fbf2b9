/** Describes the machines of a sharded cluster that are down, isolated or paused. */

import { machineName } from "../../../model/protocol/shards/shards.ts";
import { describeControllerFault } from "../../store/controller/controllerStatusText.ts";
import { formatList } from "../../store/format.ts";
import { summarizeController } from "../../store/shards/shardedController.ts";
import type { MachineSummary } from "../../store/shards/shardedSelectors.ts";
import { isOrAre } from "../storyPhrases.ts";
import type { ShardedStoryContext } from "./shardAvailability.ts";

export function formatMachineNames(machines: readonly Pick<MachineSummary, "id">[]): string {
  return formatList(machines.map(({ id }) => machineName(id)));
}

/** Returns an empty string if every machine and the controller are available. */
export function describeUnavailableMachines({ dead, paused, cutOff, machines, sharded }: ShardedStoryContext): string {
  const isOff = ({ id, isUp }: MachineSummary) => isUp && cutOff.includes(id);
  const parts = [
    [dead, "down"],
    [machines.filter(isOff), "isolated"],
    [paused.filter((one) => !isOff(one)), "paused"],
  ] as const;
  const said = parts.flatMap(([who, how]) =>
    who.length === 0 ? [] : `${formatMachineNames(who)} ${isOrAre(who)} ${how}`,
  );
  const fault = summarizeController(sharded)?.fault;
  return formatList(fault === undefined ? said : [`The controller ${describeControllerFault(fault)}`, ...said]);
}

/** Both sentences if they are short enough together, otherwise the last one that is not empty. */
export function joinReasonsIfShort(first: string, second: string): string {
  const both = [first, second].filter((part) => part !== "").join(" ");
  return both.length <= 110 ? both : second || "Several machines are unavailable.";
}
