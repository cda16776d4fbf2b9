/** Stories about servers that are down, paused or cut off while a leader continues without them. */

import { nameOf } from "../../base/ids.ts";
import { withCapital } from "../../base/wording.ts";
import { MAX_INTERFACE_REPLICAS } from "../../model/protocol/config.ts";
import { isConnected } from "../store/clusterShape.ts";
import { list } from "../store/format.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { oldAnswer, shortage, whenBack } from "./leaders.ts";
import { election, takesAway, wasDone } from "./past.ts";
import { remedyFor } from "./remedy.ts";
import type { StoryScene } from "./scene.ts";
import type { Next, Story } from "./shape.ts";
import { canSave, copiesOf, cutOffFrom, isAwake, neededBy, reachOf, type Situation } from "./situation.ts";
import { accepting, explaining, replacing, starting } from "./steps.ts";
import {
  copies,
  fittingSentence,
  hasOrHave,
  namesOf,
  numberWord,
  servers,
  shopsBeside,
  statesOf,
  stillWaiting,
} from "./wording.ts";

interface Away {
  readonly dead: readonly ReplicaSummary[];
  readonly cutOff: readonly ReplicaSummary[];
  readonly paused: readonly ReplicaSummary[];
  readonly refusing: readonly ReplicaSummary[];
  readonly damaged: readonly ReplicaSummary[];
}

/** The servers that `leader` has to do without, grouped by the reason. Each server is in one group only. */
function awayFrom(situation: Situation, leader: ReplicaSummary): Away {
  const near = reachOf(situation, leader).filter((replica) => replica !== leader);
  const awake = near.filter(isAwake);
  return {
    dead: situation.dead,
    cutOff: cutOffFrom(situation, leader),
    paused: near.filter((replica) => !isAwake(replica)),
    refusing: awake.filter(({ conditions }) => conditions.refusesWrites),
    damaged: awake.filter(({ quarantined, conditions }) => quarantined && !conditions.refusesWrites),
  };
}

/** The absent servers in words: "r2 is down and r3 is cut off"; undefined if no server is absent. */
function awayWords(away: Away): string | undefined {
  const said = statesOf(
    [away.dead, "down"],
    [away.cutOff, "cut off"],
    [away.paused, "paused"],
    [away.damaged, "damaged"],
  );
  const { refusing } = away;
  if (refusing.length > 0) said.push(`${namesOf(refusing)} ${refusing.length === 1 ? "refuses" : "refuse"} copies`);
  return said.length === 0 ? undefined : list(said);
}

/** A sentence that says why shops can still save, or which shops have to wait. */
function whyItGoesOn({ situation, facts }: StoryScene, leader: ReplicaSummary): string {
  const who = nameOf(leader.replicaId);
  const beyond = facts.clients.filter(({ clientId }) => !isConnected(facts.cuts, clientId, leader.replicaId));
  if (beyond.length > 0) {
    return `${shopsBeside(beyond, facts.clients)} cannot reach ${who}, and ${hasOrHave(beyond)} to wait.`;
  }
  const stranded = facts.clients.filter(({ strandedAt }) => strandedAt !== undefined);
  if (stranded.length > 0) return stillWaiting(stranded, facts.clients);
  const needed = neededBy(situation, leader);
  return needed === 1
    ? `${who} says “saved” as soon as it has a change itself.`
    : `A change needs ${copies(needed)}, and ${servers(copiesOf(situation, leader))} can keep them.`;
}

function whatNext(scene: StoryScene, { dead, cutOff, paused, refusing }: Away): Next {
  const [first] = [...dead, ...cutOff, ...paused, ...refusing];
  if (first === undefined) return { note: "The leader sends it everything again. Then it takes part." };
  const about = first.replicaId;
  return refusing.includes(first)
    ? { about, question: `What does ${nameOf(about)} lack by now?`, step: accepting(about) }
    : whenBack(scene, first, cutOff.includes(first));
}

/** The story when the leader was chosen because the one before it died, no server has left since, and no write is lost. */
function tookOver(
  { situation: { dead, majority }, facts, losses, past }: StoryScene,
  leader: ReplicaSummary,
): Story | undefined {
  const former = facts.lanes.leaderships.findLast(({ term }) => term < leader.term);
  const before = dead.find(
    (one) => one.role === "leader" && one.replicaId === former?.replicaId && one.term === former.term,
  );
  if (former === undefined || before === undefined || losses.total > 0) return undefined;
  const won = election(past, leader.replicaId);
  if (past.done.some(({ command, event }) => takesAway(command) && event.sequence > (won?.sequence ?? 0)))
    return undefined;
  // The settings and the number of voters may have changed since it died.
  const { needed = majority } = former;
  return {
    sentence: `${nameOf(leader.replicaId)} took over. Nothing is lost.`,
    readsLogs: true,
    ...(won === undefined ? {} : { more: explaining(`Why ${nameOf(leader.replicaId)}?`, won) }),
    reason:
      needed >= majority || (facts.group !== undefined && needed > 1)
        ? "Each saved change had a copy on another server."
        : `That was luck: ${nameOf(before.replicaId)} said “saved” before ${needed === 1 ? "others" : "most"} had a copy.`,
  };
}

/** True if the page has room for one more server, and the others can agree to it now. */
function canReplace({ facts, situation }: StoryScene): boolean {
  const { alive, majority, total } = situation;
  return alive.length >= majority && total < MAX_INTERFACE_REPLICAS && (facts.group?.orders.length ?? 0) === 0;
}

/** The story of a cluster in which `leader` continues without some of the servers; undefined if no server is absent. */
export function withoutSome(scene: StoryScene, leader: ReplicaSummary): Story | undefined {
  const { situation } = scene;
  const away = awayFrom(situation, leader);
  const words = awayWords(away);
  if (words === undefined) return undefined;
  const absent = Object.values(away).reduce((sum: number, who: readonly ReplicaSummary[]) => sum + who.length, 0);
  const many = withCapital(`${numberWord(absent)} of ${servers(situation.total)} are away`);
  if (!canSave(situation, leader)) {
    return {
      sentence: fittingSentence(`${words}: nobody can save.`, `${many}: nobody can save.`),
      reason: shortage(situation, leader),
      ...remedyFor(situation, (after) => after.leaders.some((one) => canSave(after, one))),
    };
  }
  const [first] = away.cutOff;
  const old = first === undefined ? undefined : oldAnswer(scene, first);
  if (old !== undefined) return old;
  const chosen = tookOver(scene, leader);
  const goesOn = fittingSentence(`${words}. Saving goes on.`, `${many}. Saving goes on.`);
  const told = chosen ?? { sentence: goesOn, reason: whyItGoesOn(scene, leader) };
  const [dead] = away.dead;
  // The guided story starts its dead leader again. Until that was tried, it stays the next step.
  const isGuided = chosen !== undefined && !wasDone(scene.past, ({ kind }) => kind === "restart") && !scene.facts.group;
  if (dead === undefined || absent > away.dead.length || !canReplace(scene))
    return { ...told, ...whatNext(scene, away) };
  const { replicaId: about } = dead;
  const isLast = situation.alive.length === neededBy(situation, leader) && situation.alive.length > 1;
  if (isGuided) {
    const note = isLast ? "If one more dies, nobody saves." : `${nameOf(about)} may never come back.`;
    return { ...told, ...whatNext(scene, away), note, otherStep: replacing(about) };
  }
  const lastWords = `${namesOf(situation.alive)} save. If one more dies, nobody does.`;
  return {
    ...told,
    ...(isLast && chosen === undefined ? { sentence: fittingSentence(lastWords, goesOn) } : {}),
    more: starting(about),
    about,
    question: `What if ${nameOf(about)} never comes back?`,
    step: replacing(about),
  };
}
