// Who holds what, against a slow obvious answer from the replicas' own stores; what crosses only once; what changes nothing.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { clientIds, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/dataset.ts";
import { InlineRun } from "../../../src/model/cluster/inline.ts";
import { copyRun } from "../../../src/model/history/sharing.ts";
import { defaultRun } from "../../../src/model/protocol/config.ts";
import {
  HOLDINGS,
  type Holding,
  type Holdings,
  type HoldingsKnown,
  NO_HOLDINGS_KNOWN,
  type ReplicaHoldings,
  TRUTHS,
  type TruthOfItem,
} from "../../../src/model/protocol/holdings.ts";
import { compareVersions, type Item, type Version } from "../../../src/model/protocol/item.ts";
import { Ledger } from "../../../src/model/watch/holdings.ts";
import { mirrorOf } from "../../../src/model/watch/mirror.ts";
import { monitorOf } from "../../../src/model/watch/monitor.ts";
import { recallNow } from "../../../src/model/watch/probe.ts";
import { cases } from "../../support/cases.ts";
import { monitored } from "../../support/monitored.ts";
import { shake } from "../../support/shakenRun.ts";
import { storeConfig, watchedStore } from "../../support/stores.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

/** What somebody knows who has asked again and again. */
class Reader {
  known = NO_HOLDINGS_KNOWN;
  readonly ids: string[] = [];
  readonly embeddings: Float32Array[] = [];
  told = 0;

  take(holdings: Holdings): void {
    const { positions, ids, embeddings, dimension } = holdings.news;
    this.known = holdings.known;
    this.told += ids.length;
    for (const [at, position] of positions.entries()) {
      this.ids[position] = present(ids[at], "an id");
      this.embeddings[position] = embeddings.slice(at * dimension, (at + 1) * dimension);
    }
    expect(this.ids).toHaveLength(holdings.size);
  }
}

function isNewer(a: Version | undefined, b: Version | undefined): boolean {
  return a !== undefined && (b === undefined || compareVersions(a, b) > 0);
}

/** Puts of `id` in messages to a replica or in its log behind what it has applied. */
function comingSlowly(run: InlineRun, slot: number, id: string): readonly Version[] {
  const member = present(run.state.members[slot], "a member");
  const messages = run.state.queue
    .unordered()
    .flatMap((queued) => (queued.to === member.id && queued.kind === "message" ? [queued.message] : []));
  const entries = messages.flatMap((message) => (message.kind === "appendEntries" ? message.entries : []));
  const waiting = member.disk.entries.filter(({ index }) => index > member.status.lastApplied);
  const items = messages.flatMap((message) => (message.kind === "installSnapshot" ? message.items : []));
  const put = [...entries, ...waiting].filter(({ operation }) => operation.kind === "put" && operation.id === id);
  return [
    ...put.map(({ term, index }): Version => ({ term, logIndex: index })),
    ...items.filter((item) => item.id === id).map(({ version }) => version),
  ];
}

/** Whether a leader sends a whole snapshot to `slot`. */
function isSent(run: InlineRun, slot: number): boolean {
  const id = replicaIds(run.state.members.length)[slot];
  return run.state.members.some(({ alive, status }) =>
    status.progress.some((peer) => alive && peer.replicaId === id && peer.state === "snapshot"),
  );
}

function standingSlowly(run: InlineRun, slot: number, id: string): Holding {
  const member = present(run.state.members[slot], "a member");
  if (!member.alive) return "absent";
  const truth = monitorOf(run.state).truth.truth.get(id);
  const here = run.replicas.get(member.id)?.store.items.get(id)?.version;
  const onItsWay = comingSlowly(run, slot, id).some(
    (version) => !isNewer(truth?.version, version) && (here === undefined || isNewer(version, here)),
  );
  if (here !== undefined) {
    if (isNewer(here, truth?.version)) return "unconfirmed";
    if (!isNewer(truth?.version, here)) return "held";
    if (truth?.item === undefined) return "ghost";
    return onItsWay ? "onItsWay" : "outdated";
  }
  const mirror = mirrorOf(member);
  const { lastIncludedTerm, lastIncludedIndex } = member.disk.snapshot;
  const end = { term: lastIncludedTerm, logIndex: lastIncludedIndex };
  const folded = (monitorOf(run.state).truth.logged.get(id) ?? []).filter(
    (write) => write.deletes && !isNewer(write, end),
  );
  if ([mirror?.deletionOf(id), ...folded].some((deletion) => isNewer(deletion, truth?.version)))
    return truth?.item === undefined ? "absent" : "unconfirmedDelete";
  if (onItsWay) return "onItsWay";
  if (truth?.item === undefined) return "absent";
  return truth.write?.lost === true ? "lost" : "missing";
}

function countIn({ standings }: ReplicaHoldings, name: Holding): number {
  return standings.filter((byte) => HOLDINGS[byte] === name).length;
}

function truthSlowly(run: InlineRun, id: string): TruthOfItem {
  const truth = monitorOf(run.state).truth.truth.get(id);
  if (truth === undefined) return "unknown";
  if (truth.item === undefined) return truth.write?.lost === true ? "deleteLost" : "deleted";
  return truth.write?.lost === true ? "lost" : "true";
}

function expectRight(run: InlineRun, { truth, replicas }: Holdings, reader: Reader, seen: Set<Holding>): void {
  for (const [slot, { standings, alive }] of replicas.entries()) {
    expect(alive).toBe(run.state.members[slot]?.alive);
    const names = Array.from(standings, (byte) => present(HOLDINGS[byte], "a name"));
    for (const name of names) seen.add(name);
    if (isSent(run, slot)) continue;
    const slow = reader.ids.map((id) => standingSlowly(run, slot, id));
    expect(Object.fromEntries(names.map((name, at) => [reader.ids[at], name]))).toEqual(
      Object.fromEntries(slow.map((name, at) => [reader.ids[at], name])),
    );
  }
  expect(Array.from(truth, (byte) => TRUTHS[byte])).toEqual(reader.ids.map((id) => truthSlowly(run, id)));
}

/** Every item of the truth is shown as it is there. */
function expectShown(run: InlineRun, reader: Reader): void {
  for (const { item } of monitorOf(run.state).truth.truth.values()) {
    if (item === undefined) continue;
    expect(reader.embeddings[reader.ids.indexOf(item.id)]).toEqual(item.embedding.values);
  }
  const held = [...run.replicas.values()].flatMap(({ store }): Item[] => [...store.items.values()]);
  for (const { id } of held) expect(reader.ids).toContain(id);
}

describe("the holdings", () => {
  it("are what a slow look at stores, truth, messages and logs finds, under random trouble", () => {
    const seen = new Set<Holding>();
    for (const seed of [2, 3, 4, 6].slice(0, cases(4, 2))) {
      const ledger = new Ledger(seed);
      const reader = new Reader();
      let looks = 0;
      shake(seed, seconds(6), (run) => {
        looks += 1;
        if (looks % cases(4, 24) !== 0) return;
        const holdings = ledger.holdings(run.state, monitorOf(run.state).truth, reader.known);
        reader.take(holdings);
        expectRight(run, holdings, reader, seen);
        expectShown(run, reader);
      });
    }
    expect([...seen].sort()).toEqual([...HOLDINGS].sort());
  });

  it("tell an item once, again when it looks different, and everything to whoever knows another run", () => {
    const run = monitored(new InlineRun(defaultRun(7), datasetByName("products")));
    run.runUntil(seconds(1));
    const ledger = new Ledger(4);
    const first = ledger.holdings(run.state, monitorOf(run.state).truth, NO_HOLDINGS_KNOWN);
    expect(first.news.ids).toHaveLength(first.size);
    expect(first.news.embeddings).toHaveLength(first.size * first.news.dimension);
    expect(ledger.holdings(run.state, monitorOf(run.state).truth, first.known).news.ids).toEqual([]);
    run.runUntil(seconds(3));
    const later = ledger.holdings(run.state, monitorOf(run.state).truth, first.known);
    expect(later.news.ids.length).toBeGreaterThan(0);
    expect(later.news.ids.length).toBeLessThan(20);
    expect(ledger.holdings(run.state, monitorOf(run.state).truth, { ...later.known, epoch: 3 }).news.ids).toHaveLength(
      later.size,
    );
  });

  it("call deleted, and not missing, what a snapshot brought without it: nobody has confirmed the delete", () => {
    for (const seed of [7, 47]) {
      const config = defaultRun(seed);
      const cluster = { ...config.cluster, mode: "synchronous" as const, initialLeader: replicaId(1) };
      const workload = { ...config.workload, writesPerSecond: 40 };
      const run = monitored(new InlineRun({ ...config, cluster, workload }, datasetByName("products")));
      run.runUntil(seconds(1));
      run.command({ kind: "crash", replicaId: replicaId(3) });
      run.runUntil(seconds(7));
      run.command({ kind: "wipe", replicaId: replicaId(2) });
      run.runUntil(seconds(12));
      const { truth } = monitorOf(run.state);
      const { replicas } = new Ledger(1).holdings(run.state, truth, NO_HOLDINGS_KNOWN);
      expect(run.state.members[1]?.disk.snapshot.lastIncludedIndex).toBeGreaterThan(0);
      for (const replica of replicas.slice(0, 2)) {
        for (const name of ["missing", "outdated", "ghost"] as const) expect(countIn(replica, name)).toBe(0);
        expect(countIn(replica, "unconfirmedDelete")).toBeGreaterThan(5);
      }
      expect(recallNow(run.state, truth).slice(0, 2)).toEqual([1, 1]);
    }
  });

  it("are of the past too, at the same positions", () => {
    const run = monitored(new InlineRun(defaultRun(7), datasetByName("products")));
    run.runUntil(seconds(4));
    const past = copyRun(run, datasetByName("products"));
    const ledger = new Ledger(1);
    const then = ledger.holdings(run.state, monitorOf(run.state).truth, NO_HOLDINGS_KNOWN);
    run.runUntil(seconds(20));
    const now = ledger.holdings(run.state, monitorOf(run.state).truth, then.known);
    expect(now.size).toBeGreaterThan(then.size);
    const again = ledger.holdings(past.state, monitorOf(past.state).truth, now.known);
    expect(again.size).toBe(now.size);
    expect(again.truth.slice(0, then.size)).toEqual(then.truth);
    expect(again.replicas.map(({ standings }) => standings.slice(0, then.size))).toEqual(
      then.replicas.map(({ standings }) => standings),
    );
    expect([...again.truth.slice(then.size)].every((byte) => TRUTHS[byte] === "unknown")).toBe(true);
  });

  it("show what is cut off as missing, and what comes over a link as on its way", () => {
    const config = defaultRun(7);
    const cluster = { ...config.cluster, mode: "asynchronous" as const, initialLeader: replicaId(1) };
    const run = monitored(new InlineRun({ ...config, cluster }, datasetByName("products")));
    run.runUntil(seconds(1));
    const ledger = new Ledger(1);
    const countOf = (name: Holding, slot: number) => {
      const { replicas } = ledger.holdings(run.state, monitorOf(run.state).truth, NO_HOLDINGS_KNOWN);
      return countIn(present(replicas[slot], "a replica"), name);
    };
    run.command({ kind: "partition", groups: [[replicaId(1), replicaId(2), ...clientIds(3)], [replicaId(3)]] });
    run.runUntil(seconds(6));
    expect(countOf("missing", 2) + countOf("outdated", 2)).toBeGreaterThan(5);
    expect(countOf("onItsWay", 2)).toBe(0);
    run.command({ kind: "heal" });
    let wasOnItsWay = 0;
    for (let step = 0; step < 4_000 && wasOnItsWay === 0; step += 1) {
      run.step();
      wasOnItsWay = countOf("onItsWay", 2);
    }
    expect(wasOnItsWay).toBeGreaterThan(5);
    run.runUntil(seconds(8));
    expect(countOf("missing", 2) + countOf("outdated", 2)).toBeLessThan(2);
  });

  it("change nothing in the run", () => {
    const hashOf = (look: boolean) => {
      const ledger = new Ledger(1);
      const run = shake(3, seconds(4), ({ state }) => {
        if (look) ledger.holdings(state, monitorOf(state).truth, NO_HOLDINGS_KNOWN);
      });
      return run.hash();
    };
    expect(hashOf(true)).toBe(hashOf(false));
  });
});

describe("the items of a whole store", () => {
  it("are each in the shard that has them, and told once", () => {
    const run = watchedStore(storeConfig(1, { by: "nearness" }), tinyDataset);
    const ledger = new Ledger(1);
    const look = (known: HoldingsKnown) => {
      const truths = run.shards.map(({ state }) => monitorOf(state).truth);
      return { truths, found: ledger.storeItems(seconds(1), truths, known) };
    };
    run.runUntil(seconds(1));
    const { truths, found } = look(NO_HOLDINGS_KNOWN);
    const told = found.news.ids.map((id, at) => [id, found.shards[found.news.positions[at] ?? -1]]);
    const stored = truths.flatMap(({ truth }, shard) => [...truth.keys()].map((id) => [id, shard]));
    expect(Object.fromEntries(told)).toEqual(Object.fromEntries(stored));
    expect(found.size).toBe(told.length);
    expect(look(found.known).found.news.ids).toEqual([]);
  });
});
