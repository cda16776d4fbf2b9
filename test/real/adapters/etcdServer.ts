// Runs and administers etcd, both as a database and as Patroni's controller.
import { z } from "zod";
import type { Host } from "../rig/layout.ts";
import { waitFor } from "../rig/waiting.ts";
import { ADMIN_TIMEOUT_MS, MAX_START_SECONDS, type Role } from "./adapter.ts";

export const ETCD_PORT = 2379;

const statusSchema = z.object({ header: z.object({ member_id: z.string() }), leader: z.string().optional() });

export function clientUrlOf({ ip }: Host): string {
  return `http://${ip}:${ETCD_PORT}`;
}

function peerUrlOf({ ip }: Host): string {
  return `http://${ip}:2380`;
}

export function buildEtcdCommand(host: Host, members: readonly Host[]): readonly string[] {
  return [
    "etcd",
    `--name=${host.name}`,
    `--listen-client-urls=${clientUrlOf(host)}`,
    `--advertise-client-urls=${clientUrlOf(host)}`,
    `--listen-peer-urls=${peerUrlOf(host)}`,
    `--initial-advertise-peer-urls=${peerUrlOf(host)}`,
    `--initial-cluster=${members.map((member) => `${member.name}=${peerUrlOf(member)}`).join()}`,
  ];
}

/** Uses the JSON gateway, because the client's circuit breaker would delay the answers after a fault. */
async function call(host: Host, path: string, body: object = {}): Promise<unknown> {
  const request = { method: "POST", body: JSON.stringify(body), signal: AbortSignal.timeout(ADMIN_TIMEOUT_MS) };
  const response = await fetch(`${clientUrlOf(host)}/v3/${path}`, request);
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

async function readStatus(host: Host): Promise<z.infer<typeof statusSchema>> {
  return statusSchema.parse(await call(host, "maintenance/status"));
}

export async function readEtcdRole(host: Host): Promise<Role> {
  const { header, leader } = await readStatus(host);
  if (leader === undefined) return "busy";
  return leader === header.member_id ? "leader" : "follower";
}

export function findEtcdLeader(members: readonly Host[]): Promise<Host> {
  return waitFor("a leader of etcd", MAX_START_SECONDS, async () => {
    const roles = await Promise.all(members.map(readEtcdRole));
    return !roles.includes("busy") && members[roles.indexOf("leader")];
  });
}

export async function moveEtcdLeader(leader: Host, successor: Host): Promise<void> {
  const targetID = (await readStatus(successor)).header.member_id;
  await call(leader, "maintenance/transfer-leadership", { targetID });
}
