/** Names the user's last fault when no other story does, and says why the cluster still works. */

import { formatDuration } from "../../../base/formatTime.ts";
import { nameOf } from "../../../base/ids.ts";
import { type Micros, seconds, timeBetween } from "../../../base/units.ts";
import type { Command } from "../../../model/protocol/commands.ts";
import { electsLeader } from "../../../model/protocol/config/clusterTraits.ts";
import type { FaultKind } from "../../../model/protocol/faults/faultTable.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { hasBacklog } from "../replication/backlogStories.ts";
import { createIsolateButton } from "../storyButtons.ts";
import type { StoryContext } from "../storyContext.ts";
import { findElectionWin } from "../storyHistory.ts";
import type { Story } from "../storyTypes.ts";
import { narrateDisconnectedLink, narrateLossyLink } from "./linkFaultStories.ts";
import {
  narrateCorruptRecord,
  narrateDiskFault,
  narrateRejectedReplication,
  narrateWrongClock,
} from "./machineFaultStories.ts";

/** How long a fault that is over stays in the headline. */
const PAST_FAULT_STORY_TIME = seconds(15);

interface LastFault {
  readonly command: Command;
  readonly at: Micros;
  /** The running voter that the command names. */
  readonly replica: ReplicaSummary | undefined;
  readonly leader: ReplicaSummary | undefined;
}

const MESSAGE_STORIES: Readonly<Record<Extract<Command, { kind: "message" }>["action"]["kind"], Story>> = {
  drop: {
    headline: "One message was dropped.",
    reason: "Any network can lose a message, so clients use timeouts and replicas send again.",
  },
  delay: {
    headline: "One message was delayed.",
    reason: "Any network can delay a message, so clients use timeouts and replicas send again.",
  },
  duplicate: {
    headline: "One message was duplicated.",
    reason: "A replica that receives the same version twice stores it once.",
  },
};

/** Commands that other stories cover, or that leave nothing to explain. */
type CommandWithoutFaultStory =
  | Exclude<Command["kind"], FaultKind>
  | ("crash" | "restart" | "wipe" | "pause" | "resume" | "slow" | "lag" | "acceptWrites" | "distance" | "isolate")
  | ("promote" | "transfer" | "timeOut" | "removeReplica" | "replaceReplica" | "forceNewCluster")
  | ("crashController" | "restartController" | "pauseController" | "resumeController")
  | ("partition" | "heal" | "restore");

function narrateActiveFault(context: StoryContext, { command, replica, leader }: LastFault): Story | undefined {
  switch (command.kind) {
    case "cut":
      return narrateDisconnectedLink(context, command, leader);
    case "setLink":
      return narrateLossyLink(context, command, leader);
    case "disk":
      return replica && narrateDiskFault(context, replica, leader);
    case "corrupt":
      return replica && narrateCorruptRecord(replica);
    case "clock":
      return replica && narrateWrongClock(context, replica);
    case "refuseWrites":
      return replica && narrateRejectedReplication(context, replica, leader);
    default:
      command.kind satisfies CommandWithoutFaultStory;
      return undefined;
  }
}

function explainWipe(context: StoryContext, replica: ReplicaSummary, at: Micros): string {
  if (replica.role === "leader") return "It leads with the data that it has now.";
  const lacksOlderData = replica.lagEntries > 0 && replica.lag >= timeBetween(at, context.state.virtualNow);
  return replica.isEmpty || lacksOlderData || hasBacklog(context, replica)
    ? "It still lacks data that other replicas have."
    : "It has since copied what the other replicas had then.";
}

function describePastFault(context: StoryContext, { command, at, replica, leader }: LastFault): Story | undefined {
  if (command.kind === "message") return MESSAGE_STORIES[command.action.kind];
  if (replica === undefined) return undefined;
  const replicaName = nameOf(replica.replicaId);
  const isElectedLeader = replica === leader && electsLeader(context.config);
  if (command.kind === "wipe")
    return { headline: `${replicaName} restarted with an empty disk.`, reason: explainWipe(context, replica, at) };
  if (command.kind === "pause" && command.lasts !== undefined && !replica.conditions.paused)
    return {
      headline: `${replicaName} was paused for ${formatDuration(command.lasts)}.`,
      reason: "Its messages waited until it resumed.",
    };
  if (command.kind === "lag" && command.delay === 0)
    return { headline: `${replicaName} has stopped lagging.`, reason: "It applies new writes without a delay." };
  if (command.kind === "timeOut")
    return {
      headline: `${replicaName}'s election timer fired early.`,
      reason: context.config.rules.preVote
        ? "With pre-vote, replicas that still hear a leader refuse an election."
        : "Without pre-vote, a timeout starts a new term, even under a healthy leader.",
    };
  if (command.kind === "transfer" && isElectedLeader)
    return {
      headline: `Leadership has moved to ${replicaName}.`,
      reason: "A planned transfer does not have to wait for a timeout.",
    };
  if (command.kind === "promote" && electsLeader(context.config))
    return {
      headline: `${replicaName} was promoted without an election.`,
      reason: "No vote checked that it had every acknowledged write.",
    };
  return undefined;
}

function narratePastFault(context: StoryContext, fault: LastFault): Story | undefined {
  const { state, health } = context;
  const target = fault.leader ?? health.liveReplicas[0];
  if (target === undefined || timeBetween(fault.at, state.virtualNow) > PAST_FAULT_STORY_TIME) return undefined;
  const faultStory = describePastFault(context, fault);
  return (
    faultStory && {
      ...faultStory,
      question: "What if the network fails instead?",
      button: createIsolateButton(target.replicaId, state.clients),
    }
  );
}

/** An election is over too quickly to be seen at real speed. */
function describeElectionSince({ history }: StoryContext, { command, at, leader, replica }: LastFault): string {
  const isIntended = (command.kind === "transfer" || command.kind === "promote") && replica === leader;
  if (leader === undefined || isIntended || (findElectionWin(history, leader.replicaId)?.at ?? 0) <= at) return "";
  return ` ${nameOf(leader.replicaId)} now leads a new term.`;
}

/** Undefined if the last command was no fault. Omit `leader` in a leaderless cluster. */
export function narrateLastFault(context: StoryContext, leader?: ReplicaSummary): Story | undefined {
  const { history, health } = context;
  const lastCommand = history.executedCommands.findLast(
    ({ command, isByUser }) => isByUser || command.kind !== "resume",
  );
  if (lastCommand === undefined || !lastCommand.isByUser || health.voterCount === 1) return undefined;
  const { command, event } = lastCommand;
  const replica = health.liveReplicas.find(
    ({ replicaId }) => "replicaId" in command && replicaId === command.replicaId,
  );
  const fault = { command, at: event.at, replica, leader };
  const story = narrateActiveFault(context, fault) ?? narratePastFault(context, fault);
  return (
    story && {
      ...story,
      ...(replica && { subjectId: replica.replicaId }),
      reason: `${story.reason}${describeElectionSince(context, fault)}`,
    }
  );
}
