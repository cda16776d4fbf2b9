/**
 * Checks one item as an atomic register while it is used. The method is from Gibbons and Korach, "Testing shared
 * memories" (SIAM Journal on Computing 26, 1997), section 4, for the case that every write has its own value. A write
 * and the reads that saw it form a zone, which reaches from the first end among these operations to the last start.
 * Write A comes before B if some operation of A had ended before some operation of B started. The history is
 * linearizable exactly if no two writes come before each other (two forward zones that overlap, or a backward zone
 * inside a forward one) and no read ends before its write starts.
 *
 * An operation whose outcome is unknown has no end, so it rules out nothing until some read has seen it. All deletes
 * write the same value, absence: a read of it counts for a delete only if no other explains it, else it counts for
 * none and only rules out the versions that came before it. A reported history is never linearizable, whichever delete
 * a read has seen.
 */
import { type Micros, micros, NEVER } from "../../base/units.ts";
import { compareVersions, type Version } from "../protocol/item.ts";
import type { RequestId } from "../protocol/replication/log.ts";

/** A write and the reads that saw it. */
export interface Zone {
  /** The written version; undefined for absence: a delete, or an item that was not there in the beginning. */
  readonly version: Version | undefined;
  /** The request that wrote the version; undefined if a read has shown the version before its write was known. */
  writer: RequestId | undefined;
  /** The first time at which one of its operations ended; {@link NEVER} if none has. */
  firstEnd: Micros;
  /** The last time at which one of its operations started. */
  lastStart: Micros;
  /** The first later read that found the item absent, if several deletes could explain that read. */
  laterAbsence?: Zone;
}

/** The reason why an answer is impossible: another write, if it is known, had replaced the value that it showed. */
export interface Conflict {
  readonly replacedBy: Zone | undefined;
}

/** Time of the initial value, which is before all operations. */
const BEFORE_ALL_OPERATIONS = micros(-1);

/** Number of versions that are remembered after their zone, which is a write with its reads, was removed. */
const MAX_OUTDATED_VERSIONS = 8;

export class AtomicRegisterChecker {
  private readonly zones: Zone[] = [];
  /** Times at which the open reads started, the oldest first. */
  private readonly openReads: Micros[] = [];
  private readonly outdatedVersions: Version[] = [];
  /** Number of puts that have started and have no known version. An unknown version may belong to one of them. */
  private unversionedPutCount = 0;
  /** True once a write with an unknown outcome was forgotten: a version without a known writer may belong to it. */
  private hasForgottenWrite = false;
  /** True once two writes had the same version. The check ends then, since these writes cannot be told apart. */
  private hasDuplicateVersion = false;

  /** `initial` is the item's first version; undefined if it does not exist in the beginning. */
  constructor(initial: Version | undefined) {
    this.zones.push({ version: initial, writer: 0, firstEnd: BEFORE_ALL_OPERATIONS, lastStart: BEFORE_ALL_OPERATIONS });
  }

  /** Number of zones (writes with their reads), so that tests can check that it stays small. */
  get size(): number {
    return this.zones.length;
  }

  startRead(at: Micros): void {
    this.openReads.push(at);
  }

  /** Ends a read that started at `startedAt`, without an answer. */
  dropRead(startedAt: Micros): void {
    const position = this.openReads.indexOf(startedAt);
    if (position >= 0) this.openReads.splice(position, 1);
  }

  /** True if {@link endRead} would accept this answer without checking it. */
  skips(version: Version | undefined): boolean {
    if (this.hasDuplicateVersion) return true;
    return (
      this.hasForgottenWrite &&
      (version === undefined || (this.zoneOf(version) === undefined && !this.isOutdated(version)))
    );
  }

  /** Ends a read that has shown `version`, or absence. Returns the conflict if that answer is impossible. */
  endRead(version: Version | undefined, startedAt: Micros, at: Micros): Conflict | undefined {
    this.dropRead(startedAt);
    if (this.hasDuplicateVersion) return undefined;
    const conflict =
      version === undefined ? this.checkAbsentRead(startedAt, at) : this.checkVersionRead(version, startedAt, at);
    this.fold(at);
    return conflict;
  }

  startPut(): void {
    this.unversionedPutCount += 1;
  }

  startDelete(writer: RequestId, at: Micros): void {
    if (!this.hasDuplicateVersion) this.zones.push({ version: undefined, writer, firstEnd: NEVER, lastStart: at });
  }

  /** Records the version of a put. `isFirstAttempt` is false for the second version that a repeated request may get. */
  recordVersion(version: Version, writer: RequestId, startedAt: Micros, isFirstAttempt: boolean): Conflict | undefined {
    if (isFirstAttempt) this.unversionedPutCount -= 1;
    if (this.hasDuplicateVersion || this.isOutdated(version)) return undefined;
    const zone = this.zoneOf(version);
    if (zone === undefined) {
      this.zones.push({ version, writer, firstEnd: NEVER, lastStart: startedAt });
      return undefined;
    }
    if (zone.writer === undefined) return this.adopt(zone, writer, startedAt);
    if (zone.writer !== writer) this.abandonCheck();
    return undefined;
  }

  endPut(version: Version, at: Micros): void {
    this.end(this.zoneOf(version), at);
  }

  endDelete(writer: RequestId, at: Micros): void {
    const zone = this.zones.find((candidate) => candidate.version === undefined && candidate.writer === writer);
    this.end(zone, at);
  }

  /**
   * Forgets one of too many writes without an outcome. `hasVersion` is true for a delete, and if its version is known.
   */
  forget(writer: RequestId, hasVersion: boolean): void {
    if (!hasVersion) this.unversionedPutCount -= 1;
    this.hasForgottenWrite = true;
    const position = this.zones.findIndex((zone) => zone.writer === writer && zone.firstEnd === NEVER);
    if (position >= 0) this.zones.splice(position, 1);
  }

  private zoneOf(version: Version): Zone | undefined {
    return this.zones.find((zone) => zone.version !== undefined && compareVersions(zone.version, version) === 0);
  }

  private abandonCheck(): void {
    this.hasDuplicateVersion = true;
    this.zones.length = 0;
  }

  /** Records the write of a version that a read has already shown. */
  private adopt(zone: Zone, writer: RequestId, startedAt: Micros): Conflict | undefined {
    zone.writer = writer;
    // A read cannot end before its write starts.
    if (zone.firstEnd < startedAt) return { replacedBy: undefined };
    return this.extend(zone, startedAt, zone.firstEnd);
  }

  private end(zone: Zone | undefined, at: Micros): void {
    // Nothing can have started after this instant, so a zone whose first end is now contradicts no other.
    if (zone !== undefined && zone.firstEnd > at) zone.firstEnd = at;
    this.fold(at);
  }

  private checkVersionRead(version: Version, startedAt: Micros, at: Micros): Conflict | undefined {
    const zone = this.zoneOf(version);
    if (zone !== undefined) return this.extend(zone, startedAt, at);
    const mayBeNew = this.unversionedPutCount > 0 || this.hasForgottenWrite;
    if (!mayBeNew || this.isOutdated(version)) return { replacedBy: this.latestBefore(startedAt) };
    this.zones.push({ version, writer: undefined, firstEnd: at, lastStart: startedAt });
    return undefined;
  }

  private checkAbsentRead(startedAt: Micros, at: Micros): Conflict | undefined {
    if (this.hasForgottenWrite) return undefined;
    let soleCandidate: Zone | undefined;
    for (const zone of this.zones) {
      if (zone.version !== undefined || this.findConflictingZone(zone, startedAt, at) !== undefined) continue;
      if (soleCandidate !== undefined) {
        this.recordAmbiguousAbsence(startedAt, at);
        return undefined;
      }
      soleCandidate = zone;
    }
    return soleCandidate === undefined
      ? { replacedBy: this.latestBefore(startedAt) }
      : this.extend(soleCandidate, startedAt, at);
  }

  /** Whichever delete the read has seen, no version from before the read can return after it. */
  private recordAmbiguousAbsence(startedAt: Micros, at: Micros): void {
    for (const zone of this.zones) {
      if (zone.version === undefined || zone.firstEnd >= startedAt) continue;
      zone.laterAbsence ??= { version: undefined, writer: undefined, firstEnd: at, lastStart: startedAt };
    }
  }

  /** Adds an operation to a zone, which is a write with its reads. Returns the conflict if that is impossible. */
  private extend(zone: Zone, startedAt: Micros, endedAt: Micros): Conflict | undefined {
    const replacedBy = this.findConflictingZone(zone, startedAt, endedAt);
    if (replacedBy !== undefined) return { replacedBy };
    if (startedAt > zone.lastStart) zone.lastStart = startedAt;
    if (endedAt < zone.firstEnd) zone.firstEnd = endedAt;
    return undefined;
  }

  /** Another write with its reads that would come both before and after `zone` if the operation was part of `zone`. */
  private findConflictingZone(zone: Zone, startedAt: Micros, endedAt: Micros): Zone | undefined {
    const lastStart = startedAt > zone.lastStart ? startedAt : zone.lastStart;
    const firstEnd = endedAt < zone.firstEnd ? endedAt : zone.firstEnd;
    for (const otherZone of this.zones) {
      if (otherZone !== zone && otherZone.firstEnd < lastStart && otherZone.lastStart > firstEnd) return otherZone;
    }
    const { laterAbsence } = zone;
    return laterAbsence !== undefined && laterAbsence.firstEnd < lastStart ? laterAbsence : undefined;
  }

  /** The last write that had ended before `startedAt`, which a read from then should have shown. Messages name it. */
  private latestBefore(startedAt: Micros): Zone | undefined {
    let latest: Zone | undefined;
    for (const zone of this.zones) {
      if (zone.firstEnd < startedAt && (latest === undefined || zone.lastStart > latest.lastStart)) latest = zone;
    }
    return latest;
  }

  /**
   * Removes zones that no read can show any more, since a later write had ended before every open read began. An
   * operation that contradicts a removed zone also contradicts a zone that remains.
   */
  private fold(at: Micros): void {
    if (this.zones.length < 2) return;
    const horizon = this.openReads[0] ?? at;
    let latest = BEFORE_ALL_OPERATIONS;
    let secondLatest = BEFORE_ALL_OPERATIONS;
    let latestZone: Zone | undefined;
    for (const zone of this.zones) {
      if (zone.firstEnd >= horizon || zone.lastStart <= secondLatest) continue;
      if (zone.lastStart > latest) {
        secondLatest = latest;
        latest = zone.lastStart;
        latestZone = zone;
      } else secondLatest = zone.lastStart;
    }
    let keptCount = 0;
    for (const zone of this.zones) {
      if (zone.firstEnd < horizon && (zone === latestZone ? secondLatest : latest) > zone.firstEnd)
        this.rememberOutdated(zone.version);
      else {
        this.zones[keptCount] = zone;
        keptCount += 1;
      }
    }
    this.zones.length = keptCount;
  }

  private isOutdated(version: Version): boolean {
    return this.outdatedVersions.some((outdated) => compareVersions(outdated, version) === 0);
  }

  private rememberOutdated(version: Version | undefined): void {
    if (version === undefined) return;
    this.outdatedVersions.push(version);
    if (this.outdatedVersions.length > MAX_OUTDATED_VERSIONS) this.outdatedVersions.shift();
  }
}
