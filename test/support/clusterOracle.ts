/**
 * An oracle for narration tests. It reads the simulation's real state, independently of the view code that writes the
 * narration.
 */

import { assertDefined } from "../../src/base/assert.ts";
import { type Address, type ClientId, majorityOf, type ReplicaId, replicaId } from "../../src/base/ids.ts";
import { type Micros, micros, seconds } from "../../src/base/units.ts";
import { writeTargets } from "../../src/model/client/state.ts";
import type { InlineRun } from "../../src/model/cluster/inlineRun.ts";
import {
  committedMembers,
  currentClusterConfig,
  currentHomeReplica,
  membershipOf,
} from "../../src/model/cluster/membership.ts";
import { causallyFollows } from "../../src/model/leaderless/conflictResolution.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import { type ClusterConfig, kindOfCluster } from "../../src/model/protocol/config/config.ts";
import { leaderlessConfigOf, replicasToAcknowledge } from "../../src/model/protocol/config/effectiveConfig.ts";
import type { ClusterEvent } from "../../src/model/protocol/events/events.ts";
import { compareVersions, type Version } from "../../src/model/protocol/item.ts";
import type { StoredVersion } from "../../src/model/protocol/leaderless/leaderless.ts";
import { voterSetsOf } from "../../src/model/protocol/membership/membership.ts";
import { meanLatency } from "../../src/model/protocol/network/latency.ts";
import type { Entry } from "../../src/model/protocol/replication/log.ts";
import { lastLogTerm, termAt } from "../../src/model/replica/log.ts";

const NUMBERS = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/** Parses "two" or "12". */
export function parseNumberWord(word: string): number {
  const place = NUMBERS.indexOf(word.toLowerCase());
  return place === -1 ? Number(word) : place;
}

/** The replicas that a sentence mentions. */
export function parseReplicaIds(words: string): readonly ReplicaId[] {
  return [...words.matchAll(/\br(\d)\b/g)].map(([, digit]) => replicaId(Number(digit)));
}

export function parseFirstReplicaId(words: string): ReplicaId {
  return assertDefined(parseReplicaIds(words)[0], `a server in “${words}”`);
}

/** Records which replicas have had each write on disk, as sampled by `look`. */
export class DiskHistory {
  readonly #ever = new Map<string, Set<ReplicaId>>();
  /** Each log at the previous `look`, so that unchanged entries can be skipped. */
  readonly #last = new Map<ReplicaId, readonly Entry[]>();
  /** Every version seen on a leaderless replica's disk, by item id. */
  readonly #texts = new Map<string, Set<StoredVersion>>();

  look({ state }: InlineRun): void {
    for (const { id, disk } of state.replicas) {
      for (const stored of [...(disk.leaderlessDisk?.versions.values() ?? [])].flat()) {
        const known = this.#texts.get(stored.id);
        if (known === undefined) this.#texts.set(stored.id, new Set([stored]));
        else known.add(stored);
      }
      const before = this.#last.get(id);
      this.#last.set(id, [...disk.entries]);
      for (const [at, entry] of disk.entries.entries()) {
        if (entry === before?.[at]) continue;
        const { index, term } = entry;
        const key = `${index} ${term}`;
        const known = this.#ever.get(key);
        if (known === undefined) this.#ever.set(key, new Set([id]));
        else known.add(id);
      }
    }
  }

  /** Whether replicas from the two groups accepted concurrent writes of the same item. */
  wroteApart(one: readonly ReplicaId[], other: readonly ReplicaId[]): boolean {
    const isBy = (ids: readonly ReplicaId[], { version: { stamp }, item }: StoredVersion) =>
      item !== undefined && stamp !== undefined && ids.includes(stamp.coordinator);
    return [...this.#texts.values()].some((texts) => {
      const [ours, theirs] = [one, other].map((ids) => [...texts].filter((text) => isBy(ids, text)));
      return (
        ours?.some((text) =>
          theirs?.some((against) => !causallyFollows(text, against.version) && !causallyFollows(against, text.version)),
        ) === true
      );
    });
  }

  listVersions(item: string): readonly StoredVersion[] {
    return [...(this.#texts.get(item) ?? [])];
  }

  of({ logIndex, term }: Version): readonly ReplicaId[] {
    return [...(this.#ever.get(`${logIndex} ${term}`) ?? [])];
  }
}

/** Records the write quorum over time and at each replica's crash. Call `look` after every command. */
export class QuorumHistory {
  readonly #since: { readonly at: Micros; readonly quorumSize: number }[] = [];
  readonly #atDeath = new Map<ReplicaId, number>();

  look({ state }: InlineRun): void {
    const quorumSize = replicasToAcknowledge(currentClusterConfig(state));
    if (this.#since.at(-1)?.quorumSize !== quorumSize) this.#since.push({ at: state.now, quorumSize });
    for (const { id, alive } of state.replicas) {
      if (alive) this.#atDeath.delete(id);
      else if (!this.#atDeath.has(id)) this.#atDeath.set(id, quorumSize);
    }
  }

  atDeathOf(id: ReplicaId): number | undefined {
    return this.#atDeath.get(id);
  }

  /** Every quorum size that applied during the interval. */
  between(from: Micros, to: Micros): readonly number[] {
    return this.#since.flatMap(({ at, quorumSize }, place) => {
      const end = this.#since[place + 1]?.at ?? to;
      return at <= to && end >= from ? [quorumSize] : [];
    });
  }
}

/** When a client's write was acknowledged, and how long that took. */
export interface RecordedAck {
  readonly version: Version;
  readonly at: Micros;
  readonly latency: Micros;
  readonly client: ClientId;
}

/** What happened in the run before the moment being narrated. */
export interface OracleHistory {
  readonly holders: DiskHistory;
  readonly needs: QuorumHistory;
  /** Writes that the event feed has reported as lost. */
  readonly told: readonly Version[];
  readonly saved: readonly RecordedAck[];
  /** The complete trace, unlike the bounded event feed. */
  readonly events: readonly ClusterEvent[];
}

const EMPTY_HISTORY: OracleHistory = {
  holders: new DiskHistory(),
  needs: new QuorumHistory(),
  told: [],
  saved: [],
  events: [],
};

export class ClusterOracle {
  readonly run: InlineRun;
  readonly #past: OracleHistory;

  constructor(run: InlineRun, past = EMPTY_HISTORY) {
    this.run = run;
    this.#past = past;
  }

  get events(): readonly ClusterEvent[] {
    return this.#past.events;
  }

  get saved(): readonly RecordedAck[] {
    return this.#past.saved;
  }

  /** The versions of `item` that a leaderless replica has had, including those that were overwritten since. */
  listPastVersions(item: string): readonly StoredVersion[] {
    return this.#past.holders.listVersions(item);
  }

  /** The write quorum at the time that `id` crashed. */
  neededAtDeathOf(id: ReplicaId): number {
    return assertDefined(this.#past.needs.atDeathOf(id), "a dead server");
  }

  timesLed(id: ReplicaId): number {
    return monitorOf(this.run.state).leaderships.filter(({ replicaId }) => replicaId === id).length;
  }

  /** Whether `id` succeeded a leader that is now down, with no crash since. */
  hasReplacedTheDead(id: ReplicaId): boolean {
    const [former, own] = monitorOf(this.run.state).leaderships.slice(-2);
    const isKilledSince = this.run.state.commands.some(
      ({ at, command }) => command.kind === "crash" && at > (own?.from ?? 0),
    );
    return own?.replicaId === id && former !== undefined && !this.isAlive(former.replicaId) && !isKilledSince;
  }

  /** Whether some lost write was acknowledged under a quorum size that satisfies `isIt`. */
  wasSavedWith(isIt: (needed: number) => boolean): boolean {
    const gone = [...this.#past.told, ...this.doomed.map(({ version }) => version)];
    return this.#past.saved.some(
      ({ version, at, latency }) =>
        gone.some((one) => compareVersions(one, version) === 0) &&
        this.#past.needs.between(micros(at - latency), at).some(isIt),
    );
  }

  /** Whether `id` is the only replica that ever stored the lost and doomed writes. */
  hadAlone(...ids: readonly ReplicaId[]): boolean {
    const versions = [...this.#past.told, ...this.doomed.map(({ version }) => version)];
    return versions.every((version) => this.#past.holders.of(version).every((holder) => ids.includes(holder)));
  }

  /** Whether two regions or replicas, given by name, accepted concurrent writes of the same item. */
  wroteApart(one: string, other: string): boolean {
    const idsOf = (name: string) =>
      this.config.regions.find((region) => region.name === name)?.replicas ?? parseReplicaIds(name);
    return this.#past.holders.wroteApart(idsOf(one), idsOf(other));
  }

  get config(): ClusterConfig {
    return currentClusterConfig(this.run.state);
  }

  /** The replicas that vote now. */
  get members() {
    const { state } = this.run;
    return state.replicas.filter(({ id }) => membershipOf(state, id) === "voter");
  }

  get total(): number {
    return this.members.length;
  }

  get majority(): number {
    return majorityOf(this.total);
  }

  get required(): number {
    return replicasToAcknowledge(this.config);
  }

  get dead(): number {
    return this.members.filter(({ alive }) => !alive).length;
  }

  get hasCut(): boolean {
    return [...this.run.state.network.links.values()].some(({ isDisconnected }) => isDisconnected);
  }

  member(id: ReplicaId) {
    return assertDefined(this.run.state.replicas[id - 1], "a server");
  }

  isAlive(id: ReplicaId): boolean {
    return this.member(id).alive;
  }

  isPaused(id: ReplicaId): boolean {
    return this.isAlive(id) && this.member(id).conditions.paused;
  }

  isAwake(id: ReplicaId): boolean {
    return this.isAlive(id) && !this.member(id).conditions.paused;
  }

  isSlow(id: ReplicaId): boolean {
    return this.isAlive(id) && this.member(id).conditions.slowFactor > 1;
  }

  /** Whether this link's mean round trip exceeds the network default. */
  isSlowLink(a: Address, b: Address): boolean {
    const { quality, overrides } = this.run.state.config.network;
    const mean = (from: Address, to: Address) =>
      meanLatency((overrides.find((one) => one.from === from && one.to === to)?.quality ?? quality).latency);
    return mean(a, b) + mean(b, a) > 2 * meanLatency(quality.latency);
  }

  /** Counts slow links within regions, and between clients and their home replicas. */
  get slowLinks(): number {
    const regionOf = (id: ReplicaId) => this.config.regions.find(({ replicas }) => replicas.includes(id));
    const near = this.members.flatMap(({ id }) =>
      this.members
        .filter((other) => other.id > id && regionOf(other.id) === regionOf(id))
        .map((other) => [id, other.id] as const),
    );
    const shops = this.run.state.clients.map(
      ({ id, homeReplica }) => [currentHomeReplica(this.run.state, homeReplica), id] as const,
    );
    return [...near, ...shops].filter(([a, b]) => this.isSlowLink(a, b)).length;
  }

  canVote(id: ReplicaId): boolean {
    return this.isAwake(id) && !this.member(id).status.isQuarantined;
  }

  linked(a: Address, b: Address): boolean {
    return a === b || (this.carries(a, b) && this.carries(b, a));
  }

  carries(a: Address, b: Address): boolean {
    return ![...this.run.state.network.links.values()].some(
      (link) => link.from === a && link.to === b && link.isDisconnected,
    );
  }

  reach(id: ReplicaId): readonly ReplicaId[] {
    return this.members.filter((other) => other.alive && this.linked(id, other.id)).map((other) => other.id);
  }

  /** Whether `id` could be elected as things are. */
  canWin(id: ReplicaId): boolean {
    return this.canVote(id) && this.reach(id).filter((other) => this.canVote(other)).length >= this.majority;
  }

  term(id: ReplicaId): number {
    return this.member(id).status.currentTerm;
  }

  isLeading(id: ReplicaId): boolean {
    return this.isAlive(id) && this.member(id).status.role === "leader";
  }

  /** Every replica that acts as leader, highest term first. */
  get leaders(): readonly ReplicaId[] {
    const leading = this.run.state.replicas.filter(({ id }) => this.isLeading(id)).map(({ id }) => id);
    return leading.sort((a, b) => this.term(b) - this.term(a));
  }

  /** How many replicas would store a write from `leader` now, including itself. */
  copies(leader: ReplicaId): number {
    if (this.isPaused(leader)) return 0;
    return this.reach(leader).filter((id) => {
      const { status, conditions } = this.member(id);
      if (id === leader) return true;
      return status.currentTerm <= this.term(leader) && !conditions.paused && !conditions.refusesWrites;
    }).length;
  }

  /** How many replicas `leader` currently waits for. */
  needed(leader: ReplicaId): number {
    const { mode, synchronousDegrades } = this.config;
    return mode === "synchronous" && synchronousDegrades && this.copies(leader) < this.total ? 1 : this.required;
  }

  /** Whether `leader` can acknowledge writes. */
  saves(leader: ReplicaId): boolean {
    return this.isAwake(leader) && this.copies(leader) >= this.needed(leader);
  }

  #restartedAt(id: ReplicaId): number {
    return (
      this.#past.events.findLast(
        ({ fact }) => fact.kind === "commandDone" && fact.command.kind === "restart" && fact.command.replicaId === id,
      )?.at ?? 0
    );
  }

  /** Whether the disk of `id` has every entry that the leader's log had when `id` restarted. */
  hasEntriesFromBeforeRestart(id: ReplicaId): boolean {
    const { disk } = this.member(id);
    return this.member(assertDefined(this.leaders[0], "a leader")).disk.entries.every(
      ({ index, term, appendedAt }) =>
        appendedAt >= this.#restartedAt(id) || index <= disk.snapshot.lastIncludedIndex || termAt(disk, index) === term,
    );
  }

  /** Whether `id` has yet to apply an entry that is a second old or precedes its restart. */
  isBehind(id: ReplicaId): boolean {
    const { status, disk } = this.member(id);
    const { entries, snapshot } = this.member(assertDefined(this.leaders[0], "a leader")).disk;
    const due = Math.max(this.#restartedAt(id), this.run.state.now - seconds(1));
    return (
      status.lastApplied < snapshot.lastIncludedIndex ||
      entries.some(
        ({ index, term, appendedAt }) =>
          appendedAt <= due && (index > status.lastApplied || (termAt(disk, index) ?? term) !== term),
      )
    );
  }

  /** Counts acknowledged writes that are lost or missing from the leader. */
  get gone(): number {
    return this.lost + this.lacking;
  }

  get lost(): number {
    return monitorOf(this.run.state).lostWrites;
  }

  /** Counts acknowledged writes that the leader lacks but that are still on some disk. */
  get lacking(): number {
    return this.unled ? 0 : this.doomed.length;
  }

  /** Counts the doomed writes, and the overwritten writes that are still in the log of a deposed leader. */
  get awaitingRollback(): number {
    const isServed = ({ logIndex, term }: Version) =>
      this.leaders.some((id) => termAt(this.member(id).disk, logIndex) === term);
    return this.lacking + this.#past.told.filter(isServed).length;
  }

  get doomed() {
    const { truth } = monitorOf(this.run.state);
    const [leader] = this.leaders;
    if (leader === undefined) return [];
    const { disk } = this.member(leader);
    const has = (index: number, term: number) =>
      index <= disk.snapshot.lastIncludedIndex ||
      disk.entries.some((entry) => entry.index === index && entry.term === term);
    // A deposed leader may be the only one running, while a majority has moved on without its writes.
    const isOutvoted = ({ logIndex, term }: Version) =>
      this.members.filter(
        ({ disk: other }) =>
          lastLogTerm(other) > term && logIndex > other.snapshot.lastIncludedIndex && termAt(other, logIndex) !== term,
      ).length >= this.majority;
    return [...truth.unsettled.values()]
      .flat()
      .filter(
        ({ isLost, version }) =>
          !isLost && (version.term < this.term(leader) ? !has(version.logIndex, version.term) : isOutvoted(version)),
      );
  }

  /** Whether only `ids` still have the writes that the leader lacks. */
  hasAlone(ids: readonly ReplicaId[]): boolean {
    return this.doomed.every(({ version }) =>
      this.members.every(
        ({ id, disk }) =>
          ids.includes(id) ||
          !disk.entries.some(({ index, term }) => index === version.logIndex && term === version.term),
      ),
    );
  }

  /** The clients whose home replicas are mentioned in `words`. */
  shopsIn(words: string): readonly ClientId[] {
    const homes = parseReplicaIds(words);
    return this.run.state.clients
      .filter(({ homeReplica }) => homes.includes(currentHomeReplica(this.run.state, homeReplica)))
      .map(({ id }) => id);
  }

  /** Whether the client is sending writes to a replica that is down, paused or unreachable. */
  isWaiting(client: ClientId): boolean {
    const asking = assertDefined(
      this.run.state.clients.find(({ id }) => id === client),
      "a shop",
    );
    return writeTargets(asking, this.run.state.now).some((id) => !this.isAwake(id) || !this.linked(client, id));
  }

  get unled(): boolean {
    return kindOfCluster(this.config) === "leaderless";
  }

  get isRegional(): boolean {
    return leaderlessConfigOf(this.config).quorumOf === "region" && this.config.regions.length > 0;
  }

  /** Whether a reply from `id` counts towards a quorum coordinated by `taker`. */
  counts(taker: ReplicaId, id: ReplicaId): boolean {
    const own = this.config.regions.find(({ replicas }) => replicas.includes(taker));
    return this.isAwake(id) && this.linked(taker, id) && (!this.isRegional || own?.replicas.includes(id) !== false);
  }

  peerAnswers(taker: ReplicaId): number {
    return this.members.filter(({ id }) => this.counts(taker, id)).length;
  }

  peerCopies(taker: ReplicaId): number {
    return this.members.filter(({ id, conditions }) => this.counts(taker, id) && !conditions.refusesWrites).length;
  }

  peerSaves(taker: ReplicaId): boolean {
    const { writeQuorum, readQuorum } = this.config;
    const { askBeforeWriting, conflictRule } = leaderlessConfigOf(this.config);
    const asks = askBeforeWriting || conflictRule !== "lastWrite";
    // During a membership change, a write needs a quorum of the old voters and a quorum of the new ones.
    const { state } = this.run;
    const hasQuorumOf = (voters: readonly ReplicaId[]) =>
      voters.filter((id) => this.counts(taker, id)).length >=
      replicasToAcknowledge(state.config.cluster, voters.length);
    if (!voterSetsOf(committedMembers(state)).every(hasQuorumOf)) return false;
    return (
      this.isAwake(taker) && this.peerCopies(taker) >= writeQuorum && (!asks || this.peerAnswers(taker) >= readQuorum)
    );
  }

  /** Whether any replica can acknowledge writes, regardless of whether a client can reach it. */
  get someoneSaves(): boolean {
    return this.members.some(({ id }) => (this.unled ? this.peerSaves(id) : this.isLeading(id) && this.saves(id)));
  }

  get clients(): readonly ClientId[] {
    return this.run.state.clients.map(({ id }) => id);
  }

  /** Whether the client can reach a replica that acknowledges writes. */
  shopCanSave(client: ClientId): boolean {
    const reached = this.members.map(({ id }) => id).filter((id) => this.linked(client, id));
    if (!this.unled) return reached.some((id) => this.isLeading(id) && this.saves(id));
    // A leaderless client tries the replicas in turn, and stays with the first one that answers.
    const first = this.run.state.clients.find(({ id }) => id === client)?.believedLeader ?? 0;
    const inTurn = [...reached.filter((id) => id >= first), ...reached];
    const coordinator = inTurn.find((id) => this.isAwake(id));
    return coordinator !== undefined && this.peerSaves(coordinator);
  }

  /** Whether no write can be acknowledged, however many replicas a client tries. */
  get nobodySaves(): boolean {
    return this.unled
      ? this.clients.every((client) => !this.shopCanSave(client))
      : this.leaders.every((id) => !this.saves(id));
  }

  hasWrongClock(id: ReplicaId): boolean {
    const { conditions } = this.member(id);
    return this.isAlive(id) && (conditions.clockOffset !== 0 || conditions.clockDrift !== 0);
  }
}
