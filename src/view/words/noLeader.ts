/** Stories while no server leads, because too many servers are away or because an election is not over. */

import { nameOf } from "../../base/ids.ts";
import { withCapital } from "../../base/wording.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { lateVotes } from "./far.ts";
import { remedyFor } from "./remedy.ts";
import { awaited, type StoryScene } from "./scene.ts";
import type { Next, Story } from "./shape.ts";
import { canVote, reachOf, type Situation } from "./situation.ts";
import { giving, starting } from "./steps.ts";
import { fittingSentence, isOrAre, namesOf, numberWord, servers } from "./wording.ts";

/** True when `replica` can get the votes of a majority. */
export function canWin(situation: Situation, replica: ReplicaSummary): boolean {
  return canVote(replica) && reachOf(situation, replica).filter(canVote).length >= situation.majority;
}

function canElect(situation: Situation): boolean {
  return situation.alive.some((replica) => canWin(situation, replica));
}

/** The story when every server is down, in a cluster of any kind. */
export function allDown({ situation: { dead, total } }: StoryScene): Story {
  const [first] = dead;
  return {
    sentence:
      total === 1
        ? "The only server is down: nobody can save."
        : `All ${numberWord(total)} servers are down: nobody can save.`,
    reason: "Memory is gone when a server dies. Its disk stays.",
    question: total === 1 ? "What does it still know?" : "What do they still know?",
    ...(first === undefined ? {} : { step: starting(first.replicaId) }),
  };
}

/** The beginning of a sentence, such as "A leader needs two votes of three". */
function votesNeeded({ majority, total }: Situation): string {
  return `A leader needs ${numberWord(majority)} votes of ${numberWord(total)}`;
}

function stuck(scene: StoryScene): Pick<Story, "sentence" | "reason"> {
  const { situation } = scene;
  const { alive, dead, total, majority } = situation;
  if (total === 1) {
    return {
      sentence: "The only server cannot lead: nobody can save.",
      reason: "It is paused, or damaged with no copy to repair it.",
    };
  }
  const needs = votesNeeded(situation);
  if (alive.length < majority) {
    return {
      sentence: `${numberWord(dead.length)} of ${numberWord(total)} servers ${isOrAre(dead)} down: nobody can save.`,
      reason: `${needs}, and ${servers(alive.length)} ${isOrAre(alive)} left.`,
    };
  }
  const voters = alive.filter(canVote);
  if (voters.length < majority) {
    const silent = situation.facts.replicas.filter((replica) => !voters.includes(replica));
    return {
      sentence: fittingSentence(
        `${namesOf(silent)} cannot vote: nobody can save.`,
        `${numberWord(silent.length)} servers cannot vote: nobody can save.`,
      ),
      reason: `${needs}. One that is down, paused or damaged gives none.`,
    };
  }
  return { sentence: "No side of the cut has enough votes: nobody can save.", reason: `${needs}, all on one side.` };
}

/** A sentence about the servers that ask for votes. */
export function whoAsks({ situation }: StoryScene): string {
  const candidates = situation.candidates.filter((candidate) => canWin(situation, candidate));
  const [front] = candidates;
  if (front === undefined) return "Nobody can save until one leads.";
  const rivals = candidates.filter(({ term }) => term === front.term);
  if (rivals.length > 1) return `${namesOf(rivals)} ask for votes at once. Perhaps nobody gets enough.`;
  if (front.role === "preCandidate") return `${namesOf([front])} asks the others whether it could win.`;
  return `${namesOf([front])} asks for votes, and needs ${numberWord(situation.majority)} of ${numberWord(situation.total)}.`;
}

function electing(scene: StoryScene): Story {
  const { dead } = scene.situation;
  const isFirst = !scene.past.events.some(({ fact }) => fact.kind === "becameLeader") && dead.length === 0;
  if (scene.situation.total === 1) {
    return {
      sentence: "The only server is about to lead.",
      reason: "Nobody can save until then.",
      ...awaited(scene, "Does it need anybody else?", "Watch it."),
    };
  }
  const former = scene.facts.lanes.leaderships.at(-1)?.replicaId;
  const isRemoved = former !== undefined && scene.situation.facts.replicas.every((one) => one.replicaId !== former);
  const anew = isRemoved
    ? `${nameOf(former)} led, and is removed. The others choose a new leader.`
    : "The servers choose a new leader.";
  const choosing = isFirst ? "The servers choose their first leader." : anew;
  return {
    sentence:
      dead.length === 0
        ? choosing
        : fittingSentence(`${namesOf(dead)} ${isOrAre(dead)} down. The others choose a new leader.`, choosing),
    ...(lateVotes(scene) ?? {
      reason: whoAsks(scene),
      ...awaited(scene, isFirst ? "Who will it be?" : "Who takes over?", "Watch them vote."),
    }),
  };
}

/** The way on when only damage keeps the servers from an election: a leader that is made by hand. */
function lastResort({ alive }: Situation): Next {
  const replicaId = alive.find(canVote)?.replicaId;
  if (replicaId === undefined) return { note: "Only a leader can repair them, and nobody is whole enough to lead." };
  return {
    question: "How can the shops save again?",
    step: giving(`Make ${nameOf(replicaId)} the leader`, { kind: "promote", replicaId }),
    note: "Only a leader can repair the others. What it lacks itself is lost.",
  };
}

/** The story while no server leads: the reason, and a way to save changes again. */
export function withoutLeader(scene: StoryScene): Story {
  const { situation } = scene;
  if (situation.alive.length === 0) return allDown(scene);
  if (canElect(situation)) return electing(scene);
  const { sentence, reason } = stuck(scene);
  return { sentence: withCapital(sentence), reason, ...(remedyFor(situation, canElect) ?? lastResort(situation)) };
}
