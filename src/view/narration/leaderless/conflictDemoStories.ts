/** The finale of the guided tour, in which both sides of a partition update the same shoe. */
import type { ClientId } from "../../../base/ids.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import type { ItemPayload } from "../../../model/protocol/item.ts";
import { createLessonsButton } from "../storyButtons.ts";
import { type StoryContext, suggestWaiting } from "../storyContext.ts";
import { isPartitionCommand, type StoryHistory } from "../storyHistory.ts";
import { formatClientsByReplica } from "../storyPhrases.ts";
import type { Story, StorySuggestion } from "../storyTypes.ts";

/** The shoe, and its two texts in the order in which they are written. `is` names a text in a sentence. */
export const CONFLICT_DEMO_PRODUCT = {
  id: "shoe-1",
  texts: [
    { name: "Winter shoe", text: "warm lined boot for snow", is: "a winter boot" },
    { name: "Summer shoe", text: "light sandal for the beach", is: "a beach sandal" },
  ],
} as const;

/** One of the shoe's texts in a sentence, such as "a winter boot"; undefined for any other text. */
export function describeDemoProduct(payload: ItemPayload): string | undefined {
  if (payload.kind !== "product") return undefined;
  return CONFLICT_DEMO_PRODUCT.texts.find(({ name, text }) => name === payload.name && text === payload.description)
    ?.is;
}

interface DemoWrite {
  readonly event: ClusterEvent;
  readonly clientId: ClientId;
  readonly productText: string;
}

function findDemoWrites({ events }: StoryHistory): readonly DemoWrite[] {
  return events.flatMap((event) => {
    const command = event.fact.kind === "commandDone" ? event.fact.command : undefined;
    if (command?.kind !== "write" || command.draft.kind !== "put" || command.draft.id !== CONFLICT_DEMO_PRODUCT.id)
      return [];
    const productText = describeDemoProduct(command.draft.payload);
    return productText === undefined ? [] : [{ event, clientId: command.client, productText }];
  });
}

/**
 * Finds the last mode change skipped when a leader-based run was replayed as leaderless. Its presence indicates the
 * guided tour.
 */
export function findSkippedModeChange({ events }: StoryHistory): ClusterEvent | undefined {
  return events.findLast(({ fact }) => fact.kind === "stepLeftOut" && fact.command.step.kind === "setMode");
}

/** Offers the conflict demonstration once the guided tour has reached a leaderless cluster. */
export function suggestConflictDemo({ history, run, state }: StoryContext): StorySuggestion | undefined {
  const hasSeveralHomes = new Set(state.clients.map(({ homeReplica }) => homeReplica)).size > 1;
  if (findSkippedModeChange(history) === undefined || run.workload.dataset !== "products" || !hasSeveralHomes)
    return undefined;
  if (findDemoWrites(history).length > 0) return undefined;
  return {
    question: "What if two clients edit the same shoe?",
    button: { label: "Write on both sides", action: { kind: "createConflict" } },
  };
}

/** The story during the demonstration's partition. */
export function narrateConflictDemo(context: StoryContext): Story | undefined {
  const { history, state } = context;
  const lastCommand = history.executedCommands.at(-1);
  if (lastCommand === undefined || !lastCommand.isByUser || !isPartitionCommand(lastCommand.command)) return undefined;
  const writes = findDemoWrites(history).filter(({ event }) => event.sequence > lastCommand.event.sequence);
  const last = history.events.findLast(({ fact }) => fact.kind === "commandDone");
  if (last === undefined || writes.at(-1)?.event !== last) return undefined;
  const writeTexts = writes
    .slice(0, 2)
    .map((write) => `${formatClientsByReplica([write], state.clients)} makes it ${write.productText}.`);
  return {
    explainedFailures: "someFailures",
    headline: "Both sides of the partition edit the same shoe.",
    reason: writeTexts.join(" "),
    ...suggestWaiting(context, "Which version survives the partition?", "Watch both sides."),
  };
}

/** The closing story, shown from when the partition heals until the next command. */
export function narrateTourEnd({ history, state }: StoryContext): Story | undefined {
  const lastWriteSequence = findDemoWrites(history).at(-1)?.event.sequence;
  if (
    lastWriteSequence === undefined ||
    findSkippedModeChange(history) === undefined ||
    state.disconnectedLinks.length > 0
  )
    return undefined;
  const commandsSinceWrite = history.executedCommands.filter(({ event }) => event.sequence > lastWriteSequence);
  // Choosing a conflict rule is recorded at the time of the heal, so it does not count as a later command.
  if (commandsSinceWrite.some(({ event }) => event.at !== commandsSinceWrite[0]?.event.at)) return undefined;
  return {
    headline: "You have finished the tour.",
    reason: "A write is only as safe as the replicas that hold it. Without a leader, writes can conflict.",
    question: "Ready to test your predictions?",
    button: createLessonsButton(),
  };
}
