// The script of a run while a person acts: whoever computes the run, and whoever opens it, has the same history.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { replicaId } from "../../src/base/ids.ts";
import { micros, millis, seconds, ZERO } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/dataset.ts";
import { contentFromLink, contentToShare } from "../../src/data/link/handing.ts";
import { builtIn } from "../../src/data/scenarios/lessons.ts";
import { asScript } from "../../src/data/scenarios/script.ts";
import { runScenario } from "../../src/lab/headless.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { Command, TimedCommand } from "../../src/model/protocol/commands.ts";
import { defaultRun, MODEL_VERSION, type RunConfig } from "../../src/model/protocol/config.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { fileText } from "../../src/view/ui/share/files.ts";
import { cases } from "../support/cases.ts";
import { chaosCommands } from "../support/chaos.ts";
import { readScenario } from "../support/scenarioText.ts";
import { contentOf, hashOf, opened, readBack } from "../support/sharedRun.ts";

const dataset = datasetByName("products");
const replica = fc.integer({ min: 1, max: 3 }).map(replicaId);
const rate = fc.integer({ min: 0, max: 20 });

/** What a person and a script do, and often to the same thing. */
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

/** Trouble, and settings at some of the same instants. */
const script: fc.Arbitrary<RunInputs> = fc
  .tuple(fc.nat(1_000), fc.array(fc.record({ at, command }), { minLength: 2, maxLength: 8 }))
  .map(([seed, settings]) => {
    const trouble = chaosCommands(seed, { replicaCount: 3, clients: 3, until: millis(END) });
    const commands = [...trouble, ...settings].sort((a, b) => a.at - b.at);
    return asScript({ modelVersion: MODEL_VERSION, config: defaultRun(seed), commands });
  });

/** What a person does, at instants that may lie before the ones of earlier deeds. */
const deeds = fc.array(fc.record({ at, command }), { minLength: 1, maxLength: 4 });

describe("a run with a script in which a person acts", () => {
  it("is one history in the page, replayed, kept, shared and as a file, after single steps too", async () => {
    const run = fc.asyncProperty(script, deeds, fc.nat(5), async (inputs, done, steps) => {
      const session = await opened(inputs, ZERO);
      for (const deed of done) {
        await session.seek(deed.at);
        await session.command(deed.command);
      }
      await session.runTo(millis(END + 500));
      const whole = await contentOf(session);
      expect(replay(whole.inputs, dataset, whole.place.at).hash()).toBe(whole.place.hash);

      await session.seek(millis(END / 2));
      await session.play();
      await session.runTo(millis(END / 2 + 1));
      for (let step = 0; step < steps; step += 1) await session.step();
      const content = await contentOf(session);
      session.close();
      const kept = readBack(content);
      expect(kept).toEqual(content);
      expect(await hashOf(kept)).toBe(content.place.hash);
      const shared = contentFromLink(readBack(contentToShare(content)));
      expect(shared.inputs.commands.every((timed) => timed.script)).toBe(true);
      expect(await hashOf(shared)).toBe(content.place.hash);
      const file = readScenario(fileText(contentToShare(content), "A run"));
      if (!file.ok) throw new Error(file.problem);
      expect(runScenario(file.value).report.runHash).toBe(content.place.hash);
    });
    await fc.assert(run, { numRuns: cases(25, 1) });
  });

  it("comes to the cut and the crash of “2 AM” after quorum was chosen, and loses nothing", async () => {
    const lesson = builtIn("two-am");
    if (!lesson.ok) throw new Error(lesson.problem);
    const { inputs, view } = lesson.value;
    const session = await opened(inputs, view.at);
    expect((await session.pull()).travelled.scriptEnd).toBe(seconds(20));
    await session.command({ kind: "setMode", mode: "quorum" });
    await session.runTo(seconds(9));
    expect((await session.pull()).cuts).not.toEqual([]);
    await session.runTo(seconds(11));
    expect((await session.pull()).replicas[0]?.alive).toBe(false);
    await session.runTo(seconds(29));
    const { replicas, counters, travelled } = await session.pull();
    expect(replicas.map(({ alive }) => alive)).toEqual([true, true, true]);
    expect(counters.acknowledgedWritesLost).toBe(0);
    expect(travelled.scriptEnd).toBeUndefined();
  });

  it("ends a latency spike of a file after a person has set only the loss", async () => {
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
    const session = await opened(asScript({ modelVersion: MODEL_VERSION, config, commands }), seconds(9));
    const { quality } = (await session.pull()).config.network;
    expect(quality.latency).toEqual({ kind: "constant", value: millis(400) });
    await session.command({ kind: "setNetwork", quality: { ...quality, loss: 0.01 } });
    await session.runTo(seconds(13));
    const { config: now, events } = await session.pull();
    expect(now.network.quality).toMatchObject({ latency: { kind: "constant", value: millis(10) }, loss: 0.01 });
    const told = events.flatMap(({ fact }) => (fact.kind === "stepLeftOut" ? [fact.command.parts] : []));
    expect(told).toEqual([["loss"]]);
    const content = await contentOf(session);
    expect(await hashOf(contentFromLink(readBack(contentToShare(content))))).toBe(content.place.hash);
  });

  it("comes to the session policy of “read your writes” after only the staleness bound was changed", async () => {
    const lesson = builtIn("read-your-writes");
    if (!lesson.ok) throw new Error(lesson.problem);
    const session = await opened(lesson.value.inputs, seconds(10));
    await session.command({ kind: "setPolicy", readPolicy: "any", stalenessBound: millis(200) });
    await session.runTo(seconds(21));
    const { cluster } = (await session.pull()).config;
    expect(cluster).toMatchObject({ readPolicy: "session", stalenessBound: millis(200) });
  });

  it("says what it leaves out, and that a fault finds nothing to do; the rest goes on", async () => {
    const config: RunConfig = defaultRun(1);
    const r2 = replicaId(2);
    const steps: readonly TimedCommand[] = [
      { at: seconds(6), command: { kind: "restart", replicaId: r2 } },
      { at: seconds(7), command: { kind: "setMode", mode: "synchronous" } },
      { at: seconds(8), command: { kind: "crash", replicaId: r2 } },
    ];
    const session = await opened(asScript({ modelVersion: MODEL_VERSION, config, commands: steps }), seconds(5));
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
