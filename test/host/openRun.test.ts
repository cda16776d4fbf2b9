// Tests opening a run: progress, cancellation and opening at a specific event.
import { describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { clientIds, replicaId } from "../../src/base/ids.ts";
import { micros, seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { defaultInputs, FIRST_RUN_START_TIME } from "../../src/host/firstRun.ts";
import { HostedSession } from "../../src/host/session.ts";
import { replay } from "../../src/model/history/replay.ts";
import type { TimedCommand } from "../../src/model/protocol/commands.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { caseCount } from "../support/cases.ts";
import { InlineHost } from "../support/inlineHost.ts";
import { pullUntil } from "./session.contract.ts";

const FAR = seconds(100_000);

async function aSession() {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(defaultInputs(), FIRST_RUN_START_TIME);
  return session;
}

const busy: RunInputs = { config: defaultRun(3), commands: [] };

describe("a slow open", () => {
  it("reports progress in every frame while the current run waits", async () => {
    const session = await aSession();
    await session.play();
    const opened = session.open(busy, FAR);
    const first = await session.pull();
    expect(first.loadProgress).toMatchObject({ end: FAR });
    const second = await pullUntil(
      session,
      ({ loadProgress }) => (loadProgress?.reachedAt ?? 0) > (first.loadProgress?.reachedAt ?? 0),
    );
    expect(second).toMatchObject({ runId: first.runId, virtualNow: first.virtualNow, isPlaying: true });
    await session.cancelOpening();
    expect(await opened).toBe(false);
  });

  it("leaves the current run intact when cancelled", async () => {
    const session = await aSession();
    const before = await session.query("hashNow");
    const opened = session.open(busy, FAR);
    expect((await session.pull()).loadProgress).toBeDefined();
    await session.cancelOpening();
    expect(await opened).toBe(false);
    expect(await session.pull()).toMatchObject({ loadProgress: undefined, runError: undefined });
    expect(await session.query("hashNow")).toEqual(before);
    expect(await session.command({ kind: "crash", replicaId: replicaId(1) })).toMatchObject({ isAccepted: true });
  });

  it("allows no other change before it has ended", async () => {
    const session = await aSession();
    const opened = session.open(busy, FAR);
    expect((await session.pull()).loadProgress).toBeDefined();
    await expect(session.open(busy, seconds(7))).rejects.toThrow("during a replay");
    await expect(session.command({ kind: "heal" })).rejects.toThrow("during a replay");
    await session.cancelOpening();
    expect(await opened).toBe(false);
  });

  it("does nothing if the session closes first", async () => {
    const session = await aSession();
    const opened = session.open(busy, seconds(900));
    session.close();
    expect(await opened).toBe(false);
  });

  it("produces the same history as an uninterrupted replay", async () => {
    const session = await aSession();
    const at = seconds(caseCount(900, 20));
    expect(await session.open(busy, at)).toBe(true);
    const { runHash } = await session.query("hashNow");
    expect(runHash).toBe(replay(busy, datasetByName("products"), at).hash());
  });
});

it("holds a run still while it is frozen, and reports that it plays", async () => {
  const session = await aSession();
  await session.setFrozen(true);
  await Promise.all([session.setPlaybackRate(100), session.play()]);
  for (let pull = 0; pull < 20; pull += 1)
    expect(await session.pull()).toMatchObject({ virtualNow: FIRST_RUN_START_TIME, isPlaying: true });
  await session.setFrozen(false);
  await pullUntil(session, ({ virtualNow }) => virtualNow > FIRST_RUN_START_TIME);
});

describe("a run opened right after one event", () => {
  const config = { ...defaultRun(1), cluster: { ...defaultRun(1).cluster, mode: "asynchronous" as const } };
  const at = (second: number, command: TimedCommand["command"]): TimedCommand => ({ at: seconds(second), command });
  const commands: readonly TimedCommand[] = [
    at(5, { kind: "promote", replicaId: replicaId(1) }),
    at(6, {
      kind: "partition",
      groups: [
        [replicaId(1), ...clientIds(3)],
        [replicaId(2), replicaId(3)],
      ],
    }),
    at(8, { kind: "heal" }),
  ];
  const inputs: RunInputs = { config, commands };

  it("stands there, is a prefix of the whole run, and keeps what was still to come", async () => {
    const session = await aSession();
    await session.open(inputs, seconds(12));
    const live = await session.pull();
    const liveHash = await session.query("hashNow");
    const verdict = assertDefined(
      live.verdicts.find(({ count }) => count > 0),
      "a verdict that broke",
    );
    const moment = {
      shard: 0,
      at: assertDefined(verdict.at, "when"),
      sequence: assertDefined(verdict.sequence, "which fact"),
    };
    expect(await session.open(inputs, moment)).toBe(true);
    const shown = await session.pull();
    expect(shown).toMatchObject({ virtualNow: verdict.at, isPlaying: false });
    expect(shown.runHash).toBe(replay(inputs, datasetByName("products"), moment).hash());
    expect(shown.verdicts.find(({ name }) => name === verdict.name)).toMatchObject({ at: verdict.at, count: 1 });
    expect((await session.inputs()).inputs).toEqual(inputs);
    await session.runTo(seconds(12));
    expect(await session.query("hashNow")).toEqual(liveHash);
    expect(micros(liveHash.at)).toBe(seconds(12));
  });
});
