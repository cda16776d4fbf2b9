import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { INITIAL_VERSION } from "../../../src/model/protocol/search/searchRecords.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { WRITTEN_VERSION } from "./adapter.ts";
import { createClient } from "./qdrantClient.ts";
import { isAsPlanned, type NodePlacement, planMoves } from "./qdrantPlacement.ts";
import { MAX_ITEMS, searchAll } from "./qdrantPoints.ts";
import { buildCommand, readQdrantVersion } from "./qdrantServer.ts";

const R1: Host = { name: "r1", ip: "127.1.0.11" };
const R2: Host = { name: "r2", ip: "127.1.0.12" };
const VOTER: Host = { name: "controller3", ip: "127.1.0.33" };

/** Answers every request without a network, and returns the list of their URLs. */
function answerWith(result: object): readonly string[] {
  const urls: string[] = [];
  vi.stubGlobal("fetch", async (url: string) => {
    urls.push(url);
    return Response.json({ result });
  });
  return urls;
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
});

describe("Qdrant's command line", () => {
  const build = (host: Host, isFirstStart: boolean, settings: Layout["settings"] = {}): string =>
    buildCommand(host, { replicas: [R1, R2], controllers: [R2, R1, VOTER], settings }, isFirstStart).join(" ");

  it.each<Layout["settings"]>([{}, { update_rate_limit: 64 }, { update_rate_limit: "default", ordering: "medium" }])(
    "disables telemetry and binds only the node's address with %o",
    (settings) => {
      for (const host of [R1, R2, VOTER])
        for (const command of [build(host, true, settings), build(host, false, settings)]) {
          expect(command).toContain(` qdrant --disable-telemetry --uri=http://${host.ip}:6335`);
          expect(command.match(/\S*HOST=\S*/g)).toEqual([`QDRANT__SERVICE__HOST=${host.ip}`]);
        }
    },
  );

  it.skipIf(process.platform === "win32")("disables telemetry in the version check", () => {
    const folder = mkdtempSync(join(tmpdir(), "qdrant-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, "qdrant"), '#!/bin/sh\necho "$@" >> "$0.calls"\necho qdrant 1.2.3\n', { mode: 0o755 });
    vi.stubEnv("PATH", folder);
    expect(readQdrantVersion()).toBe("1.2.3");
    expect(readFileSync(join(folder, "qdrant.calls"), "utf8")).toBe("--disable-telemetry --version\n");
  });

  it("founds a cluster only in the first start of the planned Raft leader", () => {
    expect(build(R2, true)).not.toContain("--bootstrap");
    expect(build(R2, false)).toContain(`--bootstrap=http://${R1.ip}:6335`);
    for (const command of [build(R1, true), build(R1, false), build(VOTER, true)])
      expect(command).toContain(`--bootstrap=http://${R2.ip}:6335`);
  });

  it("leaves update_rate_limit to the server unless it is a number", () => {
    expect(build(R1, false, { update_rate_limit: 64 })).toContain("UPDATE_RATE_LIMIT=64 ");
    expect(build(R1, true, { update_rate_limit: "default" })).not.toContain("UPDATE_RATE_LIMIT");
    expect(build(R1, true)).not.toContain("UPDATE_RATE_LIMIT");
  });

  it("gives the planned leader the highest peer id with ordering=medium", () => {
    expect(build(R1, true, { ordering: "medium" })).toContain("PEER_ID=2 ");
    expect(build(R2, true, { ordering: "medium" })).toContain("PEER_ID=1 ");
    expect(build(R1, false, { ordering: "medium" })).not.toContain("PEER_ID");
    expect(build(R1, true, { ordering: "weak" })).not.toContain("PEER_ID");
  });
});

describe.each(["write", "remove"] as const)("the Qdrant client's %s", (method) => {
  const layout = { settings: { ordering: "medium" }, workload: { clientTimeout: seconds(60), k: 5 } };
  const send = () => createClient(layout, (request) => request(R1))[method]?.("7", 0);

  it("sends one request, which waits until the write is applied", async () => {
    const urls = answerWith({ status: "completed" });
    await send();
    expect(urls).toEqual([expect.stringMatching(/^http:\/\/127\.1\.0\.11:6333\/.*\?wait=true&ordering=medium$/)]);
  });

  it.each(["acknowledged", "wait_timeout"])("fails if the status is %s", async (status) => {
    answerWith({ status });
    await expect(send()).rejects.toThrow(status);
  });
});

describe("a probe of Qdrant", () => {
  it("takes each item's version from its score", async () => {
    answerWith({ points: [0.03, -0.03].map((score, id) => ({ id, score })) });
    expect(await searchAll(R1, 1_000)).toEqual({ 0: INITIAL_VERSION, 1: WRITTEN_VERSION });
  });

  it("rejects an answer that fills its limit", async () => {
    answerWith({ points: Array.from({ length: MAX_ITEMS }, (_, id) => ({ id, score: 1 })) });
    await expect(searchAll(R1, 1_000)).rejects.toThrow("filled its limit");
  });
});

describe("the placement of Qdrant's replicas", () => {
  const shards = [["r1", "r2"], ["r2"]];
  const place = (host: Host, peerId: number, ownShards: readonly number[]): NodePlacement => ({
    host,
    peerId,
    ownShards,
    areOwnActive: true,
    isSettled: true,
  });

  it("moves only the misplaced replicas", () => {
    expect(planMoves([place(R1, 1, [0, 1]), place(R2, 2, []), place(VOTER, 3, [0])], shards)).toEqual([
      { shard_id: 0, from_peer_id: 3, to_peer_id: 2 },
      { shard_id: 1, from_peer_id: 1, to_peer_id: 2 },
    ]);
  });

  it("is not as planned with a missing, surplus or inactive replica", () => {
    expect(isAsPlanned(place(R1, 1, [0]), shards)).toBe(true);
    for (const node of [place(R1, 1, []), place(R1, 1, [0, 1]), { ...place(R1, 1, [0]), isSettled: false }])
      expect(isAsPlanned(node, shards)).toBe(false);
  });
});
