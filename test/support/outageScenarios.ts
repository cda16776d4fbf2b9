// Seeded random scenarios that combine overload or restores with crashes and partitions.

import type { Micros } from "../../src/base/units.ts";
import { drawFaultSchedule } from "./faultSpacing.ts";
import { createPicker, type Pick } from "./seededPicker.ts";

function pickFault(pick: Pick, lastsMs: number): object {
  const replica = pick("r1", "r2", "r3");
  const fault = pick<object>(
    { do: "crash", replica },
    { do: "pause", replica },
    { do: "isolate", replica },
    { do: "partition", groups: [[replica, "c1"]] },
  );
  return { ...fault, for: `${lastsMs}ms` };
}

/** A scenario whose searches are close to the cluster's capacity, or beyond it. */
export function randomOverloadScenario(seed: number, longestTimeout?: Micros) {
  const pick = createPicker(seed);
  const { slots, endMs } = drawFaultSchedule(seed, 7, 700, longestTimeout);
  const retries = () => ({
    retries: pick(0, 1, 3),
    retryBackoff: pick("0s", "70ms"),
    ...pick({}, { retryBudget: 0.2 }),
  });
  const queueTimeout = () => ({ queueTimeout: pick("0s", "30ms", "250ms") });
  const queueOrder = () => ({ queueOrder: pick("fifo", "readsLast") });
  const loadBalancing = () => ({ loadBalancing: pick("nearest", "roundRobin") });
  const setting = () =>
    pick<object>(
      { do: "setRetries", ...retries() },
      { do: "setQueueTimeout", ...queueTimeout() },
      { do: "setQueueOrder", ...queueOrder() },
      { do: "setLoadBalancing", ...loadBalancing() },
    );
  return {
    seed,
    cluster: {
      mode: pick("async", "quorum", "sync"),
      readPolicy: pick("any", "session", "leader", "quorum", "linearizable"),
      rules: pick({}, { preVote: true, checkQuorum: true }),
      scanTime: pick("20ms", "60ms"),
      fsyncTime: pick("0s", "3ms"),
      ...queueTimeout(),
      ...queueOrder(),
    },
    workload: {
      ...{ dataset: "colours", writesPerSecond: 10, readsPerSecond: 15, searchesPerSecond: pick(15, 45) },
      ...{ clientTimeout: "400ms", maxOpen: pick(16, 1_000), ...retries(), ...loadBalancing() },
    },
    actions: slots.map(({ atMs, lastsMs }) => ({
      at: `${atMs}ms`,
      ...pick(pickFault(pick, lastsMs), setting()),
    })),
    until: `${endMs + 2_000}ms`,
  };
}

/** A scenario with a backup every 700 ms, bulk deletes, and restores to random times. */
export function randomRestoreScenario(seed: number, longestTimeout?: Micros) {
  const pick = createPicker(seed);
  const restore = (now: number) => ({
    do: "restoreBackup",
    to: `${Math.max(0, now - pick(0, 250, 900, 2_000))}ms`,
    replayLog: pick(true, false),
    ...pick({}, {}, {}, { only: pick("r1", "r2", "r3") }),
  });
  const deletion = () => ({ do: "deleteCategory", category: "Tents", client: pick("c1", "c2") });
  const { slots, endMs } = drawFaultSchedule(seed, 9, 1_000, longestTimeout);
  const steps = slots.map(({ atMs, lastsMs }) => {
    const fault = pickFault(pick, lastsMs);
    return { at: `${atMs}ms`, ...pick(fault, fault, restore(atMs), restore(atMs), deletion()) };
  });
  // Random reads rarely meet a write, so one product is read and written all the time.
  const hotProduct = [
    { every: "170ms", do: "write", id: "p-001", draft: 1, client: "c2" },
    { every: "90ms", do: "read", id: "p-001", client: pick("c2", "c3") },
  ];
  return {
    seed,
    cluster: {
      mode: pick("async", "quorum", "quorum", "sync"),
      readPolicy: pick("any", "session", "leader", "quorum", "linearizable", "linearizable"),
      rules: pick({}, { preVote: true, checkQuorum: true }),
      fsyncTime: pick("0s", "3ms"),
      processingCost: pick("0s", "300us"),
    },
    workload: {
      embedding: "letters",
      writesPerSecond: 20,
      readsPerSecond: 30,
      searchesPerSecond: 10,
      clientTimeout: "600ms",
      retries: pick(0, 1),
    },
    actions: [{ every: "700ms", do: "backup", keep: pick(2, 20) }, ...hotProduct, ...steps],
    until: `${endMs + 2_000}ms`,
  };
}
