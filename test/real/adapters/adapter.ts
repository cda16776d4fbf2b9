// What the rig needs to know about a database. Adapters run only inside a run's namespaces.
import type { Host } from "../rig/layout.ts";

/** The timeout of the rig's own questions to a server. */
export const ADMIN_TIMEOUT_MS = 2_000;
export const MAX_START_SECONDS = 120;

/** A follower is connected and has its data. A server that is starting, copying or voting is "busy". */
export type Role = "leader" | "follower" | "busy";

export interface Service {
  readonly name: string;
  readonly kind: "server" | "controller";
  /** Writes any configuration, and returns the command line. `folder` is empty at first and after a disk loss. */
  prepare(folder: string): readonly string[];
}

/** One instance of the database's usual client. */
export interface Client {
  readonly write: (key: string, shard: number) => Promise<unknown>;
  readonly search?: (query: number) => Promise<unknown>;
}

/** Starts a machine's services of one kind, or all of them. */
export type StartServices = (host: Host, kind?: Service["kind"]) => void;

export interface Adapter {
  /** In the sequence in which they start. */
  listServices(host: Host): readonly Service[];
  /** Starts all machines, and resolves once the cluster could fail over. */
  bootstrap(start: StartServices): Promise<void>;
  /** The server's own opinion. */
  readRole(host: Host): Promise<Role>;
  /** Whether the roles other than the leader's match the layout, such as who leads the controller. */
  hasPlannedRoles?(): Promise<boolean>;
  connect(slot: number): Promise<Client>;
  readKeys(host: Host): Promise<readonly string[]>;
  /** The database may choose another successor. */
  handOver?(leader: Host, successor: Host): Promise<unknown>;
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
