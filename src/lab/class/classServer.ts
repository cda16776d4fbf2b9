/** The routes of a room. A phone is a cookie, and the window of the class is the one that has the key. */
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import {
  type FollowedRun,
  type LeadEvent,
  type LeadOrder,
  leadOrderSchema,
  type PhoneEvent,
  phoneAnswerSchema,
  phoneCheckSchema,
  phoneOrderSchema,
  phoneTurnSchema,
  type TurnedAway,
} from "../../data/class/classMessages.ts";
import {
  CONNECTIONS_OF_PHONE,
  KEY_HEADER,
  LEAD_MESSAGE_BYTES,
  PHONE_MESSAGE_BYTES,
  PULSE_EVERY,
} from "../../data/class/limits.ts";
import { type AnswerFate, type Phone, type PressFate, Room } from "./room.ts";
import { type EventStream, HttpRefusal, openEvents, postedMessage } from "./wire.ts";

/** Real milliseconds for which changes are collected before the window of the class gets a new roster. */
const ROSTER_AFTER = 200;

const REFUSALS: Readonly<Record<Exclude<AnswerFate | PressFate, "taken">, readonly [number, string]>> = {
  early: [503, "The lecturer's page is not back yet."],
  late: [409, "This vote is closed."],
  noSuchAnswer: [400, "The question has no such answer."],
  turnClosed: [409, "This turn is closed."],
  noSuchPress: [400, "The turn has no such action or moment."],
  second: [409, "This phone has had its turn."],
};

export interface RoomSettings {
  readonly key: string;
  /** The addresses of the phones' page. They are read for each connection, since a laptop may change its network. */
  readonly addresses: () => readonly string[];
  /** Real time in milliseconds. */
  readonly now: () => number;
}

type Route = (request: IncomingMessage, response: ServerResponse) => void | Promise<void>;

/** 128 random bits, for the lecturer's key and for the cookie of a phone. */
export function newSecret(): string {
  return randomBytes(16).toString("hex");
}

function sha256(text: string): Buffer {
  return createHash("sha256").update(text).digest();
}

function tagOf({ headers }: IncomingMessage): string | undefined {
  const secret = /(?:^|;\s*)phone=([0-9a-f]{32})(?:;|$)/.exec(headers.cookie ?? "")?.[1];
  return secret && sha256(secret).toString("hex").slice(0, 12);
}

function turnAway(line: EventStream<PhoneEvent>, why: TurnedAway): void {
  line.send({ kind: "away", why });
  line.end();
}

export class ClassServer {
  readonly #settings: RoomSettings;
  readonly #room = new Room();
  readonly #phoneLines = new Map<Phone, readonly EventStream<PhoneEvent>[]>();
  readonly #leadLines = new Set<EventStream<LeadEvent>>();
  readonly #pulse = setInterval(() => this.#sendPulse(), PULSE_EVERY).unref();
  /** The products that phones have ordered since the last roster, by the number of the phone. */
  readonly #orders = new Map<number, number>();
  #dueRoster: NodeJS.Timeout | undefined;

  readonly #routes: ReadonlyMap<string, Route> = new Map<string, Route>([
    ["GET /class/phone", (request, response) => this.#connectPhone(request, response)],
    ["POST /class/answer", (request) => this.#takeAnswer(request)],
    ["POST /class/check", (request) => this.#takeCheck(request)],
    ["POST /class/order", (request) => this.#takePhoneOrder(request)],
    ["POST /class/turn", (request) => this.#takePress(request)],
    ["GET /class/lead", (request, response) => this.#connectLead(request, response)],
    ["POST /class/lead", (request) => this.#takeOrder(request)],
  ]);

  constructor(settings: RoomSettings) {
    this.#settings = settings;
  }

  /** Answers `request` if it is for a route of the room, and says whether it is. */
  takes(path: string, request: IncomingMessage, response: ServerResponse): boolean {
    const route = this.#routes.get(`${request.method} ${path}`);
    if (route !== undefined) void this.#answer(route, request, response);
    return route !== undefined;
  }

  close(): void {
    clearInterval(this.#pulse);
    clearTimeout(this.#dueRoster);
  }

  async #answer(route: Route, request: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      await route(request, response);
      if (!response.headersSent) response.writeHead(204).end();
    } catch (error) {
      // A fault in one request must not end the lecture of all.
      if (!(error instanceof HttpRefusal)) console.error(error);
      const { status, message } = error instanceof HttpRefusal ? error : { status: 500, message: "The room failed." };
      // The body may be unread and of any length, so the connection is not used again.
      const headers = { "Content-Type": "text/plain; charset=utf-8", Connection: "close" };
      if (response.headersSent) response.destroy();
      else response.writeHead(status, headers).end(`${message}\n`);
    }
  }

  /** A browser without the cookie gets one and is sent here again, so one that keeps no cookies takes no place. */
  #connectPhone(request: IncomingMessage, response: ServerResponse): void {
    const { now } = this.#settings;
    const tag = tagOf(request);
    if (tag === undefined && request.url?.endsWith("?again") !== true) {
      // Without a path the cookie is for the folder of this address, wherever a proxy has put it.
      const cookie = `phone=${newSecret()}; HttpOnly; SameSite=Strict`;
      response.writeHead(307, { Location: "phone?again", "Set-Cookie": cookie, "Cache-Control": "no-store" }).end();
      return;
    }
    const phone = tag === undefined ? "cookie" : this.#room.connect(tag, now());
    const line: EventStream<PhoneEvent> = openEvents(response, () => {
      if (typeof phone !== "string") this.#disconnect(phone, line);
    });
    if (typeof phone === "string") {
      turnAway(line, phone);
      return;
    }
    const lines = [...(this.#phoneLines.get(phone) ?? []), line];
    for (const old of lines.splice(0, lines.length - CONNECTIONS_OF_PHONE)) turnAway(old, "tabs");
    this.#phoneLines.set(phone, lines);
    for (const event of [...this.#room.eventsFor(phone), ...this.#room.eventsOfRun]) line.send(event);
    this.#sendRosterSoon();
  }

  #disconnect(phone: Phone, line: EventStream<PhoneEvent>): void {
    const others = this.#phoneLines.get(phone)?.filter((other) => other !== line) ?? [];
    if (others.length === 0) this.#phoneLines.delete(phone);
    else this.#phoneLines.set(phone, others);
    this.#room.disconnect(phone, this.#settings.now());
    this.#sendRosterSoon();
  }

  /** The phone that has sent `request`, if it is in the room and does not send too often. */
  #senderOf(request: IncomingMessage): Phone {
    const phone = this.#room.phoneOf(tagOf(request) ?? "");
    if (phone === undefined) throw new HttpRefusal(401, "This phone is not in the room.");
    if (!this.#room.mayHear(phone, this.#settings.now())) throw new HttpRefusal(429, "This phone sends too often.");
    return phone;
  }

  async #takeAnswer(request: IncomingMessage): Promise<void> {
    const phone = this.#senderOf(request);
    const fate = this.#room.answer(phone, await postedMessage(request, phoneAnswerSchema, PHONE_MESSAGE_BYTES));
    if (fate !== "taken") throw new HttpRefusal(...REFUSALS[fate]);
    this.#tell(phone);
    this.#sendRosterSoon();
  }

  async #takePress(request: IncomingMessage): Promise<void> {
    const phone = this.#senderOf(request);
    const fate = this.#room.press(phone, await postedMessage(request, phoneTurnSchema, PHONE_MESSAGE_BYTES));
    if (fate !== "taken") throw new HttpRefusal(...REFUSALS[fate]);
    this.#tell(phone);
    this.#sendRosterSoon();
  }

  async #takeCheck(request: IncomingMessage): Promise<void> {
    const phone = this.#senderOf(request);
    phone.checked = await postedMessage(request, phoneCheckSchema, PHONE_MESSAGE_BYTES);
    this.#sendRosterSoon();
  }

  async #takePhoneOrder(request: IncomingMessage): Promise<void> {
    const phone = this.#senderOf(request);
    const { product } = await postedMessage(request, phoneOrderSchema, PHONE_MESSAGE_BYTES);
    if (this.#room.shop?.takesOrders !== true) throw new HttpRefusal(409, "The shop takes no orders now.");
    this.#orders.set(phone.number, product);
    this.#sendRosterSoon();
  }

  #checkKey({ headers }: IncomingMessage): void {
    const isRight = timingSafeEqual(sha256(String(headers[KEY_HEADER])), sha256(this.#settings.key));
    if (!isRight) throw new HttpRefusal(403, "This is not the key of this room.");
  }

  #connectLead(request: IncomingMessage, response: ServerResponse): void {
    this.#checkKey(request);
    const line: EventStream<LeadEvent> = openEvents(response, () => this.#leadLines.delete(line));
    this.#leadLines.add(line);
    line.send({ kind: "room", addresses: [...this.#settings.addresses()] });
    line.send({ kind: "roster", roster: this.#room.roster(this.#settings.now()) });
  }

  async #takeOrder(request: IncomingMessage): Promise<void> {
    this.#checkKey(request);
    const order = await postedMessage(request, leadOrderSchema, LEAD_MESSAGE_BYTES);
    if (order.kind === "run") this.#takeRun(order.run);
    else if (order.kind === "shop") {
      this.#room.shop = order.shop;
      this.#tellAll(order);
    } else this.#changeRoom(order);
  }

  #takeRun(run: FollowedRun | null): void {
    const before = this.#room.standsAt;
    this.#tellAll(this.#room.follow(run));
    if (this.#room.standsAt !== before) this.#sendRosterSoon();
  }

  #changeRoom(order: Exclude<LeadOrder, { readonly kind: "run" | "shop" }>): void {
    // The window of the class gets the last answers to a question before the next one takes its place in the roster.
    if (this.#dueRoster !== undefined) this.#sendRoster();
    if (order.kind === "asks") this.#room.question = order.question;
    else if (order.kind === "turn") this.#room.turn = order.turn;
    else if (order.kind === "door") this.#room.isDoorOpen = order.isOpen;
    else this.#room.restore(order.roster, this.#settings.now());
    if (order.kind !== "door") for (const phone of this.#phoneLines.keys()) this.#tell(phone);
    this.#sendRoster();
  }

  #tell(phone: Phone): void {
    for (const event of this.#room.eventsFor(phone)) {
      for (const line of this.#phoneLines.get(phone) ?? []) line.send(event);
    }
  }

  #tellAll(event: PhoneEvent): void {
    for (const lines of this.#phoneLines.values()) for (const line of lines) line.send(event);
  }

  #sendRosterSoon(): void {
    this.#dueRoster ??= setTimeout(() => this.#sendRoster(), ROSTER_AFTER).unref();
  }

  #sendRoster(): void {
    clearTimeout(this.#dueRoster);
    this.#dueRoster = undefined;
    const roster = this.#room.roster(this.#settings.now());
    for (const line of this.#leadLines) line.send({ kind: "roster", roster });
    const orders = [...this.#orders].map(([number, product]) => ({ number, product }));
    this.#orders.clear();
    if (orders.length > 0) for (const line of this.#leadLines) line.send({ kind: "orders", orders });
  }

  /** The pulse of a phone is an event and no comment, so that its page can tell a dead connection from a silent one. */
  #sendPulse(): void {
    this.#tellAll({ kind: "pulse" });
    this.#sendRoster();
  }
}
