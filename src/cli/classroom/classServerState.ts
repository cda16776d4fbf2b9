/**
 * The in-memory state of a class session. It holds no names or addresses and does no I/O. Callers pass in the
 * wall-clock time in milliseconds.
 */
import type {
  AskedQuestion,
  Ballot,
  ExercisePress,
  FollowedRun,
  OfferedExercise,
  PhoneAnswer,
  PhoneCheck,
  PhoneEvent,
  PhoneExerciseAnswer,
  PhoneShopState,
  Roster,
  RunCheck,
} from "../../data/classroom/classMessages.ts";
import { MAX_PHONE_MESSAGES_PER_SECOND, MAX_PHONES, PRESENCE_TIMEOUT_MS } from "../../data/classroom/limits.ts";

export interface Phone {
  readonly tag: string;
  number: number;
  connectionCount: number;
  lastSeen: number;
  /** The times of its messages in the last second. */
  sentAt: readonly number[];
  /** Its answers, by the id of their question. */
  readonly ballots: Map<string, Ballot>;
  /** Its submissions, by exercise ID. */
  readonly presses: Map<string, ExercisePress>;
  /** The result of its last run hash comparison with the presenter. */
  hashCheck?: PhoneCheck;
}

/** `early` means that the server has restarted and the presenter has not restored its state yet. */
export type AnswerStatus = "taken" | "early" | "late" | "noSuchAnswer";

/** `second` means that the phone has already submitted something different. */
export type SubmissionStatus = "taken" | "early" | "turnClosed" | "noSuchPress" | "second";

const NO_BALLOT: Ballot = { first: null, second: null };

function isPresent({ connectionCount, lastSeen }: Phone, now: number): boolean {
  return connectionCount > 0 || now - lastSeen < PRESENCE_TIMEOUT_MS;
}

function hasLeftWithoutAnswering({ connectionCount, ballots, presses }: Phone): boolean {
  return (
    connectionCount === 0 &&
    presses.size === 0 &&
    [...ballots.values()].every(({ first, second }) => (first ?? second) === null)
  );
}

export class ClassServerState {
  isDoorOpen = true;
  /** Null between questions. This field and the next three are undefined until the presenter sends them. */
  question: AskedQuestion | null | undefined;
  /** Null while phones only vote and do not follow the run. */
  #run: FollowedRun | null | undefined;
  /** Null while phones are not acting as customers. */
  shop: PhoneShopState | null | undefined;
  /** The current exercise, or null between exercises. */
  exercise: OfferedExercise | null | undefined;
  readonly #phones = new Map<string, Phone>();

  phoneOf(tag: string): Phone | undefined {
    return this.#phones.get(tag);
  }

  /** Registers a connection. Returns "door" if joining is closed, or "full" if there is no free slot. */
  connect(tag: string, now: number): Phone | "door" | "full" {
    const phone = this.#phones.get(tag) ?? (this.isDoorOpen ? this.#admit(tag, now) : "door");
    if (typeof phone !== "string") phone.connectionCount += 1;
    return phone;
  }

  disconnect(phone: Phone, now: number): void {
    phone.connectionCount -= 1;
    phone.lastSeen = now;
  }

  /** Counts a message against the phone's rate limit. Returns false if it is over the limit. */
  admitMessage(phone: Phone, now: number): boolean {
    const recent = phone.sentAt.filter((at) => now - at < 1_000);
    const isAllowed = recent.length < MAX_PHONE_MESSAGES_PER_SECOND;
    phone.sentAt = isAllowed ? [...recent, now] : recent;
    phone.lastSeen = now;
    return isAllowed;
  }

  /** Records a vote. A phone may change its answer while the vote is open. */
  answer(phone: Phone, { question: id, vote, place }: PhoneAnswer): AnswerStatus {
    const { question } = this;
    if (question === undefined) return "early";
    if (question?.id !== id || question.vote !== vote || !question.isOpen) return "late";
    if (place >= question.answers.length) return "noSuchAnswer";
    phone.ballots.set(id, { ...this.#ballotOf(phone), [vote === 1 ? "first" : "second"]: place });
    return "taken";
  }

  /** Records an exercise submission. Only the first counts, and resending it is harmless. */
  press(phone: Phone, { turn: id, press }: PhoneExerciseAnswer): SubmissionStatus {
    const { exercise } = this;
    if (exercise === undefined) return "early";
    const earlierPress = phone.presses.get(id);
    if (earlierPress !== undefined)
      return earlierPress.action === press.action && earlierPress.step === press.step ? "taken" : "second";
    if (exercise?.id !== id || !exercise.isOpen) return "turnClosed";
    const { action, step } = press;
    if (action === null ? step !== 0 : action >= exercise.actions.length || step >= exercise.pressSteps)
      return "noSuchPress";
    phone.presses.set(id, press);
    return "taken";
  }

  /** Stores the presenter's run and returns the event to broadcast, which omits an unchanged link. */
  follow(run: FollowedRun | null): PhoneEvent {
    const isKnown = run !== null && run.link === this.#run?.link;
    this.#run = run;
    return isKnown ? { kind: "at", mark: run.mark } : { kind: "run", run };
  }

  /** The hash of the presenter's paused run, or undefined while it plays. */
  get pausedHash(): string | undefined {
    return this.#run?.mark.stand?.hash;
  }

  /** The events that bring a new connection up to date on the run and the shop. */
  get eventsOfRun(): readonly PhoneEvent[] {
    const [run, shop] = [this.#run, this.shop];
    return [
      ...(run === undefined ? [] : [{ kind: "run", run } as const]),
      ...(shop === undefined ? [] : [{ kind: "shop", shop } as const]),
    ];
  }

  /** The events that carry the phone's number, the current question and exercise, and its responses to them. */
  eventsFor(phone: Phone): readonly PhoneEvent[] {
    const { question, exercise } = this;
    return [
      { kind: "you", number: phone.number },
      ...(question === undefined ? [] : [{ kind: "asks", question, ballot: this.#ballotOf(phone) } as const]),
      ...(exercise === undefined
        ? []
        : [{ kind: "turn", turn: exercise, press: this.#pressOf(phone) ?? null } as const]),
    ];
  }

  roster(now: number): Roster {
    const phones = [...this.#phones.values()].map((phone) => ({
      tag: phone.tag,
      number: phone.number,
      isConnected: phone.connectionCount > 0,
      isHere: isPresent(phone, now),
      check: this.#currentHashCheck(phone),
      press: this.#pressOf(phone),
      ...this.#ballotOf(phone),
    }));
    return { question: this.question?.id ?? null, turn: this.exercise?.id, isDoorOpen: this.isDoorOpen, phones };
  }

  /**
   * Restores phones and their responses after a server restart. Phones reconnect before the presenter does, so a number
   * may already be taken, in which case the two phones swap.
   */
  restore({ question, turn, isDoorOpen, phones }: Roster, now: number): void {
    this.isDoorOpen = isDoorOpen;
    // A restarted server admits everybody until it learns that joining was closed.
    for (const tag of isDoorOpen ? [] : this.#phones.keys()) {
      if (!phones.some((phone) => phone.tag === tag)) this.#phones.delete(tag);
    }
    for (const { tag, number, first, second, press, isHere: wasHere } of phones) {
      const phone = this.#phones.get(tag) ?? this.#admit(tag, wasHere ? now : now - PRESENCE_TIMEOUT_MS);
      if (phone === "full") continue;
      for (const otherPhone of this.#phones.values())
        if (otherPhone.number === number) otherPhone.number = phone.number;
      phone.number = number;
      if (turn !== undefined && press !== undefined) phone.presses.set(turn, press);
      if (question === null) continue;
      const newerBallot = phone.ballots.get(question) ?? NO_BALLOT;
      phone.ballots.set(question, { first: newerBallot.first ?? first, second: newerBallot.second ?? second });
    }
  }

  /** A match is valid only while the presenter stays at that hash. A failure persists until the phone reports again. */
  #currentHashCheck({ hashCheck }: Phone): RunCheck | null {
    if (hashCheck === undefined) return null;
    return hashCheck.check !== "same" || hashCheck.hash === this.pausedHash ? hashCheck.check : null;
  }

  #pressOf({ presses }: Phone): ExercisePress | undefined {
    return this.exercise ? presses.get(this.exercise.id) : undefined;
  }

  #ballotOf({ ballots }: Phone): Ballot {
    return (this.question && ballots.get(this.question.id)) ?? NO_BALLOT;
  }

  /** When the session is full, evicts the phone that has been gone longest. */
  #admit(tag: string, now: number): Phone | "full" {
    if (this.#phones.size >= MAX_PHONES) {
      const absentPhones = [...this.#phones.values()].filter(
        (phone) => !isPresent(phone, now) || hasLeftWithoutAnswering(phone),
      );
      const [longest] = absentPhones.sort((a, b) => a.lastSeen - b.lastSeen);
      if (longest === undefined) return "full";
      this.#phones.delete(longest.tag);
    }
    const usedNumbers = new Set([...this.#phones.values()].map((phone) => phone.number));
    let phoneNumber = 1;
    while (usedNumbers.has(phoneNumber)) phoneNumber += 1;
    const phone: Phone = {
      tag,
      number: phoneNumber,
      connectionCount: 0,
      lastSeen: now,
      sentAt: [],
      ballots: new Map(),
      presses: new Map(),
    };
    this.#phones.set(tag, phone);
    return phone;
  }
}
