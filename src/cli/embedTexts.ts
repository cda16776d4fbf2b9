/** Embeds a file's texts for a command, and reports on standard error. */
import { formatCount } from "../base/formatText.ts";
import type { LoadedTable } from "../data/datasets/loadedDatasets.ts";
import type { TextEmbedder } from "../data/texts/textEmbedder.ts";
import { describeTruncatedTexts, embedTextFile, type TextFile } from "../data/texts/textFile.ts";
import { describeUnreadableTexts } from "../data/texts/unreadableTexts.ts";
import { reportProblem } from "./exit.ts";

const PROGRESS_INTERVAL_MS = 500;

export function printNotes(name: string, notes: readonly (string | undefined)[]): void {
  for (const note of notes) if (note !== undefined) reportProblem(`${name}: ${note}`);
}

/** Returns a function that shows progress on one line of a terminal, and clears the line after the last text. */
export function createProgressLine(
  total: number,
  terminal: { readonly isTTY?: boolean; write(text: string): unknown } = process.stderr,
  clock: () => number = Date.now,
): (doneCount: number) => void {
  const start = clock();
  let shownAt = start;
  return (doneCount) => {
    if (terminal.isTTY !== true) return;
    if (doneCount === total) terminal.write("\r\x1b[K");
    else if (clock() - shownAt >= PROGRESS_INTERVAL_MS) {
      shownAt = clock();
      const seconds = Math.ceil(((shownAt - start) * (total - doneCount)) / doneCount / 1_000);
      const timeLeft = seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;
      terminal.write(
        `\rEmbedded ${formatCount(doneCount)} of ${formatCount(total)} texts, about ${timeLeft} left\x1b[K`,
      );
    }
  };
}

export async function embedTexts(
  file: Pick<TextFile, "source" | "ids" | "texts">,
  embedder: TextEmbedder,
): Promise<LoadedTable> {
  const unreadable = embedder.name === "minilm" ? describeUnreadableTexts(file.texts) : undefined;
  printNotes(file.source.file, [unreadable && `${unreadable} The lexical embedder matches words in any script.`]);
  const { table, truncatedCount } = await embedTextFile(file, embedder, createProgressLine(file.texts.length));
  printNotes(file.source.file, [describeTruncatedTexts(truncatedCount)]);
  return table;
}
