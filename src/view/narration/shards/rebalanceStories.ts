/** Stories about rebalancing a sharded cluster when a machine joins or leaves. */

import { capitalize } from "../../../base/formatText.ts";
import { machineName, sideToJoin } from "../../../model/protocol/shards/shards.ts";
import { formatList } from "../../store/format.ts";
import { createCommandButton } from "../storyButtons.ts";
import { pickFittingHeadline, spellNumber, spellQuantity } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import { formatMachineNames } from "./machineStatusText.ts";
import { planRebalance } from "./rebalancePlan.ts";
import type { ShardedStoryContext } from "./shardAvailability.ts";
import { createShowShardButton } from "./shardedStoryButtons.ts";

function formatMoveCount(count: number, qualifier: "" | "more " = ""): string {
  return `${spellNumber(count)} ${qualifier}${count > 1 ? "replicas move" : "replica moves"}`;
}

const SHARDS_UNCHANGED_TEXT = "Every item stays in the same shard.";

/** The story while the user previews adding or removing a machine. */
export function narrateRebalancePreview({ state, sharded }: ShardedStoryContext): Story | undefined {
  const plan = state.config && planRebalance(sharded, state.config, state.previewedChange);
  if (plan === undefined) return undefined;
  const { isJoining, machine, moves, replacements } = plan;
  const name = machineName(machine);
  const ids = sharded.machines.map(({ id }) => id);
  const sideToJoinIds = sideToJoin(sharded.groups, ids);
  const joinsPartitioned = isJoining && sideToJoinIds.length < sharded.machines.length;
  const movesText = formatMoveCount(moves.length, sharded.moves.length > 0 ? "more " : "");
  const replacementText = `it takes ${spellQuantity(replacements.length, "missing replica")}`;
  const command = isJoining ? ({ kind: "addMachine" } as const) : ({ kind: "removeMachine", machine } as const);
  return {
    headline: `If ${isJoining ? "a machine joins" : `${name} leaves`}, ${replacements.length > 0 ? replacementText : movesText}.`,
    reason: joinsPartitioned
      ? `The network is partitioned. The machine joins the side with ${formatList(sideToJoinIds.map(machineName))}.`
      : replacements.length > 0
        ? `Missing replicas are rebuilt first. ${moves.length === 0 ? "No other replica moves" : `In addition, ${movesText}`}.`
        : moves.length === 0
          ? "Every machine keeps its replicas."
          : SHARDS_UNCHANGED_TEXT,
    question: "Want to try it?",
    button: createCommandButton(isJoining ? "Add a machine" : `Remove ${name}`, command),
  };
}

/** The story while replicas are moving between machines. */
export function narrateRebalance({ sharded, machines }: ShardedStoryContext): Story | undefined {
  const { moves } = sharded;
  const [first] = moves;
  if (first === undefined) return undefined;
  const leavingMachines = machines.filter(({ isLeaving }) => isLeaving);
  const targets = new Set(moves.map(({ to }) => to));
  const targetText = targets.size === 1 ? ` to ${machineName(first.to)}` : "";
  const reasonText =
    leavingMachines.length === 0
      ? ""
      : `${formatMachineNames(leavingMachines)} ${leavingMachines.length === 1 ? "is" : "are"} leaving. `;
  return {
    headline: pickFittingHeadline(
      `${reasonText}${capitalize(formatMoveCount(moves.length))}${targetText}.`,
      `${capitalize(formatMoveCount(moves.length))}.`,
    ),
    reason: moves.every(({ phase }) => phase === "stopped")
      ? "The data has been copied. Each replica now restarts on its new machine."
      : `Replicas keep working while they are copied. ${SHARDS_UNCHANGED_TEXT}`,
    question: "What is happening inside a shard?",
    button: createShowShardButton(first.shard),
  };
}
