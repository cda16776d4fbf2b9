/** The columns of a comparison: their titles, the possible settings, and the next column to add. */

import { type ComparedSettings, comparedSettingsOf } from "../../../../model/protocol/comparison.ts";
import { electsLeader, hasController, protocolOf } from "../../../../model/protocol/config/clusterTraits.ts";
import { type ClusterConfig, kindOfCluster, type ReadPolicy } from "../../../../model/protocol/config/config.ts";
import { effectiveReadPolicy, usesWriteQuorum } from "../../../../model/protocol/config/effectiveConfig.ts";
import { defaultQuorumSize } from "../../../../model/protocol/replication/quorumSizes.ts";
import { MODE_TITLES } from "../../../store/clusterKind.ts";
import { type ColumnChoice, rangeFromOne } from "./optionsByClusterKind.ts";

/** The options of a column's Writes dropdown: each replication mode, with each value of W where it applies. */
export function writeChoices({ replicaCount }: ClusterConfig): readonly ColumnChoice[] {
  const withEveryW = (mode: "quorum" | "leaderless") =>
    rangeFromOne(replicaCount).map((writeQuorum) => ({
      value: selectedWriteChoice({ mode, writeQuorum }),
      label: `${MODE_TITLES[mode]}, W = ${writeQuorum}`,
      sets: { mode, writeQuorum },
    }));
  return [
    { value: "asynchronous", label: MODE_TITLES.asynchronous, sets: { mode: "asynchronous" } },
    ...withEveryW("quorum"),
    { value: "synchronous", label: MODE_TITLES.synchronous, sets: { mode: "synchronous" } },
    ...withEveryW("leaderless"),
  ];
}

/** The options of a column's Failover dropdown. Their values are protocols. */
export function failoverChoices({ controller }: ClusterConfig): readonly ColumnChoice[] {
  return [
    { value: "primaryBackup", label: "failover: by the controller", sets: { controller } },
    { value: "raft", label: "failover: by election", sets: { controller: undefined } },
  ];
}

/** The selected value in a column's Writes dropdown, such as "quorum W2". */
export function selectedWriteChoice({ mode, writeQuorum }: Pick<ComparedSettings, "mode" | "writeQuorum">): string {
  return usesWriteQuorum({ mode }) ? `${mode} W${writeQuorum}` : mode;
}

/** The selected value in a column's Reads dropdown, such as "R2" or "leader". */
export function selectedReadChoice(column: ComparedSettings): string {
  const policy = effectiveReadPolicy(column);
  return policy === "quorum" ? `R${column.readQuorum}` : policy;
}

/** The part of a column's title that describes its reads; empty when any replica may answer them. */
function readTitle(column: ComparedSettings): string {
  const policy = effectiveReadPolicy(column);
  if (policy === "quorum") return ` R=${column.readQuorum}`;
  return policy === "any" ? "" : ` with ${policy} reads`;
}

function areDifferent(texts: readonly string[]): boolean {
  return new Set(texts).size > 1;
}

/** A different title for each column: its mode, with its failover, W and reads if columns differ in them. */
export function columnTitles(columns: readonly ComparedSettings[]): readonly string[] {
  const titles = columns.map((column) => {
    const sameMode = columns.filter(
      (otherColumn) => otherColumn.mode === column.mode && protocolOf(otherColumn) === protocolOf(column),
    );
    const sameKind = columns.filter((otherColumn) => kindOfCluster(otherColumn) === kindOfCluster(column));
    const writes = areDifferent(sameMode.map(selectedWriteChoice)) ? ` W=${column.writeQuorum}` : "";
    const reads = areDifferent(sameKind.map(readTitle)) ? readTitle(column) : "";
    const failover = electsLeader(column) && columns.some(hasController) ? " by election" : "";
    return `${MODE_TITLES[column.mode]}${failover}${writes}${reads}`;
  });
  return titles.map((title, position) => {
    const duplicateCount = titles.slice(0, position).filter((otherTitle) => otherTitle === title).length;
    return duplicateCount === 0 ? title : `${title} #${duplicateCount + 1}`;
  });
}

/** The settings of a column to add: the first in a list of suggestions that no other column has. */
export function suggestNextColumn(columns: readonly ComparedSettings[], cluster: ClusterConfig): ComparedSettings {
  const { replicaCount } = cluster;
  const majority = defaultQuorumSize(replicaCount);
  const quorum = { ...comparedSettingsOf(cluster), mode: "quorum" } as const;
  const policies: readonly ReadPolicy[] = ["linearizable", "leader", "session", "bounded", "any", "monotonic"];
  const candidates: readonly ComparedSettings[] = [
    { ...quorum, writeQuorum: majority, readPolicy: "quorum", readQuorum: replicaCount + 1 - majority },
    ...policies.map((readPolicy) => ({ ...quorum, readPolicy })),
    ...rangeFromOne(replicaCount).map((writeQuorum) => ({ ...quorum, writeQuorum })),
  ];
  const keyOf = (column: ComparedSettings) =>
    `${protocolOf(column)} ${selectedWriteChoice(column)} ${selectedReadChoice(column)}`;
  const takenKeys = new Set(columns.map(keyOf));
  return candidates.find((column) => !takenKeys.has(keyOf(column))) ?? quorum;
}
