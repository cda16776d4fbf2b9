/** Stories for a cluster in which all servers work and reach each other. They suggest something to try next. */

import { nameOf } from "../../base/ids.ts";
import { withCapital } from "../../base/wording.ts";
import { requiredCopies } from "../../model/protocol/inForce.ts";
import { nearestCopies, roundTrip } from "../../model/protocol/roundTrips.ts";
import { distanceWords } from "../store/format.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { isCut, wasDone } from "./past.ts";
import type { StoryScene } from "./scene.ts";
import type { Next, Story } from "./shape.ts";
import {
  cuttingOff,
  cuttingOffRegion,
  doingWithoutLeader,
  giving,
  givingAtRealSpeed,
  killing,
  waitingForCopies,
} from "./steps.ts";
import {
  acknowledgesAtOnce,
  changes,
  copies,
  fittingSentence,
  isOrAre,
  servers,
  shopsBeside,
  shopsOf,
} from "./wording.ts";

/** A question with a button that cuts off the leader, and a note about the shops that are cut off with it. */
function cutNext({ facts }: StoryScene, { replicaId }: ReplicaSummary, question: string): Next {
  const shops = shopsOf(replicaId, facts.clients);
  return {
    about: replicaId,
    question,
    step: cuttingOff(replicaId, facts.clients),
    ...(shops.length === 0 ? {} : { note: `${shopsBeside(shops, facts.clients)} ${isOrAre(shops)} cut off with it.` }),
  };
}

/** The story while random faults or the commands of a scenario go on by themselves; undefined without either. */
export function storyGoingOn({ facts }: StoryScene, sentence: string): Story | undefined {
  if (facts.gameDay !== undefined) {
    return {
      sentence: "Something breaks again and again, by itself.",
      reason: "Each fault is mended after a while.",
      question: "Does everything recover when that ends?",
      step: giving("End the faults", { kind: "setGameDay", plan: undefined }),
    };
  }
  if (facts.travelled.scriptEnd === undefined) return undefined;
  return {
    sentence,
    reason: "A story runs here: more happens by itself.",
    question: "What if nothing more happened?",
    step: { label: "End the story here", action: { kind: "endScript" } },
  };
}

/** The story while shops use two embedding models, whose embeddings cannot be compared. */
export function twoModels({ facts }: StoryScene): Story | undefined {
  const { embedding, clients } = facts;
  if (embedding === undefined) return undefined;
  if (embedding.left > 0) {
    return {
      sentence: "Every product gets a new embedding, one by one.",
      reason: "Old and new ones cannot be compared: a search may miss products.",
      note: "Wait until every product has one.",
    };
  }
  const first = clients.map(({ clientId }) => clientId).filter((id) => !embedding.second.includes(id));
  if (first.length === 0) return undefined;
  return {
    sentence: "The shops use two different embedding models.",
    reason: "Their embeddings cannot be compared: a search may miss products.",
    question: "What if all used the new one?",
    step: givingAtRealSpeed("Give all shops the new one", { kind: "reembed", clients: first, perSecond: 20 }),
  };
}

/** The story of several regions: it names the region for which a write waits, and offers to cut that region off. */
function inRegions({ run, config, facts, past }: StoryScene, { replicaId }: ReplicaSummary): Story | undefined {
  const regionOf = (id: number | undefined) =>
    config.regions.find(({ replicas }) => replicas.some((one) => one === id));
  const last = nearestCopies(run, replicaId, facts.group?.members.voters)[requiredCopies(config) - 1];
  const [home, awaitedRegion] = [regionOf(replicaId), regionOf(last)];
  if (requiredCopies(config) < 2 || home === undefined || awaitedRegion === undefined || last === undefined)
    return undefined;
  if (wasDone(past, isCut)) return undefined;
  const who = nameOf(replicaId);
  const isNear = awaitedRegion === home;
  const wait = distanceWords(roundTrip(run.network, replicaId, last));
  return {
    sentence: isNear
      ? fittingSentence(`${who} leads from ${home.name}. The copies are near.`, `${who} leads. The copies are near.`)
      : fittingSentence(
          `Every change waits ${wait} for ${awaitedRegion.name}.`,
          `Every change waits ${wait} for a far region.`,
        ),
    reason: isNear
      ? withCapital(`${copies(requiredCopies(config))} are enough, and they are in one region.`)
      : `${who} leads from another region, and needs a copy there.`,
    question: isNear ? "What if that region goes dark?" : "What if that far region goes dark?",
    step: cuttingOffRegion(awaitedRegion.replicas, facts.clients),
  };
}

function onlyOne({ replicaId }: ReplicaSummary): Story {
  return {
    sentence: "One server keeps everything.",
    reason: "What it saves is on one disk only.",
    question: "What can the shops do if it dies?",
    step: killing(replicaId),
  };
}

/** The story when one copy is enough for a write. That is quick, but can lose writes. */
function atOnce(scene: StoryScene, leader: ReplicaSummary): Story {
  const { losses, config } = scene;
  const who = nameOf(leader.replicaId);
  const sentence = `${who} says “saved” before others have a copy.`;
  if (losses.total > 0) {
    return {
      sentence,
      reason: `${changes(losses.total, "saved")} ${losses.total === 1 ? "is" : "are"} lost already.`,
      question: "What if it waited for copies?",
      step: waitingForCopies(config),
    };
  }
  return {
    sentence,
    reason: "The copies follow a moment later.",
    ...cutNext(scene, leader, `What if ${who} is cut off just then?`),
  };
}

function waitingForAll({ situation, config, past }: StoryScene, leader: ReplicaSummary): Story {
  const other = situation.alive.find((replica) => replica !== leader);
  const hasKilled = wasDone(past, ({ kind }) => kind === "crash");
  return {
    sentence: `Every change waits for all ${servers(situation.total)}.`,
    reason: "The slowest one decides how long a shop waits.",
    ...(hasKilled || other === undefined
      ? { question: "What if fewer copies were enough?", step: waitingForCopies(config) }
      : { question: "What if one of them dies?", step: killing(other.replicaId) }),
  };
}

/** The next experiment that nobody has tried yet, in the order in which a cluster with a leader is best explored. */
function nextToTry(scene: StoryScene, leader: ReplicaSummary): Next & Pick<Story, "reason"> {
  const { past, config } = scene;
  const who = nameOf(leader.replicaId);
  const reason = `${who} tells a shop “saved” once ${servers(requiredCopies(config))} have a copy.`;
  if (!wasDone(past, ({ kind }) => kind === "crash")) {
    return {
      reason: past.done.length === 0 ? "They run in this page. You can break them." : reason,
      question: "What is lost if one dies?",
      step: { ...killing(leader.replicaId, "Kill the leader"), key: "k" },
    };
  }
  if (!wasDone(past, (command) => command.kind === "setMode" && command.mode === "asynchronous")) {
    const step = giving("Say “saved” at once", { kind: "setMode", mode: "asynchronous" });
    return { about: leader.replicaId, reason, question: `What if ${who} did not wait for that?`, step };
  }
  if (!wasDone(past, isCut)) return { reason, ...cutNext(scene, leader, `What if ${who} is cut off?`) };
  return {
    reason: `Only ${who} takes changes. The others keep copies.`,
    question: "What if every server took changes?",
    step: doingWithoutLeader(),
  };
}

/** A sentence about the last command, if it repaired or changed something; otherwise undefined. */
function mended({ past, losses, config, facts }: StoryScene, { replicaId, term }: ReplicaSummary): string | undefined {
  const last = past.done.at(-1)?.command;
  if (last?.kind === "setMode" || last?.kind === "setQuorum") {
    return `${nameOf(replicaId)} waits for ${copies(requiredCopies(config))} now.`;
  }
  if (last?.kind === "restart") {
    const hasLed = facts.lanes.leaderships.some((one) => one.replicaId === replicaId && one.term < term);
    const leads = hasLed ? "leads again" : "leads now";
    return `${nameOf(last.replicaId)} is back, and ${last.replicaId === replicaId ? leads : "gets what it missed"}.`;
  }
  return last?.kind === "heal" && losses.total === 0 ? "The network is whole, and nothing is lost." : undefined;
}

/** The story when there is a leader and all servers take part. */
export function wholeClusterStory(scene: StoryScene, leader: ReplicaSummary): Story {
  const { situation, config, losses } = scene;
  const { total } = situation;
  if (total === 1) return onlyOne(leader);
  const keeping = withCapital(`${servers(total)} keep the same data.`);
  const special =
    storyGoingOn(scene, keeping) ?? twoModels(scene) ?? (losses.total === 0 ? inRegions(scene, leader) : undefined);
  if (special !== undefined) return special;
  if (acknowledgesAtOnce(config)) return atOnce(scene, leader);
  if (requiredCopies(config) === total && total > 2) return waitingForAll(scene, leader);
  return { sentence: mended(scene, leader) ?? keeping, ...nextToTry(scene, leader) };
}
