/** The story that predicts what a machine or zone failure would do to a sharded cluster. */

import { capitalize, plural } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { hasController } from "../../../model/protocol/config/clusterTraits.ts";
import { listOwnMembers } from "../../../model/protocol/controller/controllerMembers.ts";
import type { HypotheticalChange } from "../../../model/protocol/controller/controllerPrediction.ts";
import { type MachineId, machineName, shardName } from "../../../model/protocol/shards/shards.ts";
import { describeControllerFault } from "../../store/controller/controllerStatusText.ts";
import { formatList } from "../../store/format.ts";
import { summarizeController, supposeShardedController } from "../../store/shards/shardedController.ts";
import { pickMachineToKill } from "../../store/shards/shardedSelectors.ts";
import { createCommandButton, createKillButton } from "../storyButtons.ts";
import { pickFittingHeadline, spellQuantity } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import {
  acceptsClientWrites,
  listStoppedShards,
  predictOutage,
  type ShardedStoryContext,
} from "./shardAvailability.ts";
import { predictRepairs } from "./shardRepairText.ts";

function explainControllerStop(
  sharded: ShardedStoryContext["sharded"],
  change: HypotheticalChange,
): string | undefined {
  const controller = summarizeController(sharded);
  if (controller === undefined) {
    const group = supposeShardedController(sharded, change).shards[0]?.metadata?.group;
    return group && group.leader === undefined ? "The metadata would have no majority." : undefined;
  }
  if (controller.fault !== undefined && controller.fault !== "electing")
    return `The controller ${describeControllerFault(controller.fault)}, so it could not react.`;
  if (summarizeController(supposeShardedController(sharded, change))?.fault === "noMajority")
    return "The controller would lose its majority too, so it could not react.";
  return `Too few in-sync replicas would be ${sharded.disconnectedLinks.length === 0 ? "left" : "reachable"}.`;
}

/** Returns undefined unless the user is previewing a failure. */
export function narrateOutagePreview(context: ShardedStoryContext): Story | undefined {
  const { state, sharded, cluster } = context;
  const death = predictOutage(sharded, cluster, state.clients, state.previewedChange);
  if (death === undefined) return undefined;
  const { machines, zone, impacts, secondFailures } = death;
  const [machine, ...otherMachines] = machines;
  if (machine === undefined) return undefined;
  const name = machineName(machine);
  const failureText = zone === undefined ? `${name} dies` : `zone ${zone} fails`;
  const repairForecast = state.config && predictRepairs(sharded, state.config, machines);
  const isRepaired = repairForecast?.isComplete === true && repairForecast.replacements.length > 0;
  // A shard that is holding an election would recover by itself, so it does not count as already stopped.
  const alreadyStopped = context.unwritableShards.flatMap(({ shard, health }) =>
    acceptsClientWrites(health, "next") ? [] : [shard],
  );
  const newlyStopped = listStoppedShards(impacts).filter((shard) => !alreadyStopped.includes(shard));
  const alreadyStoppedText =
    alreadyStopped.length === 0
      ? ""
      : `${capitalize(spellQuantity(alreadyStopped.length, "shard has", "shards have"))} already stopped.`;
  const elect = impacts.flatMap((impact, shard) => (impact === "elects" ? [shardName(shard)] : []));
  const electionText =
    elect.length === 1 ? `Shard ${elect[0]} elects a new leader.` : `${formatList(elect)} elect new leaders.`;
  const waitingCount = impacts.filter(
    (impact) => impact === "appoints" || impact === "adapts" || impact === "pauses",
  ).length;
  const metadata = sharded.shards[0]?.metadata;
  const resume =
    cluster.controller?.client === "sticky"
      ? "After a power cut, sticky clients stay with a lost leader."
      : metadata === undefined
        ? "They resume once the controller reacts."
        : metadata.group.leader === undefined || machines.some((id) => id === metadata.group.leader)
          ? "The metadata needs a new leader."
          : "They resume once their quorums shrink.";
  const resumption = waitingCount > 0 && newlyStopped.length === 0 ? resume : "";
  const fatalSecondCount = secondFailures.filter((candidate) => candidate.stoppedShards.length > 0).length;
  const second =
    newlyStopped.length > 0 || secondFailures.length === 0 || alreadyStopped.length > 0
      ? ""
      : `A second failure${isRepaired ? ` within ${formatDuration(repairForecast.repairDelay)}` : ""} stops writes in ${fatalSecondCount} of ${secondFailures.length} cases.`;
  const afterRepairText =
    isRepaired && second === "" && alreadyStoppedText === ""
      ? `Rebuilding starts after ${formatDuration(repairForecast.repairDelay)}${hasController(cluster) ? " or more" : ""}.`
      : "";
  const key = pickMachineToKill(state) === machine ? { key: "k" } : {};
  const crash = (replicaId: MachineId) => ({ kind: "crash", replicaId }) as const;
  const members = listOwnMembers(summarizeController(sharded)?.group)
    .filter((member) => member.zone === zone && member.ownStatus !== "down")
    .map(({ number }) => ({ kind: "crashController", member: number }) as const);
  const zoneOutageButton = createCommandButton(
    "Power off the zone",
    crash(machine),
    ...otherMachines.map(crash),
    ...members,
  );
  const tooFewText = `Too few replicas would be ${sharded.disconnectedLinks.length === 0 ? "left" : "reachable"}.`;
  const summaryText =
    newlyStopped.length === 0
      ? "Its shards have replicas elsewhere."
      : (explainControllerStop(sharded, { stopped: machines, zone }) ?? tooFewText);
  const unharmedText = alreadyStopped.length === 0 ? "all shards stay available" : "no more shards stop";
  return {
    headline:
      newlyStopped.length === 0
        ? `If ${failureText}, ${waitingCount > 0 ? `writes to ${plural(waitingCount, "shard")} pause` : unharmedText}.`
        : listStoppedShards(impacts).length === sharded.shards.length
          ? pickFittingHeadline(`If ${failureText}, all writes stop.`, "All writes would stop.")
          : pickFittingHeadline(
              `If ${failureText}, writes to ${formatList(newlyStopped.map(shardName))} stop.`,
              `If ${failureText}, writes to ${plural(newlyStopped.length, "shard")} stop.`,
              `Writes to ${plural(newlyStopped.length, "shard")} would stop.`,
            ),
    reason:
      [resumption, alreadyStoppedText, elect.length === 0 ? "" : electionText, second, afterRepairText]
        .filter((text) => text !== "")
        .join(" ") || summaryText,
    question: "Want to try it?",
    button: zone === undefined ? { ...createKillButton(machine, `Kill ${name}`), ...key } : zoneOutageButton,
  };
}
