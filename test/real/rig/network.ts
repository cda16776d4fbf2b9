// The network of one run: a bridge, and a network namespace for each machine. All addresses are loopback addresses.
import { execFile } from "node:child_process";
import { networkInterfaces } from "node:os";
import { promisify } from "node:util";
import type { Host } from "./layout.ts";

const run = promisify(execFile);

/** The run's own namespace, from which clients connect. */
const HUB: Host = { name: "hub", ip: "127.1.0.99" };
const BRIDGE = "br0";

export function namespaceFileOf({ name }: Host): string {
  return `/run/netns/${name}`;
}

/** The arguments of `nsenter` that run a command on this machine. */
export function enter(host: Host, command: readonly string[]): readonly string[] {
  return [`--net=${namespaceFileOf(host)}`, ...command];
}

/** The last part of every address has two digits. */
function macOf({ ip }: Host): string {
  return `02:00:00:00:00:${ip.slice(-2)}`;
}

/** The neighbours are permanent, because a failed ARP request would turn silence into "host unreachable". */
function writeInterfaceScript(host: Host, device: string, all: readonly Host[]): string {
  const peers = all.filter((peer) => peer !== host);
  return [
    "echo 1 > /proc/sys/net/ipv4/conf/all/route_localnet",
    "ip -batch - <<END",
    "link set lo up",
    "address del 127.0.0.1/8 dev lo",
    "address add 127.0.0.1/32 dev lo",
    `link set ${device} address ${macOf(host)} up`,
    `address add ${host.ip}/24 dev ${device} scope global`,
    ...peers.map((peer) => `neighbour add ${peer.ip} lladdr ${macOf(peer)} dev ${device} nud permanent`),
    "END",
  ].join("\n");
}

/** A run mounts file systems and signals every process of a machine, so it must never see the real computer's. */
export function assertOwnNamespaces(): void {
  if (process.ppid !== 1 || Object.keys(networkInterfaces()).length > 0)
    throw new Error("A real run needs namespaces of its own. Start it with npm run drill:real.");
}

/** Also mounts the memory file systems that hold the namespaces and the servers' data. */
export async function createNetwork(hosts: readonly Host[]): Promise<void> {
  assertOwnNamespaces();
  const all = [HUB, ...hosts];
  for (const folder of ["/run", "/dev/shm"]) await run("mount", ["-n", "-t", "tmpfs", "rig", folder]);
  await run("ip", ["link", "add", BRIDGE, "type", "bridge"]);
  for (const host of hosts) {
    const { name } = host;
    await run("ip", ["netns", "add", name]);
    await run("ip", ["link", "add", name, "up", "master", BRIDGE, "type", "veth", "peer", "name", "e0", "netns", name]);
    await run("nsenter", enter(host, ["sh", "-ec", writeInterfaceScript(host, "e0", all)]));
  }
  await run("sh", ["-ec", writeInterfaceScript(HUB, BRIDGE, all)]);
}

/** A disabled port of the bridge drops packets in both directions, and no sender gets an error. */
export async function setReachable({ name }: Host, isReachable: boolean): Promise<void> {
  const [disabled, forwarding] = ["0", "3"];
  await run("bridge", ["link", "set", "dev", name, "state", isReachable ? forwarding : disabled]);
}
