// A user's command on the current leader is recorded as targeting "the leader". It replays with the same hash, and
// under other settings it targets that run's leader.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { replicaIds } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { runToScenario } from "../../../src/data/scenarios/exportScenario.ts";
import { checkScenario, compileScenario } from "../../../src/data/scenarios/scenario.ts";
import { toRecordedCommand } from "../../../src/model/cluster/commandTargets.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { replay } from "../../../src/model/history/replay.ts";
import { leadingMember } from "../../../src/model/observers/replication/replicationLag.ts";
import { type Command, LAST_LABEL, type TimedCommand } from "../../../src/model/protocol/commands.ts";
import type { RunConfig } from "../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import { caseCount, isLongSuite } from "../../support/cases.ts";
import { chaosCommands } from "../../support/chaos.ts";
import { recordClusterEvents } from "../../support/recordEvents.ts";
import { withMonitor } from "../../support/withMonitor.ts";

const dataset = datasetByName("products");
const END = seconds(30);

/** Applies `commands` as a user would. Returns the run hash and the recorded commands. */
function runAsUser(config: RunConfig, commands: readonly TimedCommand[]) {
  const run = withMonitor(new InlineRun(config, dataset));
  for (const { at, command } of commands) {
    run.runUntil(at);
    if (command.kind !== "aimed" && command.kind !== "leftOut") run.command(toRecordedCommand(run.state, command));
  }
  run.runUntil(END);
  return { hash: run.hash(), commands: run.state.commands };
}

function inputsOf(config: RunConfig, commands: readonly TimedCommand[]) {
  return { config, commands };
}

describe("a user command on the leader", () => {
  it("replays from its recorded form with the same hash", async () => {
    let aimed = 0;
    const property = fc.property(fc.integer({ min: 1, max: 10_000 }), (seed) => {
      const config = defaultRun(seed);
      const commands = chaosCommands(seed, { replicaCount: 3, clients: 3, until: seconds(28) });
      const straight = replay(inputsOf(config, commands), dataset, END).hash();
      const made = runAsUser(config, commands);
      aimed += made.commands.filter(({ command }) => command.kind === "aimed").length;
      expect(made.hash).toBe(straight);
      expect(replay(inputsOf(config, made.commands), dataset, END).hash()).toBe(straight);
    });
    await fc.assert(property, { numRuns: caseCount(15, 1) });
    expect(aimed).toBeGreaterThan(10);
  });

  it("records its target, which later commands refer to", () => {
    const config = defaultRun(1);
    const run = withMonitor(new InlineRun(config, dataset));
    run.runUntil(seconds(5));
    const leader = leadingMember(run.state, undefined)?.id;
    const other = run.state.replicas.find(({ id }) => id !== leader)?.id;
    if (leader === undefined || other === undefined) throw new Error("nobody leads");
    const give = (command: Command) => run.command(toRecordedCommand(run.state, command));
    give({ kind: "crash", replicaId: leader });
    give({ kind: "pause", replicaId: other });
    run.runUntil(seconds(8));
    give({ kind: "restart", replicaId: leader });
    const verbs = run.state.commands.map(({ command }) => command);
    expect(verbs).toEqual([
      { kind: "aimed", aim: "leader", label: 1, verb: { kind: "crash" }, was: leader },
      { kind: "pause", replicaId: other },
      { kind: "aimed", aim: "same", label: 1, verb: { kind: "restart" }, was: leader },
    ]);
  });

  it.runIf(isLongSuite)("hits the intended replica after commands recorded with another seed", async () => {
    let [foreign, same] = [0, 0];
    const seed = fc.integer({ min: 1, max: 10_000 });
    const property = fc.property(seed, seed, (there, here) => {
      const given = chaosCommands(there, { replicaCount: 3, clients: 3, until: seconds(24) });
      const halfway = given[Math.floor(given.length / 2)]?.at ?? END;
      const before = runAsUser(defaultRun(there), given).commands.filter(({ at }) => at < halfway);
      const behind = given.filter(({ at }) => at >= halfway);
      const straight = withMonitor(new InlineRun(defaultRun(here), dataset));
      const recorded = withMonitor(new InlineRun(defaultRun(here), dataset));
      for (const { at, command } of before) {
        for (const run of [straight, recorded]) {
          run.runUntil(at);
          run.command(command);
        }
        if (command.kind !== "aimed" || command.was === undefined) continue;
        const found = recorded.state.selectors.targetByLabel.get(command.label);
        if (found !== undefined && found !== command.was) foreign += 1;
      }
      for (const { at, command } of behind) {
        straight.runUntil(at);
        straight.command(command);
        recorded.runUntil(at);
        const written =
          command.kind === "aimed" || command.kind === "leftOut" ? command : toRecordedCommand(recorded.state, command);
        if (written.kind === "aimed" && written.aim === "same") same += 1;
        recorded.command(written);
      }
      straight.runUntil(END);
      recorded.runUntil(END);
      expect(recorded.hash()).toBe(straight.hash());
    });
    await fc.assert(property, { numRuns: 15, seed: 1 });
    expect(foreign).toBeGreaterThan(5);
    expect(same).toBeGreaterThan(5);
  });

  it("targets the original replica in a leaderless cluster, or else the last coordinator", () => {
    const { cluster, ...rest } = defaultRun(1);
    const config = { ...rest, cluster: { ...cluster, mode: "leaderless" } } as const;
    const killing = { kind: "aimed", aim: "leader", verb: { kind: "crash" } } as const;
    const repair = { kind: "aimed", aim: "same", verb: { kind: "restart" } } as const;
    for (const was of [undefined, ...replicaIds(3)]) {
      const run = new InlineRun(config, dataset);
      const facts = recordClusterEvents(run);
      run.command({ ...killing, label: 1 });
      expect(facts.at(-1)?.fact.kind).toBe("commandIgnored");
      run.runUntil(seconds(5));
      const told = facts.map(({ fact }) => fact).findLast(({ kind }) => kind === "writeAcknowledged");
      const taker = told?.kind === "writeAcknowledged" ? told.version.stamp?.coordinator : undefined;
      const hit = was ?? assertDefined(taker, "the replica that took the last write");
      run.command({ ...killing, label: 2, was });
      expect(facts.at(-1)?.fact).toMatchObject({ kind: "commandDone", command: { kind: "crash", replicaId: hit } });
      run.runUntil(seconds(6));
      run.command({ ...repair, label: 2 });
      expect(facts.at(-1)?.fact).toMatchObject({ kind: "commandDone", command: { kind: "restart", replicaId: hit } });
    }
  });

  it("ignores the original target of a command loaded from a file", () => {
    const run = withMonitor(new InlineRun(defaultRun(1), dataset));
    run.runUntil(seconds(3));
    const leader = assertDefined(leadingMember(run.state, undefined), "a leader").id;
    const other = assertDefined(
      run.state.replicas.find(({ id }) => id !== leader),
      "a follower",
    ).id;
    run.command({ kind: "aimed", aim: "leader", label: 1, verb: { kind: "slow", factor: 2 }, was: other });
    const crash = { kind: "crash", replicaId: other } as const;
    expect(toRecordedCommand(run.state, crash)).toEqual(crash);
    expect(toRecordedCommand(run.state, { kind: "crash", replicaId: leader })).toMatchObject({
      aim: "leader",
      label: 2,
    });
  });

  it("has the smallest label that is free, so that it can be written to a file", () => {
    const config = defaultRun(1);
    const run = withMonitor(new InlineRun(config, dataset));
    run.runUntil(seconds(3));
    run.command({ kind: "aimed", aim: "random", label: LAST_LABEL, verb: { kind: "resume" } });
    run.command({ kind: "aimed", aim: "random", label: 1, verb: { kind: "resume" } });
    const leader = assertDefined(leadingMember(run.state, undefined), "a leader").id;
    run.command(toRecordedCommand(run.state, { kind: "crash", replicaId: leader }));
    expect(run.state.commands.at(-1)?.command).toMatchObject({ aim: "leader", label: 2 });
    const file: unknown = JSON.parse(
      JSON.stringify(runToScenario(inputsOf(config, run.state.commands), { title: undefined, at: END, speed: 1 })),
    );
    expect(checkScenario(file)).toMatchObject({ ok: true });
  });

  it("round-trips through a scenario file", () => {
    const config = defaultRun(12);
    const { commands, hash } = runAsUser(
      config,
      chaosCommands(12, { replicaCount: 3, clients: 3, until: seconds(20) }),
    );
    expect(commands.some(({ command }) => command.kind === "aimed" && command.was !== undefined)).toBe(true);
    const file: unknown = JSON.parse(
      JSON.stringify(runToScenario(inputsOf(config, commands), { title: undefined, at: END, speed: 1 })),
    );
    const checked = checkScenario(file);
    const back = checked.ok ? compileScenario(checked.value) : checked;
    if (!back.ok) throw new Error(back.problem);
    expect(back.value.commands).toEqual(commands);
    expect(replay(inputsOf(back.value.config, back.value.commands), dataset, END).hash()).toBe(hash);
  });
});
