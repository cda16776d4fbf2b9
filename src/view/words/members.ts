/** Stories while the members of a group change, and while servers go by other members than the committed ones. */
import { majorityOf, nameOf, type ReplicaId } from "../../base/ids.ts";
import { toSeconds } from "../../base/units.ts";
import { withCapital } from "../../base/wording.ts";
import { kindOfCluster } from "../../model/protocol/config.ts";
import type { GroupFrame } from "../../model/protocol/frame.ts";
import {
  electoratesOf,
  everyoneOf,
  type MemberOrder,
  type RestartOrder,
  votersOf,
} from "../../model/protocol/members.ts";
import { isConnected, leadersOf } from "../store/clusterShape.ts";
import { names } from "../store/format.ts";
import { hasVote } from "../store/roster.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { removalWaitsFor } from "./memberCost.ts";
import { awaited, hurryingOver, type StoryScene } from "./scene.ts";
import type { Next, Step, Story } from "./shape.ts";
import { canSave, canVote, isAwake, reachOf } from "./situation.ts";
import { callingOff, goingOnAlone, healing, removing, starting, waking } from "./steps.ts";
import { answerShare, fittingSentence, isOrAre, mustAnswer, namesOf, numberWord } from "./wording.ts";

/** True for a server that goes by the committed voters, and is one of them. */
function isSettled({ members }: GroupFrame, replica: ReplicaSummary): boolean {
  const { voters, outgoing } = replica.goesBy ?? members;
  return (
    hasVote(replica) && outgoing === undefined && members.outgoing === undefined && `${voters}` === `${members.voters}`
  );
}

/** The group of voters of which too few answer `leader`; undefined if it has a majority of all that it goes by. */
function shortfallOf({ facts }: StoryScene, group: GroupFrame, leader: ReplicaSummary) {
  const heard = facts.replicas.filter(
    (one) => isAwake(one) && isConnected(facts.cuts, leader.replicaId, one.replicaId),
  );
  return electoratesOf(leader.goesBy ?? group.members)
    .map((voters) => ({ voters, answering: heard.filter(({ replicaId }) => voters.includes(replicaId)).length }))
    .find(({ voters, answering }) => answering < majorityOf(voters.length));
}

/** A button that brings back one of these servers, or heals the network; undefined if nobody is away. */
function bringingBack({ facts }: StoryScene, ids: readonly ReplicaId[]): Step | undefined {
  if (facts.cuts.length > 0) return healing();
  const away = facts.replicas.find((one) => ids.includes(one.replicaId) && !isAwake(one));
  return away && waking(away);
}

function whenAllAnswer(scene: StoryScene, ids: readonly ReplicaId[]): Next {
  const step = bringingBack(scene, ids);
  return step
    ? { question: "What if more of them answered?", step }
    : awaited(scene, "How does that end?", "Watch them.");
}

/** The question about a step that takes some round trips. Between far regions a button makes the run faster. */
function inAMoment(scene: StoryScene, question: string, note: string): Next {
  const step = scene.facts.playing ? hurryingOver(scene, toSeconds(scene.config.electionTimeout.max)) : undefined;
  return step === undefined ? awaited(scene, question, note) : { question, step };
}

/** The button that takes the first order back. One that removes a newcomer cannot be taken back. */
function takingBack({ orders: [order], members }: GroupFrame): Pick<Story, "more"> {
  const isOpen = order?.kind !== "members" || order.leaving.every((id) => votersOf(members).includes(id));
  return order !== undefined && isOpen ? { more: callingOff(order.number) } : {};
}

function restarting(scene: StoryScene, group: GroupFrame, { stopped, plan }: RestartOrder): Story | undefined {
  const { facts, situation, losses } = scene;
  const { replicas } = situation.facts;
  const last = replicas.find(({ replicaId }) => replicaId === stopped.at(-1));
  if (!replicas.every((one) => one === last || isAwake(one))) return undefined;
  if (facts.cuts.length > 0) {
    const [leader, rival] = situation.leaders;
    if (leader === undefined || rival !== undefined || !canSave(situation, leader) || losses.doomed > 0)
      return undefined;
    if (plan.caughtUp && last?.alive === true && !reachOf(situation, leader).includes(last)) {
      const who = nameOf(last.replicaId);
      return {
        sentence: "The restart of all servers is held up.",
        reason: `${who} is cut off. The restart waits until ${who} has caught up.`,
        ...takingBack(group),
        question: "How can it go on?",
        step: healing(),
      };
    }
  }
  const [down] = situation.dead;
  return {
    sentence: "The servers restart, one after another.",
    reason: down === undefined ? "All are up at this moment." : `${nameOf(down.replicaId)} is down for its turn.`,
    ...takingBack(group),
    ...awaited(scene, "Does a shop notice?", "Watch the shops."),
  };
}

function joining(scene: StoryScene, group: GroupFrame, newcomer: ReplicaSummary, leader?: ReplicaSummary): Story {
  const { facts, situation, config } = scene;
  const { replicaId: about } = newcomer;
  const who = nameOf(about);
  const isHeard = isAwake(newcomer) && isConnected(facts.cuts, about, leader?.replicaId ?? about);
  if (!isHeard) {
    const isWaitedFor = leader === undefined && group.members.learners.includes(about);
    return {
      sentence: `${who} is to join, and does not answer.`,
      reason: isWaitedFor ? "Every change needs its copy too: nobody can save." : "It cannot get its copy like that.",
      ...whenAllAnswer(scene, [about]),
    };
  }
  if (leader === undefined) {
    return {
      about,
      sentence: `${who} gets its copy. It does not count yet.`,
      reason: "It fetches what the others have. Every new change needs its copy too.",
      ...inAMoment(scene, `What changes when ${who} counts?`, "Watch what it lacks."),
    };
  }
  if (newcomer.membership !== "learner" && leader.goesBy?.learners.includes(about) !== true) {
    return {
      sentence: `${who} is to join.`,
      reason: "The others have to agree to that first.",
      ...inAMoment(scene, "Do they?", "Watch them."),
    };
  }
  return {
    about,
    sentence: `${who} gets its copy. It has no vote yet.`,
    reason: `It counts once it has caught up. ${answerShare(situation.total, mustAnswer(config, situation.total))}`,
    ...inAMoment(scene, `What changes when ${who} counts?`, "Watch its edge fill."),
  };
}

/** Without a leader: why the removal of `leaving` waits, and what would help; undefined if it can go on. */
function heldUp(scene: StoryScene, { members }: GroupFrame, leaving: readonly ReplicaId[]) {
  const { replicas, cuts, group } = scene.facts;
  const voters = replicas.filter(({ replicaId }) => votersOf(members).includes(replicaId));
  const cause = removalWaitsFor(group?.asSet ?? scene.config, voters, cuts, leaving.slice(0, 1));
  if (cause === undefined) return undefined;
  if (cause === "cut") {
    return { reason: "First the servers fetch from each other. A cut is in the way.", ...whenAllAnswer(scene, []) };
  }
  const away = cause.map(({ replicaId }) => replicaId);
  const reason = `First more servers must answer. ${names(away)} ${away.length === 1 ? "does" : "do"} not.`;
  return { reason, ...whenAllAnswer(scene, away) };
}

/** The story of an order that can go on. `leader` is undefined in a cluster without a leader. */
function underWay(scene: StoryScene, group: GroupFrame, order: MemberOrder, leader?: ReplicaSummary): Story {
  const { facts, situation, config, past } = scene;
  const { voters, outgoing } = leader?.goesBy ?? group.members;
  const next = inAMoment(scene, "Who belongs in the end?", "Watch the servers.");
  if (leader !== undefined && outgoing !== undefined) {
    const most = ({ length }: readonly ReplicaId[]) => `${numberWord(majorityOf(length))} of ${numberWord(length)}`;
    const reason = `${withCapital(most(outgoing))} old ones must answer, and ${most(voters)} new ones.`;
    return { sentence: "Old and new members decide together.", reason, ...next };
  }
  const newcomer = facts.replicas.find(
    ({ replicaId }) => order.joining.includes(replicaId) && !voters.includes(replicaId),
  );
  if (newcomer !== undefined) return joining(scene, group, newcomer, leader);
  const leaving = order.leaving.filter((id) => everyoneOf(group.members).includes(id));
  const before = past.events.findLast(({ fact }) => fact.kind === "orderEnded")?.fact;
  const joined =
    before?.kind === "orderEnded" && before.order.partOf === order.partOf && before.order.kind === "members"
      ? before.order.joining
      : [];
  const removed = `${names(leaving)} ${isOrAre(leaving)} being removed.`;
  const changing = "The members change.";
  const held = leader === undefined && leaving.length > 0 ? heldUp(scene, group, leaving) : undefined;
  if (held !== undefined) return { sentence: fittingSentence(removed, changing), ...held };
  if (joined.length === 1 && leaving.length > 0) {
    const share = answerShare(situation.total, mustAnswer(config, situation.total));
    return {
      sentence: `${names(joined)} ${leader === undefined ? "counts" : "votes"}. ${share}`,
      reason: removed,
      ...next,
    };
  }
  return {
    sentence: leaving.length === 0 ? changing : fittingSentence(removed, changing),
    reason:
      leader === undefined
        ? "First the others fetch from each other, so that no change leaves with it."
        : "Most servers have to agree to that.",
    ...next,
  };
}

/** The story when most voters are down; undefined while a majority is up, or nobody who could go on alone. */
function majorityGone(scene: StoryScene, group: GroupFrame, leader?: ReplicaSummary): Story | undefined {
  const { alive, dead, total, majority } = scene.situation;
  const able = alive.filter(canVote).toSorted((a, b) => a.lagEntries - b.lagEntries);
  const [survivor, gone] = [able.find((one) => one === leader) ?? able[0], dead.at(-1)];
  if (alive.length >= majority || survivor === undefined || gone === undefined) return undefined;
  const left = (who: string) => `Only ${who} ${isOrAre(alive)} left of ${numberWord(total)}.`;
  const told = {
    sentence: fittingSentence(left(namesOf(alive)), left(numberWord(alive.length))),
    more: starting(gone.replicaId),
  };
  // A removal counts for its own majority, so one server fewer may be enough.
  const mayShrink = scene.config.changeCounts !== "committed" && alive.length === majorityOf(total - 1);
  if (leader !== undefined && mayShrink && group.orders.length === 0) {
    const question = `What if ${nameOf(gone.replicaId)} did not count?`;
    return {
      ...told,
      about: gone.replicaId,
      reason: `${withCapital(numberWord(majority))} are a majority.`,
      question,
      step: removing(gone.replicaId),
    };
  }
  return {
    ...told,
    reason: "That is too few to choose a leader, or to change who belongs.",
    question: "What if the others never come back?",
    step: goingOnAlone(survivor.replicaId),
    note: "What only the others had is lost.",
  };
}

function severalGroups(scene: StoryScene, group: GroupFrame, leaders: readonly ReplicaSummary[]): Story {
  const haveMost = leaders.every((leader) => isAwake(leader) && shortfallOf(scene, group, leader) === undefined);
  return {
    sentence: fittingSentence(`${namesOf(leaders)} lead at the same time.`, "Many servers lead at the same time."),
    reason: haveMost
      ? "Each has a majority of the members that it knows."
      : "Each counts among the members that it knows.",
    ...whenAllAnswer(
      scene,
      leaders.map(({ replicaId }) => replicaId),
    ),
  };
}

function ledChange(scene: StoryScene, group: GroupFrame): Story | undefined {
  const { facts, situation } = scene;
  const [order] = group.orders;
  const leaders = leadersOf(facts.replicas);
  const [leader] = leaders;
  const deciding = leader === undefined ? situation.alive : leaders;
  const areSettled = deciding.every((one) => isSettled(group, one)) && group.members.outgoing === undefined;
  if (leaders.length > 1) return areSettled ? undefined : severalGroups(scene, group, leaders);
  const lacking = leader && shortfallOf(scene, group, leader);
  const isWorking = leader !== undefined && isAwake(leader) && lacking === undefined;
  if (isWorking && order?.kind === "members" && (leader.handsOverTo === undefined || !areSettled)) {
    return { ...underWay(scene, group, order, leader), ...takingBack(group) };
  }
  if (areSettled) {
    const saves = leader !== undefined && order === undefined && canSave(situation, leader);
    return saves ? undefined : majorityGone(scene, group, leader);
  }
  const everyone = facts.replicas.flatMap((one) => (one.membership === "removed" ? [] : [one.replicaId]));
  if (leader === undefined || lacking === undefined) {
    return {
      sentence:
        leader === undefined ? "Nobody leads, and not all agree who belongs." : "Not all agree yet who belongs.",
      reason: "Each counts among the members that it knows.",
      ...whenAllAnswer(scene, everyone),
    };
  }
  const { voters, answering } = lacking;
  const heard = answering === 0 ? "none does" : `${numberWord(answering)} ${answering === 1 ? "does" : "do"}`;
  return {
    sentence: `${nameOf(leader.replicaId)} leads, and hears too few of its members.`,
    reason: `Of ${numberWord(voters.length)}, ${numberWord(majorityOf(voters.length))} must answer, and ${heard}.`,
    ...whenAllAnswer(scene, voters),
    ...takingBack(group),
  };
}

/** The story while an order is under way, or servers disagree on the members; undefined when another story is true. */
export function changeStory(scene: StoryScene): Story | undefined {
  const { group } = scene.facts;
  if (group === undefined) return undefined;
  const [order] = group.orders;
  const restarts = order?.kind === "restarts" ? restarting(scene, group, order) : undefined;
  if (restarts !== undefined) return restarts;
  if (kindOfCluster(scene.config) === "led") return ledChange(scene, group);
  if (order?.kind !== "members" || scene.situation.alive.length === 0) return undefined;
  return { ...underWay(scene, group, order), ...takingBack(group) };
}
