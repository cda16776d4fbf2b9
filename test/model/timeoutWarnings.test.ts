// Warnings about timeouts that do not suit the network or each other.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../src/base/ids.ts";
import { millis } from "../../src/base/units.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import { timingWarnings } from "../../src/model/protocol/config/timeouts.ts";

const usual = defaultRun(1);

describe("a warning about timeouts", () => {
  it("is silent for the plain cluster", () => {
    expect(timingWarnings(usual)).toEqual([]);
  });

  it("names the link that is too long for an election", () => {
    const quality = { ...usual.network.quality, latency: { kind: "constant", value: millis(160) } } as const;
    const overrides = [{ from: replicaId(1), to: replicaId(3), quality }];
    expect(timingWarnings({ ...usual, network: { ...usual.network, overrides } })).toEqual([
      "The shortest election timeout is 150 ms, but a round trip from r1 to r3 takes up to 175 ms. An election can time out before its votes arrive.",
    ]);
  });

  it("does not mention elections in a leaderless cluster", () => {
    const quality = { ...usual.network.quality, latency: { kind: "constant", value: millis(160) } } as const;
    const slow = { ...usual, network: { ...usual.network, quality } };
    expect(timingWarnings(slow).join()).toContain("election");
    expect(timingWarnings({ ...slow, cluster: { ...slow.cluster, mode: "leaderless" } })).toEqual([]);
  });

  it("names a link that is too slow for the client timeout", () => {
    const workload = { ...usual.workload, clientTimeout: millis(20) };
    expect(timingWarnings({ ...usual, workload })).toEqual([
      expect.stringMatching(/^Clients time out after 20 ms, but a round trip from c1 /),
    ]);
  });

  const withLatency = (ms: number) => {
    const quality = { ...usual.network.quality, latency: { kind: "constant", value: millis(ms) } } as const;
    return timingWarnings({ ...usual, network: { ...usual.network, quality } }).join();
  };

  it("estimates split votes from the thesis when the timeout range is under ten latencies", () => {
    expect([withLatency(15), withLatency(0)]).toEqual(["", ""]);
    expect(withLatency(30)).toContain(
      "5 times the one-way latency of 30 ms, so expect split votes in about 18% of elections",
    );
    expect(withLatency(20)).toMatch(/7\.5 times .* expect split votes in about (8|9)%/);
    expect(withLatency(200)).toContain(
      "less than the one-way latency of 200 ms, so expect split votes in more than 18%",
    );
  });

  it("flags a heartbeat interval above the election timeout, except in leaderless mode", () => {
    const rare = { ...usual, cluster: { ...usual.cluster, heartbeatInterval: millis(500) } };
    expect(timingWarnings(rare)).toEqual([
      "The heartbeat interval of 500 ms is too long. It must be below the shortest election timeout, 150 ms, or followers will replace a healthy leader.",
    ]);
    expect(timingWarnings({ ...rare, cluster: { ...rare.cluster, mode: "leaderless" } })).toEqual([]);
  });
});
