/** Chooses the story for a cluster with a leader. */

import { nameOf, type ReplicaId } from "../../base/ids.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { lostInAnswer, missedOwnChange, refusedChange } from "./asked.ts";
import { withoutSome } from "./away.ts";
import { wholeClusterStory } from "./calm.ts";
import { farStory, isJustMoved } from "./far.ts";
import { leaderChallenged, leaderCutOff, leaderPaused, oldAnswer, severalLeaders } from "./leaders.ts";
import { lossStory } from "./lossStory.ts";
import { canWin, withoutLeader } from "./noLeader.ts";
import { awaited, type StoryScene } from "./scene.ts";
import type { Story } from "./shape.ts";
import { canSave, isAwake, reachOf } from "./situation.ts";
import { slowStory } from "./slow.ts";

function handingOver(scene: StoryScene, { replicaId }: ReplicaSummary, to: ReplicaId): Story {
  const [from, next] = [nameOf(replicaId), nameOf(to)];
  return {
    sentence: `${from} hands over to ${next}, and takes no changes.`,
    reason: `${next} needs everything that ${from} has, and then the votes of most.`,
    ...awaited(scene, "Does that take long?", "Watch them hand over."),
  };
}

function underLeader(scene: StoryScene, leader: ReplicaSummary): Story {
  const { situation } = scene;
  const about = leader.replicaId;
  if (!isAwake(leader)) return { about, ...leaderPaused(scene, leader) };
  const reached = reachOf(situation, leader);
  const isCutOff = reached.length < situation.majority && reached.length < situation.alive.length;
  if (isCutOff) return { about, ...(oldAnswer(scene, leader) ?? leaderCutOff(scene, leader)) };
  const isChallenger = (one: ReplicaSummary) => one.term > leader.term && canWin(situation, one);
  if (situation.candidates.some(isChallenger)) return leaderChallenged(scene, leader);
  const told = refusedChange(scene) ?? lostInAnswer(scene);
  if (told !== undefined) return told;
  const far = farStory(scene, leader);
  if (far !== undefined && isJustMoved(scene)) return far;
  const lost = canSave(situation, leader) ? lossStory(scene, leader) : undefined;
  return (
    lost ??
    withoutSome(scene, leader) ??
    missedOwnChange(scene) ??
    slowStory(scene, leader) ??
    far ??
    wholeClusterStory(scene, leader)
  );
}

/** The most urgent story of a cluster that elects a leader. */
export function ledStory(scene: StoryScene): Story {
  const [leader, next, ...others] = scene.situation.leaders;
  if (leader === undefined) return withoutLeader(scene);
  if (leader.handsOverTo !== undefined && isAwake(leader)) return handingOver(scene, leader, leader.handsOverTo);
  return next === undefined ? underLeader(scene, leader) : severalLeaders(scene, leader, [next, ...others]);
}
