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
export function describeUnavailableMachines({
  deadMachines,
  pausedMachines,
  isolatedMachines,
  machines,
  sharded,
}: ShardedStoryContext): string {
  const isIsolated = ({ id, isUp }: MachineSummary) => isUp && isolatedMachines.includes(id);
  const groups = [
    [deadMachines, "down"],
    [machines.filter(isIsolated), "isolated"],
    [pausedMachines.filter((machine) => !isIsolated(machine)), "paused"],
  ] as const;
  const phrases = groups.flatMap(([group, stateText]) =>
    group.length === 0 ? [] : `${formatMachineNames(group)} ${isOrAre(group)} ${stateText}`,
  );
  const fault = summarizeController(sharded)?.fault;
  return formatList(fault === undefined ? phrases : [`The controller ${describeControllerFault(fault)}`, ...phrases]);
}

/** Both sentences if they are short enough together, otherwise the last one that is not empty. */
export function joinReasonsIfShort(first: string, second: string): string {
  const combinedText = [first, second].filter((part) => part !== "").join(" ");
  return combinedText.length <= 110 ? combinedText : second || "Several machines are unavailable.";
}
