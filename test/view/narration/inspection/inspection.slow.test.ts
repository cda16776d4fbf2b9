// The inspector's text for the messages and replicas of real runs, compared with the frames and with what happens next.

import { describe, expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { nameOf } from "../../../../src/base/ids.ts";
import { micros, millis, seconds, ZERO } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { systemClock } from "../../../../src/host/realClock.ts";
import { HostedSession } from "../../../../src/host/session.ts";
import type { ChronicleMessage } from "../../../../src/model/protocol/events/chronicle.ts";
import type { Frame } from "../../../../src/model/protocol/frame.ts";
import { createInspectionReader } from "../../../../src/view/controllers/inspection/inspectionReader.ts";
import { chooseLabelled, sortByInterest } from "../../../../src/view/narration/inspection/messagePriority.ts";
import {
  describeMessage,
  labelMessage,
  MESSAGE_KINDS,
  type MessageText,
} from "../../../../src/view/narration/inspection/messageText.ts";
import { describeReplica } from "../../../../src/view/narration/inspection/replicaText.ts";
import { identifyMessage } from "../../../../src/view/store/inspection/inspectorPanel.ts";
import { isLongSuite } from "../../../support/cases.ts";
import { compileInputs } from "../../../support/compileInputs.ts";
import { aFlight, aFrame, r1, r2, r3 } from "../../../support/frameBuilders.ts";
import { InlineHost } from "../../../support/inlineHost.ts";

const END = seconds(4);
const workload = { clients: 3, writesPerSecond: 20, readsPerSecond: 10, searchesPerSecond: 10 };
const OUTAGE = [
  { at: "500ms", do: "crash", replica: "r1" },
  { at: "1800ms", do: "restart", replica: "r1" },
];
const RAFT = { workload, cluster: { leader: "r1" }, actions: OUTAGE };
const SCENARIOS: readonly object[] = [
  RAFT,
  {
    workload,
    cluster: { leader: "r1", readPolicy: "quorum", rules: { preVote: true } },
    actions: [
      { at: "500ms", do: "transfer", replica: "r2" },
      { at: "1s", do: "wipe", replica: "r3" },
      { at: "3s", do: "crash", replica: "r2" },
    ],
  },
  { ...RAFT, cluster: { controller: { detectsDisconnect: true } } },
  { ...RAFT, cluster: { mode: "leaderless", leaderless: { hintedHandoff: false, antiEntropyInterval: "300ms" } } },
  { workload, shards: { count: 2, machines: 3 } },
];

async function openRun(scenario: object): Promise<{ session: HostedSession; messages: readonly ChronicleMessage[] }> {
  const hostShard = (): InlineHost => new InlineHost();
  const session = new HostedSession({ host: hostShard(), hostShard, datasetByName, clock: systemClock });
  onTestFinished(() => session.close());
  await session.pause();
  await session.open(compileInputs({ seed: 1, ...scenario }), END);
  if ("shards" in scenario) await session.showShard(1);
  const { messages } = await session.query("chronicle", { from: ZERO, to: END, limit: 50_000 });
  return { session, messages: messages.filter(({ arrivesAt }) => arrivesAt < END) };
}

async function readText(session: HostedSession, message: ChronicleMessage): Promise<MessageText> {
  const target = identifyMessage(message);
  return describeMessage(target, await createInspectionReader(target)(session));
}

function expectTrueFields({ fields }: MessageText, { content, to }: ChronicleMessage, frame: Frame): void {
  const sent = new Map<unknown, unknown>(Object.entries(content));
  const receiver = frame.replicas.find(({ replicaId, alive }) => replicaId === to && alive);
  const own = new Map<unknown, unknown>([
    ["term", receiver?.status.currentTerm],
    ["lastLogTerm", receiver?.lastLogTerm],
    ["lastLogIndex", receiver?.lastLogIndex],
    ["leaderCommit", receiver?.status.commitIndex],
  ]);
  expect(fields?.rows.length).toBeGreaterThan(0);
  for (const [name, inMessage, atReceiver] of fields?.rows ?? []) {
    if (typeof sent.get(name) === typeof inMessage && typeof inMessage !== "string")
      expect(inMessage).toBe(sent.get(name));
    if (own.get(name) !== undefined) expect(atReceiver).toBe(own.get(name));
  }
}

async function expectTrueReplicas(session: HostedSession, { replicas }: Frame): Promise<void> {
  for (const { replicaId, alive, status, lastLogIndex, lastLogTerm, queueDepth, leaderless } of replicas) {
    const inspection = await session.query("inspect", { kind: "replica", replicaId });
    const { title, facts, tables } = describeReplica(inspection);
    expect(title === `${nameOf(replicaId)}, down`).toBe(!alive);
    expect(new Map(facts).get("currentTerm")).toBe(leaderless ? undefined : status.currentTerm);
    expect(new Map(facts).get("commitIndex")).toBe(leaderless || !alive ? undefined : status.commitIndex);
    expect(inspection.replica?.queue.total).toBe(
      leaderless?.hints.reduce((sum, { count }) => sum + count, 0) ?? queueDepth,
    );
    const last = tables.find((table) => table.title.startsWith("Last log"))?.rows[0];
    if (last) expect(last.slice(0, 2)).toEqual([lastLogIndex, lastLogTerm]);
  }
}

describe("the inspector", () => {
  it("describes every kind of message with true values, and changes no hash", async () => {
    const kinds = new Set<string>();
    const inspected: string[] = [];
    for (const scenario of SCENARIOS) {
      const { session, messages } = await openRun(scenario);
      const before = await session.query("hashNow");
      const samples = new Map(messages.map((one) => [`${one.content.kind} ${one.shape} ${!one.lost}`, one]));
      // Only the long suite inspects a message that an earlier scenario had too.
      for (const key of isLongSuite ? [] : inspected) samples.delete(key);
      inspected.push(...samples.keys());
      for (const message of [...samples.values()].sort((a, b) => a.sentAt - b.sentAt)) {
        await session.seek(micros(message.sentAt + 1));
        const [frame, text] = [await session.pull(), await readText(session, message)];
        kinds.add(message.content.kind);
        expect(frame.flights.find(({ id }) => id === message.id)?.summary).toEqual(message.content);
        expect(labelMessage(message.content)).toMatch(/^.{4,20}$/);
        expect(text.status).toMatch(/^Just sent/);
        expect(text.rule).toMatch(/\.$/);
        expect(JSON.stringify(text)).not.toMatch(/undefined|NaN|\[object/);
        expectTrueFields(text, message, frame);
        await expectTrueReplicas(session, frame);
      }
      await session.seek(END);
      for (const message of samples.values())
        expect((await readText(session, message)).status).toMatch(message.lost ? /^It was lost/ : /^It arrived/);
      expect(await session.query("hashNow")).toEqual(before);
    }
    expect([...kinds].sort()).toEqual(Object.keys(MESSAGE_KINDS).sort());
  });

  it("shows the two terms that decide whether entries are accepted", async () => {
    const actions = [
      { at: "500ms", do: "isolate", replica: "r3" },
      { at: "600ms", do: "heal" },
    ];
    const { session, messages } = await openRun({ ...RAFT, actions });
    const replies = messages.filter(
      ({ content, from, sentAt }) => content.kind === "appendReply" && from === r3 && sentAt > millis(600),
    );
    expect(replies[0]?.shape).toBe("refused");
    for (const reply of replies.slice(0, 8)) {
      const request = assertDefined(
        messages.find(({ arrivedIn }) => arrivedIn === reply.sentIn),
        "the request",
      );
      await session.seek({ shard: 0, event: assertDefined(request.arrivedIn, "its arrival") - 1 });
      const [, sent, own] =
        (await readText(session, request)).fields?.rows.find(([name]) => name === "prevLogTerm") ?? [];
      expect(sent === own).toBe(reply.shape === "accepted");
    }
  });

  it.each([
    [{}, /^A replica votes once .* up to date .* older terms\.$/],
    [{ logUpToDateCheck: false }, /whatever the candidate’s log/],
    [{ keepVoteForTerm: false }, /may vote twice/],
    [{ preVote: true }, /A pre-vote only asks/],
    [{ checkQuorum: true }, /ignores the request/],
  ])("states the voting rule under %o", async (rules, expected) => {
    const { session, messages } = await openRun({ ...RAFT, cluster: { leader: "r1", rules } });
    const request = assertDefined(
      messages.find(({ shape, lost }) => shape === "voteRequest" && !lost),
      "a vote request",
    );
    expect((await readText(session, request)).rule).toMatch(expected);
  });

  it("follows a message through a delay, a rewind and a branch that reuses its id", async () => {
    const { session, messages } = await openRun(RAFT);
    const request = assertDefined(
      messages.find(({ shape, to }) => shape === "voteRequest" && to === r1),
      "a vote request",
    );
    await session.seek(micros(request.sentAt + 1));
    expect((await readText(session, request)).rule).toMatch(/^r1 is down/);
    await session.command({ kind: "message", flight: request.id, action: { kind: "delay", by: seconds(1) } });
    expect((await readText(session, request)).status).toBe("Just sent. It arrives in 1 s.");
    await session.seek(END);
    expect((await readText(session, request)).status).toMatch(/^It was lost at 1\./);
    await session.seek(millis(100));
    expect((await readText(session, request)).status).toBe("It has not been sent yet.");
    await session.command({ kind: "isolate", replicaId: r2 });
    await session.seek(END);
    expect((await readText(session, request)).status).toBe("It was not sent in this version of the run.");
  });
});

it("labels elections, refusals and entries before heartbeats", () => {
  const shapes = ["heartbeat", "entries", "heartbeat", "refused", "voteRequest"] as const;
  const sorted = sortByInterest(aFrame({ flights: shapes.map((shape) => aFlight(r1, r2, 0.5, { shape })) }));
  expect(chooseLabelled(sorted, false).map(({ shape }) => shape)).toEqual(["voteRequest", "refused", "entries"]);
  expect(chooseLabelled(sorted, true).map(({ shape }) => shape)).toEqual(["voteRequest"]);
});
