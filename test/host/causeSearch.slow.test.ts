// The "causes" query of a real session: its slices, its effect on the open run, its questions and its replays.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../src/base/assert.ts";
import { type Micros, micros, seconds, ZERO } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { linkFragment, readLink } from "../../src/data/link/link.ts";
import { markAllScripted } from "../../src/data/scenarios/actions/scriptedCommands.ts";
import { CauseSearch } from "../../src/host/causeSearch.ts";
import { type RealClock, systemClock } from "../../src/host/realClock.ts";
import { HostedSession } from "../../src/host/session.ts";
import { Timeline } from "../../src/model/history/checkpointTimeline.ts";
import type { OutcomeCauses, OutcomeEvent } from "../../src/model/protocol/events/outcomeCauses.ts";
import type { RunInputs } from "../../src/model/protocol/session.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { STORIES, STORY_ITEM } from "../support/diagramStories.ts";
import { InlineHost } from "../support/inlineHost.ts";
import { hashAfterReopening, openPausedSession, sessionToRunContent } from "../support/runRoundTrip.ts";

const END = seconds(10);

function compileLoss(cluster: object, actions: readonly object[], seed = 1): RunInputs {
  return compileInputs({
    seed,
    cluster: { replicas: 3, leader: "r1", ...cluster },
    workload: { writesPerSecond: 5 },
    actions,
    until: "200s",
  });
}

/** The leader is isolated from one second after `start` until four seconds after it. */
function compileIsolation(start = 2): RunInputs {
  return compileLoss({}, [
    { at: `${start}s`, do: "setMode", mode: "async" },
    { at: `${start + 1}s`, do: "partition", groups: [["r1", "c1"]], for: "3s" },
  ]);
}

const ISOLATION = compileIsolation();
const ISOLATION_CAUSES = [{ commands: [0], option: "cluster.mode" }, { commands: [1] }];

const UNCLEAN_ELECTION = compileLoss({ controller: { uncleanElection: true } }, [
  { at: "2s", do: "crash", replica: "r2" },
  { at: "2s", do: "crash", replica: "r3" },
  { at: "6s", do: "crash", replica: "r1" },
  { at: "7s", do: "restart", replica: "r2" },
]);

const FORCED_PROMOTION = compileLoss({}, [
  { at: "2s", do: "refuseWrites", replica: "r3" },
  { at: "5s", do: "promote", replica: "r3" },
]);

/** The disk lies before the replays begin, so a replay without it has to repair it. */
function compileLyingDisk(fault: object): RunInputs {
  return compileLoss({}, [
    { at: "1s", do: "disk", lies: true, syncTime: "5s", ...fault },
    { at: "5s", do: "refuseWrites", replica: "r3", for: "3.1s" },
    { at: "8s", do: "crash", replica: "r1" },
    { at: "8s", do: "crash", replica: "r2", for: "100ms" },
  ]);
}

/** Advances with every reading, so that a search takes several queries on any machine. */
function createTickingClock(): RealClock {
  let now = 0;
  return { now: () => (now += 5), after: systemClock.after };
}

async function openSlicedSession(inputs: RunInputs, at: Micros): Promise<HostedSession> {
  const session = new HostedSession({ host: new InlineHost(), datasetByName, clock: createTickingClock() });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(inputs, at);
  return session;
}

async function search(session: HostedSession, { at, sequence }: OutcomeEvent): Promise<OutcomeCauses | undefined> {
  for (;;) {
    const state = await session.query("causes", { at, sequence });
    if (state.isDone) return state.causes;
  }
}

async function findFirstLoss(session: HostedSession) {
  const write = assertDefined((await session.query("writeList", {})).lost.at(-1), "a lost write");
  return { write, event: write.lost ?? write.ended };
}

async function explainFirstLoss(session: HostedSession): Promise<OutcomeCauses> {
  return assertDefined(await search(session, (await findFirstLoss(session)).event), "the causes");
}

async function listOperations(session: HostedSession) {
  for (;;) {
    const { followedItem } = await session.pull(STORY_ITEM);
    if (followedItem !== undefined) return followedItem.operations;
  }
}

describe("a search", () => {
  it("reports its progress, and continues to the same answer", async () => {
    const session = await openSlicedSession(ISOLATION, END);
    const { event } = await findFirstLoss(session);
    const counts: number[] = [];
    let state = await session.query("causes", event);
    for (; !state.isDone; state = await session.query("causes", event)) counts.push(state.replayCount);
    expect(counts).toEqual(counts.toSorted((a, b) => a - b));
    expect(new Set(counts).size).toBeGreaterThan(1);
    expect(state.causes?.causes).toMatchObject(ISOLATION_CAUSES);
    expect(state.causes).toEqual(await explainFirstLoss(await openPausedSession(ISOLATION, END)));
  });

  it.each(["finished", "abandoned"])("leaves the run and its future unchanged when it is %s", async (ending) => {
    const [session, untouched] = [await openSlicedSession(ISOLATION, END), await openPausedSession(ISOLATION, END)];
    const { event } = await findFirstLoss(session);
    const before = await session.query("progress");
    let state = await session.query("causes", event);
    while (!state.isDone && (ending === "finished" || state.replayCount === 0))
      state = await session.query("causes", event);
    expect(state.isDone).toBe(ending === "finished");
    expect(await session.query("progress")).toEqual(before);
    expect((await session.pull()).extent).toEqual((await untouched.pull()).extent);
    for (const each of [session, untouched]) await each.runTo(seconds(12));
    expect(await session.query("hashNow")).toEqual(await untouched.query("hashNow"));
    for (const each of [session, untouched]) await each.seek(seconds(5));
    expect(await session.query("hashNow")).toEqual(await untouched.query("hashNow"));
  });

  it("starts again from the playhead when an abandoned question is asked anew", async () => {
    const session = await openSlicedSession(ISOLATION, seconds(3.8));
    const event = (await findFirstLoss(session)).write.ended;
    expect(await session.query("causes", event)).toMatchObject({ isDone: false });
    await session.seek(END);
    expect(await session.query("causes", event, true)).toMatchObject({ isDone: false });
    expect((await search(session, event))?.summary).toMatch(/^\d+ writes were lost/);
  });

  it("takes an election as the question about the writes that the new leader lacks", async () => {
    const session = await openPausedSession(UNCLEAN_ELECTION, END);
    const election = (await session.pull()).events.findLast(({ fact }) => fact.kind === "becameLeader");
    const answer = await search(session, assertDefined(election, "an election"));
    expect(answer?.summary).toMatch(/(is|are) at risk.*unclean elections were allowed/);
  });

  it("answers a new question instead of an abandoned one", async () => {
    const session = await openSlicedSession(ISOLATION, END);
    const { lost } = await session.query("writeList", {});
    const [first, last] = [assertDefined(lost.at(-1), "a loss"), assertDefined(lost[0], "a loss")];
    expect(last.item).not.toBe(first.item);
    expect(await session.query("causes", first.ended)).toMatchObject({ isDone: false });
    expect((await search(session, last.ended))?.victim?.item.id).toBe(last.item);
  });

  it("gives the same answer with and without checkpoints", async () => {
    const [inputs, end] = [compileIsolation(100), seconds(108)];
    const session = await openPausedSession(inputs, ZERO);
    await session.seek(end);
    const { event } = await findFirstLoss(session);
    const fork = vi.spyOn(Timeline.prototype, "forkFor");
    onTestFinished(() => fork.mockRestore());
    const answer = await search(session, event);
    expect(fork.mock.results[0]?.value.size.checkpoints).toBeGreaterThan(0);
    expect(answer?.causes).toMatchObject(ISOLATION_CAUSES);
    // A paused session takes checkpoints by itself, so this search gets an empty timeline.
    const dataset = datasetByName(inputs.config.workload.dataset);
    const fromZero = new CauseSearch(event, end, new Timeline(inputs, dataset), dataset);
    let state = await fromZero.advance(systemClock);
    while (!state.isDone) state = await fromZero.advance(systemClock);
    expect(state.causes).toEqual(answer);
  });

  it("follows a victim of the other traffic from its request on", async () => {
    const session = await openPausedSession(ISOLATION, END);
    const { write } = await findFirstLoss(session);
    const { item, steps } = assertDefined((await explainFirstLoss(session)).victim, "the victim");
    expect(ISOLATION.commands.map(({ command }) => command.kind)).not.toContain("write");
    expect(item.id).toBe(write.item);
    const victim = assertDefined(
      item.operations.find(({ success }) => success?.sequence === write.ended.sequence),
      "the victim's operation",
    );
    expect(victim).toMatchObject({ kind: "write", clientId: write.client, isBackground: false, fate: "lost" });
    expect(steps.steps[0]).toMatchObject({ at: steps.messages[0]?.sentAt, step: { kind: "client" } });
    expect(steps.messages[0]?.message).toMatchObject({ role: "write", requestId: victim.requestId });
    expect(steps.steps.at(-1)?.at).toBeGreaterThanOrEqual(assertDefined(write.lost, "the loss").at);
  });
});

describe("the question", () => {
  it("may be the acknowledgement of a doomed write", async () => {
    const session = await openPausedSession(ISOLATION, seconds(5));
    const { write } = await findFirstLoss(session);
    const answer = await search(session, write.ended);
    expect(answer?.causes).toMatchObject(ISOLATION_CAUSES);
    expect(answer?.summary).toMatch(/(is|are) at risk/);
    expect(answer?.victim?.item.operations).toContainEqual(
      expect.objectContaining({ success: write.ended, fate: "atRisk" }),
    );
  });

  it.each([
    ["a doomed write", seconds(5)],
    ["a lost write", END],
  ])("may be the event of a verdict on %s", async (_, at) => {
    const session = await openPausedSession(ISOLATION, at);
    const verdict = (await session.pull()).verdicts.find(({ name }) => name === "AcknowledgedWritesKept");
    const event = { at: assertDefined(verdict?.at, "a time"), sequence: assertDefined(verdict?.sequence, "a number") };
    const answer = await search(session, event);
    expect(answer?.causes).toMatchObject(ISOLATION_CAUSES);
    expect(answer?.victim).toBeDefined();
  });

  it("may be the answer to a stale read, but not to a fresh one", async () => {
    const session = await openPausedSession(STORIES.staleRead, seconds(3));
    const reads = (await listOperations(session)).filter((operation) => operation.kind === "read");
    const [stale, fresh] = [reads.find(({ missed }) => missed), reads.find(({ missed }) => !missed)];
    const answer = await search(session, assertDefined(stale?.success, "a stale answer"));
    expect(answer?.summary).toMatch(/c2.*stale/);
    expect(answer?.causes).toContainEqual(expect.objectContaining({ commands: [0], option: undefined }));
    expect(answer?.causes).toContainEqual(expect.objectContaining({ option: "cluster.readPolicy" }));
    expect(answer?.victim?.item.operations).toContainEqual(expect.objectContaining({ requestId: stale?.requestId }));
    expect(await search(session, assertDefined(fresh?.success, "a fresh answer"))).toBeUndefined();
  });

  it("has no causes if it is the acknowledgement of a kept write, even in a run with losses", async () => {
    const session = await openPausedSession(ISOLATION, END);
    const { events } = await session.query("chronicle", { from: seconds(1), to: seconds(2), limit: 10_000 });
    const kept = events.flatMap(({ facts }) => facts).find(({ fact }) => fact.kind === "writeAcknowledged");
    expect(await search(session, assertDefined(kept, "an acknowledgement"))).toBeUndefined();
  });

  it("has no causes if the run has no such event", async () => {
    const session = await openPausedSession(ISOLATION, END);
    expect(await search(session, { at: micros(1_234_567), sequence: 1_000_000 })).toBeUndefined();
  });
});

describe.each([
  ["a switch to asynchronous", ISOLATION, "cluster.mode"],
  ["a scripted switch to asynchronous", markAllScripted(ISOLATION), "cluster.mode"],
  ["an unclean election", UNCLEAN_ELECTION, "cluster.controller.uncleanElection"],
  ["a scripted unclean election", markAllScripted(UNCLEAN_ELECTION), "cluster.controller.uncleanElection"],
  ["a forced promotion", FORCED_PROMOTION, undefined],
  ["a disk that has long been lying", compileLyingDisk({ replica: "r2" }), undefined],
  ["a disk that lies for a while", compileLyingDisk({ replica: "r2", for: "12s" }), undefined],
])("the replay without a cause of %s", (_, original, setting) => {
  it("loses nothing, and keeps its run hash in a link", async () => {
    const session = await openPausedSession(original, seconds(14));
    const { causes, end } = await explainFirstLoss(session);
    expect(causes.length).toBeGreaterThan(1);
    expect(causes.map(({ option }) => option)).toContain(setting);
    for (const { text, inputs } of causes) {
      await session.open(inputs, end);
      expect((await session.query("writeList", {})).lost, text).toEqual([]);
      const content = await sessionToRunContent(session);
      const link = readLink(linkFragment(content));
      if (!link.ok) throw new Error(`${text}: ${link.problem}`);
      expect(await hashAfterReopening(link.content), text).toBe(content.moment.hash);
    }
  });
});
