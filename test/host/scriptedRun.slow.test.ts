// Tests runs in which user commands are mixed with a scenario's scripted commands.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { replicaId } from "../../src/base/ids.ts";
import { micros, millis, seconds, ZERO } from "../../src/base/units.ts";
import { runScenario } from "../../src/cli/headless.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { contentFromLink, contentToShare } from "../../src/data/link/sharing.ts";
import { markAllScripted } from "../../src/data/scenarios/actions/scriptedCommands.ts";
import { loadBuiltInScenario } from "../../src/data/scenarios/loadBuiltIn.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { Command, TimedCommand } from "../../src/model/protocol/commands.ts";
import type { RunConfig } from "../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { runToScenarioText } from "../../src/view/ui/files/scenarios/scenarioFiles.ts";
import { caseCount } from "../support/cases.ts";
import { chaosCommands } from "../support/chaos.ts";
import {
  hashAfterReopening,
  openPausedSession,
  roundTripDocument,
  sessionToRunContent,
} from "../support/runRoundTrip.ts";
import { readScenario } from "../support/scenarioText.ts";

const dataset = datasetByName("products");
const replica = fc.integer({ min: 1, max: 3 }).map(replicaId);
const rate = fc.integer({ min: 0, max: 20 });

/** Commands for both the user and the script, chosen to conflict often. */
const command: fc.Arbitrary<Command> = fc.oneof(
  fc
    .constantFrom("asynchronous" as const, "quorum" as const, "synchronous" as const)
    .map((mode) => ({ kind: "setMode" as const, mode })),
  fc
    .record({ writesPerSecond: rate, readsPerSecond: rate, searchesPerSecond: rate })
    .map((rates) => ({ kind: "setRates" as const, rates })),
  fc
    .record({
      latency: fc.constantFrom(5, 40),
      loss: fc.constantFrom(0, 0.1),
      bandwidth: fc.constantFrom(undefined, 1e6),
    })
    .chain(({ latency, loss, bandwidth }) => {
      const value = { latency: { kind: "constant" as const, value: millis(latency) }, loss, bandwidth };
      const quality = { ...defaultRun(1).network.quality, ...value };
      const link = { kind: "setLink" as const, from: replicaId(1), to: replicaId(2) };
      return fc.constantFrom<Command>(
        { kind: "setNetwork", quality },
        { ...link, quality },
        { ...link, quality: undefined },
      );
    }),
  fc
    .record({ writeQuorum: fc.constantFrom(2, 3), readQuorum: fc.constantFrom(1, 2) })
    .map((quorums) => ({ kind: "setQuorum" as const, ...quorums })),
  fc
    .record({ processingCost: fc.constantFrom(0, 1), diskSync: fc.constantFrom(0, 2) })
    .map(({ processingCost, diskSync }) => ({
      kind: "setCosts" as const,
      processingCost: millis(processingCost),
      diskSync: millis(diskSync),
    })),
  fc
    .record({ rule: fc.constantFrom("preVote" as const, "checkQuorum" as const), on: fc.boolean() })
    .map((rule) => ({ kind: "setRule" as const, ...rule })),
  fc
    .tuple(fc.constantFrom("crash" as const, "restart" as const, "isolate" as const), replica)
    .map(([kind, replicaId]) => ({ kind, replicaId })),
  fc.constant({ kind: "heal" as const }),
);

const END = 6_000;
const at = fc.integer({ min: 0, max: END }).map(millis);

/** A script of random faults and configuration changes. */
const script: fc.Arbitrary<RunInputs> = fc
  .tuple(fc.nat(1_000), fc.array(fc.record({ at, command }), { minLength: 2, maxLength: 8 }))
  .map(([seed, settings]) => {
    const trouble = chaosCommands(seed, { replicaCount: 3, clients: 3, until: millis(END) });
    const commands = [...trouble, ...settings].sort((a, b) => a.at - b.at);
    return markAllScripted({ config: defaultRun(seed), commands });
  });

/** The times are unordered, so a command may require seeking back. */
const userCommands = fc.array(fc.record({ at, command }), { minLength: 1, maxLength: 4 });

describe("a scripted run with user commands", () => {
  it("keeps its hash when replayed, saved, shared or exported, even after stepping", async () => {
    const run = fc.property(script, userCommands, fc.nat(5), async (inputs, done, steps) => {
      const session = await openPausedSession(inputs, ZERO);
      for (const userCommand of done) {
        await session.seek(userCommand.at);
        await session.command(userCommand.command);
      }
      await session.runTo(millis(END + 500));
      const whole = await sessionToRunContent(session);
      expect(replay(whole.inputs, dataset, whole.moment.at).hash()).toBe(whole.moment.hash);

      await session.seek(millis(END / 2));
      await session.play();
      await session.runTo(millis(END / 2 + 1));
      for (let step = 0; step < steps; step += 1) await session.step();
      const content = await sessionToRunContent(session);
      session.close();
      const kept = roundTripDocument(content);
      expect(kept).toEqual(content);
      expect(await hashAfterReopening(kept)).toBe(content.moment.hash);
      const shared = contentFromLink(roundTripDocument(contentToShare(content)));
      expect(shared.inputs.commands.every((timed) => timed.script)).toBe(true);
      expect(await hashAfterReopening(shared)).toBe(content.moment.hash);
      const file = readScenario(runToScenarioText(contentToShare(content), "A run"));
      if (!file.ok) throw new Error(file.problem);
      expect(runScenario(file.value).report.runHash).toBe(content.moment.hash);
    });
    await fc.assert(run, { numRuns: caseCount(25, 1) });
  });

  it("still applies the faults of “2 AM” after a switch to quorum, and loses no writes", async () => {
    const lesson = loadBuiltInScenario("two-am");
    if (!lesson.ok) throw new Error(lesson.problem);
    const { inputs, view } = lesson.value;
    const session = await openPausedSession(inputs, view.at);
    expect((await session.pull()).extent.scriptEnd).toBe(seconds(20));
    await session.command({ kind: "setMode", mode: "quorum" });
    await session.runTo(seconds(9));
    expect((await session.pull()).disconnectedLinks).not.toEqual([]);
    await session.runTo(seconds(11));
    expect((await session.pull()).replicas[0]?.alive).toBe(false);
    await session.runTo(seconds(29));
    const { replicas, counters, extent } = await session.pull();
    expect(replicas.map(({ alive }) => alive)).toEqual([true, true, true]);
    expect(counters.acknowledgedWritesLost).toBe(0);
    expect(extent.scriptEnd).toBeUndefined();
  });

  it("ends a scripted latency spike if the user changed only packet loss", async () => {
    const file = readScenario(
      JSON.stringify({
        format: "replicascope-scenario",
        version: 1,
        actions: [
          { at: "8s", do: "setNetwork", latency: { constant: "400ms" } },
          { at: "12s", do: "setNetwork", latency: { constant: "10ms" } },
        ],
        until: "20s",
      }),
    );
    if (!file.ok) throw new Error(file.problem);
    const { config, commands } = file.value;
    const session = await openPausedSession(markAllScripted({ config, commands }), seconds(9));
    const { quality } = (await session.pull()).config.network;
    expect(quality.latency).toEqual({ kind: "constant", value: millis(400) });
    await session.command({ kind: "setNetwork", quality: { ...quality, loss: 0.01 } });
    await session.runTo(seconds(13));
    const { config: now, events } = await session.pull();
    expect(now.network.quality).toMatchObject({ latency: { kind: "constant", value: millis(10) }, loss: 0.01 });
    const told = events.flatMap(({ fact }) => (fact.kind === "stepLeftOut" ? [fact.command.parts] : []));
    expect(told).toEqual([["loss"]]);
    const content = await sessionToRunContent(session);
    expect(await hashAfterReopening(contentFromLink(roundTripDocument(contentToShare(content))))).toBe(
      content.moment.hash,
    );
  });

  it("applies a scripted read policy if the user changed only the staleness bound", async () => {
    const lesson = loadBuiltInScenario("read-your-writes");
    if (!lesson.ok) throw new Error(lesson.problem);
    const session = await openPausedSession(lesson.value.inputs, seconds(10));
    await session.command({ kind: "setPolicy", readPolicy: "any", stalenessBound: millis(200) });
    await session.runTo(seconds(21));
    const { cluster } = (await session.pull()).config;
    expect(cluster).toMatchObject({ readPolicy: "session", stalenessBound: millis(200) });
  });

  it("reports overridden and ignored commands, and applies the rest", async () => {
    const config: RunConfig = defaultRun(1);
    const r2 = replicaId(2);
    const steps: readonly TimedCommand[] = [
      { at: seconds(6), command: { kind: "restart", replicaId: r2 } },
      { at: seconds(7), command: { kind: "setMode", mode: "synchronous" } },
      { at: seconds(8), command: { kind: "crash", replicaId: r2 } },
    ];
    const session = await openPausedSession(markAllScripted({ config, commands: steps }), seconds(5));
    await session.command({ kind: "setMode", mode: "asynchronous" });
    await session.runTo(micros(seconds(8) + 1));
    const { events, replicas, config: now } = await session.pull();
    const told = events.flatMap(({ source, fact }) => (source === "world" ? [fact] : []));
    expect(told.map(({ kind }) => kind)).toEqual(["commandDone", "commandIgnored", "stepLeftOut", "commandDone"]);
    expect(told[2]).toMatchObject({ holds: { kind: "setMode", mode: "asynchronous" } });
    expect(now.cluster.mode).toBe("asynchronous");
    expect(replicas[1]?.alive).toBe(false);
  });
});
