/** Stories about a store of shards: what happened to its machines, which shards cannot save, and what to try next. */
import type { ReplicaId } from "../../base/ids.ts";
import { withCapital } from "../../base/wording.ts";
import { type ClusterKind, kindOfCluster } from "../../model/protocol/config.ts";
import { type MachineId, machineName, shardName } from "../../model/protocol/shards.ts";
import { nprobeWords } from "../store/commandWords.ts";
import { list, plural } from "../store/format.ts";
import { showsShards } from "../store/shownShard.ts";
import type { ViewState } from "../store/viewStore.ts";
import { machineToKill, withClients } from "../store/wholeStore.ts";
import type { Step, Story } from "./shape.ts";
import { giving, givingAtRealSpeed, killing } from "./steps.ts";
import { awayWords, fittingReason } from "./storeAway.ts";
import { supposedDeath } from "./storeDeath.ts";
import { healingReason } from "./storeHealing.ts";
import { onTheWay, planning } from "./storeMoving.ts";
import { canJoin } from "./storePlan.ts";
import { restarting, withRestarts } from "./storeRestarts.ts";
import {
  isBeyondShops,
  type ShardCopy,
  type StoreFacts,
  type StoreScene,
  servesShops,
  storeSceneOf,
} from "./storeScene.ts";
import { AT_REAL_SPEED, looking, mending } from "./storeSteps.ts";
import { COMPUTING, isComputed } from "./story.ts";
import { fittingSentence, numbered, numberWord } from "./wording.ts";

const TOO_FEW = "Too few of their copies take changes.";

/** The parts of a store's stories that differ between the kinds of cluster. */
interface StoreOfKind {
  /** The machine that the first button kills; undefined when no machine runs. */
  readonly victim: (scene: StoreScene) => MachineId | undefined;
  /** The keyboard shortcut that kills the same machine; empty if no key does that. */
  readonly killKey: Pick<Step, "key">;
  /** The end of the sentence about the copies of a shard: which of them can save. */
  readonly savers: string;
  /** The reason why shards without a leader cannot save. */
  readonly unled: string;
  /** The sentence about the shard with this name; `leader` is undefined if it has no leader. */
  readonly shard: (name: string, leader: ReplicaId | undefined) => string;
}

const KINDS: Readonly<Record<ClusterKind, StoreOfKind>> = {
  led: {
    victim: ({ facts }) => machineToKill(facts),
    killKey: { key: "k" },
    savers: " and a leader of its own",
    unled: "They have no leader yet.",
    shard: (name, leader) => (leader === undefined ? `${name} has no leader.` : `${name}: r${leader} leads.`),
  },
  leaderless: {
    // The key K kills the machine that took the last write, and so a different one each time. The button always names
    // the first running machine, and so has no key.
    victim: ({ machines }) => machines.find(({ isUp, shards }) => isUp && shards.length > 0)?.id,
    killKey: {},
    savers: ", and any of them can save",
    unled: TOO_FEW,
    shard: (name) => `${name} needs no leader.`,
  },
};

/** A button that kills a machine; undefined when no machine runs. */
function killingOne(scene: StoreScene, more: "" | " too" = ""): Step | undefined {
  const { victim, killKey } = KINDS[kindOfCluster(scene.cluster)];
  const id = victim(scene);
  return id && { ...killing(id, `Kill ${machineName(id)}${more}`), ...killKey };
}

/** The reason why some shards cannot save although no machine is away. */
function whyStuck({ stuck, cluster }: StoreScene): string {
  return stuck.every(({ situation }) => situation.leaders.length === 0) ? KINDS[kindOfCluster(cluster)].unled : TOO_FEW;
}

/** The sentence on shards that could save if a shop reached them; undefined when there are none. */
function unreachedWords({ stuck, store }: StoreScene): string | undefined {
  const names = stuck.flatMap(({ shard, situation }) => (isBeyondShops(situation) ? [shardName(shard)] : []));
  if (names.length === 0) return undefined;
  return `${names.length === store.shards.length ? "No" : `In ${list(names)} no`} shop reaches a copy that could save.`;
}

/** The story when no shop can save to some shards. If such a shard only lacks a leader, its copies elect one by themselves. */
function cannotSave(scene: StoreScene): Story {
  const { stuck, store, facts } = scene;
  const names = list(stuck.map(({ shard }) => shardName(shard)));
  const others = store.shards.length - stuck.length;
  const away = awayWords(scene);
  const goesOn = others === 0 ? "" : `${withCapital(numbered(others, "other shard goes", "other shards go"))} on.`;
  const electing = stuck.every(({ situation }) => servesShops(situation, "next"));
  const told = {
    sentence: fittingSentence(
      others === 0
        ? "Nobody can save anything now."
        : `Nobody can save to ${stuck.length === 1 ? "shard" : "shards"} ${names} now.`,
      `Nobody can save to ${plural(stuck.length, "shard")} now.`,
    ),
    reason: fittingReason(away === "" ? "" : `${away}.`, unreachedWords(scene) ?? goesOn) || whyStuck(scene),
  };
  if (electing) {
    const question = "Who leads there next?";
    if (facts.playing) return { ...told, question, note: "Its copies vote. That takes a moment." };
    return { ...told, question, step: { label: "Go on", action: { kind: "play" } } };
  }
  const step = mending(scene);
  const isBeyondRepair = store.missing.some(({ obstacle }) => obstacle === "majority");
  const note = isBeyondRepair ? { note: "A shard without a majority cannot make new copies." } : {};
  if (step !== undefined) return { ...told, question: "How can the shops save there again?", step, ...note };
  return { ...told, question: "How does it look in there?", step: looking(stuck[0]?.shard ?? 0) };
}

/** The story when some machines are away and shops can still save to all shards. */
function withoutSome(scene: StoreScene, away: string): Story {
  const { dead, cutOff, paused, store, facts } = scene;
  const missing = new Set([...dead, ...paused].map(({ id }) => id).concat(cutOff));
  const isAway = ({ machine }: ShardCopy) => machine !== undefined && missing.has(machine);
  const hit = store.shards.filter(({ copies }) => copies.some(isAway)).length;
  const sentence = fittingSentence(
    `${away}. All shards go on.`,
    `All shards go on without ${plural(missing.size, "machine")}.`,
  );
  const bare = store.shards.flatMap(({ copies }, shard) =>
    copies.every((copy) => isAway(copy) || copy.machine === undefined) ? [shardName(shard)] : [],
  );
  const spread =
    hit === 0
      ? "No shard has a copy there."
      : `${withCapital(numberWord(hit))} of ${numberWord(store.shards.length)} shards ${hit === 1 ? "has" : "have"} a copy there, and others elsewhere.`;
  const healing = facts.config && healingReason(store, facts.config, [...missing]);
  const reason = bare.length > 0 ? `No copy of ${list(bare)} is with the others.` : (healing ?? spread);
  if (store.missing.some(({ obstacle }) => obstacle === "room") && canJoin(store)) {
    const step = giving("Add a machine", { kind: "addMachine" });
    return { sentence, reason, question: "What does a new machine take first?", step };
  }
  const next = missing.size === 1 && dead.length === 1 ? killingOne(scene, " too") : undefined;
  if (next !== undefined) return { sentence, reason, question: "What if a second machine dies?", step: next };
  return { sentence, reason, question: "What do they know afterwards?", step: mending(scene) ?? looking(0) };
}

/** A button that cuts the network between two halves of the machines. Each shop stays with the machine beside it. */
function halving({ machines, facts, store }: StoreScene): Step {
  const half = machines.slice(0, Math.floor(machines.length / 2)).map(({ id }) => id);
  const clients = facts.clients.map(({ clientId }) => clientId);
  const rest = machines.slice(half.length).map(({ id }) => id);
  const groups = [half, rest].map((group) => withClients(group, clients, store));
  return givingAtRealSpeed("Cut the network in half", { kind: "partition", groups });
}

function whatNext(scene: StoreScene): Pick<Story, "question" | "step"> {
  const { store } = scene;
  const wasDone = (...kinds: readonly string[]) => store.commands.some(({ command }) => kinds.includes(command.kind));
  const first = killingOne(scene);
  if (first !== undefined && !wasDone("crash")) return { question: "What stops if one machine dies?", step: first };
  if (store.machines.length > 1 && !wasDone("partition", "isolate"))
    return { question: "What if half of them hear no others?", step: halving(scene) };
  return { question: "What is inside one shard?", step: looking(0) };
}

/** The story after acknowledged writes were lost. */
function lossStory(scene: StoreScene): Story | undefined {
  const lost = scene.store.shards.map(({ counters }) => counters.acknowledgedWritesLost);
  const total = lost.reduce((sum, one) => sum + one, 0);
  const lossy = lost.flatMap((one, shard) => (one > 0 ? [shard] : []));
  const [first] = lossy;
  if (first === undefined) return undefined;
  const many = plural(total, "saved change");
  const where = lossy.length === 1 ? `Shard ${shardName(first)}` : withCapital(`${numberWord(lossy.length)} shards`);
  const others = lost.length - lossy.length;
  return {
    sentence: `${where} lost ${many}.`,
    reason: others === 0 ? "No shard kept everything." : `${withCapital(numbered(others, "shard"))} lost nothing.`,
    question: "How does it look in there?",
    step: looking(first),
  };
}

function calm(scene: StoreScene): Story {
  const { store, cluster } = scene;
  const [shards, machines] = [store.shards.length, store.machines.length];
  const copies = numbered(cluster.replicaCount, "copy", "copies");
  const asking = `A search asks ${nprobeWords(store.config.nprobe)}.`;
  return {
    sentence: `${withCapital(numbered(shards, "shard"))} on ${numbered(machines, "machine")} make one store.`,
    reason: `Each shard has ${copies}${KINDS[kindOfCluster(cluster)].savers}. ${asking}`,
    ...whatNext(scene),
  };
}

/** A button for real speed while a copy is going to be given up: in slow motion that takes minutes. */
function hurrying({ store, facts: { playbackRate = 1 } }: StoreScene): Pick<Story, "more"> {
  const isWaiting = playbackRate < 1 && store.missing.some(({ obstacle }) => obstacle === undefined);
  return isWaiting ? { more: AT_REAL_SPEED } : {};
}

/** The story of the whole store; undefined when there is nothing to tell. */
export function storeStory(facts: StoreFacts): Story | undefined {
  const { store, config } = facts;
  if (store === undefined || config === undefined) return undefined;
  const scene = storeSceneOf(facts, store, config.cluster);
  const supposed = supposedDeath(scene) ?? planning(scene);
  if (supposed !== undefined) return supposed;
  if (scene.stuck.length > 0) return withRestarts({ ...cannotSave(scene), ...hurrying(scene) }, store.restarts);
  if (store.restarts !== undefined) return restarting(scene, store.restarts);
  const away = awayWords(scene);
  return away === ""
    ? (lossStory(scene) ?? onTheWay(scene) ?? calm(scene))
    : { ...withoutSome(scene, away), ...hurrying(scene) };
}

/** The story of the single shard that the stage shows. */
function shardStory({ store, config }: Pick<StoreFacts, "store" | "config">): Story | undefined {
  if (store === undefined || config === undefined) return undefined;
  const name = `Shard ${shardName(store.shown)}`;
  const { copies = [], leader } = store.shards[store.shown] ?? {};
  const places = copies.flatMap(({ machine, membership }, slot) =>
    machine && membership !== "removed" ? `r${slot + 1} on ${machineName(machine)}` : [],
  );
  const story: Story = {
    sentence: KINDS[kindOfCluster(config.cluster)].shard(name, leader),
    reason: places.length > 6 ? `It has ${places.length} copies.` : `Its copies are ${list(places)}.`,
    question: "What do the other shards do?",
    step: { label: "Back to all shards", key: "Escape", action: { kind: "showShard", shard: undefined } },
  };
  return withRestarts(story, store.restarts);
}

/** The story for the part of the store that the page shows: all shards, or a single one. */
export function storyInStore(state: ViewState): Story | undefined {
  if (isComputed(state)) return COMPUTING;
  return showsShards(state) ? storeStory(state) : shardStory(state);
}
