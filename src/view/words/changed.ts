/** Stories after a change of members: it is done, it was refused, or a removed server has not heard of it. */
import { nameOf } from "../../base/ids.ts";
import { type Micros, micros } from "../../base/units.ts";
import { withCapital } from "../../base/wording.ts";
import { kindOfCluster, type Rules } from "../../model/protocol/config.ts";
import type { ClusterEvent } from "../../model/protocol/events.ts";
import type { MemberOrder } from "../../model/protocol/members.ts";
import { distanceWords, names } from "../store/format.ts";
import { freshLoss } from "./past.ts";
import type { StoryScene } from "./scene.ts";
import type { Next, Story } from "./shape.ts";
import { canVote, isAwake } from "./situation.ts";
import { changingMembers, giving, killing, starting } from "./steps.ts";
import { answerShare, fittingSentence, isOrAre, mayDie, mustAnswer, numberWord, servers } from "./wording.ts";

const ruleOn = (rule: keyof Rules) => ({ kind: "setRule", rule, on: true }) as const;

/** The story of a removed server that runs, and will never hear of its removal. */
function unaware({ facts, config, past }: StoryScene): Story | undefined {
  const last = past.done.at(-1)?.command;
  const stray = facts.replicas.find((one) => {
    const asks = one.role === "candidate" || one.role === "preCandidate";
    return (
      one.membership === "removed" &&
      isAwake(one) &&
      (asks || (last?.kind === "restart" && last.replicaId === one.replicaId))
    );
  });
  if (stray === undefined || kindOfCluster(config) !== "led") return undefined;
  const { replicaId: about } = stray;
  const sentence = `${nameOf(about)} is removed, and does not know it.`;
  return config.rules.preVote || config.rules.checkQuorum
    ? {
        sentence,
        reason: "It asks for votes for ever. Servers that hear a leader give none.",
        question: "What ends that?",
        step: killing(about),
      }
    : {
        sentence,
        reason: "It asks for votes again and again, and the leader has to go each time.",
        question: "What if the others took no notice?",
        step: giving("Let the others ignore it", ruleOn("checkQuorum"), ruleOn("preVote")),
      };
}

function refused({ past, situation: { dead } }: StoryScene, { joining, leaving }: MemberOrder): Story | undefined {
  const fact = past.events.findLast((event) => event.fact.kind === "changeRefused")?.fact;
  if (fact?.kind !== "changeRefused") return undefined;
  const { needed, voters, answering } = fact;
  const reason = `${withCapital(numberWord(needed))} of ${numberWord(voters)} would have had to answer, and only ${numberWord(answering)} did.`;
  if (joining.length === 1 && leaving.length === 0) {
    return {
      sentence: `${names(joining)} cannot vote yet.`,
      reason,
      question: "What if a newcomer got its copy first?",
      step: changingMembers("Let it learn first", ruleOn("learnersFirst"), { kind: "addReplica" }),
    };
  }
  const [down] = dead;
  return {
    sentence: "The leader has refused the change of members.",
    reason,
    ...(down === undefined
      ? { note: "The members stay as they were." }
      : { question: "What if more of them answered?", step: starting(down.replicaId) }),
  };
}

function nextToBreak({ facts, situation }: StoryScene, { leaving }: Pick<MemberOrder, "leaving">): Next {
  const spent = facts.replicas.find(({ replicaId, alive }) => leaving.includes(replicaId) && !alive);
  if (spent !== undefined && situation.leaders.length > 0) {
    const { replicaId: about } = spent;
    return { about, question: `What if somebody plugs ${nameOf(about)} in again?`, step: starting(about) };
  }
  const victim = situation.leaders[0] ?? situation.alive[0];
  return victim === undefined ? {} : { question: "What if one dies now?", step: killing(victim.replicaId) };
}

function carriedOut(scene: StoryScene, order: MemberOrder): Story {
  const { situation, config, past } = scene;
  const { total } = situation;
  const { joining, leaving } = order;
  const spareOf = (voters: number) => voters - mustAnswer(config, voters);
  const share = answerShare(total, mustAnswer(config, total));
  const next = nextToBreak(scene, order);
  const given = past.done.findLast(({ command }) => command.kind !== "transfer")?.command;
  if (given?.kind === "replaceReplica" && leaving.includes(given.replicaId)) {
    const reason = `A new server has taken the place of ${nameOf(given.replicaId)}, with a copy of everything.`;
    return { sentence: `${withCapital(numberWord(total))} again: ${mayDie(spareOf(total))}.`, reason, ...next };
  }
  const verb = kindOfCluster(config) === "led" ? "vote" : "count";
  const who =
    joining.length > 0
      ? `${names(joining)} ${verb}${joining.length === 1 ? "s" : ""}`
      : `${names(leaving)} ${isOrAre(leaving)} removed`;
  const isNoGain = joining.length === 1 && leaving.length === 0 && total > 1 && spareOf(total) === spareOf(total - 1);
  const gain = isNoGain ? ` That is the same as with ${servers(total - 1)}.` : "";
  return {
    sentence: fittingSentence(`${who}. ${share}`, share),
    reason: `${withCapital(mayDie(spareOf(total)))}.${gain}`,
    ...next,
  };
}

/** The time without a leader between two instants. */
function unledTime({ facts }: StoryScene, start: Micros, end: Micros): Micros {
  let [sum, ledUntil] = [0, start];
  for (const [at, { from, to = end }] of facts.lanes.leaderships.entries()) {
    if (at > 0) sum += Math.max(0, Math.min(from, end) - ledUntil);
    if (to > ledUntil) ledUntil = to;
  }
  return micros(sum);
}

/** The story after a restart of all, which ended with the event `end`. It says whether a shop could notice. */
function restarted(scene: StoryScene, end: ClusterEvent): Story {
  const { past, situation, config, losses } = scene;
  const start = past.events.findLast(
    ({ fact, sequence }) =>
      sequence < end.sequence &&
      (fact.kind === "orderEnded" || (fact.kind === "commandDone" && fact.command.kind === "restartAll")),
  );
  const pause = unledTime(scene, start?.at ?? end.at, end.at);
  const election =
    pause > 0
      ? `A shop could notice a pause: nobody led for ${distanceWords(pause)}.`
      : "No shop had to wait for an election.";
  const needsAll = mustAnswer(config, situation.total) === situation.total;
  return {
    sentence: `The restarts are over.${losses.total === 0 ? " Nothing is lost." : ""}`,
    reason: needsAll ? "A shop can notice each restart: every server is needed." : election,
    ...nextToBreak(scene, { leaving: [] }),
  };
}

/** The story after the last order, until something else is done; undefined when a loss or a fault is more urgent. */
export function changedStory(scene: StoryScene): Story | undefined {
  const { facts, past, situation, losses, config } = scene;
  if (facts.group?.orders.length !== 0 || losses.doomed > 0 || freshLoss(past) !== undefined) return undefined;
  const isWell =
    facts.cuts.length === 0 && situation.facts.replicas.every((one) => canVote(one) && !one.conditions.refusesWrites);
  const stray = isWell ? unaware(scene) : undefined;
  if (stray !== undefined) return stray;
  const end = past.events.findLast(({ fact }) => fact.kind === "orderEnded");
  if (end?.fact.kind !== "orderEnded" || end.sequence < (past.done.at(-1)?.event.sequence ?? 0)) return undefined;
  const { order, how } = end.fact;
  const isLed = kindOfCluster(config) !== "led" || situation.leaders.length === 1;
  if (!isLed) return undefined;
  if (how === "refused" && order.kind === "members") return refused(scene, order);
  if (how !== "done" || !isWell || facts.travelled.scriptEnd !== undefined) return undefined;
  return order.kind === "members" ? carriedOut(scene, order) : restarted(scene, end);
}
