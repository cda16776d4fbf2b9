// Descriptions of skipped script steps: what the script would have set, and which value applies instead.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { millis } from "../../../../src/base/units.ts";
import type { Setting, SkippedScriptStep } from "../../../../src/model/protocol/commands.ts";
import { DEFAULT_NETWORK } from "../../../../src/model/protocol/config/defaults.ts";
import { describeSkippedStep } from "../../../../src/view/narration/events/skippedStepText.ts";

const { quality } = DEFAULT_NETWORK;
const link = { kind: "setLink", from: replicaId(1), to: replicaId(2) } as const;
const rates = { writesPerSecond: 200, readsPerSecond: 0, searchesPerSecond: 4 };
const timings = { electionTimeout: { min: millis(150), max: millis(300) }, heartbeatInterval: millis(50) };
const hnsw = { kind: "hnsw", m: 16, efConstruction: 128, ef: 64, replicas: "all" } as const;
const crashes = { fault: { kind: "crash" }, every: millis(30_000), lasts: millis(10_000) } as const;

/** Each pair is a script step and the user's own setting. */
const pairs: readonly (readonly [Setting, Setting | undefined])[] = [
  [
    { kind: "setMode", mode: "synchronous" },
    { kind: "setMode", mode: "quorum" },
  ],
  [
    { kind: "setMode", mode: "quorum" },
    { kind: "setMode", mode: "quorum" },
  ],
  [{ kind: "setMode", mode: "quorum" }, undefined],
  [
    { kind: "setQuorum", writeQuorum: 3, readQuorum: 1 },
    { kind: "setQuorum", writeQuorum: 2, readQuorum: 2 },
  ],
  [
    { kind: "setDegrade", synchronousDegrades: true },
    { kind: "setDegrade", synchronousDegrades: false },
  ],
  [
    { kind: "setController", options: { lease: millis(300) } },
    { kind: "setController", options: {} },
  ],
  [
    { kind: "setPolicy", readPolicy: "bounded", stalenessBound: millis(500) },
    { kind: "setPolicy", readPolicy: "leader", stalenessBound: millis(500) },
  ],
  [
    { kind: "setTimings", ...timings },
    { kind: "setTimings", ...timings, heartbeatInterval: millis(20) },
  ],
  [
    { kind: "setRule", rule: "preVote", on: true },
    { kind: "setRule", rule: "preVote", on: false },
  ],
  [
    { kind: "setCosts", processingCost: millis(1), diskSync: millis(5) },
    { kind: "setCosts", processingCost: millis(0), diskSync: millis(0) },
  ],
  [
    { kind: "setSearchIndex", index: hnsw },
    { kind: "setSearchIndex", index: undefined },
  ],
  [
    { kind: "setGameDay", plan: crashes },
    { kind: "setGameDay", plan: undefined },
  ],
  [
    { kind: "setNetwork", quality: { ...quality, loss: 0.2 } },
    { kind: "setNetwork", quality },
  ],
  [
    { ...link, quality },
    { ...link, quality: { ...quality, loss: 0.2, bandwidth: 64_000 } },
  ],
];

function constant(ms: number) {
  return { kind: "constant", value: millis(ms) } as const;
}

function left(step: Setting, more: Omit<SkippedScriptStep, "kind" | "step"> = {}): SkippedScriptStep {
  return { kind: "leftOut", step, ...more };
}

describe("a skipped script step", () => {
  it("is described with the value that applies instead", () => {
    expect(pairs.map(([step, holds]) => describeSkippedStep(left(step), holds))).toMatchInlineSnapshot(`
      [
        "The script would have set the replication mode to synchronous here. Your setting stays: quorum",
        "The script sets the replication mode to quorum here, which you had already chosen",
        "The script skips a step here: it would have set the replication mode to quorum",
        "The script would have set W to 3 and R to 1 here. Your setting stays: W at 2 and R at 2",
        "The script would have set degraded mode to allowed here. Your setting stays: not allowed",
        "The script would have set the controller’s options to “unclean elections at the mode’s default, a 300 ms lease, silent followers never dropped” here. Your setting stays: “unclean elections at the mode’s default, no lease, silent followers never dropped”",
        "The script would have set the read policy to bounded staleness here. Your setting stays: the leader",
        "The script would have set the heartbeat interval to 50 ms here. Your setting stays: 20 ms",
        "The script would have set the rule “pre-vote” to on here. Your setting stays: off",
        "The script would have set the processing time to 1 ms and the disk sync time to 5 ms here. Your setting stays: the processing time at 0 ms and the disk sync time at 0 ms",
        "The script would have set search to approximate, with M 16, efConstruction 128 and ef 64 here. Your setting stays: exact",
        "The script would have set random faults to “kill a replica every 30 s” here. Your setting stays: none",
        "The script would have set packet loss to 20% here. Your setting stays: 0%",
        "The script would have set packet loss to 0% and the bandwidth to unlimited on the link from r1 to r2 here. Your setting stays: packet loss at 20% and the bandwidth at 64 kB/s",
      ]
    `);
  });

  it("lists the parts that still take effect", () => {
    const lossy = { kind: "setNetwork", quality: { ...quality, latency: constant(400), loss: 0.01 } } as const;
    const network = left({ kind: "setNetwork", quality }, { parts: ["loss"] });
    expect(describeSkippedStep(network, lossy)).toMatchInlineSnapshot(
      `"The script sets the latency to 10 to 15 ms here. It would also have set packet loss to 0%. Your setting stays: 1%"`,
    );
    const session = { kind: "setPolicy", readPolicy: "session", stalenessBound: millis(500) } as const;
    const any = { kind: "setPolicy", readPolicy: "any", stalenessBound: millis(200) } as const;
    expect(describeSkippedStep(left(session, { parts: ["stalenessBound"] }), any)).toMatchInlineSnapshot(
      `"The script sets the read policy to session here. It would also have set the staleness bound to 500 ms. Your setting stays: 200 ms"`,
    );
  });

  it("mentions only the rates that it would have changed", () => {
    const step = { kind: "setRates", rates } as const;
    const holds = {
      kind: "setRates",
      rates: { writesPerSecond: 20, readsPerSecond: 5, searchesPerSecond: 4 },
    } as const;
    expect(describeSkippedStep(left(step, { parts: ["writesPerSecond"] }), holds)).toMatchInlineSnapshot(
      `"The script sets reads to 0 per second here. It would also have set writes to 200 per second. Your setting stays: 20 per second"`,
    );
    const all = left(step, { parts: ["writesPerSecond", "readsPerSecond", "searchesPerSecond"] });
    expect(describeSkippedStep(all, holds)).toMatchInlineSnapshot(
      `"The script would have set writes to 200 per second and reads to 0 per second here. Your setting stays: writes at 20 per second and reads at 5 per second"`,
    );
  });
});
