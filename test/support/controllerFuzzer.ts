// Seeded random scenarios for clusters with a controller. They use every action, and every fault ends by itself.
import { ACTION_NAMES, exampleActions, isValid } from "./everyAction.ts";
import { createPicker, type Pick } from "./seededPicker.ts";

export const CONTROLLER_ACTION_NAMES = [
  ...ACTION_NAMES,
  "crashController",
  "restartController",
  "pauseController",
  "resumeController",
];

const STEPS = 16;
/** Every other step takes the next action in the list, so that consecutive seeds go through all of them. */
const LISTED_STEPS = STEPS / 2;

function pickFault(pick: Pick, names: readonly string[], isSharded: boolean): object {
  const target = { [isSharded ? "machine" : "replica"]: pick(...names, "leader") };
  const from = pick(...names, "controller");
  const to = pick(...[...names, "controller"].filter((name) => name !== from));
  return pick<object>(
    { do: "crash", ...target },
    { do: "crash", ...target, silent: true },
    { do: "pause", ...target },
    { do: "isolate", ...target },
    { do: pick("crashController", "pauseController") },
    { do: "partition", groups: [pick([from, "c1"], [from, to])] },
    { do: "cut", from, to },
    pick<object>(
      { do: "wipe", ...target },
      { do: "clock", ...target, drift: pick(-0.5, -0.1, 1) },
      { do: "restoreBackup", only: pick(...names) },
      { do: "restartAll", lasts: "200ms" },
    ),
  );
}

export function randomControllerScenario(seed: number, isSharded = seed % 4 === 0) {
  const pick = createPicker(seed, 900);
  const replicas = isSharded ? pick(2, 2, 3) : pick(2, 2, 3, 5);
  const names = Array.from({ length: isSharded ? 4 : replicas }, (_, slot) => `${isSharded ? "m" : "r"}${slot + 1}`);
  const file = {
    format: "replicascope-scenario",
    version: 1,
    seed,
    cluster: {
      replicas,
      mode: pick("sync", "sync", "quorum", "async"),
      writeQuorum: 2,
      readPolicy: pick("linearizable", "linearizable", "session", "any"),
      fsyncTime: pick("0s", "20ms"),
      refreshInterval: pick("0s", "300ms"),
      controller: {
        minInSync: pick(1, 1, 2),
        maxLag: pick("250ms", "500ms", "1s"),
        detectsDisconnect: pick(true, false),
        ...pick(
          {},
          {},
          { uncleanElection: false },
          { uncleanElection: true },
          { uncleanElection: true, maxFailoverLag: 10 },
        ),
        ...pick({}, { lease: "400ms" }, { demoteAfter: "1s" }),
      },
    },
    ...(isSharded && { shards: { count: 2, machines: 4, healAfter: "700ms", by: "nearness" } }),
    network: pick({}, {}, { loss: 0.02, duplication: 0.05, reordering: 0.2 }),
    workload: { embedding: "letters", writesPerSecond: pick(10, 40), readsPerSecond: 15, searchesPerSecond: 2 },
    until: "20s",
  };
  const actions: { at: string; do: string }[] = isSharded ? [] : [{ at: "100ms", do: "backup" }];
  for (let step = 0, at = 100; step < STEPS; step += 1) {
    at += pick(0, 7, 30, 210, 490, 530, 800);
    const listed = Math.floor(isSharded ? seed / 4 : seed) * LISTED_STEPS + step / 2;
    const name = CONTROLLER_ACTION_NAMES[listed % CONTROLLER_ACTION_NAMES.length];
    const verb =
      name === undefined
        ? pickFault(pick, names, isSharded)
        : { do: name, ...Reflect.get(exampleActions(pick, isSharded), name) };
    const action = { at: `${at}ms`, ...verb };
    const forms = [
      { ...action, for: pick("5ms", "60ms", "450ms", "560ms", "900ms", "2s") },
      action,
      { ...action, shard: "A" },
    ];
    if (name === "setRule") forms.push({ ...action, rule: "learnersFirst" });
    const valid = forms.find((form) => isValid({ ...file, actions: [...actions, form] }));
    if (valid !== undefined) actions.push(valid);
  }
  const stop = { at: "10s", do: "randomFaults", fault: "none" };
  return { ...file, actions: actions.some((action) => action.do === stop.do) ? [...actions, stop] : actions };
}
