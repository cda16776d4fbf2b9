/** Words for the machines of a store that are down, cut off or paused. */
import { machineName } from "../../model/protocol/shards.ts";
import { list } from "../store/format.ts";
import type { MachineSummary } from "../store/wholeStore.ts";
import type { StoreScene } from "./storeScene.ts";
import { isOrAre } from "./wording.ts";

export function machineNames(machines: readonly Pick<MachineSummary, "id">[]): string {
  return list(machines.map(({ id }) => machineName(id)));
}

/** The absent machines in words: "m1 is down and m4 is cut off"; empty when no machine is absent. */
export function awayWords({ dead, paused, cutOff, machines }: StoreScene): string {
  const isOff = ({ id, isUp }: MachineSummary) => isUp && cutOff.includes(id);
  const parts = [
    [dead, "down"],
    [machines.filter(isOff), "cut off"],
    [paused.filter((one) => !isOff(one)), "paused"],
  ] as const;
  const said = parts.flatMap(([who, how]) => (who.length === 0 ? [] : `${machineNames(who)} ${isOrAre(who)} ${how}`));
  return list(said);
}

/** Both sentences if they are short enough together, otherwise the last one that is not empty. */
export function fittingReason(first: string, second: string): string {
  const both = [first, second].filter((part) => part !== "").join(" ");
  return both.length <= 110 ? both : second || "Many machines are away.";
}
