/**
 * A slow reference for `exposure`. After every instant it reads the replicas' own memory and works everything out from
 * scratch, so it does not depend on knowing which events matter.
 */
import type { ReplicaId } from "../../../src/base/ids.ts";
import { type AnyReplica, hasLog } from "../../../src/model/cluster/replicaRuntime.ts";
import type { LocalCluster } from "../../../src/model/cluster/run.ts";
import { linkKey } from "../../../src/model/network/network.ts";
import type { Observer } from "../../../src/model/observers/combineObservers.ts";
import {
  asksBeforeWriting,
  replicasToAcknowledge,
  scaleQuorum,
} from "../../../src/model/protocol/config/effectiveConfig.ts";
import type { Disk } from "../../../src/model/protocol/replication/log.ts";
import type { Report } from "../../../src/model/protocol/report.ts";
import { effectiveMembers, lastCommitted } from "../../../src/model/replica/configurations.ts";
import type { Log } from "../../../src/model/replica/log.ts";

const lastIndex = ({ entries, snapshot }: Log): number => entries.at(-1)?.index ?? snapshot.lastIncludedIndex;
const lastTerm = ({ entries, snapshot }: Log): number => entries.at(-1)?.term ?? snapshot.lastIncludedTerm;

function listItems({ snapshot, leaderlessDisk }: Disk): readonly string[] {
  const items = new Set(snapshot.items.map(({ id }) => id));
  for (const [id, versions] of leaderlessDisk?.versions ?? []) {
    if (versions.length > 0) items.add(id);
    else items.delete(id);
  }
  return [...items];
}

type Sample = Readonly<Record<"underreplicated" | "oneDeath" | "lastCopy" | "stopped" | "writable", boolean>>;

export class ReferenceShard {
  readonly #cluster: LocalCluster;
  readonly #emptied = new Map<ReplicaId, { readonly committed: number; readonly items: ReadonlySet<string> }>();
  #committed = 0;

  constructor(cluster: LocalCluster) {
    this.#cluster = cluster;
  }

  readonly observer: Observer = {
    fact: (event) => {
      const { fact } = event;
      if (fact.kind === "commandDone" && fact.command.kind === "wipe") this.#markEmptied(fact.command.replicaId);
      if (event.source === "replica" && fact.kind === "damageFound") this.#markEmptied(event.replicaId);
    },
  };

  #markEmptied(id: ReplicaId): void {
    const items = new Set(this.#cluster.state.replicas.flatMap(({ disk }) => listItems(disk)));
    this.#emptied.set(id, { committed: this.#committed, items });
  }

  #forgetCaughtUp(alive: readonly AnyReplica[]): void {
    const { replicas, config } = this.#cluster.state;
    const full = replicas.filter(({ id }) => !this.#emptied.has(id));
    const leaders = alive.filter(hasLog).filter(({ role }) => role === "leader");
    for (const { id, disk } of replicas) {
      const target = this.#emptied.get(id);
      if (target === undefined || disk.quarantinedUntil !== undefined) continue;
      if (config.cluster.mode === "leaderless") {
        const own = new Set(listItems(disk));
        const wanted = full.flatMap((other) => listItems(other.disk)).filter((item) => target.items.has(item));
        if (full.length > 0 && wanted.every((item) => own.has(item))) this.#emptied.delete(id);
      } else {
        const equalsLeader = leaders.some(
          ({ log }) => lastIndex(log) === lastIndex(disk) && lastTerm(log) === lastTerm(disk),
        );
        if (equalsLeader || lastIndex(disk) >= target.committed) this.#emptied.delete(id);
      }
    }
  }

  sample(): Sample {
    const { state, replicas } = this.#cluster;
    const { cluster } = state.config;
    const alive = [...replicas.values()];
    this.#committed = Math.max(this.#committed, ...alive.map(({ commitIndex }) => commitIndex));
    this.#forgetCaughtUp(alive);
    const [newest] = alive
      .filter(hasLog)
      .sort(
        (a, b) =>
          lastTerm(b.log) - lastTerm(a.log) ||
          lastIndex(b.log) - lastIndex(a.log) ||
          b.commitIndex - a.commitIndex ||
          a.id - b.id,
      );
    const voters = newest === undefined ? state.replicas.map(({ id }) => id) : effectiveMembers(newest).voters;
    const isChanging = newest !== undefined && lastCommitted(newest) !== newest.configurations.at(-1);

    const aliveVoters = alive.filter(({ id }) => voters.includes(id));
    const hasData = ({ id }: AnyReplica) => !this.#emptied.has(id);
    const stores = ({ conditions, role }: AnyReplica) => role === "leader" || !conditions.refusesWrites;
    const isFull = (one: AnyReplica) => stores(one) && hasData(one);
    const isCut = (from: AnyReplica, to: AnyReplica) =>
      state.network.links.get(linkKey(from.id, to.id))?.isDisconnected === true;
    const countVoters = (from: AnyReplica, all: readonly AnyReplica[]) =>
      all.filter((to) => voters.includes(to.id) && !isCut(from, to) && !isCut(to, from)).length;

    const majority = Math.floor(voters.length / 2) + 1;
    const copies =
      cluster.mode === "synchronous" && cluster.synchronousDegrades ? 1 : replicasToAcknowledge(cluster, voters.length);
    const answers = asksBeforeWriting(cluster) ? scaleQuorum(cluster, cluster.readQuorum, voters.length) : 0;
    const commits = (leader: AnyReplica, up: readonly AnyReplica[]) =>
      countVoters(leader, up.filter(isFull)) >= Math.max(copies, isChanging ? majority : 0);
    /** Plays out what follows: leaders step down, the replicas that hear no leader vote, and any leader tries a write. */
    const writesInTheEnd = (up: readonly AnyReplica[], deposed: readonly AnyReplica[] = []): boolean => {
      if (cluster.mode === "leaderless") {
        return up.some((one) => countVoters(one, up.filter(stores)) >= copies && countVoters(one, up) >= answers);
      }
      const timedOut = new Set(up.filter((one) => isFull(one) && voters.includes(one.id)));
      const inOffice: AnyReplica[] = [];
      for (const one of up) {
        if (one.role !== "leader" || !hasData(one) || deposed.includes(one)) continue;
        if (cluster.rules.checkQuorum && countVoters(one, up.filter(stores)) < majority) continue;
        inOffice.push(one);
        for (const other of up) if (!isCut(one, other)) timedOut.delete(other);
      }
      for (const one of timedOut) if (countVoters(one, [...timedOut]) >= majority) inOffice.push(one);
      return inOffice.some((leader) => commits(leader, up));
    };

    const running = alive.filter(({ conditions }) => !conditions.paused);
    const full = running.filter(isFull);
    const leaders = full.filter(({ role }) => role === "leader");
    const inMinority = leaders.filter((leader) => countVoters(leader, full) < majority);
    const senders = leaders.length > 0 ? leaders : full.filter(({ id }) => voters.includes(id));
    const writable =
      cluster.mode === "leaderless" ? writesInTheEnd(running) : leaders.some((leader) => commits(leader, running));
    const stopped = !writable && !writesInTheEnd(running);
    return {
      underreplicated: senders.every((sender) => countVoters(sender, full) < voters.length),
      oneDeath:
        stopped ||
        !voters.every((victim) =>
          writesInTheEnd(
            running.filter(({ id }) => id !== victim),
            inMinority,
          ),
        ),
      lastCopy: aliveVoters.filter(hasData).length <= 1,
      stopped,
      writable,
    };
  }
}

/** The state of every shard between two consecutive times. */
export interface Interval {
  readonly micros: number;
  readonly shards: readonly Sample[];
}

export function addUpExposure(intervals: readonly Interval[]): NonNullable<Report["exposure"]> {
  const seconds = (flag: keyof Sample) =>
    intervals.reduce((sum, { micros, shards }) => sum + (shards.some((shard) => shard[flag]) ? micros : 0), 0) / 1e6;
  const names = (flag: keyof Sample) =>
    [..."ABCDEFGH"].filter((_, shard) => intervals.some(({ shards }) => shards[shard]?.[flag]));
  return {
    underreplicatedSeconds: seconds("underreplicated"),
    oneDeathFromStopSeconds: seconds("oneDeath"),
    oneDeathFromStopShards: names("oneDeath").length,
    lastCopySeconds: seconds("lastCopy"),
    stoppedSeconds: seconds("stopped"),
    stoppedShards: names("stopped").length,
    stoppedShardNames: names("stopped"),
    stoppedAtEnd: [..."ABCDEFGH"].filter(
      (_, shard) =>
        intervals.map(({ shards }) => shards[shard]).findLast((one) => one?.stopped || one?.writable)?.stopped,
    ),
  };
}
