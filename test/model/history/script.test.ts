// A user's settings override a scenario's script. Tests which scripted steps are skipped, and when they are restored.
import { describe, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { millis, seconds } from "../../../src/base/units.ts";
import { withAdjustedScript, withUserCommand } from "../../../src/model/history/script.ts";
import type { Command, Setting, TimedCommand } from "../../../src/model/protocol/commands.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import { settingNames } from "../../../src/model/protocol/config/settingParts.ts";
import type { RunInputs } from "../../../src/model/protocol/session.ts";

const config = defaultRun(1);
const { quality } = config.network;
const [r1, r2] = [replicaId(1), replicaId(2)];

function step(at: number, command: TimedCommand["command"]): TimedCommand {
  return { at: seconds(at), command, script: true };
}

function userCommand(at: number, command: Command): TimedCommand {
  return { at: seconds(at), command };
}

function runOf(...commands: readonly TimedCommand[]): RunInputs {
  return { config, commands };
}

function rates(writesPerSecond: number, readsPerSecond: number, searchesPerSecond: number): Setting {
  return { kind: "setRates", rates: { writesPerSecond, readsPerSecond, searchesPerSecond } };
}

const quorum = { kind: "setMode", mode: "quorum" } as const;
const synchronous = { kind: "setMode", mode: "synchronous" } as const;
const crash = { kind: "crash", replicaId: r1 } as const;

describe("the setting name of a command", () => {
  const settings: readonly Setting[] = [
    quorum,
    { kind: "setQuorum", writeQuorum: 2, readQuorum: 2 },
    { kind: "setDegrade", synchronousDegrades: true },
    { kind: "setPolicy", readPolicy: "any", stalenessBound: millis(500) },
    { kind: "setTimings", electionTimeout: { min: millis(150), max: millis(300) }, heartbeatInterval: millis(50) },
    { kind: "setCosts", processingCost: millis(1), diskSync: millis(1) },
    { kind: "setSearchIndex", index: undefined },
    { kind: "setGameDay", plan: undefined },
    { kind: "setNetwork", quality },
    { kind: "setRule", rule: "preVote", on: true },
    { kind: "setRule", rule: "checksum", on: true },
    { kind: "setLink", from: r1, to: r2, quality },
    { kind: "setLink", from: r2, to: r1, quality },
    rates(1, 2, 3),
  ];

  it("is distinct for each rule, setting field and link direction", () => {
    const things = settings.flatMap((setting) => settingNames(setting));
    const [whole, pairs, qualities, threeRates] = [6, 4 * 2, 3 * 5, 3];
    expect(things).toHaveLength(whole + pairs + qualities + threeRates);
    expect(new Set(things).size).toBe(things.length);
  });

  it("does not depend on the value", () => {
    expect(settingNames(quorum)).toEqual(settingNames(synchronous));
    const off = { kind: "setLink", from: r1, to: r2, quality: undefined } as const;
    expect(settingNames(off)).toEqual(settingNames({ ...off, quality }));
  });
});

describe("the script", () => {
  it("continues after a user command but skips settings that the user chose", () => {
    const run = runOf(step(8, crash), step(9, synchronous), step(12, { kind: "heal" }));
    expect(withUserCommand(run, 0, userCommand(7, quorum)).commands).toEqual([
      userCommand(7, quorum),
      step(8, crash),
      { ...step(9, { kind: "leftOut", step: synchronous }), original: synchronous },
      step(12, { kind: "heal" }),
    ]);
  });

  it("keeps what it has set before the choice", () => {
    const run = runOf(step(8, synchronous), step(12, crash));
    expect(withUserCommand(run, 1, userCommand(9, quorum)).commands).toEqual([
      step(8, synchronous),
      userCommand(9, quorum),
      step(12, crash),
    ]);
  });

  it("applies again in a branch without the user's choice", () => {
    const chosen = withUserCommand(runOf(step(9, synchronous)), 0, userCommand(7, quorum));
    expect(withUserCommand(chosen, 0, userCommand(6, crash)).commands).toEqual([
      userCommand(6, crash),
      step(9, synchronous),
    ]);
  });

  it("keeps skipping a step that was already skipped in the loaded run", () => {
    const given = step(9, { kind: "leftOut", step: synchronous });
    const run = runOf(step(7, quorum), given);
    const chosen = withUserCommand(run, 1, userCommand(8, { kind: "setMode", mode: "asynchronous" }));
    expect(chosen.commands.at(-1)).toEqual(given);
    expect(withUserCommand(chosen, 1, userCommand(7.5, crash)).commands.at(-1)).toEqual(given);
  });

  it("sets the rates that the user has not chosen", () => {
    const { writesPerSecond: w, readsPerSecond: r, searchesPerSecond: s } = config.workload;
    const spike = rates(200, r, s);
    const chooses = (choice: Setting) =>
      withUserCommand(runOf(step(9, spike)), 0, userCommand(7, choice)).commands.at(-1);
    expect(chooses(rates(w, r + 5, s))?.command).toEqual({ kind: "leftOut", step: spike, parts: ["readsPerSecond"] });
    expect(chooses(rates(w, r, s))?.command).toEqual(spike);
    const twice = withUserCommand(runOf(step(9, spike)), 0, userCommand(7, rates(w, r + 5, s)));
    expect(withUserCommand(twice, 1, userCommand(8, rates(w + 1, r + 5, s))).commands.at(-1)?.command).toEqual({
      kind: "leftOut",
      step: spike,
      parts: ["writesPerSecond", "readsPerSecond"],
    });
  });

  const timings = { electionTimeout: { min: millis(150), max: millis(300) }, heartbeatInterval: millis(50) };
  const slow = { ...quality, latency: { kind: "constant", value: millis(400) } } as const;
  const link = { kind: "setLink", from: r1, to: r2 } as const;
  const { writeQuorum, readQuorum, processingCost, diskSync, readPolicy } = config.cluster;

  /**
   * A form submits all its fields. Each row has the user's command, a later scripted step and the field that the user
   * changed.
   */
  const forms: readonly (readonly [Setting, Setting, string])[] = [
    [{ kind: "setNetwork", quality: { ...quality, loss: 0.01 } }, { kind: "setNetwork", quality: slow }, "loss"],
    [{ ...link, quality: { ...quality, bandwidth: 1_000 } }, { ...link, quality: slow }, "bandwidth"],
    [{ ...link, quality: { ...quality, duplication: 0.1 } }, { ...link, quality: undefined }, "duplication"],
    [
      { kind: "setQuorum", writeQuorum: writeQuorum + 1, readQuorum },
      { kind: "setQuorum", writeQuorum: 1, readQuorum: 3 },
      "writeQuorum",
    ],
    [
      { kind: "setPolicy", readPolicy, stalenessBound: millis(123) },
      { kind: "setPolicy", readPolicy: "session", stalenessBound: millis(500) },
      "stalenessBound",
    ],
    [
      { kind: "setTimings", ...config.cluster, heartbeatInterval: millis(33) },
      { kind: "setTimings", ...timings },
      "heartbeatInterval",
    ],
    [
      { kind: "setCosts", processingCost, diskSync: millis(9) },
      { kind: "setCosts", processingCost: millis(3), diskSync },
      "diskSync",
    ],
  ];

  it.each(forms)("sets the fields that the user has not changed: %o", (choice, later, part) => {
    const run = withUserCommand(runOf(step(9, later)), 0, userCommand(7, choice));
    expect(run.commands.at(-1)?.command).toEqual({ kind: "leftOut", step: later, parts: [part] });
  });

  it("compares a choice with what the script has set before it", () => {
    const [spike, calm] = [slow, quality].map((value) => ({ kind: "setNetwork", quality: value }) as const);
    if (spike === undefined || calm === undefined) throw new Error("There are two");
    const run = runOf(step(8, spike), step(12, calm));
    const lossy = { kind: "setNetwork", quality: { ...slow, loss: 0.01 } } as const;
    expect(withUserCommand(run, 1, userCommand(9, lossy)).commands.at(-1)?.command).toEqual({
      kind: "leftOut",
      step: calm,
      parts: ["loss"],
    });
  });

  it("is unchanged by a second adjustment", () => {
    const run = withUserCommand(runOf(step(8, crash), step(9, synchronous)), 0, userCommand(7, quorum));
    expect(withAdjustedScript(run)).toEqual(run.commands);
  });

  it("does not preserve the user's own later commands", () => {
    const run = runOf(userCommand(8, crash), userCommand(9, synchronous));
    expect(withUserCommand(run, 0, userCommand(7, quorum)).commands).toEqual([userCommand(7, quorum)]);
  });
});
