/** The story of a store before a machine dies or a zone goes dark. */
import { withCapital } from "../../base/wording.ts";
import { type MachineId, machineName, shardName } from "../../model/protocol/shards.ts";
import { list, plural, shortTime } from "../store/format.ts";
import { machineToKill } from "../store/wholeStore.ts";
import type { Story } from "./shape.ts";
import { giving, killing } from "./steps.ts";
import { mendingAfter } from "./storeHealing.ts";
import { deathOf, type StoreScene, servesShops, stoppedIn } from "./storeScene.ts";
import { fittingSentence, numbered } from "./wording.ts";

/** The story for a person who is considering the death of a machine. */
export function supposedDeath(scene: StoreScene): Story | undefined {
  const { facts, store, cluster } = scene;
  const death = deathOf(store, cluster, facts.clients, facts.supposed);
  if (death === undefined) return undefined;
  const { machines, zone, fates, seconds } = death;
  const [machine, ...others] = machines;
  if (machine === undefined) return undefined;
  const name = machineName(machine);
  const dies = zone === undefined ? `${name} dies` : `zone ${zone} goes dark`;
  const healing = facts.config && mendingAfter(store, facts.config, machines);
  const isMended = healing?.isComplete === true && healing.newCopies.length > 0;
  // A shard that is only electing would go on by itself, so this death can still stop it.
  const already = scene.stuck.flatMap(({ shard, situation }) => (servesShops(situation, "next") ? [] : [shard]));
  const stopped = stoppedIn(fates).filter((shard) => !already.includes(shard));
  const before =
    already.length === 0 ? "" : `${withCapital(numbered(already.length, "shard has", "shards have"))} stopped already.`;
  const elect = fates.flatMap((fate, shard) => (fate === "elects" ? [shardName(shard)] : []));
  const led = elect.length === 1 ? `Shard ${elect[0]} elects a new leader.` : `${list(elect)} elect new leaders.`;
  const bad = seconds.filter((one) => one.stopped.length > 0).length;
  const second =
    stopped.length > 0 || seconds.length === 0 || already.length > 0
      ? ""
      : `A second death${isMended ? ` within ${shortTime(healing.healAfter)}` : ""} stops saves in ${bad} of ${seconds.length} cases.`;
  const after =
    isMended && second === "" && before === "" ? `New copies come after ${shortTime(healing.healAfter)}.` : "";
  const key = machineToKill(facts) === machine ? { key: "k" } : {};
  const crash = (replicaId: MachineId) => ({ kind: "crash", replicaId }) as const;
  const darkening = giving("Switch the zone off", crash(machine), ...others.map(crash));
  const tooFew = `Too few copies are ${store.cuts.length === 0 ? "elsewhere" : "left within reach"}.`;
  const usual = stopped.length === 0 ? "Its other copies are elsewhere." : tooFew;
  return {
    sentence:
      stopped.length === 0
        ? `If ${dies}, ${already.length === 0 ? "all shards go on" : "no more shards stop"}.`
        : stoppedIn(fates).length === store.shards.length
          ? fittingSentence(`If ${dies}, nobody can save anything.`, "Then nobody can save anything.")
          : fittingSentence(
              `If ${dies}, nobody can save to ${list(stopped.map(shardName))}.`,
              `If ${dies}, nobody can save to ${plural(stopped.length, "shard")}.`,
              `Then nobody can save to ${plural(stopped.length, "shard")}.`,
            ),
    reason: [before, elect.length === 0 ? "" : led, second, after].filter((words) => words !== "").join(" ") || usual,
    question: "Is that so?",
    step: zone === undefined ? { ...killing(machine, `Kill ${name}`), ...key } : darkening,
  };
}
