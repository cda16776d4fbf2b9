/** Narrates a bulk delete and the attempts to recover from it, from the current state of the run. */
import { plural } from "../../../base/formatText.ts";
import { nameOf } from "../../../base/ids.ts";
import { toSeconds } from "../../../base/units.ts";
import {
  ALL_ITEMS,
  type BackupOverview,
  type ClusterRestore,
  type RestorePoint,
} from "../../../model/protocol/backups/backups.ts";
import { formatNames } from "../../store/format.ts";
import { describeSource, formatItems, formatMoment, nameItem } from "./restoreText.ts";

export interface BackupNarration {
  readonly phase:
    | "down"
    | "empty"
    | "unprotected"
    | "protected"
    | "intact"
    | "spreading"
    | "deleted"
    | "unrecoverable"
    | "restored";
  readonly headline: string;
  readonly reason: string;
  readonly question?: string;
}

/** The newest backup that has products of the category. */
export function findLastIntactBackup({ backups }: BackupOverview): RestorePoint | undefined {
  return backups.findLast(({ items }) => items > 0);
}

const listHolders = ({ replicas }: BackupOverview) =>
  replicas.flatMap(({ replicaId, items = 0 }) => (items > 0 ? replicaId : []));

function narrateBeforeDelete(overview: BackupOverview, noun: string): BackupNarration {
  const holderCount = listHolders(overview).length;
  const newest = overview.backups.at(-1);
  const reason =
    newest === undefined
      ? "No backup has been taken yet."
      : `Backups are stored outside the cluster. The newest is from ${formatMoment(newest.to)}.`;
  if (holderCount === 0) return { phase: "empty", headline: `No running replica has any ${noun}.`, reason };
  const headline = `The ${noun} are on ${plural(holderCount, "replica")}.`;
  if (newest === undefined) return { phase: "unprotected", headline, reason };
  if (overview.problem !== undefined) return { phase: "unprotected", headline, reason: overview.problem };
  // Only products have a category to delete.
  return overview.category === ALL_ITEMS
    ? { phase: "protected", headline, reason, question: "How many writes would a restore discard?" }
    : { phase: "intact", headline, reason, question: "What if a bad import deletes them all?" };
}

function narrateRestored({ category, discarded }: BackupOverview, restore: ClusterRestore): BackupNarration {
  return {
    phase: "restored",
    headline: `The restore brought back ${formatItems(restore.items, category)}.`,
    reason: `It used ${describeSource(restore)}. ${plural(discarded, "good write was", "good writes were")} discarded.`,
  };
}

function describeLoss({ replicas }: BackupOverview, restore: BackupOverview["restore"], noun: string) {
  if (restore === undefined)
    return {
      headline: `The ${noun} are gone from every ${replicas.some(({ items }) => items === undefined) ? "running " : ""}replica.`,
      reason: "Replication copied the deletes like any other write. It cannot tell that they were a mistake.",
    };
  if (restore.command.only === undefined)
    return {
      headline: `The restore brought back no ${noun}.`,
      reason: `The ${noun} were already missing at that restore point.`,
    };
  return {
    headline: `Restoring ${nameOf(restore.command.only)} alone did not help.`,
    reason: `A restored replica catches up with its cluster, in which the ${noun} are deleted.`,
  };
}

function narrateAfterDelete(
  overview: BackupOverview,
  restore: BackupOverview["restore"],
  noun: string,
): BackupNarration {
  const holders = listHolders(overview);
  if (holders.length > 0) {
    const restoredReplica = holders.find((holder) => holder === restore?.command.only);
    return {
      phase: "spreading",
      headline: `${formatNames(holders)} ${holders.length === 1 ? "has" : "have"} ${noun}${restoredReplica === undefined ? " left" : " again"}.`,
      reason:
        restoredReplica === undefined
          ? "A replica keeps an item until it applies a delete for that item."
          : `${nameOf(restoredReplica)} was restored from a backup, and is still a member of the same cluster.`,
      question: `Will the ${noun} stay?`,
    };
  }
  const lossText = describeLoss(overview, restore, noun);
  if (overview.backups.length > 0 && overview.problem !== undefined)
    return { ...lossText, phase: "unrecoverable", question: overview.problem };
  return [...overview.backups, ...overview.writes].some(({ items }) => items > 0)
    ? { ...lossText, phase: "deleted", question: "Which restore point brings them back at the lowest cost?" }
    : {
        ...lossText,
        phase: "unrecoverable",
        question: overview.backups.length === 0 ? "No backup was taken." : `No backup with ${noun} is left.`,
      };
}

export function narrateBackups(overview: BackupOverview): BackupNarration {
  const { deletion, restore, clusterRestores, replicas, category } = overview;
  const noun = `${nameItem(category)}s`;
  if (replicas.every(({ items }) => items === undefined))
    return { phase: "down", headline: "Every replica is down.", reason: "Backups are stored outside the cluster." };
  if (deletion === undefined) return narrateBeforeDelete(overview, noun);
  const latest = clusterRestores.at(-1);
  if (latest !== undefined && latest.at >= deletion.at && latest.items > 0) return narrateRestored(overview, latest);
  return narrateAfterDelete(overview, restore !== undefined && restore.at >= deletion.at ? restore : undefined, noun);
}

/** Says whether backups continue. `isScripted` is true while the run's script has more backups to come. */
export function describeBackupSchedule(
  { schedule, backups, backupProblem }: BackupOverview,
  isScripted: boolean,
): string | undefined {
  if (backupProblem !== undefined) return `No backup can be taken now. ${backupProblem}`;
  if (schedule?.interval !== undefined) {
    const keptPhrase = schedule.keep === 1 ? "is" : `${schedule.keep} are`;
    return `A backup is taken every ${toSeconds(schedule.interval)}\u00a0s. The newest ${keptPhrase} kept.`;
  }
  const last = backups.at(-1);
  if (isScripted) return `The script takes the ${last === undefined ? "first" : "next"} backup later.`;
  return last && `No more backups are scheduled. The last was taken at ${formatMoment(last.to)}.`;
}

/** False while the user decides how to undo a delete, because new backups would push out the good ones. */
export function canStartBackups(overview: BackupOverview): boolean {
  const isRestoreChoicePending =
    ["spreading", "deleted"].includes(narrateBackups(overview).phase) && overview.backups.length > 0;
  return overview.schedule === undefined && overview.backupProblem === undefined && !isRestoreChoicePending;
}
