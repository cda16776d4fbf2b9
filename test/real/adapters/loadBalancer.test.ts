import { describe, expect, it } from "vitest";
import { DEFAULT_WORKLOAD } from "../../../src/model/protocol/config/defaults.ts";
import type { Host } from "../rig/layout.ts";
import { createLoadBalancer } from "./loadBalancer.ts";

const replicas = [2, 1, 3].map((n) => ({ name: `r${n}`, ip: `127.1.0.1${n}` }));
const readName = async ({ name }: Host) => name;
const fail = () => Promise.reject(new Error("failed"));

function balance(listening: string[], alive: string[] = listening) {
  return createLoadBalancer({ replicas, workload: DEFAULT_WORKLOAD }, 0, {
    isListening: async ({ name }) => listening.includes(name),
    checkAlive: async ({ name }) => alive.includes(name) || fail(),
  });
}

describe("a client's load balancer", () => {
  it("begins with the client's own node, and skips those that refuse the connection", async () => {
    expect(await balance(["r1", "r2", "r3"])(readName)).toBe("r1");
    expect(await balance(["r2"])(readName)).toBe("r2");
    await expect(balance([])(readName)).rejects.toThrow("Every node refused");
  });

  it.each([
    ["moves to a live node", ["r1", "r3"], "r3"],
    ["stays if it reaches no other node", ["r1"], "r1"],
  ])("%s after a failure", async (_, alive, next) => {
    const send = balance(["r1", "r2", "r3"], alive);
    await expect(send(fail)).rejects.toThrow("failed");
    await new Promise(setImmediate);
    expect(await send(readName)).toBe(next);
  });
});
