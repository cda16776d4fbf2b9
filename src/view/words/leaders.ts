/** Stories about leaders that are cut off or paused, and about several leaders at the same time. */
import { nameOf } from "../../base/ids.ts";
import { compareVersions } from "../../model/protocol/item.ts";
import type { JudgedNeighbour, ReplicaAnswer, SearchComparison } from "../../model/protocol/searchComparison.ts";
import { isConnected } from "../store/clusterShape.ts";
import type { ClientSummary, ReplicaSummary } from "../store/runFacts.ts";
import { wholeClusterStory } from "./calm.ts";
import { lossStory } from "./lossStory.ts";
import { canWin, whoAsks } from "./noLeader.ts";
import { isCut } from "./past.ts";
import { remedyFor } from "./remedy.ts";
import { awaited, awaitedChange, OTHERS_SAVE, type StoryScene } from "./scene.ts";
import type { Next, Story } from "./shape.ts";
import { canSave, copiesOf, cutOffFrom, hasShop, isAwake, neededBy, reachOf, type Situation } from "./situation.ts";
import { healing, resuming, searchingFor, showingPromises, starting } from "./steps.ts";
import { copies, fittingSentence, hasOrHave, namesOf, numberWord, shopsBeside } from "./wording.ts";

function isWrong({ truth, standing }: SearchComparison, answer: ReplicaAnswer): boolean {
  const { alive, neighbours, unconfirmed = [], replaced = [] } = answer;
  if (!alive) return false;
  const isOld = neighbours.some(({ id, version }) => {
    const known = standing.find((one) => one.id === id);
    if (known === undefined) return false;
    const order = replaced.includes(id) ? -1 : compareVersions(version, known.version);
    return order < 0 || (order === 0 && known.deleted);
  });
  const isAbsent = ({ id }: JudgedNeighbour) => neighbours.every((neighbour) => neighbour.id !== id);
  return isOld || truth.some((item) => isAbsent(item) && !unconfirmed.includes(item.id));
}

/** The reason why `leader` cannot save: "A change needs two copies, and r3 has only its own." */
export function shortage(situation: Situation, leader: ReplicaSummary): string {
  const who = nameOf(leader.replicaId);
  const had = copiesOf(situation, leader);
  const gets = had === 1 ? `${who} has only its own` : `${who} gets only ${numberWord(had)}`;
  return `A change needs ${copies(neededBy(situation, leader))}, and ${gets}.`;
}

/** The first write since the last cut that was saved out of reach of `replica`; undefined without such a write. */
export function unheardBy(
  { past, situation }: StoryScene,
  replica: ReplicaSummary,
): { readonly id: string; readonly sequence: number } | undefined {
  const cut = past.done.findLast(({ command }) => isCut(command));
  const side = reachOf(situation, replica).map(({ replicaId }) => replicaId);
  const [leader] = situation.leaders;
  if (cut === undefined) return undefined;
  for (const { at, fact, sequence } of past.events) {
    if (fact.kind !== "writeAcknowledged" || fact.operation.kind !== "put") continue;
    const { stamp, term } = fact.version;
    const by = stamp?.coordinator ?? (term === leader?.term ? leader.replicaId : undefined);
    const isSince = at - fact.latency > cut.event.at;
    if (isSince && by !== undefined && !side.includes(by)) return { id: fact.operation.id, sequence };
  }
  return undefined;
}

/** The next step for a server that is cut off: a search there if something was saved without it, else healing. */
function beyondTheCut(scene: StoryScene, replica: ReplicaSummary): Next {
  const { replicaId } = replica;
  const who = nameOf(replicaId);
  const unheard = unheardBy(scene, replica);
  const question = `What does a search on ${who} find now?`;
  if (unheard === undefined && scene.run.workload.writesPerSecond > 0) {
    return awaitedChange(scene, question, OTHERS_SAVE);
  }
  const isAsked = unheard === undefined || scene.facts.question.itemId === unheard.id;
  return isAsked
    ? { question: `What happens when ${who} comes back?`, step: healing() }
    : { question, step: searchingFor(`Search on ${who}`, replicaId, unheard.sequence) };
}

/** The question and the button for a server that is down, cut off or paused. */
export function whenBack(scene: StoryScene, replica: ReplicaSummary, isCutOff: boolean): Next {
  const { replicaId: about, alive } = replica;
  const who = nameOf(about);
  if (!alive) return { about, question: `What does ${who} know when it comes back?`, step: starting(about) };
  return isCutOff
    ? { about, ...beyondTheCut(scene, replica) }
    : { about, question: `What does ${who} know when it goes on?`, step: resuming(about) };
}

/** The story when a server that is cut off has answered a person's search with old data. */
export function oldAnswer({ facts }: StoryScene, { replicaId }: ReplicaSummary): Story | undefined {
  const { comparison, question } = facts;
  if (question.vector === undefined || comparison === undefined) return undefined;
  const answer = comparison.answers.find((one) => one.replicaId === replicaId);
  if (answer === undefined || !isWrong(comparison, answer)) return undefined;
  const who = nameOf(replicaId);
  return {
    about: replicaId,
    sentence: `${who} answers with old data, and cannot know it.`,
    reason: "An old answer looks exactly like a fresh one.",
    question: `What brings ${who} up to date?`,
    step: healing(),
  };
}

/** The shops that are cut off together with `leader`: they reach no server on the other side. */
function captives({ facts, situation }: StoryScene, leader: ReplicaSummary): readonly ClientSummary[] {
  const beyond = cutOffFrom(situation, leader);
  return facts.clients.filter(
    ({ clientId }) =>
      isConnected(facts.cuts, clientId, leader.replicaId) &&
      beyond.every(({ replicaId }) => !isConnected(facts.cuts, clientId, replicaId)),
  );
}

/** True when no shop waits but `shops`, and the names of their servers tell them from all others. */
function areAllThatWait({ facts, situation }: StoryScene, shops: readonly ClientSummary[]): boolean {
  const saving = situation.leaders.filter((leader) => canSave(situation, leader));
  return facts.clients.every((one) => {
    if (shops.includes(one)) return true;
    const saves = saving.some(({ replicaId }) => isConnected(facts.cuts, one.clientId, replicaId));
    return saves && one.strandedAt === undefined && shops.every(({ home }) => home !== one.home);
  });
}

function cutOffWords(scene: StoryScene, leader: ReplicaSummary): string {
  const who = nameOf(leader.replicaId);
  if (canSave(scene.situation, leader)) {
    return `${who} is cut off, ${hasShop(scene.situation, leader) ? "and still says “saved”" : "from the shops too"}.`;
  }
  const shops = captives(scene, leader);
  if (shops.length === 0 || scene.losses.total > 0) return `${who} is cut off, and cannot say “saved”.`;
  const cannot = `Nothing is lost. ${who} cannot say “saved”.`;
  const named = `Nothing is lost. ${shopsBeside(shops, scene.facts.clients)} ${hasOrHave(shops)} to wait.`;
  return areAllThatWait(scene, shops) ? fittingSentence(named, cannot) : cannot;
}

/** The story when the only leader reaches less than a majority of the servers. */
export function leaderCutOff(scene: StoryScene, leader: ReplicaSummary): Story {
  const { situation, facts } = scene;
  const who = nameOf(leader.replicaId);
  const beyond = cutOffFrom(situation, leader);
  const sentence = cutOffWords(scene, leader);
  const hears = beyond.some(
    ({ replicaId }) => !facts.cuts.some(({ from, to }) => from === leader.replicaId && to === replicaId),
  );
  const back = { question: `What happens when ${who} comes back?`, step: healing() };
  if (hears) {
    return { sentence, reason: `The cut works one way only: others hear ${who}, and it does not hear them.`, ...back };
  }
  if (!beyond.some((replica) => canWin(situation, replica))) {
    const reason = "The others are too few to choose a new leader.";
    // With servers that are down, the leader may be cut off from a single one: then it is not the one that comes back.
    const isShort = situation.dead.length > 0 && !canSave(situation, leader);
    const remedy = isShort ? remedyFor(situation, (after) => canSave(after, leader)) : undefined;
    return { sentence, reason, ...(remedy ?? back) };
  }
  return {
    sentence,
    reason: `The others hear nothing from ${who}, and choose a new leader.`,
    ...awaited(scene, "Who leads the others now?", "Watch them vote."),
  };
}

/** The story when the only leader is paused. */
export function leaderPaused(scene: StoryScene, leader: ReplicaSummary): Story {
  const who = nameOf(leader.replicaId);
  const others = scene.situation.alive.some((replica) => replica !== leader && canWin(scene.situation, replica));
  const sentence = `The leader ${who} is paused: nobody can save.`;
  return others
    ? {
        sentence,
        reason: "The others hear nothing from it, and soon choose a new leader.",
        ...awaited(scene, "Who takes over?", "Watch them vote."),
      }
    : {
        sentence,
        reason: "The others are too few to choose a new leader.",
        question: "How can the shops save again?",
        step: resuming(leader.replicaId),
      };
}

/** The story when another server that can win an election asks for votes, although `leader` still works. */
export function leaderChallenged(scene: StoryScene, leader: ReplicaSummary): Story {
  return {
    sentence: `The servers vote anew, though ${nameOf(leader.replicaId)} leads.`,
    reason: whoAsks(scene),
    ...awaited(scene, "Who leads next?", "Watch them vote."),
  };
}

function bothChosen(rivals: readonly ReplicaSummary[]): Story {
  return {
    sentence: `${namesOf(rivals)} lead at once. That must never happen.`,
    reason: "A safety rule is off, a disk forgot a vote, or a leader was made by hand.",
    question: "What does that break?",
    step: showingPromises(),
  };
}

/** The story of two leaders that reach each other. `stale` has the older term, and has not yet heard of `leader`. */
function bothHeard(scene: StoryScene, leader: ReplicaSummary, stale: ReplicaSummary): Story {
  const [now, before] = [nameOf(leader.replicaId), nameOf(stale.replicaId)];
  if (!isAwake(leader)) {
    return {
      about: leader.replicaId,
      sentence: `${now} leads, and is paused. ${before} still leads too.`,
      reason: `${before} has not heard that ${now} was chosen.`,
      question: `What happens when ${now} goes on?`,
      step: resuming(leader.replicaId),
    };
  }
  if (!scene.config.rules.rejectStaleTerms) {
    return {
      sentence: `${now} and ${before} both lead.`,
      reason: "The rule is off that makes servers refuse an old leader.",
      question: "What does that break?",
      step: showingPromises(),
    };
  }
  const lost = lossStory(scene, leader);
  if (lost !== undefined) return lost;
  // After the end of a cut, two leaders hear of each other within moments, so no story is needed.
  if (scene.past.done.at(-1)?.command.kind === "heal" && scene.situation.dead.length === 0)
    return wholeClusterStory(scene, leader);
  return {
    sentence: `${now} leads. ${before} does not know it yet.`,
    reason: `${before} led before, and hears of ${now} in a moment.`,
    ...awaited(scene, `What does ${before} do then?`, `Watch ${before}.`),
  };
}

/** The story when several servers lead. `leader` has the highest term, and `older` are the other leaders. */
export function severalLeaders(
  scene: StoryScene,
  leader: ReplicaSummary,
  older: readonly [ReplicaSummary, ...ReplicaSummary[]],
): Story {
  const rivals = older.filter(({ term }) => term === leader.term);
  if (rivals.length > 0) return bothChosen([leader, ...rivals]);
  const stale = older.find((replica) => canSave(scene.situation, replica)) ?? older[0];
  return { about: stale.replicaId, ...besideStale(scene, leader, stale) };
}

/** The story of `leader` while `stale`, which led before it, still leads too. */
function besideStale(scene: StoryScene, leader: ReplicaSummary, stale: ReplicaSummary): Story {
  const { situation, run } = scene;
  const [now, before] = [nameOf(leader.replicaId), nameOf(stale.replicaId)];
  if (!isAwake(stale)) {
    return {
      sentence: `${before} is paused, and ${now} took over.`,
      reason: `${before} led before, and does not know that it is over.`,
      question: `What does ${before} do when it goes on?`,
      step: resuming(stale.replicaId),
    };
  }
  if (reachOf(situation, leader).includes(stale)) return bothHeard(scene, leader, stale);
  const sentence = cutOffWords(scene, stale);
  const unaware = `${now} leads now, and ${before} does not know it.`;
  if (canSave(situation, stale)) {
    const isAboutTo = stale.doomedCount === 0 && run.workload.writesPerSecond > 0 && captives(scene, stale).length > 0;
    const back = `What happens when ${before} comes back?`;
    return isAboutTo
      ? { sentence, reason: unaware, ...awaitedChange(scene, back, `Wait until ${before} has saved the next change.`) }
      : { sentence, reason: unaware, question: back, step: healing() };
  }
  if (!canSave(situation, leader)) {
    return {
      sentence: `${now} and ${before} both lead. Neither can say “saved”.`,
      reason: shortage(situation, isAwake(leader) ? leader : stale),
      question: "How can the shops save again?",
      step: healing(),
    };
  }
  return oldAnswer(scene, stale) ?? { sentence, reason: shortage(situation, stale), ...beyondTheCut(scene, stale) };
}
