/** Chooses the copy of each shard that a client's reads and searches go to. */
import { present } from "../../base/assert.ts";
import { type ClientId, clientSlotOf, type ReplicaId, replicaIds, slotOf } from "../../base/ids.ts";
import { nextBelow, type RngState, rngStream, Stream } from "../../base/rng.ts";
import { after, between, type Micros } from "../../base/units.ts";
import { type ClientState, QUESTIONS_FOR_ONE } from "../client/state.ts";
import type { ClusterState } from "../cluster/state.ts";
import { linkKey } from "../network/network.ts";
import type { WorkloadConfig } from "../protocol/config.ts";
import type { Table } from "../protocol/placement.ts";
import type { MachineId } from "../protocol/shards.ts";
import type { StoreConfig } from "./maker.ts";
import type { RouterState, ToldWork } from "./router.ts";

interface LastTold extends ToldWork {
  /** Instant at which the client heard it, and the shard of the answer. */
  readonly at: Micros;
  readonly shard: number;
}

export interface RoutingState {
  readonly rng: RngState;
  /** What each client heard last from each machine, by the key of the link between them. */
  readonly told: Map<number, LastTold>;
}

/** The parts of a store that determine which copies are asked. */
interface RoutedStore {
  readonly state: {
    readonly config: StoreConfig;
    readonly now: Micros;
    readonly table: Table;
    readonly router: RouterState;
    readonly routing: RoutingState;
  };
  readonly clusters: readonly Pick<ClusterState, "clients">[];
}

export function newRouting(seed: number): RoutingState {
  return { rng: rngStream(seed, Stream.routing), told: new Map() };
}

/** Records what an answer told `client` about `machine`. Answers of several shards may be recorded in any order. */
export function noteWork({ told }: RoutingState, client: ClientId, machine: MachineId, news: LastTold): void {
  const key = linkKey(client, machine);
  const last = told.get(key);
  if (last === undefined || news.at > last.at || (news.at === last.at && news.shard >= last.shard)) told.set(key, news);
}

/**
 * The copies that can be expected to answer a client at the instant `now`. Not so one that is silent, or whose answer is
 * overdue. One that was silent gets a single question until it answers, and only if the client could then ask another.
 */
function promptCopies(
  { known, open, inHand }: ClientState,
  now: Micros,
  { askAgainAfter }: WorkloadConfig,
): readonly ReplicaId[] {
  return replicaIds(known.length).filter((copy) => {
    const { until, silences, isVoter } = present(known[slotOf(copy)], "a copy that the client knows");
    if (until > now || !isVoter) return false;
    const isDoubtful = silences > 0;
    if (isDoubtful && askAgainAfter > 0 && inHand.credit < QUESTIONS_FOR_ONE) return false;
    return !open.some(({ ask, awaiting, target, sentAt }) => {
      if (ask.kind === "write" || !awaiting || target !== copy) return false;
      return isDoubtful || (askAgainAfter > 0 && after(sentAt, askAgainAfter) <= now);
    });
  });
}

/** Number of questions that `client` has open at each machine. */
function openAt({ state: { router, table } }: RoutedStore, client: ClientId): Map<MachineId, number> {
  const open = new Map<MachineId, number>();
  for (const question of router.open) {
    if (question.client !== client) continue;
    for (const { shard, outcome, asked } of question.parts) {
      const last = outcome === "open" ? asked.at(-1) : undefined;
      const machine = last && table[shard]?.[slotOf(last.copy)];
      if (machine !== undefined) open.set(machine, (open.get(machine) ?? 0) + 1);
    }
  }
  return open;
}

/** Time that a new question may have to wait on a machine: what is left of the last known wait, and open questions. */
function expectedWait(last: LastTold | undefined, open: number, now: Micros): number {
  return last === undefined ? 0 : Math.max(0, last.waited - between(last.at, now)) + open * last.took;
}

/** Chooses the copy of each of `shards` that the next read or search of the client `id` goes to. */
export function chooseCopies(store: RoutedStore, id: ClientId, shards: readonly number[]): void {
  const {
    config,
    now,
    table,
    routing: { rng, told },
  } = store.state;
  const { routing } = config.shards;
  const open = routing === "leastBusy" ? openAt(store, id) : new Map<MachineId, number>();
  for (const shard of shards) {
    const client = present(store.clusters[shard], "a shard").clients[clientSlotOf(id)];
    // A command may name a client that does not exist. The shards refuse it, and say why.
    if (client === undefined) return;
    const { home, readsAt = home } = client;
    const prompt = routing === "next" ? [] : promptCopies(client, now, config.workload);
    const copies = prompt.filter((copy) => table[shard]?.[slotOf(copy)] !== undefined);
    if (routing === "nearest" && !copies.includes(home)) {
      client.readsAt = copies.find((copy) => copy > readsAt) ?? copies[0];
    } else if (routing === "random") {
      client.readsAt = copies[nextBelow(rng, copies.length)];
    } else if (routing === "leastBusy") {
      const waits = copies.map((copy) => {
        const machine = present(table[shard]?.[slotOf(copy)], "a copy's machine");
        const wait = expectedWait(told.get(linkKey(id, machine)), open.get(machine) ?? 0, now);
        return { copy, machine, wait };
      });
      // Of machines that are equally busy, the nearest one is asked.
      const [best] = waits.sort((a, b) => a.wait - b.wait || Number(b.copy === home) - Number(a.copy === home));
      client.readsAt = best?.copy;
      if (best !== undefined) open.set(best.machine, (open.get(best.machine) ?? 0) + 1);
    } else client.readsAt = undefined;
  }
}
