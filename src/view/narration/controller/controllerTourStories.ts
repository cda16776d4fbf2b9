/** The story of a healthy cluster with a controller, which suggests the faults that the user has not tried. */

import { plural } from "../../../base/formatText.ts";
import { nameOf } from "../../../base/ids.ts";
import type { Command } from "../../../model/protocol/commands.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { narrateLastFault } from "../faults/lastFaultStory.ts";
import { describeLaggingFollowers } from "../replication/catchUpText.ts";
import {
  describeLastChange,
  narrateAutomaticFaults,
  narrateHealthyCluster,
  narrateMixedEmbeddings,
  suggestIsolatingLeader,
} from "../replication/healthyClusterStories.ts";
import { createCommandButton, createKillButton, createLessonsButton } from "../storyButtons.ts";
import { hasExecuted, isPartitionCommand } from "../storyHistory.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";
import { compareModesAfterRepair } from "../writes/modeResultText.ts";
import {
  type ControllerContext,
  describeInSyncSet,
  findAppointment,
  isInSync,
  nameOrCount,
} from "./controllerContext.ts";

function suggestExperiment(context: ControllerContext, leader: ReplicaSummary): StorySuggestion {
  const { history, health } = context;
  const hasTried = (commandKind: Command["kind"]) => hasExecuted(history, ({ kind }) => kind === commandKind);
  if (!hasTried("crash"))
    return {
      question: "What is lost if the leader dies?",
      button: { ...createKillButton(leader.replicaId, "Kill the leader"), key: "k" },
    };
  const replicaId = health.liveReplicas.find((replica) => replica !== leader && isInSync(context, replica))?.replicaId;
  if (replicaId !== undefined && !hasTried("pause"))
    return {
      question: `What if ${nameOf(replicaId)} stops responding?`,
      button: createCommandButton(`Pause ${nameOf(replicaId)}`, { kind: "pause", replicaId }),
    };
  if (!hasExecuted(history, isPartitionCommand))
    return suggestIsolatingLeader(context, leader, `What if ${nameOf(leader.replicaId)} is isolated?`);
  return hasTried("crashController")
    ? { question: "What else is there to try?", button: createLessonsButton() }
    : {
        question: "What if the controller dies?",
        button: createCommandButton("Kill the controller", { kind: "crashController" }),
      };
}

function describeRecentChange(context: ControllerContext, leader: ReplicaSummary): string | undefined {
  const last = context.history.executedCommands.at(-1);
  const { members = [] } = context.controller.group ?? {};
  const running = members.filter(({ status }) => status === "up").length;
  if (running < members.length) return `The controller works with ${running} of its ${members.length} members.`;
  // The usual headline already says what a write waits for.
  if (last === undefined || last.command.kind === "setMode" || last.command.kind === "setQuorum") return undefined;
  if (last.command.kind === "restartController" || last.command.kind === "resumeController")
    return last.command.member === undefined
      ? "The controller is back."
      : `Member #${last.command.member} of the controller is back.`;
  const isNew = (findAppointment(context)?.event.sequence ?? 0) > last.event.sequence;
  return (
    describeLastChange(context, leader) ??
    (isNew ? `The controller has appointed ${nameOf(leader.replicaId)}.` : undefined)
  );
}

export function narrateControllerTour(context: ControllerContext, leader: ReplicaSummary): Story {
  const { health, controller } = context;
  if (health.voterCount === 1) return narrateHealthyCluster(context, leader);
  const { inSync } = controller.assignment;
  const leaderName = nameOf(leader.replicaId);
  const members =
    controller.group && `The controller has ${plural(controller.group.members.length, "member")} (the small squares)`;
  const [rule, detail] =
    inSync.length === 1
      ? [
          `${leaderName} acknowledges writes immediately.`,
          `${members ? `${members}, and` : "The controller"} appointed ${leaderName} as leader. ${describeInSyncSet(context)}`,
        ]
      : [
          `Every write waits for ${nameOrCount(inSync)}.`,
          `They form the in-sync set. ${members ? `${members},` : "A controller records that set"} and appoints the leader.`,
        ];
  const newsText = describeRecentChange(context, leader) ?? describeLaggingFollowers(context, leader);
  const headline = newsText ?? rule;
  return (
    narrateAutomaticFaults(context, headline) ??
    narrateMixedEmbeddings(context) ??
    narrateLastFault(context, leader) ?? {
      headline,
      reason: newsText === undefined ? detail : describeInSyncSet(context),
      ...compareModesAfterRepair(context),
      ...suggestExperiment(context, leader),
    }
  );
}
