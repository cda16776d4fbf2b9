// What the rig needs to know about a database. Adapters run only inside a run's namespaces.
import { assertDefined } from "../../../src/base/assert.ts";
import type { Host, Layout } from "../rig/layout.ts";

/** The timeout of the rig's own questions to a server. */
export const ADMIN_TIMEOUT_MS = 2_000;
export const MAX_START_SECONDS = 120;

/**
 * A follower is connected and has its data. In a database in which no server leads the data, one that is ready is a
 * "peer". A server that is starting, copying or voting is "busy".
 */
export type Role = "leader" | "follower" | "peer" | "busy";

/** Clients write each item at most once, so an item has this version or `INITIAL_VERSION`. */
export const WRITTEN_VERSION = "written";

/** The version of each item, by its key. */
export type Items = Readonly<Record<string, string>>;

/** The keys of each shard, in the order of the layout's shards. */
export type ShardKeys = readonly (readonly string[])[];

export interface Service {
  readonly name: string;
  readonly kind: "server" | "controller";
  /** Writes any configuration, and returns the command line. `folder` is empty at first and after a disk loss. */
  prepare(folder: string): readonly string[];
}

/** One instance of the database's usual client. */
export interface Client {
  /** Inserts an item or replaces an initial one. */
  readonly write: (key: string, shard: number) => Promise<unknown>;
  /** Only for a database with a `collection`, like `search`. */
  readonly remove?: (key: string, shard: number) => Promise<unknown>;
  /** Rejects if the server reports a failure or a partial answer. A wrong answer is left to the probes. */
  readonly search?: (query: number) => Promise<unknown>;
}

/** What the rig needs in order to judge searches. */
export interface Collection {
  /** `count` unused keys for each shard. Absent if any text is a key, and the client chooses the shard. */
  findKeys?(count: number): Promise<ShardKeys>;
  /** Stores the initial items. */
  load(keys: ShardKeys): Promise<void>;
  /**
   * Searches for every item, prefers the server's own shards and repairs nothing. It resolves to null if clients would
   * not search this server. It also runs in processes that have not called `bootstrap`.
   */
  searchAll(host: Host): Promise<Items | null>;
  /** True if `readItems` bypasses the vector index and changes nothing, so that it reveals unsearchable items. */
  readonly hasSeparateIndex?: true;
}

/** Starts a machine's services of one kind, or all of them. */
export type StartServices = (host: Host, kind?: Service["kind"]) => void;

export interface Adapter {
  /** In the sequence in which they start. */
  listServices(host: Host): readonly Service[];
  /** Starts all machines, and resolves once the cluster could fail over. `shutDown` sends `SIGTERM`. */
  bootstrap(start: StartServices, shutDown: (host: Host) => Promise<void>): Promise<void>;
  /** The server's own opinion. */
  readRole(host: Host): Promise<Role>;
  /** Whether the roles other than the leader's match the layout, such as who leads the controller. */
  hasPlannedRoles?(): Promise<boolean>;
  /** It also runs in processes that have not called `bootstrap`. */
  connect(slot: number): Promise<Client>;
  /** The whole collection as it is stored, from the server's own shards where it has them. */
  readItems(host: Host): Promise<Items>;
  readonly collection?: Collection;
  /** The database may choose another successor. */
  handOver?(leader: Host, successor: Host): Promise<unknown>;
}

/** The items of a database that has no initial ones. */
export function toWrittenItems(keys: readonly string[]): Items {
  return Object.fromEntries(keys.map((key) => [key, WRITTEN_VERSION]));
}

export function includesHost(hosts: readonly Host[], host: Host): boolean {
  return hosts.some(({ name }) => name === host.name);
}

/** Keeps one connection, or one pool, for each machine. */
export function cachePerHost<Value>(create: (host: Host) => Value): (host: Host) => Value {
  const made = new Map<string, Value>();
  return (host) => {
    const value = made.get(host.name) ?? create(host);
    made.set(host.name, value);
    return value;
  };
}

/** The server beside which the simulation places this client. */
export function findHomeHost({ replicas }: Pick<Layout, "replicas">, slot: number): Host {
  return assertDefined(replicas.toSorted((a, b) => a.ip.localeCompare(b.ip))[slot % replicas.length], "a server");
}
