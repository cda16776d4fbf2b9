// How clients probe for a new leader, and which requests they resend once they find it.
import { describe, expect, it } from "vitest";
import { type Address, clientId, logIndex, type ReplicaId, replicaId, type Term, term } from "../../../src/base/ids.ts";
import { type Micros, millis, seconds } from "../../../src/base/units.ts";
import { type ClientInput, stepClient } from "../../../src/model/client/client.ts";
import { type ClientRequest, createClient, nextClientTimerAt } from "../../../src/model/client/state.ts";
import type { ClientEffect } from "../../../src/model/client/stepContext.ts";
import type { RunConfig } from "../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import type { ClientAnswer, Message } from "../../../src/model/protocol/network/messages.ts";
import { put } from "../../support/replicaBuilders.ts";

const [r1, r2, r3] = [replicaId(1), replicaId(2), replicaId(3)];
const write: ClientRequest = { kind: "write", operation: put("a") };
const read: ClientRequest = { kind: "read", question: { kind: "get", id: "a" } };
const first = 101 * 0x1_0000_0000 + 1;

function clientWith(parts: Partial<RunConfig["workload"]> = {}, cluster: Partial<RunConfig["cluster"]> = {}) {
  const usual = defaultRun(1);
  const config = { ...usual, cluster: { ...usual.cluster, ...cluster }, workload: { ...usual.workload, ...parts } };
  const state = createClient(clientId(1), 3);
  const step = (input: ClientInput, at: Micros) => stepClient(state, input, at, config);
  const told = (from: Address, message: Message, at: Micros) => step({ kind: "message", from, message }, at);
  return {
    state,
    ask: (request: ClientRequest, at: Micros) => step({ kind: "ask", request }, at),
    answered: (from: ReplicaId, answer: ClientAnswer, at: Micros, requestId = first) =>
      told(from, { kind: "clientReply", requestId, answer }, at),
    named: (from: ReplicaId, leader: ReplicaId, since: Term, at: Micros) =>
      told(from, { kind: "leaderName", leader, term: since }, at),
    timer: () => step({ kind: "timer" }, nextClientTimerAt(state)),
  };
}

/** The recipients of the messages of one kind. */
function sent(effects: readonly ClientEffect[], kind: Message["kind"] = "writeRequest"): readonly ReplicaId[] {
  return effects.flatMap((effect) => (effect.kind === "send" && effect.message.kind === kind ? [effect.to] : []));
}

function reported(effects: readonly ClientEffect[]) {
  return effects.flatMap((effect) => (effect.kind === "report" ? [effect.event.kind] : []));
}

const acknowledged = (since: number): ClientAnswer => ({
  kind: "acknowledged",
  version: { term: term(since), logIndex: logIndex(3) },
});

describe("a client whose leader has died", () => {
  it("probes all replicas after a refused connection and resends to the new leader", () => {
    const client = clientWith();
    client.ask(write, millis(0));
    const refused = client.answered(r1, { kind: "refused" }, millis(20));
    expect(sent(refused, "leaderQuestion")).toEqual([r1, r2, r3]);
    expect(sent(refused, "writeRequest")).toEqual([]);
    expect(sent(client.ask(write, millis(30)), "writeRequest")).toEqual([r1]);
    expect(sent(client.answered(r1, { kind: "refused" }, millis(50), first + 1))).toEqual([]);
    expect(sent(client.named(r3, r3, term(2), millis(200)), "writeRequest")).toEqual([r3, r3]);
    expect(sent(client.ask(write, millis(210)), "writeRequest")).toEqual([r3]);
  });

  it("probes all replicas when a reply is overdue and sends only new writes to the new leader", () => {
    const client = clientWith();
    client.ask(write, millis(0));
    expect(nextClientTimerAt(client.state)).toBe(millis(60));
    expect(sent(client.timer(), "leaderQuestion")).toEqual([r1, r2, r3]);
    expect(sent(client.ask(write, millis(70)), "writeRequest")).toEqual([r1]);
    expect(sent(client.named(r2, r2, term(2), millis(200)), "writeRequest")).toEqual([]);
    expect(sent(client.ask(write, millis(210)), "writeRequest")).toEqual([r2]);
    const given = client.answered(r2, acknowledged(2), millis(240), first + 2);
    expect(reported(given)).toEqual(["writeAcknowledged"]);
    while (client.state.openOperations.length > 0) client.timer();
    expect(client.state.unknown.map(({ requestId }) => requestId)).toEqual([first, first + 1]);
  });

  it("repeats a read that only the leader answers", () => {
    const client = clientWith({}, { readPolicy: "leader" });
    client.ask(read, millis(0));
    client.timer();
    expect(sent(client.named(r2, r2, term(2), millis(200)), "readRequest")).toEqual([r2]);
  });

  it("has room for new writes, however many the old leader has never answered", () => {
    const client = clientWith({ maxOpen: 2 });
    client.ask(write, millis(0));
    client.ask(write, millis(1));
    expect(reported(client.ask(write, millis(2)))).toEqual(["skipped"]);
    client.timer();
    client.named(r2, r2, term(2), millis(200));
    expect(sent(client.ask(write, millis(210)), "writeRequest")).toEqual([r2]);
  });
});

describe("a client that looks for a leader", () => {
  it("trusts the reply with the highest term", () => {
    const client = clientWith();
    client.ask(write, millis(0));
    client.answered(r1, { kind: "refused" }, millis(20));
    client.named(r2, r2, term(4), millis(40));
    client.named(r3, r1, term(3), millis(50));
    expect(client.state.believedLeader).toBe(r2);
  });

  it("repeats the probe, and fails a write that no replica accepted", () => {
    const client = clientWith();
    client.ask(write, millis(0));
    client.answered(r1, { kind: "notLeader", leader: undefined }, millis(20));
    expect(nextClientTimerAt(client.state)).toBe(millis(500));
    expect(sent(client.timer(), "leaderQuestion")).toEqual([r1, r2, r3]);
    const ends: string[] = [];
    while (client.state.openOperations.length > 0) ends.push(...reported(client.timer()));
    expect(ends).toEqual(["writeFailed"]);
  });

  it("follows a redirect immediately and probes again after a refused connection", () => {
    const client = clientWith();
    client.ask(write, millis(0));
    expect(sent(client.answered(r1, { kind: "notLeader", leader: r2 }, millis(20)), "writeRequest")).toEqual([r2]);
    client.answered(r2, { kind: "refused" }, millis(40));
    client.named(r3, r3, term(1), millis(60));
    expect(sent(client.answered(r3, { kind: "notLeader", leader: r2 }, millis(80)), "writeRequest")).toEqual([r2]);
    expect(sent(client.answered(r2, { kind: "refused" }, millis(100)), "leaderQuestion")).toEqual([r1, r2, r3]);
  });

  it("probes only once for many slow replies from a live leader", () => {
    const client = clientWith();
    for (let time = 0; time < 10; time += 1) client.ask(write, millis(time));
    let questions = 0;
    while (nextClientTimerAt(client.state) < millis(400)) {
      questions += sent(client.timer(), "leaderQuestion").length;
      client.named(r1, r1, term(1), millis(90));
    }
    expect(questions).toBe(3);
  });
});

it.each([["any"], ["session"]] as const)("a read under `%s` goes on to another replica at a refusal", (readPolicy) => {
  const client = clientWith({}, { readPolicy });
  client.ask(read, seconds(1));
  expect(sent(client.answered(r1, { kind: "refused" }, seconds(1.02)), "readRequest")).toEqual([r2]);
  expect(sent(client.ask(read, seconds(1.5)), "readRequest")).toEqual([r2]);
  expect(sent(client.ask(read, seconds(2.1)), "readRequest")).toEqual([r1]);
});
