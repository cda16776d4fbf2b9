/** The conditions under which a measured difference in searches says something about a real cluster. */
import { deepEqual } from "../../base/equality.ts";
import { mayLoseWrites } from "../../data/comparison/dataLossRisk.ts";
import type { ClusterConfig, RunConfig } from "../../model/protocol/config/config.ts";
import { metadataOf } from "../../model/protocol/config/effectiveConfig.ts";
import type { CellResult } from "../drillTypes.ts";
import {
  type CellPair,
  CORRECTNESS_ASPECTS,
  type Gains,
  measureGain,
  NOTABLE_WRITES,
  SEARCH_ASPECTS,
  type SearchAspect,
  type WriteAspect,
} from "./differences.ts";
import { isOnlyRealDamage } from "./lastingDamage.ts";

interface EvidenceRule {
  readonly aspects: readonly SearchAspect[];
  readonly discards: "gains" | "gainsAndHarms";
  readonly appliesIf: (pair: CellPair, writes: Gains<WriteAspect>) => boolean;
}

function countSpareReplicas({ replicaCount, writeQuorum }: ClusterConfig): number {
  return replicaCount - writeQuorum;
}

function readLayout({ cluster, shards }: RunConfig): readonly unknown[] {
  return [cluster.replicaCount, cluster.regions, shards?.machines, shards?.zones];
}

function waitsOnlyForSilentReplica(result: CellResult | undefined): boolean {
  const cause = result?.searches.worst.searches.causes.outage;
  return cause === undefined || cause === "silentReplica";
}

const EVIDENCE_RULES: Readonly<Record<string, EvidenceRule>> = {
  "A replica cannot fall behind writes that are refused": {
    aspects: SEARCH_ASPECTS,
    discards: "gains",
    appliesIf: ({ before, after }, { recovery, outage }) =>
      recovery < 0 ||
      outage < 0 ||
      measureGain(before?.failedWrites.max ?? 0, after.failedWrites.max, NOTABLE_WRITES) < 0,
  },
  "No answer has to show a write that is lost": {
    aspects: CORRECTNESS_ASPECTS,
    discards: "gains",
    appliesIf: (_, { loss }) => loss < 0,
  },
  "A larger quorum that leaves out failed replicas keeps them up to date only by chance": {
    aspects: CORRECTNESS_ASPECTS,
    discards: "gains",
    appliesIf: ({ original, changed }) =>
      metadataOf(changed.cluster)?.excludeAfter !== undefined &&
      countSpareReplicas(changed.cluster) < countSpareReplicas(original.cluster),
  },
  "A warning that gives way to a risk of lost writes is not resolved": {
    aspects: ["damage"],
    discards: "gains",
    appliesIf: ({ before, original, changed }) =>
      isOnlyRealDamage(before) &&
      mayLoseWrites(changed.cluster, "isolation") &&
      !mayLoseWrites(original.cluster, "isolation"),
  },
  "Another layout changes only which clients wait for a silent replica": {
    aspects: ["searchRecovery", "searchOutage"],
    discards: "gainsAndHarms",
    appliesIf: ({ before, after, original, changed }, { recovery }) =>
      recovery === 0 &&
      original.cluster.replicaCount > 1 &&
      !deepEqual(readLayout(original), readLayout(changed)) &&
      [before, after].every(waitsOnlyForSilentReplica),
  },
};

/** Returns a function that keeps a measured gain, or gives 0 if a rule discards it. */
export function createEvidenceFilter(
  pair: CellPair,
  writes: Gains<WriteAspect>,
): (aspect: SearchAspect, gain: number) => number {
  const rules = Object.values(EVIDENCE_RULES).filter(({ appliesIf }) => appliesIf(pair, writes));
  return (aspect, gain) =>
    rules.some(({ aspects, discards }) => aspects.includes(aspect) && (gain > 0 || discards === "gainsAndHarms"))
      ? 0
      : gain;
}
