/** The last scene of the guided story, in which both sides of a cut rewrite one shoe, and the story's end. */
import type { ClientId } from "../../base/ids.ts";
import type { ClusterEvent } from "../../model/protocol/events.ts";
import type { ItemPayload } from "../../model/protocol/item.ts";
import { isCut, type StoryPast } from "./past.ts";
import { awaited, type StoryScene } from "./scene.ts";
import type { Next, Story } from "./shape.ts";
import { openingLessons } from "./steps.ts";
import { shopsBeside } from "./wording.ts";

/** The shoe, and its two texts in the order in which they are written. `is` names a text in a sentence. */
export const SHOE = {
  id: "shoe-1",
  texts: [
    { name: "Winter shoe", text: "warm lined boot for snow", is: "a winter boot" },
    { name: "Summer shoe", text: "light sandal for the beach", is: "a beach sandal" },
  ],
} as const;

/** One of the shoe's texts in a sentence, such as "a winter boot"; undefined for any other text. */
export function shoeWords(payload: ItemPayload): string | undefined {
  if (payload.kind !== "product") return undefined;
  return SHOE.texts.find(({ name, text }) => name === payload.name && text === payload.description)?.is;
}

interface ShoeWrite {
  readonly event: ClusterEvent;
  readonly clientId: ClientId;
  readonly is: string;
}

function shoeWrites({ events }: StoryPast): readonly ShoeWrite[] {
  return events.flatMap((event) => {
    const command = event.fact.kind === "commandDone" ? event.fact.command : undefined;
    if (command?.kind !== "write" || command.draft.kind !== "put" || command.draft.id !== SHOE.id) return [];
    const is = shoeWords(command.draft.payload);
    return is === undefined ? [] : [{ event, clientId: command.client, is }];
  });
}

/** The last choice of a mode in a run with a leader that is now repeated without one, as the guided story does. */
export function leftOutMode({ events }: StoryPast): ClusterEvent | undefined {
  return events.findLast(({ fact }) => fact.kind === "stepLeftOut" && fact.command.step.kind === "setMode");
}

/** The question about the shoe, where the guided story has come to a cluster without a leader; otherwise undefined. */
export function shoeNext({ past, run, facts }: StoryScene): Next | undefined {
  const hasSides = new Set(facts.clients.map(({ home }) => home)).size > 1;
  if (leftOutMode(past) === undefined || run.workload.dataset !== "products" || !hasSides) return undefined;
  if (shoeWrites(past).length > 0) return undefined;
  return {
    question: "What if two of them change one shoe?",
    step: { label: "Change it on both sides", action: { kind: "writeTwice" } },
  };
}

/** The story during the cut in which the shoe is rewritten. */
export function rewritingShoe(scene: StoryScene): Story | undefined {
  const { past, facts } = scene;
  const cut = past.done.at(-1);
  if (cut === undefined || !cut.isOwn || !isCut(cut.command)) return undefined;
  const writes = shoeWrites(past).filter(({ event }) => event.sequence > cut.event.sequence);
  const last = past.events.findLast(({ fact }) => fact.kind === "commandDone");
  if (last === undefined || writes.at(-1)?.event !== last) return undefined;
  const made = writes.slice(0, 2).map((write) => `${shopsBeside([write], facts.clients)} makes it ${write.is}.`);
  return {
    sentence: "The network is cut. Each side changes one shoe.",
    reason: made.join(" "),
    ...awaited(scene, "Which one is it after the cut?", "Watch both sides."),
  };
}

/** The end of the guided story, from the end of the shoe's cut until the next command. */
export function guidedEnd({ past, facts }: StoryScene): Story | undefined {
  const written = shoeWrites(past).at(-1)?.event.sequence;
  if (written === undefined || leftOutMode(past) === undefined || facts.cuts.length > 0) return undefined;
  const since = past.done.filter(({ event }) => event.sequence > written);
  // A rule for conflicts is chosen at the instant at which the cut ends.
  if (since.some(({ event }) => event.at !== since[0]?.event.at)) return undefined;
  return {
    sentence: "That was the story.",
    reason: "Take home: “saved” is worth as much as its copies. Without a leader, one change can undo another.",
    question: "Next: can you guess before you see?",
    step: openingLessons(),
  };
}
