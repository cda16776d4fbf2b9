// Runs each anomaly of the lessons on consistency on its own, with and without its cure, and checks the price that the
// client reads and the exact set of violated properties.
import { expect, it } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { parseScenario, run } from "../../src/cli/library.ts";
import { LESSON_VALIDATION_SEEDS, validateLesson } from "../../src/cli/validateLesson.ts";
import { checkScenario, compileScenario } from "../../src/data/scenarios/scenario.ts";
import { caseCount } from "../support/cases.ts";

const TENT = "p-082";
const PRICES = { original: 289, reduced: 245.9, raised: 303.9, none: 0 } as const;

const write = (at: string, client: string, draft = 1): object => ({ at, do: "write", client, id: TENT, draft });
const read = (at: string, client: string, to?: string): object => ({ at, do: "read", client, id: TENT, to });

interface Setup {
  /** The client whose last read shows the anomaly. */
  readonly reader: string;
  readonly options: object;
}

function buildSlowWrite(readRepair: string): Setup {
  const cluster = { mode: "leaderless", leaderless: { readRepair, antiEntropy: false } };
  const actions = [
    write("1s", "c1"),
    ...["r2", "r3"].flatMap((to) => [
      { at: "1030ms", do: "message", from: "r1", to, of: "store", action: "delay", by: "450ms" },
      { at: "1150ms", do: "link", from: "r1", to, latency: { constant: "300ms" } },
    ]),
    read("1100ms", "c2", "r1"),
    read("1280ms", "c3"),
  ];
  return { reader: "c3", options: { cluster, network: { latency: { constant: "20ms" } }, actions } };
}

function buildDeposedLeader(readConfirmation: boolean): Setup {
  const cluster = { leader: "r1", readPolicy: "linearizable", rules: { readConfirmation } };
  const partition = { at: "1s", do: "partition", groups: [["r1", "c1"]] };
  const actions = [read("800ms", "c1"), partition, write("3s", "c2"), read("3500ms", "c1"), read("3500ms", "c3")];
  return { reader: "c1", options: { cluster, actions } };
}

function buildLostReply(id: "new" | "same", cluster: object = { leader: "r1", readPolicy: "linearizable" }): Setup {
  const actions = [
    write("1s", "c1"),
    { at: "1020ms", do: "cut", from: "r1", to: "c1", for: "500ms" },
    write("1500ms", "c2", 2),
    read("1800ms", "c3"),
    id === "new" ? write("2200ms", "c1") : { at: "2200ms", do: "retry", client: "c1", request: 1 },
    read("2600ms", "c3"),
  ];
  return { reader: "c3", options: { cluster, workload: { dataset: "products", clientTimeout: "1s" }, actions } };
}

function buildReplicaSwitch(readPolicy: string): Setup {
  const cluster = { leader: "r1", readPolicy, electionTimeout: ["2s", "4s"], heartbeatInterval: "200ms" };
  const network = { links: [{ from: "r1", to: "r3", latency: { constant: "800ms" } }] };
  const crash = { at: "1300ms", do: "crash", replica: "r2" };
  const actions = [write("1s", "c1"), read("1200ms", "c2"), crash, read("1400ms", "c2")];
  return { reader: "c2", options: { cluster, network, actions } };
}

/** Returns the price that the reader got, and the number of violations of each violated property. */
function observe({ reader, options }: Setup, seed: number) {
  const price = { measure: { of: "price", client: reader, id: TENT, from: "1s" }, is: [0, null] };
  const file = parseScenario(
    JSON.stringify({
      format: "replicascope-scenario",
      version: 1,
      seed,
      workload: { dataset: "products" },
      lesson: { question: "Which price?", minutes: 1, takeHome: "It depends.", tryThis: "Read again." },
      scenes: [{ at: "6s", say: "{price}", provided: { price } }],
      until: "7s",
      ...options,
    }),
  );
  const checked = checkScenario(file);
  const compiled = checked.ok ? compileScenario(checked.value, { seed }) : checked;
  if (!compiled.ok) throw new Error(compiled.problem);
  const scene = assertDefined(validateLesson(compiled.value, []).plan[0], "the scene that measures the price");
  const violated = Object.entries(run(file).report.verdicts).filter(([, { count }]) => count > 0);
  return {
    price: scene.provided?.[0],
    violations: Object.fromEntries(violated.map(([name, { count }]) => [name, count])),
  };
}

const STALE = { FreshReads: 1, Linearizability: 1 };
const LEADERLESS = { mode: "leaderless", leaderless: { readRepair: "blocking" } };

it.each<[string, Setup, number, object]>([
  ["a slow write with background repair", buildSlowWrite("background"), PRICES.original, { Linearizability: 1 }],
  ["a slow write with blocking repair", buildSlowWrite("blocking"), PRICES.original, {}],
  ["a deposed leader without ReadIndex", buildDeposedLeader(false), PRICES.original, STALE],
  ["a deposed leader with ReadIndex", buildDeposedLeader(true), PRICES.none, {}],
  ["a retry with a new id", buildLostReply("new"), PRICES.reduced, {}],
  ["a retry with the same id", buildLostReply("same"), PRICES.raised, {}],
  ["a leaderless retry with the same id", buildLostReply("same", LEADERLESS), PRICES.reduced, {}],
  ["a plain read from a lagging replica", buildReplicaSwitch("any"), PRICES.original, { ...STALE, MonotonicReads: 1 }],
  [
    "a session read from a lagging replica",
    buildReplicaSwitch("session"),
    PRICES.original,
    { ...STALE, MonotonicReads: 1 },
  ],
  ["a monotonic read from a lagging replica", buildReplicaSwitch("monotonic"), PRICES.reduced, {}],
  ["a quorum read from a lagging replica", buildReplicaSwitch("quorum"), PRICES.reduced, {}],
])("%s gives the expected price and violations with every seed", (_name, setup, price, violations) => {
  for (const seed of LESSON_VALIDATION_SEEDS.slice(0, caseCount(20, 3)))
    expect(observe(setup, seed), `seed ${seed}`).toEqual({ price, violations });
});
