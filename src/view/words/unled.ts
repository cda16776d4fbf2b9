/** Stories about a cluster without a leader: whether writes get enough copies, and how servers get what they lack. */

import { nameOf } from "../../base/ids.ts";
import { ZERO } from "../../base/units.ts";
import { withCapital } from "../../base/wording.ts";
import { countsOwnRegion, leaderlessOf } from "../../model/protocol/inForce.ts";
import { HINT_AFTER, type LeaderlessConfig } from "../../model/protocol/leaderless.ts";
import { list } from "../store/format.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { lostInAnswer, missedOwnChange } from "./asked.ts";
import { storyGoingOn, twoModels } from "./calm.ts";
import { farStory, isJustMoved } from "./far.ts";
import { oldAnswer, whenBack } from "./leaders.ts";
import { showingLoss } from "./lossStory.ts";
import { allDown } from "./noLeader.ts";
import { freshLoss, isCut, type StoryPast, wasDone } from "./past.ts";
import { outlooksOf, type ShopOutlook } from "./peerSituation.ts";
import { remedyFor } from "./remedy.ts";
import type { StoryScene } from "./scene.ts";
import type { Next, Step, Story } from "./shape.ts";
import { guidedEnd, leftOutMode, rewritingShoe, shoeNext } from "./shoe.ts";
import { isAwake, reachOf, type Situation } from "./situation.ts";
import { slowStory } from "./slow.ts";
import { askingHow, comparingRules, cuttingOff, cuttingOffRegion, giving, killing, openingLessons } from "./steps.ts";
import { conflictReason, conflictSentence, freshConflict, isDecided } from "./twoTexts.ts";
import {
  changes,
  copies,
  fittingSentence,
  namesOf,
  numbered,
  numberWord,
  servers,
  shopsBeside,
  statesOf,
} from "./wording.ts";

const GUESSING: Next = { question: "Can you guess what happens next?", step: openingLessons() };

/** A button that changes some settings of a cluster without a leader. */
function setting(label: string, { config }: StoryScene, change: Partial<LeaderlessConfig>): Step {
  return giving(label, { kind: "setLeaderless", settings: { ...leaderlessOf(config), ...change } });
}

/** Live servers outside the largest group that can communicate. */
function outsidersOf(situation: Situation): readonly ReplicaSummary[] {
  const { alive } = situation;
  const [most = []] = alive.map((replica) => reachOf(situation, replica)).sort((a, b) => b.length - a.length);
  return alive.filter((replica) => !most.includes(replica));
}

function whyNot({ config }: StoryScene, { best }: ShopOutlook): string {
  const { writeQuorum, readQuorum } = config;
  if (best === undefined) return "They reach no server at all.";
  const who = nameOf(best.replicaId);
  if (best.copies < writeQuorum) {
    return `A change needs ${copies(writeQuorum)}, and ${who} gets only ${best.copies === 1 ? "its own" : numberWord(best.copies)}.`;
  }
  return `Before a change ${servers(readQuorum)} must say what they have, and ${who} hears ${numberWord(best.answers)}.`;
}

/** The story when no shop can save, whichever server it asks. */
function nobodySaves(scene: StoryScene, outlooks: readonly ShopOutlook[]): Story | undefined {
  const [first] = outlooks;
  if (first === undefined || outlooks.some(({ canSave }) => canSave)) return undefined;
  return {
    sentence: "Nobody can save: too few servers answer.",
    reason: whyNot(scene, first),
    ...remedyFor(scene.situation, (after) => outlooksOf(after).some(({ canSave }) => canSave)),
  };
}

/** A sentence that says how a server gets the changes that it lacks. */
function repairWords({ config }: StoryScene): string {
  const { antiEntropy, hintedHandoff, readRepair } = leaderlessOf(config);
  if (hintedHandoff) return "The others keep for later what a silent server misses.";
  if (antiEntropy) return "The servers compare now and then what they have.";
  return readRepair === "off"
    ? "Nothing repairs by itself what it misses."
    : "A product is repaired when somebody asks for it.";
}

/** The story when some servers are away or some shops cannot save, while others still can. */
function reduced(scene: StoryScene, outlooks: readonly ShopOutlook[]): Story | undefined {
  const { situation, facts, config } = scene;
  const { dead, alive, total } = situation;
  const cutOff = outsidersOf(situation);
  const paused = alive.filter((replica) => !isAwake(replica) && !cutOff.includes(replica));
  const away = [...dead, ...paused, ...cutOff];
  const [first] = away;
  const isCutOff = first !== undefined && cutOff.includes(first);
  const unable = outlooks.filter(({ canSave }) => !canSave);
  const [failing] = unable;
  if (first === undefined && failing === undefined) return undefined;
  const old = isCutOff ? oldAnswer(scene, first) : undefined;
  if (old !== undefined) return old;
  const words = list(statesOf([dead, "down"], [paused, "paused"], [cutOff, "cut off"]));
  const back = first && whenBack(scene, first, isCutOff);
  if (failing !== undefined) {
    const shops = shopsBeside(unable, facts.clients);
    const home = facts.clients.find(({ clientId }) => clientId === failing.clientId)?.home;
    const isAlone = away.length === 1 && unable.length === 1 && home === first?.replicaId;
    return {
      sentence: fittingSentence(
        isAlone ? `${words}, and its shop cannot save.` : `${words === "" ? "" : `${words}. `}${shops} cannot save.`,
        `${shops} cannot save.`,
        "Some shops cannot save.",
      ),
      reason: whyNot(scene, failing),
      ...(back ?? remedyFor(situation, (after) => outlooksOf(after).every(({ canSave }) => canSave))),
    };
  }
  const many = withCapital(`${numberWord(away.length)} of ${servers(total)} are away`);
  const moved = outlooks.filter(({ asksElsewhere }) => asksElsewhere);
  return {
    sentence: fittingSentence(`${words}. Saving goes on.`, `${many}. Saving goes on.`),
    reason:
      moved.length > 0
        ? `${shopsBeside(moved, facts.clients)} ${moved.length === 1 ? "asks" : "ask"} another server now.`
        : config.writeQuorum < total
          ? repairWords(scene)
          : `A change needs ${copies(config.writeQuorum)}, and gets them.`,
    ...back,
  };
}

/** The story when servers lack changes and will not get them by themselves. */
function behind(scene: StoryScene): Story | undefined {
  const { alive, config } = scene.situation;
  const lacking = alive.filter(({ lag }) => lag >= HINT_AFTER);
  const { antiEntropy } = leaderlessOf(config);
  const isKept = scene.facts.replicas.some(({ keeps }) => keeps.length > 0);
  if (lacking.length === 0 || antiEntropy || isKept) return undefined;
  const lack = lacking.length === 1 ? "lacks" : "lack";
  return {
    sentence: fittingSentence(
      `${namesOf(lacking)} ${lack} changes that others have.`,
      `${withCapital(servers(lacking.length))} ${lack} changes that others have.`,
    ),
    reason: repairWords(scene),
    question: "What if the servers compared notes?",
    step: setting("Let the servers compare", scene, { antiEntropy: true }),
  };
}

/** The story after a loss, until a person gives another command. */
function aftermath(scene: StoryScene): Story | undefined {
  const loss = freshLoss(scene.past);
  const { total } = scene.losses;
  if (loss?.fact.kind !== "writeLost" || total === 0) return undefined;
  const isOne = total === 1;
  const told = { sentence: `${changes(total, "saved")} ${isOne ? "is" : "are"} gone.`, ...showingLoss(scene) };
  if (loss.fact.to === undefined) return { ...told, reason: "No server has a copy any more.", ...askingHow(loss) };
  return {
    ...told,
    reason: clockWords(scene) ?? "Somebody else changed the same product, and only one change stays.",
    question: "Who decides which one stays?",
    step: comparingRules("Show which one stays"),
  };
}

/** Servers with a wrong clock, when clocks decide which version of an item remains. */
function wrongClocks({ situation: { alive, config } }: StoryScene): readonly ReplicaSummary[] {
  const isWide = config.writeQuorum + config.readQuorum > config.replicaCount;
  const { conflictRule, askBeforeWriting } = leaderlessOf(config);
  if (conflictRule !== "lastWrite" || (askBeforeWriting && isWide && !countsOwnRegion(config))) return [];
  return alive.filter(({ conditions }) => conditions.clockOffset !== 0 || conditions.clockDrift !== 0);
}

function clockWords(scene: StoryScene): string | undefined {
  const [first] = wrongClocks(scene);
  return first === undefined ? undefined : `The clock of ${nameOf(first.replicaId)} is wrong: a later change may lose.`;
}

function wrongClock(scene: StoryScene): Story | undefined {
  const [first] = wrongClocks(scene);
  if (first === undefined) return undefined;
  const who = nameOf(first.replicaId);
  return {
    sentence: `The clock of ${who} is wrong.`,
    reason: "Of two changes of one product the later one may lose.",
    question: "What if it were right?",
    step: giving(`Set the clock of ${who}`, { kind: "clock", replicaId: first.replicaId, offset: ZERO, drift: 0 }),
  };
}

/** The story when a search may ask only servers that have not heard of a change. */
function narrow({ config, facts, past }: StoryScene): Story | undefined {
  const { writeQuorum, readQuorum, replicaCount, regions } = config;
  const [region] = regions;
  if (countsOwnRegion(config) && region !== undefined) {
    return {
      sentence: "A change is saved once its own region has it.",
      reason: "A search in another region may miss it.",
      ...(wasDone(past, isCut)
        ? GUESSING
        : { question: "What if a region goes dark?", step: cuttingOffRegion(region.replicas, facts.clients) }),
    };
  }
  if (writeQuorum + readQuorum > replicaCount) return undefined;
  const enough = replicaCount - writeQuorum + 1;
  return {
    sentence: "A search may miss what was just saved.",
    reason: `${withCapital(servers(writeQuorum))} ${writeQuorum === 1 ? "has" : "have"} it at first, and a search may ask ${readQuorum === 1 ? "another" : "others"}.`,
    question: `What if a search asked ${servers(enough)}?`,
    step: giving(`Let ${enough} servers answer`, { kind: "setQuorum", writeQuorum, readQuorum: enough }),
  };
}

/** Tells whether a server was killed since the cluster has no leader, and whether a cut followed. */
function triedHere(past: StoryPast): { readonly hasKilled: boolean; readonly hasCut: boolean } {
  const { done } = past;
  const told = leftOutMode(past);
  const death = done.findLast(({ command }) => command.kind === "crash")?.event.sequence;
  if (death === undefined || death < (told?.sequence ?? 0)) return { hasKilled: false, hasCut: false };
  return { hasKilled: true, hasCut: done.some(({ command, event }) => isCut(command) && event.sequence > death) };
}

function nextToTry(scene: StoryScene): Pick<Story, "question" | "step"> {
  const { past, losses, config, situation, facts } = scene;
  const shoe = shoeNext(scene);
  if (shoe !== undefined) return shoe;
  const [first] = situation.alive;
  const { hasKilled, hasCut } = triedHere(past);
  if (first !== undefined && !hasKilled) {
    return { question: "What is lost if one dies?", step: killing(first.replicaId) };
  }
  if (first !== undefined && !hasCut) {
    return { question: "What if the network splits?", step: cuttingOff(first.replicaId, facts.clients) };
  }
  if (losses.total === 0 || leaderlessOf(config).askBeforeWriting) return GUESSING;
  const step = setting("Ask before each change", scene, { askBeforeWriting: true });
  return { question: "What if servers asked each other first?", step };
}

/** A sentence about the last command, if it brought back a server or the network. */
function mended(scene: StoryScene): Pick<Story, "sentence" | "reason"> | undefined {
  const last = scene.past.done.at(-1)?.command;
  if (scene.losses.total > 0 || !triedHere(scene.past).hasKilled) return undefined;
  if (last?.kind === "restart") {
    return { sentence: `${nameOf(last.replicaId)} is back, and takes changes again.`, reason: repairWords(scene) };
  }
  return last?.kind === "heal"
    ? { sentence: "The network is whole, and nothing is lost.", reason: repairWords(scene) }
    : undefined;
}

function whole(scene: StoryScene): Story {
  const { config, losses } = scene;
  const { replicaCount, writeQuorum } = config;
  const told = storyGoingOn(scene, "Every server takes changes. Nobody leads.") ?? wrongClock(scene) ?? narrow(scene);
  if (told !== undefined) return told;
  const isOne = replicaCount === 1;
  const share =
    writeQuorum === replicaCount ? "all of them have it" : `${numbered(writeQuorum, "of them has", "of them have")} it`;
  const lost = `${changes(losses.total, "saved")} ${losses.total === 1 ? "is" : "are"} lost already.`;
  return {
    sentence: isOne ? "One server keeps everything." : "Every server takes changes. Nobody leads.",
    reason: losses.total > 0 ? lost : isOne ? "What it saves is on one disk only." : `A change is saved once ${share}.`,
    ...mended(scene),
    ...nextToTry(scene),
  };
}

/** The story of a product for which both sides of the last cut wrote a text. */
function twoTexts(scene: StoryScene): Story | undefined {
  const { facts, config } = scene;
  const conflict = freshConflict(facts);
  if (conflict === undefined) return guidedEnd(scene);
  // The guided story repeats its cut without a leader. The shoe shows better what that does than any product.
  if (shoeNext(scene) !== undefined && conflict.since === leftOutMode(scene.past)?.at) return undefined;
  const told = { sentence: conflictSentence(conflict), reason: conflictReason(conflict, config) };
  return facts.seenConflict === conflict.at || isDecided(conflict, facts)
    ? (guidedEnd(scene) ?? { ...told, more: comparingRules("Compare the rules"), ...nextToTry(scene) })
    : { ...told, question: "Who still finds it?", step: comparingRules() };
}

/** Chooses the story for a cluster without a leader, the most urgent one first. */
export function unledStory(scene: StoryScene): Story {
  const { situation } = scene;
  if (situation.alive.length === 0) return allDown(scene);
  const outlooks = outlooksOf(situation);
  const far = farStory(scene);
  return (
    nobodySaves(scene, outlooks) ??
    (isJustMoved(scene) ? far : undefined) ??
    rewritingShoe(scene) ??
    lostInAnswer(scene, clockWords(scene)) ??
    aftermath(scene) ??
    reduced(scene, outlooks) ??
    twoTexts(scene) ??
    missedOwnChange(scene) ??
    slowStory(scene) ??
    far ??
    twoModels(scene) ??
    behind(scene) ??
    whole(scene)
  );
}
