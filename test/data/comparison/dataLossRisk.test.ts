// A comparison's summary warns about settings that lost no writes but do not guarantee durability.
import { expect, it } from "vitest";
import { dataLossRisk } from "../../../src/data/comparison/dataLossRisk.ts";
import { noWithdrawals, whyNotGuaranteed } from "../../../src/model/checkers/guarantees.ts";
import { comparedSettingsOf } from "../../../src/model/protocol/comparison.ts";
import { DEFAULT_CLUSTER, DEFAULT_NETWORK } from "../../../src/model/protocol/config/defaults.ts";
import { DEFAULT_CONTROLLER } from "../../../src/model/protocol/controller/controller.ts";

it("reports a risk from leader failure exactly when durability is not guaranteed", () => {
  for (const mode of ["asynchronous", "quorum", "synchronous"] as const) {
    for (const writeQuorum of [1, 2, 3, 4, 5]) {
      for (const synchronousDegrades of [false, true]) {
        const cluster = { ...DEFAULT_CLUSTER, replicaCount: 5, mode, writeQuorum, synchronousDegrades };
        const why = whyNotGuaranteed("AcknowledgedWritesKept", cluster, DEFAULT_NETWORK, noWithdrawals());
        expect([cluster, dataLossRisk(comparedSettingsOf(cluster), cluster)]).toEqual([
          cluster,
          why === "" ? undefined : "leader",
        ]);
      }
    }
  }
});

it.each([
  ["asynchronous", undefined, "leader"],
  ["asynchronous", false, "disk"],
  ["quorum", undefined, undefined],
  ["synchronous", undefined, undefined],
  ["synchronous", true, "leader"],
] as const)("with a controller, mode %s and uncleanElection %s has the risk %s", (mode, uncleanElection, risk) => {
  const cluster = {
    ...DEFAULT_CLUSTER,
    replicaCount: 5,
    writeQuorum: 2,
    mode,
    controller: { ...DEFAULT_CONTROLLER, uncleanElection },
  };
  expect(dataLossRisk(comparedSettingsOf(cluster), cluster)).toBe(risk);
});
