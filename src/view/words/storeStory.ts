/** Stories about a store of shards: what happened to its machines, which shards cannot save, and what to try next. */
import type { ReplicaId } from "../../base/ids.ts";
import { withCapital } from "../../base/wording.ts";
import { type ClusterKind, kindOfCluster } from "../../model/protocol/config.ts";
import type { StoreFrame } from "../../model/protocol/frame.ts";
import { type MachineId, machineName, shardName, sideToJoin } from "../../model/protocol/shards.ts";
import { nprobeWords } from "../store/commandWords.ts";
import { list, plural, shortTime } from "../store/format.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { showsShards } from "../store/shownShard.ts";
import type { ViewState } from "../store/viewStore.ts";
import { type MachineSummary, machineToKill, withClients } from "../store/wholeStore.ts";
import type { Step, Story, StoryAction } from "./shape.ts";
import { isAwake, reachOf, type Situation } from "./situation.ts";
import { killing } from "./steps.ts";
import { healingReason, mendingAfter } from "./storeHealing.ts";
import { canJoin, machinePlanOf } from "./storePlan.ts";
import {
  couldElect,
  deathOf,
  type StoreFacts,
  type StoreScene,
  situationIn,
  stoppedIn,
  storeSceneOf,
} from "./storeScene.ts";
import { COMPUTING, isComputed } from "./story.ts";
import { fittingSentence, isOrAre, numberWord } from "./wording.ts";

type Copy = StoreFrame["shards"][number]["copies"][number];

function machineNames(machines: readonly Pick<MachineSummary, "id">[]): string {
  return list(machines.map(({ id }) => machineName(id)));
}

/** The absent machines in words: "m1 is down and m4 is cut off"; empty when no machine is absent. */
function awayWords({ dead, paused, cutOff, machines }: StoreScene): string {
  const isOff = ({ id, isUp }: MachineSummary) => isUp && cutOff.includes(id);
  const parts = [
    [dead, "down"],
    [machines.filter(isOff), "cut off"],
    [paused.filter((one) => !isOff(one)), "paused"],
  ] as const;
  const said = parts.flatMap(([who, how]) => (who.length === 0 ? [] : `${machineNames(who)} ${isOrAre(who)} ${how}`));
  return list(said);
}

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

type Order = Extract<StoryAction, { readonly kind: "give" }>["commands"][0];

/** Buttons that may repair something, each with the store as it would be afterwards. */
function remediesFor({ store, dead, paused, cutOff }: StoreScene): readonly (Step & { readonly after: StoreFrame })[] {
  const remedy = (label: string, command: Order, after: Partial<StoreFrame>, key?: string) => ({
    label,
    action: { kind: "give" as const, commands: [command] as const },
    after: { ...store, ...after },
    ...(key === undefined ? {} : { key }),
  });
  const withCopies = (id: MachineId, change: (copy: Copy) => Copy) =>
    store.shards.map((shard) => ({
      ...shard,
      copies: shard.copies.map((copy) => (copy.machine === id ? change(copy) : copy)),
    }));
  return [
    ...(cutOff.length === 0 ? [] : [remedy("Heal the network", { kind: "heal" }, { cuts: [] }, "h")]),
    ...dead.map(({ id }) => {
      const shards = withCopies(id, (copy) => ({ ...copy, alive: true }));
      return remedy(`Start ${machineName(id)} again`, { kind: "restart", replicaId: id }, { shards });
    }),
    ...paused.map(({ id }) => {
      const shards = withCopies(id, ({ status, ...copy }) => ({
        ...copy,
        status: { ...status, conditions: { ...status.conditions, paused: false } },
      }));
      return remedy(`Let ${machineName(id)} go on`, { kind: "resume", replicaId: id }, { shards });
    }),
  ];
}

/** For each running copy, the group of running copies that it reaches. */
function groupsIn(situation: Situation): readonly (readonly ReplicaSummary[])[] {
  return situation.alive.filter(isAwake).map((one) => {
    const reached = reachOf(situation, one);
    return situation.alive.filter((other) => reached.includes(other.replicaId) && isAwake(other));
  });
}

/** The button that connects the most copies with each other, in the shards that cannot save or else in all shards. */
function mending(scene: StoreScene): Step | undefined {
  const { stuck, store, cluster } = scene;
  const shards = stuck.length > 0 ? stuck.map(({ shard }) => shard) : store.shards.map((_, shard) => shard);
  const gain = ({ after }: { readonly after: StoreFrame }) =>
    shards.reduce((sum, shard) => {
      const sizes = groupsIn(situationIn(after, shard, cluster)).map(({ length }) => length);
      return sum + Math.max(0, ...sizes);
    }, 0);
  const [best] = remediesFor(scene).toSorted((a, b) => gain(b) - gain(a));
  if (best === undefined) return undefined;
  const { after: _, ...step } = best;
  return step;
}

/** The reason why some shards cannot save although no machine is away. */
function whyStuck({ stuck, cluster }: StoreScene): string {
  return stuck.every(({ situation }) => situation.leaders.length === 0) ? KINDS[kindOfCluster(cluster)].unled : TOO_FEW;
}

/** The story when some shards cannot save. If such a shard only lacks a leader, its copies elect one by themselves. */
function cannotSave(scene: StoreScene): Story {
  const { stuck, store, facts } = scene;
  const names = list(stuck.map(({ shard }) => shardName(shard)));
  const others = store.shards.length - stuck.length;
  const away = awayWords(scene);
  const goesOn =
    others === 0
      ? ""
      : `${others === 1 ? "One other shard goes" : `${withCapital(numberWord(others))} other shards go`} on.`;
  const electing = stuck.every(({ situation }) => couldElect(situation));
  const told = {
    sentence: fittingSentence(
      others === 0
        ? "Nobody can save anything now."
        : `Nobody can save to ${stuck.length === 1 ? "shard" : "shards"} ${names} now.`,
      `Nobody can save to ${plural(stuck.length, "shard")} now.`,
    ),
    reason: fittingReason(away === "" ? "" : `${away}.`, goesOn) || whyStuck(scene),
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

/** Both sentences if they are short enough together, otherwise the last one that is not empty. */
function fittingReason(first: string, second: string): string {
  const both = [first, second].filter((part) => part !== "").join(" ");
  return both.length <= 110 ? both : second || "Many machines are away.";
}

/** The story when some machines are away and all shards can still save. */
function withoutSome(scene: StoreScene, away: string): Story {
  const { dead, cutOff, paused, store, facts } = scene;
  const missing = new Set([...dead, ...paused].map(({ id }) => id).concat(cutOff));
  const isAway = ({ machine }: Copy) => machine !== undefined && missing.has(machine);
  const hit = store.shards.filter(({ copies }) => copies.some(isAway)).length;
  const sentence = fittingSentence(
    `${away}. All shards go on.`,
    `All shards go on without ${plural(missing.size, "machine")}.`,
  );
  const bare = store.shards.flatMap(({ copies }, shard) =>
    copies.every((copy) => isAway(copy) || copy.machine === undefined) ? [shardName(shard)] : [],
  );
  const reason =
    bare.length > 0
      ? `No copy of ${list(bare)} is with the others.`
      : ((facts.config && healingReason(store, facts.config, [...missing])) ??
        `${withCapital(numberWord(hit))} of ${numberWord(store.shards.length)} shards ${hit === 1 ? "has" : "have"} a copy there, and others elsewhere.`);
  if (store.missing.some(({ obstacle }) => obstacle === "room") && canJoin(store)) {
    const step = { label: "Add a machine", action: { kind: "give", commands: [{ kind: "addMachine" }] } } as const;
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
  const groups = [half, machines.map(({ id }) => id).filter((id) => !half.includes(id))];
  return {
    label: "Cut the network in half",
    action: {
      kind: "give",
      isReal: true,
      commands: [{ kind: "partition", groups: groups.map((group) => withClients(group, clients, store)) }],
    },
  };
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

function looking(shard: number): Step {
  return { label: `Look into shard ${shardName(shard)}`, action: { kind: "showShard", shard } };
}

/** The story for a person who is considering the death of a machine. */
function supposing(scene: StoreScene): Story | undefined {
  const { facts, store, cluster } = scene;
  const death = deathOf(store, cluster, facts.supposed);
  if (death === undefined) return undefined;
  const { machines, zone, fates, seconds } = death;
  const [machine, ...others] = machines;
  if (machine === undefined) return undefined;
  const name = machineName(machine);
  const dies = zone === undefined ? `${name} dies` : `zone ${zone} goes dark`;
  const mending = facts.config && mendingAfter(store, facts.config, machines);
  const isMended = mending?.isComplete === true && mending.newCopies.length > 0;
  // A shard that is only electing would go on by itself, so this death can still stop it.
  const already = scene.stuck.flatMap(({ shard, situation }) => (couldElect(situation) ? [] : [shard]));
  const stopped = stoppedIn(fates).filter((shard) => !already.includes(shard));
  const before =
    already.length === 0
      ? ""
      : `${withCapital(numberWord(already.length))} ${already.length === 1 ? "shard has" : "shards have"} stopped already.`;
  const elect = fates.flatMap((fate, shard) => (fate === "elects" ? [shardName(shard)] : []));
  const led =
    elect.length === 0
      ? ""
      : elect.length === 1
        ? `Shard ${elect[0]} elects a new leader.`
        : `${list(elect)} elect new leaders.`;
  const bad = seconds.filter((one) => one.stopped.length > 0).length;
  const second =
    stopped.length > 0 || seconds.length === 0 || already.length > 0
      ? ""
      : `A second death${isMended ? ` within ${shortTime(mending.healAfter)}` : ""} stops saves in ${bad} of ${seconds.length} cases.`;
  const after =
    isMended && second === "" && before === "" ? `New copies come after ${shortTime(mending.healAfter)}.` : "";
  const key = machineToKill(facts) === machine ? { key: "k" } : {};
  const crash = (replicaId: MachineId) => ({ kind: "crash", replicaId }) as const;
  const darkening = { kind: "give", commands: [crash(machine), ...others.map(crash)] } as const;
  const usual = stopped.length === 0 ? "Its other copies are elsewhere." : "Too few copies are elsewhere.";
  return {
    sentence:
      stopped.length === 0
        ? `If ${dies}, ${already.length === 0 ? "all shards go on" : "no more shards stop"}.`
        : stopped.length + already.length === store.shards.length
          ? fittingSentence(`If ${dies}, nobody can save anything.`, "Then nobody can save anything.")
          : fittingSentence(
              `If ${dies}, nobody can save to ${list(stopped.map(shardName))}.`,
              `If ${dies}, nobody can save to ${plural(stopped.length, "shard")}.`,
              `Then nobody can save to ${plural(stopped.length, "shard")}.`,
            ),
    reason: [before, led, second, after].filter((words) => words !== "").join(" ") || usual,
    question: "Is that so?",
    step:
      zone === undefined
        ? { ...killing(machine, `Kill ${name}`), ...key }
        : { label: "Switch the zone off", action: darkening },
  };
}

/** A number of moving copies: "one copy moves", "two more copies move". */
function moving(count: number, more: "" | "more " = ""): string {
  return count === 0
    ? `no ${more}copy moves`
    : count === 1
      ? `one ${more}copy moves`
      : `${numberWord(count)} ${more}copies move`;
}

const STAYS = "No item changes its shard: only where that lives does.";

/** The story for a person who is considering adding or removing a machine. */
function planning({ facts, store }: StoreScene): Story | undefined {
  const plan = facts.config && machinePlanOf(store, facts.config, facts.supposed);
  if (plan === undefined) return undefined;
  const { joins, machine, moves, takes } = plan;
  const name = machineName(machine);
  const beside = sideToJoin(
    store.groups,
    store.machines.map((one) => one.id),
  );
  const isApart = joins && beside.length < store.machines.length;
  const moved = moving(moves.length, store.moves.length > 0 ? "more " : "");
  const taking = `it takes ${takes.length === 1 ? "one missing copy" : `${numberWord(takes.length)} missing copies`}`;
  const command = joins ? ({ kind: "addMachine" } as const) : ({ kind: "removeMachine", machine } as const);
  return {
    sentence: `If ${joins ? "a machine joins" : `${name} leaves`}, ${takes.length > 0 ? taking : moved}.`,
    reason: isApart
      ? `The network is cut. The machine comes to the side of ${list(beside.map(machineName))}.`
      : takes.length > 0
        ? `Missing copies come first. ${moves.length === 0 ? "No other copy moves" : `Besides, ${moved}`}.`
        : moves.length === 0
          ? "Every machine keeps what it has."
          : STAYS,
    question: "Is that so?",
    step: { label: joins ? "Add a machine" : `Take ${name} out`, action: { kind: "give", commands: [command] } },
  };
}

/** The story while copies are moving to other machines. */
function onTheWay({ store, machines }: StoreScene): Story | undefined {
  const { moves } = store;
  const [first] = moves;
  if (first === undefined) return undefined;
  const leaving = machines.filter(({ isLeaving }) => isLeaving);
  const targets = new Set(moves.map(({ to }) => to));
  const where = targets.size === 1 ? ` to ${machineName(first.to)}` : "";
  const why = leaving.length === 0 ? "" : `${machineNames(leaving)} ${leaving.length === 1 ? "leaves" : "leave"}. `;
  return {
    sentence: fittingSentence(
      `${why}${withCapital(moving(moves.length))}${where}.`,
      `${withCapital(moving(moves.length))}.`,
    ),
    reason: moves.every(({ phase }) => phase === "stopped")
      ? "Everything is copied. They stop for a moment, and start there."
      : `They work while they are copied. ${STAYS}`,
    question: "How does it look in there?",
    step: looking(first.shard),
  };
}

type Restarts = NonNullable<StoreFrame["restarts"]>;

/** The button that ends a restart of all machines after the present turn; none if that turn is the last. */
function callingOff({ open }: Restarts, label: string): Pick<Story, "more"> {
  return open.length === 0 ? {} : { more: { label, action: { kind: "give", commands: [{ kind: "cancelOrder" }] } } };
}

/** True while the next turn of a restart waits for the machines of the last one. */
function isCatchingUp({ open, turn, phase }: Restarts): boolean {
  return phase === "catchesUp" && open.length > 0 && turn.length > 0;
}

/** One sentence on how far a restart of all machines is. */
function turnWords(restarts: Restarts): string {
  const { open, turn } = restarts;
  const who = turn.length > 3 ? `${numberWord(turn.length)} machines` : list(turn.map(machineName));
  if (turn.length === 0) return open.length === 0 ? "The restart is called off." : "The restart begins.";
  if (isCatchingUp(restarts)) return `The restart waits until ${who} ${turn.length === 1 ? "has" : "have"} caught up.`;
  return `The restart ${open.length === 0 ? "ends with" : "has come to"} ${who}.`;
}

/** The story while all machines restart and all shards can save. */
function restarting(scene: StoreScene, restarts: Restarts): Story {
  const { dead, paused, cutOff, machines, facts } = scene;
  const hasTurn = ({ id }: Pick<MachineSummary, "id">) => restarts.turn.includes(id);
  const awaited = {
    dead: dead.filter(hasTurn),
    paused: paused.filter(hasTurn),
    cutOff: cutOff.filter((id) => hasTurn({ id })),
  };
  const remedy = isCatchingUp(restarts) ? mending({ ...scene, ...awaited }) : undefined;
  const away = awayWords(scene);
  const told = {
    sentence: remedy === undefined ? "The machines restart in turns." : "The restart of all machines is held up.",
    reason: fittingReason(away === "" ? "" : `${away}.`, turnWords(restarts)),
    ...callingOff(restarts, "Call off"),
  };
  if (remedy !== undefined) return { ...told, question: "How can it go on?", step: remedy };
  if ((facts.playbackRate ?? 1) < 1) return { ...told, question: "Do all shards go on?", step: AT_REAL_SPEED };
  return { ...told, question: "How does it look in there?", step: looking(machines.find(hasTurn)?.shards[0] ?? 0) };
}

/** A story about shards that cannot save, with a line on the restart of all machines if there is one. */
function withRestarts(story: Story, restarts: Restarts | undefined): Story {
  if (restarts === undefined) return story;
  const note = fittingReason(story.note ?? "", turnWords(restarts));
  return { ...story, note, ...callingOff(restarts, "Call off the restart") };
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
    reason:
      others === 0
        ? "No shard kept everything."
        : `${withCapital(numberWord(others))} ${others === 1 ? "shard" : "shards"} lost nothing.`,
    question: "How does it look in there?",
    step: looking(first),
  };
}

function calm(scene: StoreScene): Story {
  const { store, cluster } = scene;
  const [shards, machines] = [store.shards.length, store.machines.length];
  const copies = cluster.replicaCount === 1 ? "one copy" : `${numberWord(cluster.replicaCount)} copies`;
  const asking = `A search asks ${nprobeWords(store.config.nprobe)}.`;
  return {
    sentence: `${withCapital(numberWord(shards))} ${shards === 1 ? "shard" : "shards"} on ${numberWord(machines)} ${machines === 1 ? "machine" : "machines"} make one store.`,
    reason: `Each shard has ${copies}${KINDS[kindOfCluster(cluster)].savers}. ${asking}`,
    ...whatNext(scene),
  };
}

const AT_REAL_SPEED: Step = { label: "Watch it at real speed", action: { kind: "play", rate: 1 } };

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
  const supposed = supposing(scene) ?? planning(scene);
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
  return {
    sentence: KINDS[kindOfCluster(config.cluster)].shard(name, leader),
    reason: places.length > 6 ? `It has ${places.length} copies.` : `Its copies are ${list(places)}.`,
    question: "What do the other shards do?",
    step: { label: "Back to all shards", key: "Escape", action: { kind: "showShard", shard: undefined } },
  };
}

/** The story for the part of the store that the page shows: all shards, or a single one. */
export function storyInStore(state: ViewState): Story | undefined {
  if (isComputed(state)) return COMPUTING;
  return showsShards(state) ? storeStory(state) : shardStory(state);
}
