/** Describes the effects of an event in a leaderless cluster, for a chronicle, before they change the disk. */

import { isClient } from "../../../base/ids.ts";
import { type Micros, micros } from "../../../base/units.ts";
import { modelUsedBy, type Workload } from "../../client/workload.ts";
import { listReadReplicas } from "../../leaderless/quorums.ts";
import type { LeaderlessState } from "../../leaderless/state.ts";
import { clusterOfSize } from "../../protocol/config/effectiveConfig.ts";
import type { Version } from "../../protocol/item.ts";
import type { HeldVersion, StoredVersion } from "../../protocol/leaderless/leaderless.ts";
import type {
  EmbeddingModelMix,
  LeaderlessEffects,
  StampedWrite,
  VersionChange,
} from "../../protocol/leaderless/leaderlessChronicle.ts";
import type { Message } from "../../protocol/network/messages.ts";
import type { LeaderlessDisk } from "../../protocol/replication/log.ts";
import type { Effect } from "../../protocol/replication/step.ts";
import { localClock } from "../../replica/state.ts";
import { modelOf } from "../../vector/embeddingModels.ts";

function versionsOf(storedVersions: readonly StoredVersion[] | undefined): readonly Version[] {
  return (storedVersions ?? []).map(({ version }) => version);
}

function changesIn(effects: readonly Effect[], disk: LeaderlessDisk | undefined): readonly VersionChange[] {
  const changes = new Map<string, VersionChange>();
  for (const effect of effects) {
    if (effect.kind !== "persist" || effect.change.kind !== "versions") continue;
    const { id, held } = effect.change;
    const before = changes.get(id)?.before ?? versionsOf(disk?.versions.get(id));
    changes.set(id, { id, before, after: versionsOf(held) });
  }
  return [...changes.values()];
}

/** The last write among `versions` that `replica` has stamped since its last start; undefined if there is none. */
function findLatestOwnWrite(
  { id, startedAt }: LeaderlessState,
  versions: readonly StoredVersion[],
): StoredVersion | undefined {
  const countOf = ({ version: { stamp } }: StoredVersion) =>
    stamp?.coordinator === id && stamp.life === startedAt ? stamp.count : -1;
  const countedVersions = versions.filter((version) => countOf(version) > 0);
  return countedVersions.sort((a, b) => countOf(b) - countOf(a))[0];
}

function findStampedWrite(effects: readonly Effect[], replica: LeaderlessState, at: Micros): StampedWrite | undefined {
  for (const effect of effects) {
    if (effect.kind !== "send" || effect.message.kind !== "store" || effect.message.reason !== "write") continue;
    const ownWrite = findLatestOwnWrite(replica, effect.message.versions);
    if (ownWrite === undefined) continue;
    const { id, requestId, version } = ownWrite;
    const clockAhead = micros(localClock(replica, at) - at);
    return { id, requestId, version, clockAhead };
  }
  return undefined;
}

/** The mix of embedding models in a search that the replica answered; undefined while only one model is in use. */
function modelsIn(
  effects: readonly Effect[],
  { store }: LeaderlessState,
  workload: Workload,
): EmbeddingModelMix | undefined {
  if (workload.secondModel.length === 0) return undefined;
  for (const effect of effects) {
    if (effect.kind !== "send" || effect.message.kind !== "clientReply" || !isClient(effect.to)) continue;
    const { answer } = effect.message;
    if (answer.kind !== "answered" || answer.answer.kind !== "neighbours") continue;
    const queryModel = modelUsedBy(workload, effect.to);
    let otherCount = 0;
    for (const { embedding } of store.items.values()) if (modelOf(embedding) !== queryModel) otherCount += 1;
    return { queryModel, otherModelCount: otherCount, itemCount: store.items.size };
  }
  return undefined;
}

/** Describes `effects` for a chronicle. `disk` is the state before them. Undefined if there is nothing to describe. */
export function leaderlessEffectsOf(
  replica: LeaderlessState,
  at: Micros,
  effects: readonly Effect[],
  disk: LeaderlessDisk | undefined,
  workload: Workload,
): LeaderlessEffects | undefined {
  const changed = changesIn(effects, disk);
  const stampedWrite = findStampedWrite(effects, replica, at);
  const hasReply = effects.some((effect) => effect.kind === "send" && effect.message.kind === "clientReply");
  if (changed.length === 0 && stampedWrite === undefined && !hasReply) return undefined;
  const models = modelsIn(effects, replica, workload);
  const cluster = clusterOfSize(replica.config, listReadReplicas(replica.config).length);
  return { cluster, changed, ...(stampedWrite && { stampedWrite }), ...(models && { models }) };
}

/** Written versions in a message, without the initial data; undefined for other kinds of messages. */
export function versionsCarriedBy(message: Message): readonly HeldVersion[] | undefined {
  if (message.kind !== "store") return undefined;
  return message.versions.flatMap(({ id, version }) => (version.stamp === undefined ? [] : [[id, version] as const]));
}
