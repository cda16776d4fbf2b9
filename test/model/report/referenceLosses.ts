// A slow reference for `writes.lost`. It remembers every acknowledged write, and looks for each on every disk after every instant.
import type { ReplicaId } from "../../../src/base/ids.ts";
import { readControllerFacts } from "../../../src/model/cluster/controllerFacts.ts";
import { committedMembers, remainingReplicas } from "../../../src/model/cluster/membership.ts";
import type { LocalCluster } from "../../../src/model/cluster/run.ts";
import { liveLeader, type ReplicaRecord } from "../../../src/model/cluster/world.ts";
import type { Observer } from "../../../src/model/observers/combineObservers.ts";
import { compareVersions, type Version } from "../../../src/model/protocol/item.ts";
import {
  allMembersOf,
  type Members,
  voterSetsOf,
  votersOf,
} from "../../../src/model/protocol/membership/membership.ts";
import { lastLogVersion } from "../../../src/model/replica/log.ts";

interface Write {
  readonly id: string;
  readonly version: Version;
  readonly sentAt: number;
  readonly acknowledgedAt: number;
  readonly isLate: boolean;
  isLost: boolean;
}

export class ReferenceLosses {
  readonly #state: LocalCluster["state"];
  readonly #writes: Write[] = [];
  readonly #sentAt = new Map<number, number>();
  /** For each entry that was ever logged, the terms of the whole log up to it. This is what a snapshot stands for. */
  readonly #prefixes = new Map<string, readonly number[]>();
  /** Losses of the clusters before the last restore. Their other writes were restored or discarded. */
  #earlierLosses: readonly Write[] = [];
  /** The item of each delete that has ever been on a disk. */
  readonly #tombstones = new Map<Version, string>();
  readonly #givenUp = new Set<number>();
  /** For each replica, the membership that was committed when it last became leader. */
  readonly #electedUnder = new Map<ReplicaId, Members>();

  constructor({ state }: LocalCluster) {
    this.#state = state;
  }

  readonly observer: Observer = {
    onRestore: () => {
      this.#earlierLosses = this.#listLost();
      this.#writes.length = 0;
    },
    onSend: ({ message, sentAt }) => {
      if (message.kind === "writeRequest") this.#sentAt.set(message.requestId, sentAt);
    },
    client: (_, { input }) => {
      if (input.kind === "retry") this.#givenUp.delete(input.requestId);
    },
    fact: (event) => {
      const { fact, at } = event;
      if (event.source === "replica" && fact.kind === "becameLeader")
        this.#electedUnder.set(event.replicaId, committedMembers(this.#state));
      if (fact.kind === "writeUnknown") this.#givenUp.add(fact.requestId);
      if (fact.kind !== "writeAcknowledged") return;
      const sentAt = this.#sentAt.get(fact.requestId) ?? at;
      this.#writes.push({
        id: fact.operation.id,
        version: fact.version,
        sentAt,
        acknowledgedAt: at,
        isLate: this.#givenUp.has(fact.requestId),
        isLost: false,
      });
    },
  };

  /** The term at each log index, including the entries that a snapshot replaced. */
  #termsOf({ disk: { snapshot, entries } }: ReplicaRecord): readonly number[] {
    const compacted = this.#prefixes.get(`${snapshot.lastIncludedTerm}:${snapshot.lastIncludedIndex}`) ?? [0];
    const terms = compacted.slice(0, snapshot.lastIncludedIndex + 1);
    for (const { term, index } of entries) {
      terms[index] = term;
      this.#prefixes.set(`${term}:${index}`, terms);
    }
    return terms;
  }

  #isMajority(test: (member: ReplicaRecord) => boolean): boolean {
    return voterSetsOf(committedMembers(this.#state)).every(
      (voters) =>
        this.#state.replicas.filter((member) => voters.includes(member.id) && test(member)).length * 2 > voters.length,
    );
  }

  /** A write that no disk has is not gone for good while a message carries it. */
  #isInFlight({ term, logIndex }: Version): boolean {
    return this.#state.queue
      .sorted()
      .flatMap((one) => (one.kind === "message" && one.message.kind === "appendEntries" ? one.message.entries : []))
      .some((entry) => entry.term === term && entry.index === logIndex);
  }

  /**
   * Returns the number of writes that are lost now. Unlike the report, this includes a write that is only in flight, so
   * compare the two only from the next full second after its message arrives.
   */
  sample(): number {
    return this.#listLost().length;
  }

  countLostAfterTimeout(): number {
    return this.#listLost().filter(({ isLate }) => isLate).length;
  }

  #listLost(): readonly Write[] {
    if (this.#state.config.cluster.mode === "leaderless") return this.#sampleLeaderless();
    const { replicas } = this.#state;
    const logs = new Map(replicas.map((member) => [member, this.#termsOf(member)]));
    const group = committedMembers(this.#state);
    const voters = replicas.filter(({ id }) => votersOf(group).includes(id));
    const eligible = readControllerFacts(this.#state)?.eligible;
    const winners =
      eligible === undefined
        ? voters.filter((one) =>
            this.#isMajority(({ disk }) => compareVersions(lastLogVersion(disk), lastLogVersion(one.disk)) <= 0),
          )
        : replicas.filter(({ id }) => eligible.length === 0 || eligible.includes(id));
    const leader = liveLeader(this.#state);
    if (leader && voters.every(({ disk }) => lastLogVersion(disk).term <= leader.status.currentTerm))
      winners.push(leader);
    const holders = replicas.filter(
      ({ id }) => allMembersOf(group).includes(id) || this.#electedUnder.get(id) === group,
    );
    const lost = this.#writes.filter((write) => {
      const { term, logIndex } = write.version;
      const termOn = (member: ReplicaRecord) => logs.get(member)?.[logIndex] ?? 0;
      const isStored = holders.some((member) => termOn(member) === term);
      write.isLost ||= !isStored && !this.#isInFlight(write.version);
      write.isLost ||= eligible === undefined && this.#isMajority((member) => termOn(member) > term);
      const isOverruled = leader !== undefined && leader.status.currentTerm > term && termOn(leader) !== term;
      return write.isLost || !isStored || isOverruled || !winners.some((member) => termOn(member) === term);
    });
    return [...this.#earlierLosses, ...lost];
  }

  /** An item that no live replica has is not lost, if it has a delete that no acknowledged write followed. */
  #staysDeleted(id: string): boolean {
    const own = this.#writes.filter((write) => write.id === id);
    const isCurrent = (tombstone: Version) => {
      if (own.some(({ version }) => compareVersions(version, tombstone) > 0)) return false;
      const deletion = own.find(({ version }) => compareVersions(version, tombstone) === 0);
      return deletion === undefined || own.every(({ sentAt }) => sentAt <= deletion.acknowledgedAt);
    };
    if (![...this.#tombstones].some(([version, item]) => item === id && isCurrent(version))) return false;
    return remainingReplicas(this.#state).every(
      ({ alive, disk }) =>
        !alive ||
        (disk.leaderlessDisk?.versions.get(id) ?? disk.snapshot.items.filter((item) => item.id === id)).length === 0,
    );
  }

  /** Without a leader, a write is lost if all that is left of its item was acknowledged before the write began. */
  #sampleLeaderless(): readonly Write[] {
    for (const { disk } of this.#state.replicas) {
      for (const held of disk.leaderlessDisk?.versions.values() ?? [])
        for (const { id, item, version } of held) if (item === undefined) this.#tombstones.set(version, id);
    }
    for (const write of this.#writes) {
      const stored = remainingReplicas(this.#state).flatMap(({ disk: { leaderlessDisk } }) => [
        ...(leaderlessDisk?.versions.get(write.id) ?? []),
        ...(leaderlessDisk?.hints ?? []).map((hint) => hint.stored).filter(({ id }) => id === write.id),
      ]);
      const isEarlier = (version: Version) =>
        version.stamp === undefined ||
        this.#writes.some(
          (other) =>
            other.id === write.id &&
            other.acknowledgedAt < write.sentAt &&
            compareVersions(other.version, version) === 0,
        );
      write.isLost ||= stored.every(({ version }) => isEarlier(version)) && !this.#staysDeleted(write.id);
    }
    return this.#writes.filter(({ isLost }) => isLost);
  }
}
