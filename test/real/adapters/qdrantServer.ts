// Qdrant's command lines. Without its switch, the server sends usage statistics and crash reports to its vendor.
import type { Host, Layout } from "../rig/layout.ts";
import { includesHost } from "./adapter.ts";
import { readProgramVersion } from "./serverVersions.ts";

export const HTTP_PORT = 6333;
export const COLLECTION = "items";
const PEER_PORT = 6335;
const NO_TELEMETRY = "--disable-telemetry";

type ServerLayout = Pick<Layout, "replicas" | "controllers" | "settings">;

export function urlOf({ ip }: Host, port: number = HTTP_PORT): string {
  return `http://${ip}:${port}`;
}

export function collectionUrlOf(host: Host, name: string = COLLECTION): string {
  return `${urlOf(host)}/collections/${name}`;
}

export function readQdrantVersion(): string | undefined {
  return readProgramVersion("qdrant", [NO_TELEMETRY]);
}

/** The first node founds the cluster, and so leads Raft. */
export function listNodes({ replicas, controllers }: ServerLayout): readonly Host[] {
  return [...controllers, ...replicas.filter((host) => !includesHost(controllers, host))];
}

/** With ordering=medium, a shard's replica with the highest peer id leads it. */
function choosePeerId(host: Host, { replicas, settings }: ServerLayout): number | undefined {
  const at = replicas.findIndex(({ name }) => name === host.name);
  return settings.ordering === "medium" && at >= 0 ? replicas.length - at : undefined;
}

/** After its first start, even the founder names a peer, because with an empty disk it would found a second cluster. */
export function buildCommand(host: Host, layout: ServerLayout, isFirstStart: boolean): readonly string[] {
  const nodes = listNodes(layout);
  const isFounding = isFirstStart && host.name === nodes[0]?.name;
  const peer = isFounding ? undefined : nodes.find(({ name }) => name !== host.name);
  // An emptied node draws a new id, as it does by default.
  const peerId = isFirstStart ? choosePeerId(host, layout) : undefined;
  const { update_rate_limit: rateLimit = "default" } = layout.settings;
  return [
    "env",
    "QDRANT__CLUSTER__ENABLED=true",
    `QDRANT__SERVICE__HOST=${host.ip}`,
    ...(peerId === undefined ? [] : [`QDRANT__CLUSTER__PEER_ID=${peerId}`]),
    ...(rateLimit === "default" ? [] : [`QDRANT__STORAGE__PERFORMANCE__UPDATE_RATE_LIMIT=${rateLimit}`]),
    "qdrant",
    NO_TELEMETRY,
    `--uri=${urlOf(host, PEER_PORT)}`,
    ...(peer === undefined ? [] : [`--bootstrap=${urlOf(peer, PEER_PORT)}`]),
  ];
}
