/** The state of a room. All times are real milliseconds, which the caller reads from its clock. */
import type {
  AskedQuestion,
  Ballot,
  FollowedRun,
  OpenShop,
  PhoneAnswer,
  PhoneCheck,
  PhoneEvent,
  Roster,
  RunCheck,
} from "../../data/class/classMessages.ts";
import { HERE_FOR, MOST_PHONES, PHONE_MESSAGES_A_SECOND } from "../../data/class/limits.ts";

export interface Phone {
  readonly tag: string;
  number: number;
  connections: number;
  lastSeen: number;
  /** The times of its messages in the last second. */
  sentAt: readonly number[];
  /** Its answers, by the id of their question. */
  readonly ballots: Map<string, Ballot>;
  /** The last comparison of its run with the lecturer's. */
  checked?: PhoneCheck;
}

/** The fate of an answer. It is early while the page has not filled a server that was started again. */
export type AnswerFate = "taken" | "early" | "late" | "noSuchAnswer";

const NO_BALLOT: Ballot = { first: null, second: null };

function isHere({ connections, lastSeen }: Phone, now: number): boolean {
  return connections > 0 || now - lastSeen < HERE_FOR;
}

export class Room {
  isDoorOpen = true;
  /** Null between two questions, and undefined until the page has said either. */
  question: AskedQuestion | null | undefined;
  /** Null while the phones have votes only, and undefined until the page has said either. */
  #run: FollowedRun | null | undefined;
  /** Null while the phones are no customers, and undefined until the page has said either. */
  shop: OpenShop | null | undefined;
  readonly #phones = new Map<string, Phone>();

  phoneOf(tag: string): Phone | undefined {
    return this.#phones.get(tag);
  }

  /** Opens a connection of the phone `tag`, or says why a new phone may not come in. */
  connect(tag: string, now: number): Phone | "door" | "full" {
    const phone = this.#phones.get(tag) ?? (this.isDoorOpen ? this.#admit(tag, now) : "door");
    if (typeof phone !== "string") phone.connections += 1;
    return phone;
  }

  disconnect(phone: Phone, now: number): void {
    phone.connections -= 1;
    phone.lastSeen = now;
  }

  /** Counts a message of `phone`; false if it has sent too many in the last second. */
  mayHear(phone: Phone, now: number): boolean {
    const recent = phone.sentAt.filter((at) => now - at < 1_000);
    const isAllowed = recent.length < PHONE_MESSAGES_A_SECOND;
    phone.sentAt = isAllowed ? [...recent, now] : recent;
    phone.lastSeen = now;
    return isAllowed;
  }

  /** The newest answer of a phone in the open vote counts. */
  answer(phone: Phone, { question: id, vote, place }: PhoneAnswer): AnswerFate {
    const { question } = this;
    if (question === undefined) return "early";
    if (question?.id !== id || question.vote !== vote || !question.isOpen) return "late";
    if (place >= question.answers.length) return "noSuchAnswer";
    phone.ballots.set(id, { ...this.#ballotOf(phone), [vote === 1 ? "first" : "second"]: place });
    return "taken";
  }

  /** Takes the lecturer's run, and returns the event that tells the phones. A link is not sent twice. */
  follow(run: FollowedRun | null): PhoneEvent {
    const isKnown = run !== null && run.link === this.#run?.link;
    this.#run = run;
    return isKnown ? { kind: "at", mark: run.mark } : { kind: "run", run };
  }

  /** The run hash at which the lecturer's run stands; undefined while it plays. */
  get standsAt(): string | undefined {
    return this.#run?.mark.stand?.hash;
  }

  /** The events that tell a new connection of the run and the shop. */
  get eventsOfRun(): readonly PhoneEvent[] {
    const [run, shop] = [this.#run, this.shop];
    return [
      ...(run === undefined ? [] : [{ kind: "run", run } as const]),
      ...(shop === undefined ? [] : [{ kind: "shop", shop } as const]),
    ];
  }

  /** The events that tell `phone` its number, the question and its answers. */
  eventsFor(phone: Phone): readonly PhoneEvent[] {
    const { question } = this;
    const you: PhoneEvent = { kind: "you", number: phone.number };
    return question === undefined ? [you] : [you, { kind: "asks", question, ballot: this.#ballotOf(phone) }];
  }

  roster(now: number): Roster {
    const phones = [...this.#phones.values()].map((phone) => ({
      tag: phone.tag,
      number: phone.number,
      isConnected: phone.connections > 0,
      isHere: isHere(phone, now),
      check: this.#checkOf(phone),
      ...this.#ballotOf(phone),
    }));
    return { question: this.question?.id ?? null, isDoorOpen: this.isDoorOpen, phones };
  }

  /**
   * Takes over the phones that were known before the server was started again, with their numbers and answers. Phones
   * come back sooner than the page, so a new phone may have the number of a former one: the two then trade numbers.
   */
  restore({ question, isDoorOpen, phones }: Roster, now: number): void {
    this.isDoorOpen = isDoorOpen;
    for (const { tag, number, first, second, isHere: wasHere } of phones) {
      const phone = this.#phones.get(tag) ?? this.#admit(tag, wasHere ? now : now - HERE_FOR);
      if (phone === "full") continue;
      for (const other of this.#phones.values()) if (other.number === number) other.number = phone.number;
      phone.number = number;
      if (question === null) continue;
      const newer = phone.ballots.get(question) ?? NO_BALLOT;
      phone.ballots.set(question, { first: newer.first ?? first, second: newer.second ?? second });
    }
  }

  /** An equal hash counts only at its own mark. A fault counts until the phone says something else. */
  #checkOf({ checked }: Phone): RunCheck | null {
    if (checked === undefined) return null;
    return checked.check !== "same" || checked.hash === this.standsAt ? checked.check : null;
  }

  #ballotOf({ ballots }: Phone): Ballot {
    return (this.question && ballots.get(this.question.id)) ?? NO_BALLOT;
  }

  /** In a full room a new phone takes the place of the one that has been gone for the longest time. */
  #admit(tag: string, now: number): Phone | "full" {
    if (this.#phones.size >= MOST_PHONES) {
      const gone = [...this.#phones.values()].filter((phone) => !isHere(phone, now));
      const [longest] = gone.sort((one, other) => one.lastSeen - other.lastSeen);
      if (longest === undefined) return "full";
      this.#phones.delete(longest.tag);
    }
    const taken = new Set([...this.#phones.values()].map((phone) => phone.number));
    let number = 1;
    while (taken.has(number)) number += 1;
    const phone: Phone = { tag, number, connections: 0, lastSeen: now, sentAt: [], ballots: new Map() };
    this.#phones.set(tag, phone);
    return phone;
  }
}
