/** Repeats the open run with lexical embeddings (by letters), to let a person watch the change to those by meaning. */
import { isSame } from "../../base/equality.ts";
import { embedProduct } from "../../data/query.ts";
import { searchAction, searchSteps } from "../../data/scenarios/words.ts";
import { bringWords } from "../../data/words/wordTable.ts";
import type { Command, TimedCommand } from "../../model/protocol/commands.ts";
import type { RunConfig } from "../../model/protocol/config.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { retellRun } from "./runChanges.ts";
import type { AppServices } from "./services.ts";

type Search = Extract<Command, { kind: "search" }>;

/** A person's command that writes a product, now with both the lexical embedding of the text and that by meaning. */
function inBoth(timed: TimedCommand): TimedCommand {
  const { command } = timed;
  if (command.kind !== "write" || command.draft.kind !== "put" || command.draft.payload.kind !== "product")
    return timed;
  const { name, description, category } = command.draft.payload;
  const embedded = embedProduct(name, description, category, "letters");
  if (!embedded.ok) return timed;
  return { ...timed, command: { ...command, draft: { ...command.draft, values: embedded.vector } } };
}

/** The command of a search by letters: for its words, or for the product that it was like. Undefined without either. */
function askedAgain(search: Search, { config, commands }: RunInputs, byLetters: RunConfig): Search | undefined {
  const written = commands.find(
    ({ command }) =>
      command.kind === "write" && command.draft.kind === "put" && isSame(command.draft.values, search.values),
  );
  const own = written && inBoth(written).command;
  if (own?.kind === "write" && own.draft.kind === "put") return { ...search, values: own.draft.values };
  const { vector: _, ...asked } = searchAction(search, config);
  const steps = searchSteps(asked, byLetters);
  return "key" in steps ? undefined : steps.find((step) => step.kind === "search");
}

/**
 * The run with lexical embeddings. It lacks searches without words, as older links have them, because an embedding does
 * not contain its words. The table of word vectors must be loaded.
 */
export function fromLetters(inputs: RunInputs): RunInputs {
  const config: RunConfig = { ...inputs.config, workload: { ...inputs.config.workload, embedding: "letters" } };
  const commands = inputs.commands.flatMap((timed): readonly TimedCommand[] => {
    const { command } = timed;
    if (command.kind === "reembed") return [];
    if (command.kind !== "search") return [inBoth(timed)];
    const again = askedAgain(command, inputs, config);
    return again === undefined ? [] : [{ ...timed, command: again }];
  });
  return { ...inputs, config, commands };
}

function searchesIn({ commands }: RunInputs): number {
  return commands.filter(({ command }) => command.kind === "search").length;
}

/** A sentence that says that {@link fromLetters} left out searches, for the end of a notice; empty if it did not. */
export function forgottenWords(before: RunInputs, inputs: RunInputs): string {
  const isWhole = searchesIn(inputs) === searchesIn(before);
  return isWhole ? "" : " Searches whose words this page no longer knows are left out.";
}

/** Repeats the whole open run up to now, with all texts embedded by their letters instead of by meaning. */
export async function beginFromLetters(services: AppServices): Promise<void> {
  const retell = (before: RunInputs) => {
    const inputs = fromLetters(before);
    return {
      inputs,
      name: "By letters, from the beginning",
      tellsAnew: true,
      says: (kept: string) =>
        `This shop embeds by letters. The earlier run is kept as “${kept}”.${forgottenWords(before, inputs)}`,
    };
  };
  await retellRun(services, retell, bringWords);
}
