// Moves a client that knows only one address between the nodes, as a load balancer on its side of the network would.
import { once } from "node:events";
import { connect } from "node:net";
import { assertDefined } from "../../../src/base/assert.ts";
import { toMillis } from "../../../src/base/units.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { limitTime } from "../rig/waiting.ts";
import { findHomeHost } from "./adapter.ts";
import { requestText } from "./http.ts";

export interface NodeChecks {
  /** Resolves to false if the node refuses a connection, and rejects if it is silent. */
  readonly isListening: (host: Host) => Promise<boolean>;
  /** Rejects unless the node's process answers. */
  readonly checkAlive: (host: Host) => Promise<unknown>;
}

export type SendBalanced = <Value>(request: (host: Host) => Promise<Value>) => Promise<Value>;

/** `path` is the liveness check. Weaviate's readiness check would reject every node during an election. */
export function createNodeChecks({ workload }: Layout, port: number, path: string): NodeChecks {
  const timeoutMs = toMillis(workload.clientTimeout);
  return {
    async isListening({ ip }) {
      const socket = connect(port, ip);
      try {
        await once(socket, "connect", { signal: AbortSignal.timeout(timeoutMs) });
        return true;
      } catch (error) {
        if (error instanceof Error && "code" in error && error.code === "ECONNREFUSED") return false;
        throw error;
      } finally {
        socket.destroy();
      }
    },
    checkAlive: ({ ip }) => requestText(`http://${ip}:${port}${path}`, { timeoutMs }),
  };
}

/**
 * Requests go to the client's own node at first, and skip any node that refuses the connection. A request that fails or
 * times out is not repeated, but later ones go to another live node, if the client can reach one.
 */
export function createLoadBalancer(
  layout: Pick<Layout, "replicas" | "workload">,
  slot: number,
  checks: NodeChecks,
): SendBalanced {
  const { replicas, workload } = layout;
  let current = findHomeHost(layout, slot);

  const leave = async (failed: Host): Promise<void> => {
    const others = replicas.filter((host) => host !== failed);
    const next = await Promise.any(others.map((host) => checks.checkAlive(host).then(() => host))).catch(() => failed);
    if (current === failed) current = next;
  };

  return async <Value>(request: (host: Host) => Promise<Value>): Promise<Value> => {
    let host = current;
    const forward = async (): Promise<Value> => {
      for (let tried = 0; tried < replicas.length; tried += 1) {
        if (await checks.isListening(host)) return request(host);
        const next = assertDefined(replicas[(replicas.indexOf(host) + 1) % replicas.length], "the next node");
        if (current === host) current = next;
        host = next;
      }
      throw new Error("Every node refused the connection.");
    };
    try {
      return await limitTime(forward(), toMillis(workload.clientTimeout));
    } catch (error) {
      if (current === host) void leave(host);
      throw error;
    }
  };
}
