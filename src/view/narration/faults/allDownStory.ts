/** The story when every replica or machine is down, in any kind of cluster. */
import { listPowerCommands } from "../../store/faults/powerCommands.ts";
import { createRestartButton } from "../storyButtons.ts";
import { spellNumber } from "../storyPhrases.ts";
import type { Story, StoryButton, StoryState } from "../storyTypes.ts";

function createPowerOnButton(facts: StoryState): StoryButton | undefined {
  const [first, ...otherCommands] = listPowerCommands(facts, "on");
  if (first === undefined) return undefined;
  if (first.kind === "restart" && otherCommands.length === 0 && facts.sharded === undefined)
    return createRestartButton(first.replicaId);
  return {
    label: "Power on the cluster",
    action: { kind: "sendCommands", commands: [first, ...otherCommands], name: "Power on", namesMachines: true },
  };
}

/** `total` counts the replicas, or with shards the machines. */
export function narrateAllDown(facts: StoryState, total: number): Story {
  const noun = facts.sharded === undefined ? "replica" : "machine";
  const subject = total === 1 ? `the only ${noun} is` : `all ${spellNumber(total)} ${noun}s are`;
  const button = createPowerOnButton(facts);
  return {
    explainedFailures: "writeOutage",
    headline: `Writes have stopped: ${subject} down.`,
    reason: `${facts.controller?.status === "down" ? "So is the controller. " : ""}A crash erases a replica's memory, but its disk survives.`,
    question: total === 1 ? "What will it remember?" : "What will they remember?",
    ...(button === undefined ? {} : { button }),
  };
}

/** Returns undefined while anything is running, even if that is only the controller. */
export function narratePowerOutage(facts: StoryState): Story | undefined {
  if (facts.replicas.some(({ alive }) => alive) || listPowerCommands(facts, "off").length > 0) return undefined;
  const total = listPowerCommands(facts, "on").filter(({ kind }) => kind === "restart").length;
  if (total === 0) return undefined;
  const story = narrateAllDown(facts, total);
  // Other stories count only voters, so a count that includes other replicas would contradict them.
  const voterCount = facts.replicas.filter(({ membership = "voter" }) => membership === "voter").length;
  return facts.sharded === undefined && voterCount !== total
    ? { ...story, headline: "Writes have stopped: every replica is down." }
    : story;
}
