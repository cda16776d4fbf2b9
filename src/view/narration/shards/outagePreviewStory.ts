/** The story that predicts what a machine or zone failure would do to a sharded cluster. */

import { capitalize, plural } from "../../../base/formatText.ts";
import { hasController } from "../../../model/protocol/config/clusterTraits.ts";
import { listOwnMembers } from "../../../model/protocol/controller/controllerMembers.ts";
import type { SupposedChange } from "../../../model/protocol/controller/controllerPrediction.ts";
import { type MachineId, machineName, shardName } from "../../../model/protocol/shards/shards.ts";
import { describeControllerFault } from "../../store/controller/controllerStatusText.ts";
import { formatDuration, formatList } from "../../store/format.ts";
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

function explainControllerStop(sharded: ShardedStoryContext["sharded"], change: SupposedChange): string | undefined {
  const controller = summarizeController(sharded);
  if (controller === undefined) {
    const group = supposeShardedController(sharded, change).shards[0]?.metadata?.group;
    return group && group.leader === undefined ? "The metadata would have no majority." : undefined;
  }
  if (controller.fault !== undefined && controller.fault !== "electing")
    return `The controller ${describeControllerFault(controller.fault)}, so it could not react.`;
  if (summarizeController(supposeShardedController(sharded, change))?.fault === "noMajority")
    return "The controller would lose its majority too, so it could not react.";
  return `Too few in-sync replicas would be ${sharded.cuts.length === 0 ? "left" : "reachable"}.`;
}

/** Returns undefined unless the user is previewing a failure. */
export function narrateOutagePreview(context: ShardedStoryContext): Story | undefined {
  const { facts, sharded, cluster } = context;
  const death = predictOutage(sharded, cluster, facts.clients, facts.previewedChange);
  if (death === undefined) return undefined;
  const { machines, zone, fates, seconds } = death;
  const [machine, ...others] = machines;
  if (machine === undefined) return undefined;
  const name = machineName(machine);
  const dies = zone === undefined ? `${name} dies` : `zone ${zone} fails`;
  const healing = facts.config && predictRepairs(sharded, facts.config, machines);
  const isRepaired = healing?.isComplete === true && healing.newCopies.length > 0;
  // A shard that is holding an election would recover by itself, so it does not count as already stopped.
  const already = context.stuck.flatMap(({ shard, health }) => (acceptsClientWrites(health, "next") ? [] : [shard]));
  const stopped = listStoppedShards(fates).filter((shard) => !already.includes(shard));
  const before =
    already.length === 0
      ? ""
      : `${capitalize(spellQuantity(already.length, "shard has", "shards have"))} already stopped.`;
  const elect = fates.flatMap((fate, shard) => (fate === "elects" ? [shardName(shard)] : []));
  const led = elect.length === 1 ? `Shard ${elect[0]} elects a new leader.` : `${formatList(elect)} elect new leaders.`;
  const waiting = fates.filter((fate) => fate === "appoints" || fate === "adapts" || fate === "pauses").length;
  const metadata = sharded.shards[0]?.metadata;
  const resume =
    cluster.controller?.client === "sticky"
      ? "After a power cut, sticky clients stay with a lost leader."
      : metadata === undefined
        ? "They resume once the controller reacts."
        : metadata.group.leader === undefined || machines.some((id) => id === metadata.group.leader)
          ? "The metadata needs a new leader."
          : "They resume once their quorums shrink.";
  const resumption = waiting > 0 && stopped.length === 0 ? resume : "";
  const bad = seconds.filter((one) => one.stopped.length > 0).length;
  const second =
    stopped.length > 0 || seconds.length === 0 || already.length > 0
      ? ""
      : `A second failure${isRepaired ? ` within ${formatDuration(healing.healAfter)}` : ""} stops writes in ${bad} of ${seconds.length} cases.`;
  const after =
    isRepaired && second === "" && before === ""
      ? `Rebuilding starts after ${formatDuration(healing.healAfter)}${hasController(cluster) ? " or more" : ""}.`
      : "";
  const key = pickMachineToKill(facts) === machine ? { key: "k" } : {};
  const crash = (replicaId: MachineId) => ({ kind: "crash", replicaId }) as const;
  const members = listOwnMembers(summarizeController(sharded)?.group)
    .filter((member) => member.zone === zone && member.ownStatus !== "down")
    .map(({ number }) => ({ kind: "crashController", member: number }) as const);
  const zoneOutageButton = createCommandButton("Power off the zone", crash(machine), ...others.map(crash), ...members);
  const tooFew = `Too few replicas would be ${sharded.cuts.length === 0 ? "left" : "reachable"}.`;
  const usual =
    stopped.length === 0
      ? "Its shards have replicas elsewhere."
      : (explainControllerStop(sharded, { stopped: machines, zone }) ?? tooFew);
  const unharmed = already.length === 0 ? "all shards stay available" : "no more shards stop";
  return {
    sentence:
      stopped.length === 0
        ? `If ${dies}, ${waiting > 0 ? `writes to ${plural(waiting, "shard")} pause` : unharmed}.`
        : listStoppedShards(fates).length === sharded.shards.length
          ? pickFittingHeadline(`If ${dies}, all writes stop.`, "All writes would stop.")
          : pickFittingHeadline(
              `If ${dies}, writes to ${formatList(stopped.map(shardName))} stop.`,
              `If ${dies}, writes to ${plural(stopped.length, "shard")} stop.`,
              `Writes to ${plural(stopped.length, "shard")} would stop.`,
            ),
    reason:
      [resumption, before, elect.length === 0 ? "" : led, second, after].filter((words) => words !== "").join(" ") ||
      usual,
    question: "Want to try it?",
    step: zone === undefined ? { ...createKillButton(machine, `Kill ${name}`), ...key } : zoneOutageButton,
  };
}
