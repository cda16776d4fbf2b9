/** The third part of the course: stores of several shards on several machines. */
import darkZoneAgain from "./again/dark-zone.json" with { type: "json" };
import goneForGoodAgain from "./again/gone-for-good.json" with { type: "json" };
import nearestShardAgain from "./again/nearest-shard.json" with { type: "json" };
import oneDeadMachineAgain from "./again/one-dead-machine.json" with { type: "json" };
import oneLeaderOfSixAgain from "./again/one-leader-of-six.json" with { type: "json" };
import seventhMachineAgain from "./again/seventh-machine.json" with { type: "json" };
import sixTimesTheSavesAgain from "./again/six-times-the-saves.json" with { type: "json" };
import twoDeadMachinesAgain from "./again/two-dead-machines.json" with { type: "json" };
import darkZone from "./dark-zone.json" with { type: "json" };
import goneForGood from "./gone-for-good.json" with { type: "json" };
import nearestShard from "./nearest-shard.json" with { type: "json" };
import oneDeadMachine from "./one-dead-machine.json" with { type: "json" };
import oneLeaderOfSix from "./one-leader-of-six.json" with { type: "json" };
import seventhMachine from "./seventh-machine.json" with { type: "json" };
import sixTimesTheSaves from "./six-times-the-saves.json" with { type: "json" };
import twoDeadMachines from "./two-dead-machines.json" with { type: "json" };

/** Files of the chapters about shards by name, in the order in which they are taught. */
export const shardChapters: Readonly<Record<string, unknown>> = {
  "one-dead-machine": oneDeadMachine,
  "one-leader-of-six": oneLeaderOfSix,
  "six-times-the-saves": sixTimesTheSaves,
  "seventh-machine": seventhMachine,
  "nearest-shard": nearestShard,
  "two-dead-machines": twoDeadMachines,
  "gone-for-good": goneForGood,
  "dark-zone": darkZone,
};

/** Second runs of the chapters about shards, offered after a wrong guess. */
export const ofShardsAgain: Readonly<Record<string, unknown>> = {
  "again/one-dead-machine": oneDeadMachineAgain,
  "again/one-leader-of-six": oneLeaderOfSixAgain,
  "again/six-times-the-saves": sixTimesTheSavesAgain,
  "again/seventh-machine": seventhMachineAgain,
  "again/nearest-shard": nearestShardAgain,
  "again/two-dead-machines": twoDeadMachinesAgain,
  "again/gone-for-good": goneForGoodAgain,
  "again/dark-zone": darkZoneAgain,
};
