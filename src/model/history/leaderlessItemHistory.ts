/** An item's history in a leaderless cluster: which replicas held each version, and which writes replaced others. */

import { isReplica, type ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { ChronicleEvent, ChronicleMessage } from "../protocol/events/chronicle.ts";
import { compareVersions, type Version } from "../protocol/item.ts";
import type { StampedWrite, VersionChange } from "../protocol/leaderless/leaderlessChronicle.ts";
import { listStandIns } from "../protocol/leaderless/standIns.ts";
import { type ChronicleIndex, findFact } from "./directCauses.ts";

/** A write, and the event in which its coordinator accepted it. */
export interface AcceptedWrite {
  readonly event: ChronicleEvent;
  readonly write: StampedWrite;
}

/** One change of an item's versions on the disk of the replica `replicaId`. */
interface Change extends VersionChange {
  readonly event: ChronicleEvent;
  readonly replicaId: ReplicaId;
}

/** A stand-in, and the event in which it received a write. */
interface StandInCopy {
  readonly standIn: ReplicaId;
  readonly event: ChronicleEvent;
}

/** True if `a` and `b` are versions from the same write. */
export function isSameWrite(a: Version, b: Version): boolean {
  return compareVersions(a, b) === 0;
}

/** True if one of `versions` is from the same write as `version`. */
export function includesVersion(versions: readonly Version[], version: Version): boolean {
  return versions.some((candidate) => isSameWrite(candidate, version));
}

export function isLeaderlessChronicle({ chronicle }: ChronicleIndex): boolean {
  const { initialStates, events } = chronicle;
  const withState =
    initialStates.find(({ replicaState }) => replicaState !== undefined) ??
    events.find(({ replicaState }) => replicaState);
  return withState?.replicaState?.role === "peer";
}

/** Everything that a chronicle says about one item. */
export class ItemHistory {
  readonly history: ChronicleIndex;
  readonly id: string;
  readonly acceptedWrites: readonly AcceptedWrite[];
  readonly #changes: readonly Change[];

  constructor(history: ChronicleIndex, id: string) {
    this.history = history;
    this.id = id;
    const acceptedWrites: AcceptedWrite[] = [];
    const changes: Change[] = [];
    for (const event of history.chronicle.events) {
      const { leaderlessEffects, actor: who } = event;
      if (leaderlessEffects === undefined || who === undefined || !isReplica(who)) continue;
      if (leaderlessEffects.stampedWrite?.id === id)
        acceptedWrites.push({ event, write: leaderlessEffects.stampedWrite });
      for (const change of leaderlessEffects.changed)
        if (change.id === id) changes.push({ ...change, event, replicaId: who });
    }
    this.acceptedWrites = acceptedWrites;
    this.#changes = changes;
  }

  /** The write that made `version`, with the event in which its coordinator took it; undefined if that is not known. */
  findAcceptedWrite(version: Version): AcceptedWrite | undefined {
    return this.acceptedWrites.find(({ write }) => isSameWrite(write.version, version));
  }

  /** The item's versions on the disk of `replica` right after the event or time `at`; undefined if not known. */
  versionsOn(replica: ReplicaId, at: ChronicleEvent | Micros): readonly Version[] | undefined {
    const isUpToLimit = (event: ChronicleEvent) =>
      typeof at === "number" ? event.at <= at : event === at || this.history.isBefore(event, at);
    const replicaChanges = this.#changes.filter((change) => change.replicaId === replica);
    const last = replicaChanges.findLast(({ event }) => isUpToLimit(event));
    const wipeEvent = this.history.lastFault(["wipe"], replica, at);
    if (wipeEvent !== undefined && (last === undefined || this.history.isBefore(last.event, wipeEvent))) return [];
    // The first later change says what the disk held until then.
    return last?.after ?? replicaChanges.find(({ event }) => !isUpToLimit(event))?.before;
  }

  /** Replicas that held `version` right after the event or time `at`. */
  holders(version: Version, at: ChronicleEvent | Micros): readonly ReplicaId[] {
    return this.history.replicas.filter((id) => includesVersion(this.versionsOn(id, at) ?? [], version));
  }

  /** Replicas that had `version` on their disk at any time up to `at`. */
  onceHeldBy(version: Version, at: Micros): readonly ReplicaId[] {
    const hasVersion = ({ event, after, before }: Change) =>
      (event.at <= at && includesVersion(after, version)) || includesVersion(before, version);
    return this.history.replicas.filter((id) =>
      this.#changes.some((change) => change.replicaId === id && hasVersion(change)),
    );
  }

  /** The stand-ins that had received `version` by `at`. */
  findStandInCopies(version: Version, at: Micros): readonly StandInCopy[] {
    const cluster = this.findAcceptedWrite(version)?.event.leaderlessEffects?.cluster;
    const standIns = cluster === undefined ? [] : listStandIns(cluster);
    return standIns.flatMap((standIn) => {
      const message = this.messagesCarrying(version).find(({ to, lost }) => to === standIn && lost === undefined);
      const event = this.history.event(message?.arrivedIn);
      return event !== undefined && event.at <= at ? [{ standIn, event }] : [];
    });
  }

  /** True if a hint for a write from before the chronicle was lost, so that a read may have missed that write. */
  hasLostHintOfEarlierWrite(): boolean {
    return this.history.chronicle.messages.some(
      ({ content, lost, carriedVersions = [] }) =>
        content.kind === "store" &&
        content.reason === "letter" &&
        lost !== undefined &&
        carriedVersions.some(([id, version]) => id === this.id && this.findAcceptedWrite(version) === undefined),
    );
  }

  /** The messages that carried `version` to a replica. */
  messagesCarrying(version: Version): readonly ChronicleMessage[] {
    return this.history.chronicle.messages.filter(({ carriedVersions = [] }) =>
      carriedVersions.some(([id, carriedVersion]) => id === this.id && isSameWrite(carriedVersion, version)),
    );
  }

  /** True if the tombstone `version` had expired on some replica by `at`. */
  isForgotten(version: Version, at: Micros): boolean {
    return this.#changes.some(
      ({ event, before, after }) => event.at <= at && after.length === 0 && includesVersion(before, version),
    );
  }

  /** The last version up to `at` that replaced `version` on a disk, or that kept it from being stored on a disk. */
  #overwriterOf(version: Version, at: Micros): Version | undefined {
    const isLater = (candidate: Version | undefined) =>
      candidate !== undefined && compareVersions(candidate, version) > 0;
    const overwrite = this.#changes.findLast(
      ({ event, before, after }) => event.at <= at && includesVersion(before, version) && isLater(after.at(-1)),
    );
    if (overwrite !== undefined) return overwrite.after.at(-1);
    const write = this.findAcceptedWrite(version);
    const coordinator = version.stamp?.coordinator;
    const previousVersion =
      write === undefined || coordinator === undefined ? undefined : this.versionsOn(coordinator, write.event)?.at(-1);
    return isLater(previousVersion) ? previousVersion : undefined;
  }

  /** Version of an older write that won against `version` because of its later stamp; undefined if there is none. */
  findOlderWinner(version: Version, at: Micros): Version | undefined {
    const write = this.findAcceptedWrite(version);
    let rivalVersion = this.#overwriterOf(version, at);
    while (rivalVersion !== undefined) {
      const rivalWrite = this.findAcceptedWrite(rivalVersion);
      if (rivalWrite === undefined) return write === undefined ? undefined : rivalVersion;
      if (write === undefined || this.history.isBefore(rivalWrite.event, write.event)) return rivalVersion;
      rivalVersion = this.#overwriterOf(rivalVersion, at);
    }
    return undefined;
  }

  /** The event, up to `at`, in which a client heard that the write of `version` is acknowledged; else undefined. */
  acknowledged(version: Version, at: Micros): ChronicleEvent | undefined {
    return this.history.chronicle.events.find((event) => {
      const fact = event.at <= at ? findFact(event, "writeAcknowledged") : undefined;
      return fact !== undefined && fact.operation.id === this.id && isSameWrite(fact.version, version);
    });
  }
}
