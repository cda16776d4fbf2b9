/** The state of a room. All times are real milliseconds, which the caller reads from its clock. */
import type {
  AskedQuestion,
  Ballot,
  FollowedRun,
  OfferedTurn,
  OpenShop,
  PhoneAnswer,
  PhoneCheck,
  PhoneEvent,
  PhoneTurn,
  Roster,
  RunCheck,
  TurnPress,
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
  /** Its presses, by the id of their turn. */
  readonly presses: Map<string, TurnPress>;
  /** The last comparison of its run with the lecturer's. */
  checked?: PhoneCheck;
}

/** The fate of an answer. It is early while the page has not filled a server that was started again. */
export type AnswerFate = "taken" | "early" | "late" | "noSuchAnswer";

/** The fate of a press. It is a second one if the phone has handed in another. */
export type PressFate = "taken" | "early" | "turnClosed" | "noSuchPress" | "second";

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
  /** Null between two turns, and undefined until the page has said either. */
  turn: OfferedTurn | null | undefined;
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

  /** The first press of a phone in the open turn counts. It may be sent again. */
  press(phone: Phone, { turn: id, press }: PhoneTurn): PressFate {
    const { turn } = this;
    if (turn === undefined) return "early";
    const known = phone.presses.get(id);
    if (known !== undefined) return known.action === press.action && known.step === press.step ? "taken" : "second";
    if (turn?.id !== id || !turn.isOpen) return "turnClosed";
    const { action, step } = press;
    if (action === null ? step !== 0 : action >= turn.actions.length || step >= turn.pressSteps) return "noSuchPress";
    phone.presses.set(id, press);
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

  /** The events that tell `phone` its number, the question with its answers, and the turn with its press. */
  eventsFor(phone: Phone): readonly PhoneEvent[] {
    const { question, turn } = this;
    return [
      { kind: "you", number: phone.number },
      ...(question === undefined ? [] : [{ kind: "asks", question, ballot: this.#ballotOf(phone) } as const]),
      ...(turn === undefined ? [] : [{ kind: "turn", turn, press: this.#pressOf(phone) ?? null } as const]),
    ];
  }

  roster(now: number): Roster {
    const phones = [...this.#phones.values()].map((phone) => ({
      tag: phone.tag,
      number: phone.number,
      isConnected: phone.connections > 0,
      isHere: isHere(phone, now),
      check: this.#checkOf(phone),
      press: this.#pressOf(phone),
      ...this.#ballotOf(phone),
    }));
    return { question: this.question?.id ?? null, turn: this.turn?.id, isDoorOpen: this.isDoorOpen, phones };
  }

  /**
   * Takes over the phones that were known before the server was started again, with numbers, answers and presses. Phones
   * come back sooner than the page, so a new phone may have the number of a former one: the two then trade numbers.
   */
  restore({ question, turn, isDoorOpen, phones }: Roster, now: number): void {
    this.isDoorOpen = isDoorOpen;
    for (const { tag, number, first, second, press, isHere: wasHere } of phones) {
      const phone = this.#phones.get(tag) ?? this.#admit(tag, wasHere ? now : now - HERE_FOR);
      if (phone === "full") continue;
      for (const other of this.#phones.values()) if (other.number === number) other.number = phone.number;
      phone.number = number;
      if (turn !== undefined && press !== undefined) phone.presses.set(turn, press);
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

  #pressOf({ presses }: Phone): TurnPress | undefined {
    return this.turn ? presses.get(this.turn.id) : undefined;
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
    const phone: Phone = {
      tag,
      number,
      connections: 0,
      lastSeen: now,
      sentAt: [],
      ballots: new Map(),
      presses: new Map(),
    };
    this.#phones.set(tag, phone);
    return phone;
  }
}
