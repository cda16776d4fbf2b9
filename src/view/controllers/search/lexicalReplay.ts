/** Replays the open run with lexical embeddings, so that the user can then watch a migration to semantic embeddings. */
import { deepEqual } from "../../../base/equality.ts";
import { embedProduct } from "../../../data/datasets/embedQuery.ts";
import { compileSearchAction, encodeSearchAction } from "../../../data/scenarios/actions/requestActions.ts";
import { loadWordTable } from "../../../data/wordVectors/wordTable.ts";
import type { Command, TimedCommand } from "../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { intention } from "../intentions/intention.ts";
import { rewriteRun } from "../runLifecycle.ts";

type Search = Extract<Command, { kind: "search" }>;

/** Rewrites a product write to carry both the lexical and the semantic embedding of its text. */
function withBothEmbeddings(timed: TimedCommand): TimedCommand {
  const { command } = timed;
  if (command.kind !== "write" || command.draft.kind !== "put" || command.draft.payload.kind !== "product")
    return timed;
  const { name, description, category } = command.draft.payload;
  const embedded = embedProduct(name, description, category, "letters");
  if (!embedded.ok) return timed;
  return { ...timed, command: { ...command, draft: { ...command.draft, values: embedded.vector } } };
}

/** Embeds a search again lexically, from its text or its reference product. Returns undefined if it has neither. */
function reembedSearch(search: Search, { config, commands }: RunInputs, lexical: RunConfig): Search | undefined {
  const write = commands.find(
    ({ command }) =>
      command.kind === "write" && command.draft.kind === "put" && deepEqual(command.draft.values, search.values),
  );
  const rewritten = write && withBothEmbeddings(write).command;
  if (rewritten?.kind === "write" && rewritten.draft.kind === "put")
    return { ...search, values: rewritten.draft.values };
  const { vector: _, ...action } = encodeSearchAction(search, config);
  const steps = compileSearchAction(action, lexical);
  return "key" in steps ? undefined : steps.find((step) => step.kind === "search");
}

/**
 * Converts a run to lexical embeddings. Searches that have no text, as in the oldest links, are dropped, because the text
 * cannot be recovered from a vector. The word vectors must already be loaded.
 */
export function withLexicalEmbeddings(inputs: RunInputs): RunInputs {
  const config: RunConfig = { ...inputs.config, workload: { ...inputs.config.workload, embedding: "letters" } };
  const commands = inputs.commands.flatMap((timed): readonly TimedCommand[] => {
    const { command } = timed;
    if (command.kind === "reembed") return [];
    if (command.kind !== "search") return [withBothEmbeddings(timed)];
    const reembedded = reembedSearch(command, inputs, config);
    return reembedded === undefined ? [] : [{ ...timed, command: reembedded }];
  });
  return { ...inputs, config, commands };
}

function countSearches({ commands }: RunInputs): number {
  return commands.filter(({ command }) => command.kind === "search").length;
}

/**
 * Returns a notification suffix if {@link withLexicalEmbeddings} dropped any searches, and otherwise an empty string.
 */
export function describeDroppedSearches(before: RunInputs, inputs: RunInputs): string {
  const keptAll = countSearches(inputs) === countSearches(before);
  return keptAll ? "" : " Searches whose text is no longer available were skipped.";
}

export const replayWithLexicalEmbeddings = intention(async (turn) => {
  await loadWordTable();
  await rewriteRun(turn, (before) => {
    const inputs = withLexicalEmbeddings(before);
    return {
      inputs,
      name: "By spelling, from the beginning",
      isReplay: true,
      describe: (branch) =>
        `Products are now embedded by spelling. The earlier run is kept as “${branch}”.${describeDroppedSearches(before, inputs)}`,
    };
  });
});
