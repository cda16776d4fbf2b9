/** Describes backups, restores and bulk deletes in the event feed and the story. */

import { plural } from "../../../base/formatText.ts";
import { formatClock } from "../../../base/formatTime.ts";
import { nameOf } from "../../../base/ids.ts";
import type { BackupCommand } from "../../../model/protocol/backups/backups.ts";
import type { StoryContext } from "../storyContext.ts";
import { pickFittingHeadline } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";

/** Returns undefined unless the last command was a restore. */
export function narrateRestore({ history, state }: StoryContext): Story | undefined {
  const last = history.executedCommands.at(-1)?.command;
  if (last?.kind !== "restoreBackup") return undefined;
  const next = {
    question: "Do the guarantees still hold?",
    button: { label: "Show the guarantees", action: { kind: "open", dialog: "verdicts" } },
  } as const;
  return last.only === undefined
    ? {
        headline: "The cluster was restored from a backup.",
        reason: `Restoring has discarded ${plural(state.counters?.writesDiscarded ?? 0, "acknowledged write")}.`,
        ...next,
      }
    : {
        headline: `${nameOf(last.only)} alone was restored from a backup.`,
        reason: "It ends up with the leader's data, including any deletes.",
        ...next,
      };
}

/** Returns undefined unless the last command was a bulk delete. Its deletes may still be on their way. */
export function narrateBulkDelete({ history }: StoryContext): Story | undefined {
  const last = history.executedCommands.at(-1)?.command;
  if (last?.kind !== "deleteCategory") return undefined;
  const clientName = nameOf(last.client);
  return {
    headline: pickFittingHeadline(
      `${clientName} sent a bulk delete for “${last.category}”.`,
      `${clientName} sent a bulk delete.`,
    ),
    reason: "A bulk delete is replicated like any other write.",
    question: "Can a backup undo it?",
    button: { label: "Show the backups", action: { kind: "showDiagram", diagram: "backups" } },
  };
}

export function describeBackupCommand(command: BackupCommand): string {
  if (command.kind === "backup") return "A backup was taken";
  if (command.kind === "deleteCategory")
    return `${nameOf(command.client)} deletes every product in “${command.category}”`;
  const { to, replayLog, only } = command;
  const source = to === undefined ? "the newest backup" : `the last backup up to ${formatClock(to)}`;
  return `${only === undefined ? "The cluster" : nameOf(only)} was restored from ${source}${replayLog ? ", with log replay" : ""}`;
}
