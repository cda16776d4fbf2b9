/** Applies a draft to the cluster with which the form opened. The result is a valid setup, or problems on fields. */

import { deepEqual } from "../../../../base/equality.ts";
import { MAX_REPLICAS } from "../../../../base/ids.ts";
import { describeMemoryUse } from "../../../../data/datasets/memoryEstimate.ts";
import { serializeDuration } from "../../../../data/formats/duration.ts";
import { workloadRates } from "../../../../data/scenarios/config/defaults.ts";
import { expandSettings } from "../../../../data/scenarios/databases/databaseSettings.ts";
import { warnAboutDatabase } from "../../../../data/scenarios/validation/warnings.ts";
import { checkSetup, configOfSetup, scenarioOfSetup } from "../../../../drill/clusterSetup.ts";
import { warnAboutMajority } from "../../../../drill/controllerText.ts";
import type { ClusterSetup } from "../../../../drill/drillTypes.ts";
import { encodeEveryOption, encodeTopology, hasSameSettings } from "../../../../drill/setupOfConfig.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";
import { convertConfig } from "../../../../model/protocol/config/convertClusterType.ts";
import { usesWriteQuorum } from "../../../../model/protocol/config/effectiveConfig.ts";
import { supports } from "../../../../model/protocol/config/features.ts";
import { checkHeartbeatInterval } from "../../../../model/protocol/config/timeouts.ts";
import { isImportedDataset } from "../../../../model/protocol/dataset.ts";
import { withoutOverloadOptions } from "../../../../model/protocol/overload/overload.ts";
import { DEFAULT_SHARDS, UI_REPAIR_DELAY } from "../../../../model/protocol/shards/shards.ts";
import { readPlacement } from "./changePlacement.ts";
import { followClients, readSearchTarget } from "./changeSearches.ts";
import { type GroupDraft, readSettingFields, writeSettings } from "./changeSettings.ts";
import { changeSize, type Purpose, readSize, sizeOf } from "./changeSize.ts";
import { buildSystemDefaults, changeSystem } from "./changeSystem.ts";
import { readTimings } from "./changeTimings.ts";
import {
  type ClusterDraft,
  draftOfSetup,
  type FieldTexts,
  isPlainMode,
  isSameDatabase,
  presetOfSystem,
} from "./clusterDraft.ts";
import { listDroppedSettings } from "./droppedSettings.ts";
import { countFormat, FieldReader } from "./fieldReader.ts";
import { renameReservedZone } from "./reservedZoneName.ts";

export interface FormContext {
  /** Must be valid. */
  readonly initial: ClusterSetup;
  readonly purpose: Purpose;
  /** The reason why shards and machines must stay as they are, if there is one. */
  readonly shardingLock?: string | undefined;
}

export interface ResolvedDraft {
  /** The text of each field that applies to this cluster. */
  readonly texts: FieldTexts;
  readonly choices: FieldReader["choices"];
  /** "system" has a problem that belongs to no single field. */
  readonly problems: FieldTexts & { readonly system?: string };
  /** Undefined if there is a problem. */
  readonly setup?: ClusterSetup;
  /** The settings outside the form that the new cluster does not keep. */
  readonly droppedSettings: readonly string[];
  /** Settings that are allowed but may have unwanted effects. */
  readonly warnings: readonly string[];
}

/** Quorums that had their default keep it at the new size. */
function readQuorums(reader: FieldReader, draft: ClusterDraft, previous: RunConfig, config: RunConfig): RunConfig {
  const { replicaCount } = config.cluster;
  const previousDefaults = buildSystemDefaults(draft, previous.cluster.replicaCount).cluster;
  const defaults = buildSystemDefaults(draft, replicaCount).cluster;
  const follow = (key: "writeQuorum" | "readQuorum"): number =>
    previous.cluster[key] === previousDefaults[key] ? defaults[key] : config.cluster[key];
  const tooLargeText = `A write cannot wait for more replicas than there are. Enter at most ${replicaCount}, or add replicas.`;
  // While the replica count is wrong, it cannot limit W.
  const limit = reader.problems.replicas === undefined ? replicaCount : MAX_REPLICAS;
  const writeQuorum = usesWriteQuorum(config.cluster)
    ? reader.read("writeQuorum", follow("writeQuorum"), countFormat(limit, tooLargeText))
    : follow("writeQuorum");
  const cluster = { ...config.cluster, writeQuorum, readQuorum: follow("readQuorum") };
  return convertConfig(cluster.mode, { ...config, cluster }, []);
}

/** A cluster that gains shards or changes its database takes the rebuild delay of the new system. */
function followRepairDelay(config: RunConfig, draft: ClusterDraft, purpose: Purpose): RunConfig {
  const { shards, cluster } = config;
  const repairDelay =
    isPlainMode(draft.system) && purpose === "stage"
      ? UI_REPAIR_DELAY
      : buildSystemDefaults(draft, cluster.replicaCount).shards?.healAfter;
  return { ...config, shards: shards && { ...shards, healAfter: repairDelay } };
}

/** The database decides which replica of a shard gets a search, and whether a search may leave out a shard. */
function followShardSearches(config: RunConfig, draft: ClusterDraft): RunConfig {
  const { partialAnswers, omitAfter, routing } = buildSystemDefaults(draft).shards ?? DEFAULT_SHARDS;
  return { ...config, shards: config.shards && { ...config.shards, partialAnswers, omitAfter, routing } };
}

/** The workload stays as it was written, so that its hedge delay still follows the latency. */
function encodeWorkload(initial: ClusterSetup, previous: RunConfig, config: RunConfig): ClusterSetup["workload"] {
  const { clientTimeout } = config.workload;
  const workload =
    clientTimeout === previous.workload.clientTimeout
      ? initial.workload
      : {
          ...workloadRates(scenarioOfSetup(initial)),
          ...initial.workload,
          clientTimeout: serializeDuration(clientTimeout),
        };
  if (workload === undefined || supports("overload", config)) return workload;
  return withoutOverloadOptions({ cluster: {}, workload }).workload;
}

function encodeSetup(initial: ClusterSetup, draft: ClusterDraft, previous: RunConfig, config: RunConfig): ClusterSetup {
  const workload = encodeWorkload(initial, previous, config);
  const preset = presetOfSystem(draft.system);
  const encoded = { ...encodeTopology(config, preset?.name), workload };
  const setup = preset ? followClients(encoded, preset, initial) : encoded;
  // Round trips between regions are much shorter than the links that they stand for.
  const keepsNetwork = deepEqual(sizeOf(previous), sizeOf(config)) && deepEqual(previous.network, config.network);
  const shorter = { ...setup, network: initial.network };
  return keepsNetwork && checkSetup(shorter).ok && hasSameSettings(configOfSetup(shorter), configOfSetup(setup))
    ? shorter
    : setup;
}

/** A cluster that no overrides of its preset can describe, such as one that never rebuilds, gets ordinary options. */
function addSettings(
  reader: FieldReader,
  setup: ClusterSetup,
  draft: ClusterDraft,
  config: RunConfig,
  groups: readonly GroupDraft[],
): ClusterSetup {
  const preset = presetOfSystem(draft.system)?.name;
  if (preset === undefined) return setup;
  if (setup.cluster?.preset !== undefined) return writeSettings(reader, setup, groups);
  const { cluster } = configOfSetup(writeSettings(reader, encodeEveryOption(config, preset), groups));
  return { ...setup, cluster: encodeTopology({ ...config, cluster }, undefined).cluster };
}

function listWarnings({ cluster, workload: { dataset } }: RunConfig, purpose: Purpose): readonly string[] {
  const { lease, failoverAfter = 0 } = cluster.controller ?? {};
  const longLease =
    lease !== undefined && lease >= failoverAfter
      ? "The lease is not shorter than the failover timeout, so two replicas can lead at once. Shorten the lease."
      : undefined;
  // The drill replaces an imported dataset with the built-in one.
  const memory =
    purpose === "stage" && isImportedDataset(dataset)
      ? describeMemoryUse(dataset, cluster.replicaCount, cluster.searchIndex).trim()
      : undefined;
  return [longLease, checkHeartbeatInterval(cluster), memory].flatMap((warning) => warning || []);
}

export function resolveDraft({ initial, purpose, shardingLock }: FormContext, draft: ClusterDraft): ResolvedDraft {
  const reader = new FieldReader(draft.editedTexts);
  const previous = configOfSetup(initial);
  const first = draftOfSetup(initial);
  const oldSize = sizeOf(previous);
  const preset = presetOfSystem(draft.system);
  const keepsSettings =
    isSameDatabase(first.system, draft.system) || (isPlainMode(first.system) && preset === undefined);
  const size = readSize(
    reader,
    oldSize,
    keepsSettings ? oldSize.replicas : (preset?.cluster.replicas ?? oldSize.replicas),
    purpose,
    draft,
  );
  const lockable =
    oldSize.machines === undefined ? (["shards", "machines"] as const) : (["shards", "zones", "machines"] as const);
  const lockedField = lockable.find((field) => size[field] !== oldSize[field]);
  if (shardingLock !== undefined && lockedField !== undefined) reader.refuse(lockedField, lockedField, shardingLock);

  const convertedConfig = changeSystem(previous, first, draft);
  const { file: expandedFile, explicitValues } = expandSettings(scenarioOfSetup(initial));
  const sizedConfig = changeSize(convertedConfig, size);
  const groups = readSettingFields(reader, preset, convertedConfig, sizedConfig, {
    ...(keepsSettings && explicitValues),
    ...preset?.selectedBy,
  });
  const resizedConfig = readQuorums(reader, draft, convertedConfig, sizedConfig);
  const searchConfig = keepsSettings && previous.shards ? resizedConfig : followShardSearches(resizedConfig, draft);
  const keepsDelay = keepsSettings && supports("healing", previous);
  const timedConfig = readTimings(
    reader,
    keepsDelay ? searchConfig : followRepairDelay(searchConfig, draft, purpose),
    purpose === "stage" ? undefined : preset,
  );
  const { config: renamedConfig, warning } = renameReservedZone(timedConfig);
  const placedConfig = readPlacement(reader, convertedConfig, renamedConfig);
  const config = purpose === "drill" ? readSearchTarget(reader, placedConfig, preset) : placedConfig;

  const { texts, choices, problems } = reader;
  const refused = { texts, choices, problems, droppedSettings: [], warnings: [] };
  if (Object.keys(problems).length > 0) return refused;
  const isUnchanged = hasSameSettings(previous, config) && !groups.some(({ isEdited }) => isEdited);
  const setup = isUnchanged
    ? initial
    : addSettings(reader, encodeSetup(expandedFile, draft, previous, config), draft, config, groups);
  if (Object.keys(problems).length > 0) return refused;
  const checkResult = checkSetup(setup);
  if (!checkResult.ok) return { ...refused, problems: { system: checkResult.problem } };
  const result = configOfSetup(checkResult.value);
  const defaults = buildSystemDefaults(first, oldSize.replicas, previous.shards !== undefined);
  const droppedSettings = listDroppedSettings(previous, defaults, { ...placedConfig, workload: result.workload });
  const warnings = [
    ...warnAboutDatabase(scenarioOfSetup(checkResult.value), result),
    ...warnAboutMajority(result),
    ...listWarnings(result, purpose),
  ];
  return {
    texts,
    choices,
    problems,
    setup: checkResult.value,
    droppedSettings,
    warnings: warnings.concat(warning ?? []),
  };
}
