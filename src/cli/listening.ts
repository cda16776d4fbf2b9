/** Chooses the server's port, and lists the addresses at which other devices can reach it. */
import { once } from "node:events";
import { connect, type Server } from "node:net";
import type { NetworkInterfaceInfo } from "node:os";
import { InputError } from "./exit.ts";

export const LOOPBACK = "127.0.0.1";
const PROBE_TIMEOUT_MS = 500;

/** macOS and Windows let a server listen on 0.0.0.0 while another has the same port on loopback, so try to connect. */
function isAnswering(port: number): Promise<boolean> {
  const socket = connect({ host: LOOPBACK, port, timeout: PROBE_TIMEOUT_MS });
  return new Promise<boolean>((resolve) => {
    socket.once("connect", () => resolve(true));
    for (const event of ["error", "timeout"]) socket.once(event, () => resolve(false));
  }).finally(() => socket.destroy());
}

async function tryToListen(server: Server, host: string, port: number): Promise<boolean> {
  if (port !== 0 && (await isAnswering(port))) return false;
  try {
    await once(server.listen(port, host), "listening");
    return true;
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "EADDRINUSE") return false;
    throw error;
  }
}

/** Listens on `port`. If it is in use, fails when `isRequired`, and otherwise takes a free port. Returns the port. */
export async function listenOnPort(server: Server, host: string, port: number, isRequired: boolean): Promise<number> {
  if (!(await tryToListen(server, host, port))) {
    if (isRequired)
      throw new InputError(
        `--port ${port}: the port is already in use (EADDRINUSE). Stop the other program, or choose another port.`,
      );
    await once(server.listen(0, host), "listening");
  }
  const boundAddress = server.address();
  if (boundAddress === null || typeof boundAddress === "string") throw new Error("The server has no port.");
  return boundAddress.port;
}

export interface NetworkAddress {
  readonly interfaceName: string;
  readonly address: string;
}

type InterfaceAddress = Pick<NetworkInterfaceInfo, "address" | "family" | "internal" | "mac">;

const VIRTUAL_NAME =
  /^(?:u?tun|tap|ppp|wg|zt|br-|bridge|virbr|veth|ipsec|cscotun|gpd)|vpn|wsl|virtual|vmware|vmnet|vbox|docker|tailscale|zerotier|wireguard|nordlynx/i;
/** Windows often calls an adapter just "Ethernet 2". These are tunnels, VirtualBox, VMware, Hyper-V and AnyConnect. */
const VIRTUAL_MAC = /^(?:00:00:00|0a:00:27|00:50:56|00:15:5d|00:05:9a)/i;

/** Lists the external IPv4 addresses. Virtual, VPN and link-local addresses, which phones rarely reach, come last. */
export function listNetworkAddresses(
  interfaces: Readonly<Record<string, readonly InterfaceAddress[] | undefined>>,
): readonly NetworkAddress[] {
  return Object.entries(interfaces)
    .flatMap(([interfaceName, addresses = []]) =>
      addresses
        .filter(({ family, internal }) => family === "IPv4" && !internal)
        .map(({ address, mac }) => {
          const isUnlikely =
            VIRTUAL_NAME.test(interfaceName) || VIRTUAL_MAC.test(mac) || address.startsWith("169.254.");
          return { interfaceName, address, isUnlikely };
        }),
    )
    .sort((a, b) => Number(a.isUnlikely) - Number(b.isUnlikely));
}
