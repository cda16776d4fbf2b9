/** Stories about acknowledged writes that are lost, or that the leader does not have. */
import { present } from "../../base/assert.ts";
import { majorityOf, nameOf, type ReplicaId } from "../../base/ids.ts";
import { requiredCopies } from "../../model/protocol/inForce.ts";
import type { Verdict } from "../../model/protocol/verdict.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { freshLoss, healedCut, isCut } from "./past.ts";
import type { StoryScene } from "./scene.ts";
import type { Next, Step, Story } from "./shape.ts";
import { isAwake, reachOf } from "./situation.ts";
import { askingHow, healing, waitingForCopies, waking } from "./steps.ts";
import { changes, hasOrHave, keepsEnough, namesOf, numberWord } from "./wording.ts";

/** A button that repeats the last cut or kill, if it was a person's own, with every write waiting for a majority. */
function again({ past, config }: StoryScene): Step | undefined {
  const cause = past.done.findLast(({ command }) => isCut(command) || command.kind === "crash");
  if (cause === undefined || !cause.isOwn) return undefined;
  const { at } = cause.event;
  const copies = majorityOf(config.replicaCount);
  const label = `${isCut(cause.command) ? "Same cut" : "Again"}, wait for ${copies} copies`;
  return { label, action: { kind: "again", at, copies } };
}

/** The verdict on acknowledged writes that are lost, or that the leader lacks. */
function keptWrites({ facts }: StoryScene): Verdict | undefined {
  return facts.verdicts.find(({ name }) => name === "AcknowledgedWritesKept");
}

/** The next question after a loss: how to keep the writes, or why they were lost although there were enough copies. */
function whatNext(scene: StoryScene): Next {
  const { config, past } = scene;
  // The settings may have changed since the writes were acknowledged.
  const needed = keptWrites(scene)?.needed ?? requiredCopies(config);
  const more = majorityOf(config.replicaCount) - needed;
  const step = again(scene) ?? (keepsEnough(config) ? undefined : waitingForCopies(config));
  if (more > 0 && step !== undefined) {
    return { question: `What if it had waited for ${numberWord(more)} more ${more === 1 ? "copy" : "copies"}?`, step };
  }
  const loss = freshLoss(past);
  return loss === undefined ? { note: "They give way to what the leader has." } : askingHow(loss);
}

/** The part of a story with a button that shows the instant of the first loss; empty if that instant is not known. */
export function showingLoss(scene: StoryScene): Pick<Story, "more"> {
  const kept = keptWrites(scene);
  if (kept?.at === undefined || kept.sequence === undefined) return {};
  return { more: { label: "Show me", action: { kind: "showBreak", verdict: kept.name } } };
}

/** The leader that was elected while `holder`, the only server with the lost writes, was away. */
function chosenMeanwhile({ past }: StoryScene, holder: ReplicaId): ReplicaId | undefined {
  const chosen = past.events.findLast(
    (event) => event.source === "replica" && event.fact.kind === "becameLeader" && event.replicaId !== holder,
  );
  return chosen?.source === "replica" ? chosen.replicaId : undefined;
}

/** Marks that stay on the stage while the story is about a loss: the cut that caused it, and the number of writes. */
function traceOf({ past, facts, losses }: StoryScene, holder: ReplicaId | undefined): Pick<Story, "trace"> {
  const cause = past.done.findLast(({ command }) => isCut(command) || command.kind === "crash");
  const cut = cause !== undefined && isCut(cause.command) ? healedCut(past, facts.cuts) : undefined;
  // While some log still has the lost writes, the stage crosses them out there, and needs no other mark.
  const isStruck = holder === undefined || losses.doomed > 0;
  const gone = isStruck ? undefined : { from: holder, count: losses.total };
  if (cut === undefined && gone === undefined) return {};
  return { trace: { ...(cut === undefined ? {} : { cut }), ...(gone === undefined ? {} : { gone }) } };
}

/** The story of writes that no server will have. */
function lostChangesStory(scene: StoryScene): Story {
  const lost = scene.losses.total;
  const heldBy = keptWrites(scene)?.heldBy;
  const holder = heldBy?.length === 1 ? heldBy[0] : undefined;
  const [are, them] = lost === 1 ? ["is", "it"] : ["are", "them"];
  const chosen = holder === undefined ? undefined : chosenMeanwhile(scene, holder);
  const only = holder === undefined ? "" : `: only ${nameOf(holder)} had ${them}`;
  return {
    sentence: `${changes(lost, "saved")} ${are} gone${only}.`,
    readsLogs: true,
    ...traceOf(scene, holder),
    reason:
      chosen === undefined
        ? "Yet the shops had been told “saved”."
        : `${nameOf(chosen)} was chosen meanwhile. A server that comes back follows ${nameOf(chosen)}'s list, and drops what is not in it.`,
    ...showingLoss(scene),
    ...whatNext(scene),
  };
}

/** The story of writes that the leader lacks, but that a server which is down, paused or cut off still has. */
function missing({ losses }: StoryScene, leader: ReplicaSummary, holders: readonly ReplicaSummary[]): Story {
  const first = present(holders[0], "a server with the writes");
  const who = namesOf(holders);
  const them = losses.doomed === 1 ? "it" : "them";
  return {
    sentence: `${nameOf(leader.replicaId)} leads now, and lacks ${changes(losses.doomed, "saved")}.`,
    readsLogs: true,
    reason: `Only ${who} ${hasOrHave(holders)} ${them}. Yet the shops were told “saved”.`,
    question: `${holders.length === 1 ? "Does" : "Do"} ${who} bring ${them} back?`,
    about: first.replicaId,
    step: isAwake(first) ? healing() : waking(first),
  };
}

/** The story of acknowledged writes that are lost, or that the leader lacks; undefined without a recent loss. */
export function lossStory(scene: StoryScene, leader: ReplicaSummary): Story | undefined {
  const { facts, situation, losses, past } = scene;
  if (losses.doomed > 0) {
    const holders = facts.replicas.filter(({ doomedCount }) => doomedCount > 0);
    const reached = reachOf(situation, leader);
    const isBack = holders.some((holder) => isAwake(holder) && reached.includes(holder));
    // The servers with these writes drop them as soon as they hear from a leader that does not have them.
    if (isBack) return lostChangesStory(scene);
    if (holders.length > 0) return missing(scene, leader, holders);
  }
  return freshLoss(past) === undefined ? undefined : lostChangesStory(scene);
}
