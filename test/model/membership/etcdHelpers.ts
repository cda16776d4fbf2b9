import { millis, seconds } from "../../../src/base/units.ts";
import { MembershipRun, membershipTestConfig } from "../../support/membershipScenarios.ts";

/** A cluster with etcd's default timings, 25 to 50 ms one-way latency and 40 writes per second. */
export function likeEtcd(seed: number, strictReconfigCheck = true): MembershipRun {
  const { network, ...config } = membershipTestConfig({
    seed,
    rules: { strictReconfigCheck },
    cluster: {
      changeCounts: "committed",
      heartbeatInterval: millis(100),
      electionTimeout: { min: millis(900), max: millis(1_900) },
    },
    workload: { clientTimeout: seconds(7), findLeaderAfter: millis(200), maxOpen: 200 },
  });
  const latency = { kind: "uniform", low: millis(25), high: millis(50) } as const;
  return new MembershipRun({ ...config, network: { ...network, quality: { ...network.quality, latency } } });
}
