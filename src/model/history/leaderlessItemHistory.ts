/** An item's history in a leaderless cluster: which replicas held each version, and which writes replaced others. */
import { isReplica, type ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { ChronicleEvent } from "../protocol/events/chronicle.ts";
import { compareVersions, type Version } from "../protocol/item.ts";
import type { StampedWrite, VersionChange } from "../protocol/leaderless/leaderlessChronicle.ts";
import { type ChronicleIndex, factOf } from "./directCauses.ts";

/** A write, and the event in which its coordinator accepted it. */
export interface AcceptedWrite {
  readonly event: ChronicleEvent;
  readonly took: StampedWrite;
}

/** One change of an item's versions on the disk of the replica `who`. */
interface Change extends VersionChange {
  readonly event: ChronicleEvent;
  readonly who: ReplicaId;
}

/** True if `a` and `b` are versions from the same write. */
export function isSameWrite(a: Version, b: Version): boolean {
  return compareVersions(a, b) === 0;
}

/** True if one of `versions` is from the same write as `version`. */
export function includesVersion(versions: readonly Version[], version: Version): boolean {
  return versions.some((one) => isSameWrite(one, version));
}

/** True if the chronicle comes from a leaderless cluster. */
export function isLeaderlessChronicle({ chronicle }: ChronicleIndex): boolean {
  const { beginning, events } = chronicle;
  const known = beginning.find(({ standing }) => standing !== undefined) ?? events.find(({ standing }) => standing);
  return known?.standing?.role === "peer";
}

/** Everything that a chronicle says about one item. */
export class ItemHistory {
  readonly past: ChronicleIndex;
  readonly id: string;
  readonly takings: readonly AcceptedWrite[];
  readonly #changes: readonly Change[];

  constructor(past: ChronicleIndex, id: string) {
    this.past = past;
    this.id = id;
    const takings: AcceptedWrite[] = [];
    const changes: Change[] = [];
    for (const event of past.chronicle.events) {
      const { peerEffects, who } = event;
      if (peerEffects === undefined || who === undefined || !isReplica(who)) continue;
      if (peerEffects.took?.id === id) takings.push({ event, took: peerEffects.took });
      for (const change of peerEffects.changed) if (change.id === id) changes.push({ ...change, event, who });
    }
    this.takings = takings;
    this.#changes = changes;
  }

  /** The write that made `version`, with the event in which its coordinator took it; undefined if that is not known. */
  taking(version: Version): AcceptedWrite | undefined {
    return this.takings.find(({ took }) => isSameWrite(took.version, version));
  }

  /** The item's versions on the disk of `who` right after the event or time `at`; undefined if not known. */
  held(who: ReplicaId, at: ChronicleEvent | Micros): readonly Version[] | undefined {
    const isUntil = (event: ChronicleEvent) =>
      typeof at === "number" ? event.at <= at : event === at || this.past.isBefore(event, at);
    const own = this.#changes.filter((change) => change.who === who);
    const last = own.findLast(({ event }) => isUntil(event));
    const wiped = this.past.lastFault(["wipe"], who, at);
    if (wiped !== undefined && (last === undefined || this.past.isBefore(last.event, wiped))) return [];
    // The first later change says what the disk held until then.
    return last?.after ?? own.find(({ event }) => !isUntil(event))?.before;
  }

  /** Replicas that held `version` right after the event or time `at`. */
  holders(version: Version, at: ChronicleEvent | Micros): readonly ReplicaId[] {
    return this.past.replicas.filter((id) => includesVersion(this.held(id, at) ?? [], version));
  }

  /** Replicas that had `version` on their disk at any time up to `at`. */
  onceHeldBy(version: Version, at: Micros): readonly ReplicaId[] {
    const has = ({ event, after, before }: Change) =>
      (event.at <= at && includesVersion(after, version)) || includesVersion(before, version);
    return this.past.replicas.filter((id) => this.#changes.some((change) => change.who === id && has(change)));
  }

  /** True if the tombstone `version` had expired on some replica by `at`. */
  isForgotten(version: Version, at: Micros): boolean {
    return this.#changes.some(
      ({ event, before, after }) => event.at <= at && after.length === 0 && includesVersion(before, version),
    );
  }

  /** The last version up to `at` that replaced `version` on a disk, or that kept it from being stored on a disk. */
  #overwriterOf(version: Version, at: Micros): Version | undefined {
    const isLater = (other: Version | undefined) => other !== undefined && compareVersions(other, version) > 0;
    const put = this.#changes.findLast(
      ({ event, before, after }) => event.at <= at && includesVersion(before, version) && isLater(after.at(-1)),
    );
    if (put !== undefined) return put.after.at(-1);
    const taking = this.taking(version);
    const who = version.stamp?.coordinator;
    const stood = taking === undefined || who === undefined ? undefined : this.held(who, taking.event)?.at(-1);
    return isLater(stood) ? stood : undefined;
  }

  /** Version of an older write that won against `version` because of its later stamp; undefined if there is none. */
  rivalOf(version: Version, at: Micros): Version | undefined {
    const taking = this.taking(version);
    let rival = this.#overwriterOf(version, at);
    while (rival !== undefined) {
      const other = this.taking(rival);
      if (other === undefined) return taking === undefined ? undefined : rival;
      if (taking === undefined || this.past.isBefore(other.event, taking.event)) return rival;
      rival = this.#overwriterOf(rival, at);
    }
    return undefined;
  }

  /** The event, up to `at`, in which a client heard that the write of `version` is acknowledged; else undefined. */
  acknowledged(version: Version, at: Micros): ChronicleEvent | undefined {
    return this.past.chronicle.events.find((event) => {
      const fact = event.at <= at ? factOf(event, "writeAcknowledged") : undefined;
      return fact !== undefined && fact.operation.id === this.id && isSameWrite(fact.version, version);
    });
  }
}
