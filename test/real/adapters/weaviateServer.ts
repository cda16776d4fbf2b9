// The command line of a Weaviate node, and the version of the installed program.
import { readFileSync } from "node:fs";
import { InputError } from "../../../src/cli/exit.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { findProgram } from "../rig/programs.ts";

export const HTTP_PORT = 8080;
export const GRPC_PORT = 50051;
/** For requests between nodes. A node answers them without asking another. */
export const DATA_PORT = 7947;
const GOSSIP_PORT = 7946;
const RAFT_PORT = 8300;

const SPEC_CONTACT = '"email": "hello@weaviate.io"';
const MAX_BYTES_TO_VERSION = 200;

/** `voters` are all the nodes that this node expects, including itself. */
export function buildCommand(
  host: Host,
  folder: string,
  voters: readonly Host[],
  { settings, shards }: Pick<Layout, "settings" | "shards">,
): readonly string[] {
  const variables = {
    // Without this switch, the server contacts cloud metadata addresses as it starts.
    DISABLE_TELEMETRY: true,
    API_BASED_MODULES_DISABLED: true,
    GO_PROFILING_DISABLE: true,
    AUTHENTICATION_ANONYMOUS_ACCESS_ENABLED: true,
    PERSISTENCE_DATA_PATH: folder,
    CLUSTER_HOSTNAME: host.name,
    // CLUSTER_ADVERTISE_ADDR would change gossip's timeouts. The data and gRPC ports have no setting for an address.
    CLUSTER_BIND_ADDR: host.ip,
    CLUSTER_JOIN: voters.map(({ ip }) => `${ip}:${GOSSIP_PORT}`).join(","),
    RAFT_JOIN: voters.map(({ name }) => `${name}:${RAFT_PORT}`).join(","),
    RAFT_BOOTSTRAP_EXPECT: voters.length,
    ...(settings["replicationConfig.asyncEnabled"] === false && { ASYNC_REPLICATION_DISABLED: true }),
    ...(shards.some(({ length }) => length < voters.length) && { REPLICA_MOVEMENT_ENABLED: true }),
  };
  const assignments = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
  return ["env", ...assignments, "weaviate", "--scheme", "http", "--host", host.ip, "--port", `${HTTP_PORT}`];
}

/**
 * The program has no flag that prints its version, and this function never starts it. Like the server itself, it reads
 * the API specification that every build embeds.
 */
export function readWeaviateVersion(file: string | undefined = findProgram("weaviate")): string | undefined {
  if (file === undefined) return undefined;
  const program = readFileSync(file);
  const at = program.indexOf(SPEC_CONTACT);
  const version = at >= 0 && program.toString("latin1", at, at + MAX_BYTES_TO_VERSION).match(/"version": "(.+?)"/)?.[1];
  if (!version)
    throw new InputError(
      `${file} contains no Weaviate version. Put the server itself on the PATH, not a wrapper script.`,
    );
  return version;
}
