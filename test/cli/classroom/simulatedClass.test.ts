// Simulates 300 phones, the server and the presenter's tally over a lossy network.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { nextChance, randomIntBelow, rngStream } from "../../../src/base/rng.ts";
import { ClassServerState, type Phone } from "../../../src/cli/classroom/classServerState.ts";
import type { AskedQuestion, Ballot, PhoneAnswer } from "../../../src/data/classroom/classMessages.ts";
import { MAX_PHONES, PRESENCE_TIMEOUT_MS } from "../../../src/data/classroom/limits.ts";
import { buildVoterScreen } from "../../../src/phone/voterScreen.ts";
import {
  applyVoteEvent,
  createVoterState,
  getBallotAnswer,
  getUnsentAnswer,
  markAnswerAccepted,
  selectAnswer,
  type VoterState,
} from "../../../src/phone/voterState.ts";
import { isLectureId, type Lecture, tallyVotes, withPhoneVotes } from "../../../src/view/store/lessons/lectureState.ts";
import { caseCount } from "../../support/cases.ts";
import { classQuestion } from "../../support/classQuestion.ts";

interface Student {
  readonly tag: string;
  voter: VoterState;
  /** Undefined while the phone sleeps. */
  line: Phone | undefined;
  /** The expected ballot: the last answer in each vote that reached the server in time. */
  counts: Ballot;
}

const NONE: Ballot = { first: null, second: null };
const lecture = "lecture-1";
if (!isLectureId(lecture)) throw new Error("That should be an id.");
const NEW_LECTURE: Lecture = {
  id: lecture,
  isBlack: false,
  beganAt: 0,
  timedLesson: undefined,
  timetableStart: undefined,
  votes: {},
};

class SimulatedClass {
  room = new ClassServerState();
  question = classQuestion();
  page = NEW_LECTURE;
  now = 0;
  readonly people: readonly Student[] = Array.from({ length: MAX_PHONES }, (_, at) => ({
    tag: at.toString(16).padStart(12, "0"),
    voter: createVoterState(undefined),
    line: undefined,
    counts: NONE,
  }));

  tell(student: Student): void {
    for (const event of student.line ? this.room.eventsFor(student.line) : [])
      student.voter = applyVoteEvent(student.voter, event);
  }

  ask(question: AskedQuestion): void {
    [this.question, this.room.question] = [question, question];
    for (const student of this.people) this.tell(student);
  }

  wake(student: Student): void {
    if (student.line !== undefined) return;
    const phone = this.room.connect(student.tag, this.now);
    if (typeof phone === "string") throw new Error(`The room says "${phone}".`);
    student.line = phone;
    this.tell(student);
  }

  sleep(student: Student): void {
    if (student.line !== undefined) this.room.disconnect(student.line, this.now);
    student.line = undefined;
  }

  deliver(student: Student, answer: PhoneAnswer): void {
    const phone = this.room.phoneOf(student.tag);
    if (phone === undefined) return;
    const isInTime = this.question.isOpen && this.question.vote === answer.vote;
    expect(this.room.answer(phone, answer)).toBe(isInTime ? "taken" : "late");
    if (isInTime) student.counts = { ...student.counts, [answer.vote === 1 ? "first" : "second"]: answer.place };
    this.tell(student);
  }

  readRoster(): void {
    const heard = this.room.roster(this.now).phones.map(({ tag, first, second }) => [tag, [first, second] as const]);
    this.page = withPhoneVotes(this.page, "question", Object.fromEntries(heard));
  }

  /** Restarts the server. Awake phones reconnect in reverse order, before the presenter does. */
  restart(): void {
    const roster = this.room.roster(this.now);
    const awake = this.people.filter(({ line }) => line !== undefined).reverse();
    for (const student of awake) this.sleep(student);
    this.room = new ClassServerState();
    for (const student of awake) this.wake(student);
    this.room.restore(roster, this.now);
    this.ask(this.question);
    for (const { tag, number } of roster.phones) expect(this.room.phoneOf(tag)?.number).toBe(number);
  }
}

function playVote(hall: SimulatedClass, seed: number, round: number): void {
  const rng = rngStream(seed, round);
  for (let step = 0; step < 3_000; step += 1) {
    hall.now += 20;
    const student = hall.people[randomIntBelow(rng, MAX_PHONES)];
    if (student === undefined) throw new Error("Nobody sits there.");
    if (step === 1_500) hall.restart();
    if (step % 100 === 0) hall.readRoster();
    if (nextChance(rng, 0.3)) hall.sleep(student);
    else if (nextChance(rng, 0.5)) hall.wake(student);
    // A phone without a connection still shows the last question that it has heard.
    if (nextChance(rng, 0.2)) student.voter = selectAnswer(student.voter, randomIntBelow(rng, 3));
    const answer = getUnsentAnswer(student.voter);
    // A message is lost, arrives, or arrives twice.
    for (let times = randomIntBelow(rng, 3); answer !== undefined && times > 0; times -= 1)
      hall.deliver(student, answer);
  }
}

describe.each(Array.from({ length: caseCount(50, 2) }, (_, at) => at + 1))("a class with seed %i", (seed) => {
  it("counts each phone's last answer before the vote closed, and the phones agree", () => {
    const hall = new SimulatedClass();
    hall.ask(classQuestion());
    playVote(hall, seed, 1);
    hall.ask(classQuestion({ vote: 2 }));
    playVote(hall, seed, 2);
    hall.ask(classQuestion({ vote: 2, isOpen: false }));
    playVote(hall, seed, 3);
    hall.readRoster();

    const countOf = (vote: 1 | 2) =>
      [0, 1, 2].map((place) => hall.people.filter(({ counts }) => getBallotAnswer(counts, vote) === place).length);
    const { phones } = hall.page.votes.question ?? {};
    expect(tallyVotes({ first: [], second: [], talkingSince: 0, phones })).toEqual({
      first: countOf(1),
      second: countOf(2),
    });
    expect(Math.min(...countOf(1), ...countOf(2))).toBeGreaterThan(20);

    let late = 0;
    for (const student of hall.people) {
      hall.wake(student);
      const { counts, voter } = student;
      const { answers, footer } = buildVoterScreen(voter);
      expect(answers.findIndex(({ isChosen }) => isChosen)).toBe(counts.second ?? counts.first ?? -1);
      const pressed = voter.lastAnswer?.answer;
      const isLate = pressed !== undefined && getBallotAnswer(counts, pressed.vote) !== pressed.place;
      expect(footer.includes("too late")).toBe(isLate);
      late += Number(isLate);
    }
    expect(late).toBeGreaterThan(0);
  });
});

describe("a class session", () => {
  function connected(room: ClassServerState, tag: string, now: number): Phone {
    const phone = room.connect(tag, now);
    if (typeof phone === "string") throw new Error(`The room says "${phone}".`);
    return phone;
  }

  it("counts a phone as present for ten minutes after it disconnects", () => {
    const room = new ClassServerState();
    room.disconnect(connected(room, "a", 0), 5);
    expect(room.roster(PRESENCE_TIMEOUT_MS).phones).toMatchObject([{ isHere: true, isConnected: false }]);
    expect(room.roster(PRESENCE_TIMEOUT_MS + 5).phones).toMatchObject([{ isHere: false }]);
  });

  it("is full with 300 phones, until one that has answered has been gone for ten minutes", () => {
    const room = new ClassServerState();
    const phones = Array.from({ length: MAX_PHONES }, (_, at) => connected(room, `phone ${at}`, 0));
    for (const phone of phones) phone.ballots.set("question", { first: 0, second: null });
    for (const phone of phones.slice(7, 8)) room.disconnect(phone, 0);
    expect(room.connect("next", PRESENCE_TIMEOUT_MS - 1)).toBe("full");
    expect(connected(room, "next", PRESENCE_TIMEOUT_MS).number).toBe(8);
  });

  it("remembers a long-absent phone after a restart, even when joining is closed", () => {
    const former = new ClassServerState();
    connected(former, "awake", 0);
    former.disconnect(connected(former, "asleep", 0), 0);
    former.isDoorOpen = false;
    const room = new ClassServerState();
    room.restore(former.roster(PRESENCE_TIMEOUT_MS), 0);
    expect(room.roster(0).phones.map(({ isHere }) => isHere)).toEqual([true, false]);
    expect(connected(room, "asleep", 1).number).toBe(2);
  });
});

describe("a phone", () => {
  const asks = (first: number | null, question: AskedQuestion | null = classQuestion()) =>
    ({ kind: "asks", question, ballot: { first, second: null } }) as const;
  const counted = applyVoteEvent(selectAnswer(applyVoteEvent(createVoterState(undefined), asks(null)), 2), asks(2));

  it("resends a lost answer, unless another tab sent a newer one", () => {
    expect(getUnsentAnswer(counted)).toBeUndefined();
    expect(getUnsentAnswer(applyVoteEvent(counted, asks(null)))).toEqual({ question: "q1", vote: 1, place: 2 });
    expect(getUnsentAnswer(applyVoteEvent(counted, asks(0)))).toBeUndefined();
  });

  it("does not report an accepted answer as late after sleeping", () => {
    const pressed = selectAnswer(applyVoteEvent({ ...createVoterState(undefined), connection: "open" }, asks(null)), 2);
    const taken = markAnswerAccepted(pressed, assertDefined(getUnsentAnswer(pressed), "an answer"));
    const isLate = (voter: VoterState) =>
      buildVoterScreen(applyVoteEvent(voter, asks(null, null))).footer.includes("too late");
    expect([pressed, taken, selectAnswer(taken, 1)].map(isLate)).toEqual([true, false, true]);
    // A restarted server has lost the answer.
    expect(isLate(applyVoteEvent(taken, asks(null)))).toBe(true);
  });

  it("explains its own wrong answer, but only after the reveal", () => {
    const verdicts = ["one", "two", ""].map((fact) => ({ isRight: fact === "", fact, cost: "" }));
    const told = classQuestion({ isOpen: false, outcome: { words: "Five.", curve: "", verdicts } });
    const facts = [0, 1, 2, null].map(
      (first) => buildVoterScreen(applyVoteEvent(counted, asks(first, told))).verdict?.fact,
    );
    expect(facts).toEqual(["one", "two", "You were right.", undefined]);
    const closed = buildVoterScreen(applyVoteEvent(counted, asks(2, classQuestion({ isOpen: false }))));
    expect(closed).toMatchObject({ title: "What comes back?", isOpen: false, verdict: undefined });
  });
});
