// All that somebody in the room could do wrong, on a server that the test starts itself.
import { once } from "node:events";
import type { Server } from "node:http";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { LeadEvent, OfferedTurn } from "../../../src/data/class/classMessages.ts";
import { KEY_HEADER, LEAD_MESSAGE_BYTES, LONGEST_FOLLOWED_LINK } from "../../../src/data/class/limits.ts";
import { ClassServer, newSecret } from "../../../src/lab/class/classServer.ts";
import { pageServer } from "../../../src/lab/pageServer.ts";
import { classQuestion } from "../../support/classQuestion.ts";
import { askRoom, joinRoom, type Listener, leadWith } from "../../support/classRoom.ts";

const key = newSecret();
let server: Server;
let port: number;
let now: number;
let lead: Listener<LeadEvent>;

async function listening(started: Server): Promise<number> {
  await once(started.listen(0, "127.0.0.1"), "listening");
  const address = started.address();
  return typeof address === "object" && address !== null ? address.port : 0;
}

beforeEach(async () => {
  now = 0;
  server = pageServer(new Map(), new ClassServer({ key, addresses: () => ["http://laptop/v"], now: () => now }));
  port = await listening(server);
  lead = await leadWith(port, key);
});

afterEach(() => {
  server.close();
  server.closeAllConnections();
});

const ask = (question = classQuestion()) => lead.post("lead", { kind: "asks", question });
const answer = (place: unknown, more = {}) => ({ question: "q1", vote: 1, place, ...more });
const firsts = () => lead.last("roster")?.roster.phones.map(({ first }) => first);

it("counts the newest answer of a phone once, from whichever of its tabs", async () => {
  await ask();
  const [one, other] = [await joinRoom(port), await joinRoom(port)];
  const tab = await joinRoom(port, one.headers);
  for (const [phone, place] of [
    [one, 0],
    [one, 0],
    [tab, 2],
    [other, 1],
  ] as const) {
    expect(await phone.post("answer", answer(place))).toBe(204);
  }
  await expect.poll(firsts).toEqual([2, 1]);
  await expect.poll(() => one.last("asks")?.ballot.first).toBe(2);
  await joinRoom(port, one.headers);
  await expect.poll(() => one.last("away")?.why).toBe("tabs");
  expect(lead.last("room")?.addresses).toEqual(["http://laptop/v"]);
});

it("takes no answer early, late, or for another vote, and tells the page of those that were just in time", async () => {
  const phone = await joinRoom(port);
  expect(await phone.post("answer", answer(0))).toBe(503);
  await ask();
  expect(await phone.post("answer", answer(0, { vote: 2 }))).toBe(409);
  expect(await phone.post("answer", answer(0, { question: "q2" }))).toBe(409);
  expect(await phone.post("answer", answer(1))).toBe(204);
  await ask(classQuestion({ id: "q2", isOpen: false }));
  expect(await phone.post("answer", answer(0, { question: "q2" }))).toBe(409);
  await expect.poll(() => lead.last("roster")?.roster.question).toBe("q2");
  const ofFirst = lead.events.findLast((event) => event.kind === "roster" && event.roster.question === "q1");
  expect(ofFirst).toMatchObject({ roster: { phones: [{ first: 1 }] } });
});

it("lets nobody answer for another phone, and passes no word of a phone on", async () => {
  await ask();
  const phone = await joinRoom(port);
  await expect.poll(firsts).toEqual([null]);
  const tag = lead.last("roster")?.roster.phones[0]?.tag ?? "";
  for (const Cookie of ["", `phone=${newSecret()}`, `phone=${tag}`, "phone=rude"]) {
    expect(await phone.post("answer", answer(0), { Cookie })).toBe(401);
  }
  const wrong = [
    answer("rude"),
    answer(0, { say: "rude" }),
    answer(0, { tag }),
    answer(3),
    answer(-1),
    answer(0.5),
    "rude",
    "null",
  ];
  for (const message of wrong) {
    now += 1_000;
    expect(await phone.post("answer", message), JSON.stringify(message)).toBe(400);
  }
  // A page of another site can send plain text only.
  expect(await phone.post("answer", answer(0), { "Content-Type": "text/plain" })).toBe(415);
  expect(await phone.post("answer", answer(2))).toBe(204);
  await expect.poll(firsts).toEqual([2]);
  expect(JSON.stringify(lead.events)).not.toContain("rude");
});

it("refuses a sixth message in a second, and one that is too long", async () => {
  await ask();
  const phone = await joinRoom(port);
  const statuses = [];
  for (let sent = 0; sent < 6; sent += 1) statuses.push(await phone.post("answer", answer(0)));
  expect(statuses).toEqual([204, 204, 204, 204, 204, 429]);
  now += 1_000;
  expect(await phone.post("answer", JSON.stringify(answer(0)).padEnd(256))).toBe(204);
  expect(await phone.post("answer", JSON.stringify(answer(0)).padEnd(257))).toBe(413);
  expect(await lead.post("lead", " ".repeat(LEAD_MESSAGE_BYTES + 1))).toBe(413);
});

const HASH = "0123456789abcdef";
const markAt = (at: number, hash?: string) => ({ at, commands: 0, stand: hash ? { events: 1, hash } : null });
const follow = (link: string, mark = markAt(1)) => lead.post("lead", { kind: "run", run: { link, mark } });
const openShop = (takesOrders: boolean) =>
  lead.post("lead", { kind: "shop", shop: { search: "headlamp", takesOrders, isTold: false } });

it("sends a link once, and begins each connection with the link and its newest mark", async () => {
  const early = await joinRoom(port);
  for (const [link, at] of [
    ["one", 1],
    ["one", 2],
    ["two", 1],
    ["two", 3],
  ] as const)
    await follow(link, markAt(at));
  await openShop(false);
  const late = await joinRoom(port);
  await expect.poll(() => early.events.map(({ kind }) => kind)).toEqual(["you", "run", "at", "run", "at", "shop"]);
  await expect.poll(() => late.events.map(({ kind }) => kind)).toEqual(["you", "run", "shop"]);
  expect(late.last("run")?.run).toEqual({ link: "two", mark: markAt(3) });
  expect(await follow("x".repeat(LONGEST_FOLLOWED_LINK + 1))).toBe(400);
});

it("counts an equal hash only at its own mark, and a fault until the phone takes it back", async () => {
  const phone = await joinRoom(port);
  const check = () => lead.last("roster")?.roster.phones[0]?.check;
  await follow("one", markAt(1, HASH));
  expect(await phone.post("check", { check: "same", hash: HASH })).toBe(204);
  await expect.poll(check).toBe("same");
  await follow("one", markAt(2, "f".repeat(16)));
  await expect.poll(check).toBe(null);
  await phone.post("check", { check: "other", hash: HASH });
  await expect.poll(check).toBe("other");
});

it("passes on orders only while the shop takes them, and takes no words with an order or a check", async () => {
  await joinRoom(port);
  const phone = await joinRoom(port);
  expect(await phone.post("order", { product: 1 })).toBe(409);
  await openShop(false);
  expect(await phone.post("order", { product: 1 })).toBe(409);
  await openShop(true);
  const wrong = [
    ["order", { product: "rude" }],
    ["order", { product: 1, name: "rude" }],
    ["order", { product: 1, number: 1 }],
    ["order", { product: -1 }],
    ["order", { product: 1_000 }],
    ["check", { check: "rude", hash: null }],
    ["check", { check: "same", hash: "rude" }],
    ["check", { check: "same", hash: HASH, old: 27 }],
  ] as const;
  for (const [route, message] of wrong) {
    now += 1_000;
    expect(await phone.post(route, message), JSON.stringify(message)).toBe(400);
    expect(await phone.post(route, message, { Cookie: "" })).toBe(401);
    expect(await phone.post(route, " ".repeat(257))).toBe(413);
  }
  now += 1_000;
  const statuses = [];
  for (let sent = 0; sent < 6; sent += 1) statuses.push(await phone.post("order", { product: 7 }));
  expect(statuses).toEqual([204, 204, 204, 204, 204, 429]);
  await expect.poll(() => lead.last("orders")?.orders).toEqual([{ number: 2, product: 7 }]);
  expect(JSON.stringify(lead.events)).not.toContain("rude");
});

it("lets only the key lead", async () => {
  const phone = await joinRoom(port);
  for (const headers of [{}, { [KEY_HEADER]: newSecret() }, { [KEY_HEADER]: "undefined" }]) {
    expect(await phone.post("lead", { kind: "door", isOpen: false }, headers)).toBe(403);
    expect((await askRoom(port, `/class/lead?key=${key}`, headers)).resume().statusCode).toBe(403);
  }
});

it("lets nobody new through a closed door, and gives no place to a browser without cookies", async () => {
  const early = await joinRoom(port);
  await lead.post("lead", { kind: "door", isOpen: false });
  early.close();
  const [back, late, bare] = [await joinRoom(port, early.headers), await joinRoom(port), await joinRoom(port, {})];
  await expect
    .poll(() => [back.last("you")?.number, late.last("away")?.why, bare.last("away")?.why])
    .toEqual([1, "door", "cookie"]);
  const { headers } = (await askRoom(port, "/class/phone", {})).resume();
  expect(headers["set-cookie"]).toEqual([expect.stringMatching(/^phone=\w{32}; HttpOnly; SameSite=Strict$/)]);
});

it("cuts off a phone that does not read, and goes on", async () => {
  const phone = await joinRoom(port);
  phone.close();
  const deaf = await askRoom(port, "/class/phone", phone.headers);
  deaf.on("error", () => deaf.destroy());
  const isConnected = () => lead.last("roster")?.roster.phones[0]?.isConnected;
  await expect.poll(isConnected).toBe(true);
  // The buffers of the system fill first.
  for (let sent = 0; sent < 500 && isConnected(); sent += 1) await ask(classQuestion({ more: "x".repeat(200_000) }));
  await expect.poll(isConnected).toBe(false);
});

it("has no room without --share", async () => {
  const plain = pageServer(new Map());
  const other = await listening(plain);
  for (const path of ["/v", "/class/phone", "/class/lead"])
    expect((await askRoom(other, path, {})).resume().statusCode).toBe(404);
  plain.close();
});

const TURN: OfferedTurn = {
  id: "t1",
  isOpen: true,
  task: "Save the orders.",
  more: "",
  link: "",
  from: 0,
  pressSteps: 80,
  steps: 110,
  actions: ["Kill r1", "End the cut"].map((say) => ({ say, actions: [] })),
  measures: [],
};
const offer = (more: Partial<OfferedTurn> = {}) => lead.post("lead", { kind: "turn", turn: { ...TURN, ...more } });
const pressed = (action: unknown, step: unknown, more = {}) => ({ turn: "t1", press: { action, step }, ...more });
const presses = () => lead.last("roster")?.roster.phones.map(({ press }) => press);

it("takes one press of each phone, neither early nor late, and tells it again to a phone that comes back", async () => {
  const [phone, slow] = [await joinRoom(port), await joinRoom(port)];
  expect(await phone.post("turn", pressed(1, 79))).toBe(503);
  await offer();
  expect(await phone.post("turn", pressed(1, 79))).toBe(204);
  expect(await phone.post("turn", pressed(1, 79))).toBe(204);
  expect(await phone.post("turn", pressed(0, 3))).toBe(409);
  expect(await slow.post("turn", pressed(0, 3, { turn: "t2" }))).toBe(409);
  await offer({ isOpen: false });
  expect(await slow.post("turn", pressed(0, 3))).toBe(409);
  await expect.poll(presses).toEqual([{ action: 1, step: 79 }, undefined]);
  const woken = await joinRoom(port, phone.headers);
  await expect.poll(() => woken.last("turn")?.press).toEqual({ action: 1, step: 79 });
});

it("takes no press that the turn does not have, and neither words nor measures", async () => {
  await offer();
  const phone = await joinRoom(port);
  const wrong = [
    pressed(2, 0),
    pressed(0, 80),
    pressed(-1, 0),
    pressed(0, 0.5),
    pressed(null, 7),
    pressed("rude", 0),
    pressed(0, 0, { link: "rude" }),
    { turn: "t1", press: { action: 0, step: 0, lost: 0 } },
  ];
  for (const message of wrong) {
    now += 1_000;
    expect(await phone.post("turn", message), JSON.stringify(message)).toBe(400);
  }
  expect(await phone.post("turn", JSON.stringify(pressed(0, 0)).padEnd(257))).toBe(413);
  expect(await phone.post("turn", pressed(0, 0), { Cookie: `phone=${newSecret()}` })).toBe(401);
  expect(await phone.post("turn", pressed(null, 0))).toBe(204);
  await expect.poll(presses).toEqual([{ action: null, step: 0 }]);
});

it("has the presses of a former server, so that nobody gets a second turn", async () => {
  const phone = await joinRoom(port);
  await expect.poll(presses).toEqual([undefined]);
  const known = lead.last("roster")?.roster;
  const phones = known?.phones.map((one) => ({ ...one, press: { action: 0, step: 5 } }));
  expect(await lead.post("lead", { kind: "restore", roster: { ...known, turn: "t1", phones } })).toBe(204);
  await offer();
  await expect.poll(() => phone.last("turn")?.press).toEqual({ action: 0, step: 5 });
  expect(await phone.post("turn", pressed(1, 0))).toBe(409);
});
