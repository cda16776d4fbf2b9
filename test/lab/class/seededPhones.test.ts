// 300 seeded phones with the logic of their page, a room, and the counts of the lecturer's page, over a network that loses messages.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { nextBelow, nextChance, rngStream } from "../../../src/base/rng.ts";
import type { AskedQuestion, Ballot, PhoneAnswer } from "../../../src/data/class/classMessages.ts";
import { HERE_FOR, MOST_PHONES } from "../../../src/data/class/limits.ts";
import { type Phone, Room } from "../../../src/lab/class/room.ts";
import {
  afterEvent,
  afterPress,
  afterTaken,
  newVoter,
  placeInVote,
  unsentAnswer,
  type Voter,
} from "../../../src/phone/voter.ts";
import { screenOfVoter } from "../../../src/phone/voterWords.ts";
import { allCounted, isLectureId, type Presenting, withPhoneVotes } from "../../../src/view/store/presenting.ts";
import { cases } from "../../support/cases.ts";
import { classQuestion } from "../../support/classQuestion.ts";

interface Person {
  readonly tag: string;
  voter: Voter;
  /** Undefined while the phone sleeps. */
  line: Phone | undefined;
  /** The model: the last answer in each vote that reached the room before the close. */
  counts: Ballot;
}

const NONE: Ballot = { first: null, second: null };
const lecture = "lecture-1";
if (!isLectureId(lecture)) throw new Error("That should be an id.");
const NEW_LECTURE: Presenting = { lecture, isBlack: false, began: 0, chapter: undefined, course: undefined, votes: {} };

class Hall {
  room = new Room();
  question = classQuestion();
  page = NEW_LECTURE;
  now = 0;
  readonly people: readonly Person[] = Array.from({ length: MOST_PHONES }, (_, at) => ({
    tag: at.toString(16).padStart(12, "0"),
    voter: newVoter(undefined),
    line: undefined,
    counts: NONE,
  }));

  tell(person: Person): void {
    for (const event of person.line ? this.room.eventsFor(person.line) : [])
      person.voter = afterEvent(person.voter, event);
  }

  ask(question: AskedQuestion): void {
    [this.question, this.room.question] = [question, question];
    for (const person of this.people) this.tell(person);
  }

  wake(person: Person): void {
    if (person.line !== undefined) return;
    const phone = this.room.connect(person.tag, this.now);
    if (typeof phone === "string") throw new Error(`The room says "${phone}".`);
    person.line = phone;
    this.tell(person);
  }

  sleep(person: Person): void {
    if (person.line !== undefined) this.room.disconnect(person.line, this.now);
    person.line = undefined;
  }

  deliver(person: Person, answer: PhoneAnswer): void {
    const phone = this.room.phoneOf(person.tag);
    if (phone === undefined) return;
    const isInTime = this.question.isOpen && this.question.vote === answer.vote;
    expect(this.room.answer(phone, answer)).toBe(isInTime ? "taken" : "late");
    if (isInTime) person.counts = { ...person.counts, [answer.vote === 1 ? "first" : "second"]: answer.place };
    this.tell(person);
  }

  readRoster(): void {
    const heard = this.room.roster(this.now).phones.map(({ tag, first, second }) => [tag, [first, second] as const]);
    this.page = withPhoneVotes(this.page, "question", Object.fromEntries(heard));
  }

  /** The phones that are awake come back in another order, and sooner than the page. */
  restart(): void {
    const roster = this.room.roster(this.now);
    const awake = this.people.filter(({ line }) => line !== undefined).reverse();
    for (const person of awake) this.sleep(person);
    this.room = new Room();
    for (const person of awake) this.wake(person);
    this.room.restore(roster, this.now);
    this.ask(this.question);
    for (const { tag, number } of roster.phones) expect(this.room.phoneOf(tag)?.number).toBe(number);
  }
}

function playVote(hall: Hall, seed: number, round: number): void {
  const rng = rngStream(seed, round);
  for (let step = 0; step < 3_000; step += 1) {
    hall.now += 20;
    const person = hall.people[nextBelow(rng, MOST_PHONES)];
    if (person === undefined) throw new Error("Nobody sits there.");
    if (step === 1_500) hall.restart();
    if (step % 100 === 0) hall.readRoster();
    if (nextChance(rng, 0.3)) hall.sleep(person);
    else if (nextChance(rng, 0.5)) hall.wake(person);
    // A phone without a connection still shows the last question that it has heard.
    if (nextChance(rng, 0.2)) person.voter = afterPress(person.voter, nextBelow(rng, 3));
    const answer = unsentAnswer(person.voter);
    // A message is lost, arrives, or arrives twice.
    for (let times = nextBelow(rng, 3); answer !== undefined && times > 0; times -= 1) hall.deliver(person, answer);
  }
}

describe.each(Array.from({ length: cases(50, 2) }, (_, at) => at + 1))("a class with seed %i", (seed) => {
  it("is counted by each phone's last answer before the close, and each phone says so", () => {
    const hall = new Hall();
    hall.ask(classQuestion());
    playVote(hall, seed, 1);
    hall.ask(classQuestion({ vote: 2 }));
    playVote(hall, seed, 2);
    hall.ask(classQuestion({ vote: 2, isOpen: false }));
    playVote(hall, seed, 3);
    hall.readRoster();

    const countOf = (vote: 1 | 2) =>
      [0, 1, 2].map((place) => hall.people.filter(({ counts }) => placeInVote(counts, vote) === place).length);
    const { phones } = hall.page.votes.question ?? {};
    expect(allCounted({ first: [], second: [], talkingSince: 0, phones })).toEqual({
      first: countOf(1),
      second: countOf(2),
    });
    expect(Math.min(...countOf(1), ...countOf(2))).toBeGreaterThan(20);

    let late = 0;
    for (const person of hall.people) {
      hall.wake(person);
      const { counts, voter } = person;
      const { answers, foot } = screenOfVoter(voter);
      expect(answers.findIndex(({ isChosen }) => isChosen)).toBe(counts.second ?? counts.first ?? -1);
      const pressed = voter.pressed?.answer;
      const isLate = pressed !== undefined && placeInVote(counts, pressed.vote) !== pressed.place;
      expect(foot.includes("too late")).toBe(isLate);
      late += Number(isLate);
    }
    expect(late).toBeGreaterThan(0);
  });
});

describe("a room", () => {
  function connected(room: Room, tag: string, now: number): Phone {
    const phone = room.connect(tag, now);
    if (typeof phone === "string") throw new Error(`The room says "${phone}".`);
    return phone;
  }

  it("counts a phone as here for ten minutes after it has locked", () => {
    const room = new Room();
    room.disconnect(connected(room, "a", 0), 5);
    expect(room.roster(HERE_FOR).phones).toMatchObject([{ isHere: true, isConnected: false }]);
    expect(room.roster(HERE_FOR + 5).phones).toMatchObject([{ isHere: false }]);
  });

  it("is full with 300 phones, until one of them has been gone for ten minutes", () => {
    const room = new Room();
    const phones = Array.from({ length: MOST_PHONES }, (_, at) => connected(room, `phone ${at}`, 0));
    for (const phone of phones.slice(7, 8)) room.disconnect(phone, 0);
    expect(room.connect("next", HERE_FOR - 1)).toBe("full");
    expect(connected(room, "next", HERE_FOR).number).toBe(8);
  });

  it("knows a phone that has slept for long after a new start, behind a closed door too", () => {
    const former = new Room();
    connected(former, "awake", 0);
    former.disconnect(connected(former, "asleep", 0), 0);
    former.isDoorOpen = false;
    const room = new Room();
    room.restore(former.roster(HERE_FOR), 0);
    expect(room.roster(0).phones.map(({ isHere }) => isHere)).toEqual([true, false]);
    expect(connected(room, "asleep", 1).number).toBe(2);
  });
});

describe("a phone", () => {
  const asks = (first: number | null, question: AskedQuestion | null = classQuestion()) =>
    ({ kind: "asks", question, ballot: { first, second: null } }) as const;
  const counted = afterEvent(afterPress(afterEvent(newVoter(undefined), asks(null)), 2), asks(2));

  it("sends its answer again to a server that has lost it, but not over the newer one of another tab", () => {
    expect(unsentAnswer(counted)).toBeUndefined();
    expect(unsentAnswer(afterEvent(counted, asks(null)))).toEqual({ question: "q1", vote: 1, place: 2 });
    expect(unsentAnswer(afterEvent(counted, asks(0)))).toBeUndefined();
  });

  it("does not call an answer late that the server took just before the phone slept", () => {
    const pressed = afterPress(afterEvent({ ...newVoter(undefined), line: "open" }, asks(null)), 2);
    const taken = afterTaken(pressed, present(unsentAnswer(pressed), "an answer"));
    const isLate = (voter: Voter) => screenOfVoter(afterEvent(voter, asks(null, null))).foot.includes("too late");
    expect([pressed, taken, afterPress(taken, 1)].map(isLate)).toEqual([true, false, true]);
    // A server that was started again has lost the answer.
    expect(isLate(afterEvent(taken, asks(null)))).toBe(true);
  });

  it("shows the refutation of its own guess, and no verdict before the outcome", () => {
    const verdicts = ["one", "two", ""].map((fact) => ({ isRight: fact === "", fact, cost: "" }));
    const told = classQuestion({ isOpen: false, outcome: { words: "Five.", curve: "", verdicts } });
    const facts = [0, 1, 2, null].map((first) => screenOfVoter(afterEvent(counted, asks(first, told))).verdict?.fact);
    expect(facts).toEqual(["one", "two", "You were right.", undefined]);
    const closed = screenOfVoter(afterEvent(counted, asks(2, classQuestion({ isOpen: false }))));
    expect(closed).toMatchObject({ title: "What comes back?", isOpen: false, verdict: undefined });
  });
});
