// Checks the scale of the vote bars. After a vote, a full bar means that everyone chose that answer.
import { render, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { VoteCountList } from "../../../../../src/view/ui/teaching/presenter/VoteCountList.tsx";
import type { LectureView } from "../../../../../src/view/ui/teaching/presenter/windowChannel.ts";

/** A question with a row for each pair of counts, of the first vote and of the second. */
function asked(counts: readonly (readonly [first: number | null, second: number | null])[], isVoting = false) {
  const options = counts.map(([first, second], at) => ({
    ...{ digit: at + 1, say: `answer ${at + 1}`, curve: "", isRight: !isVoting && at === 1 },
    ...{ first, second, typed: second ?? first },
  }));
  const texts = {
    lesson: "",
    title: "",
    more: "",
    place: "",
    truth: "",
    curveTop: "",
    refutation: "",
    trial: "",
    numbers: "",
    otherVote: "",
    next: "",
    answer: "",
    advice: "",
    room: null,
  };
  const lecture: LectureView = {
    ...{
      ...texts,
      notes: "",
      coming: "",
      question: "q",
      premise: "",
      actions: [],
      talkingSince: null,
      began: 0,
      plan: null,
      isBlack: false,
    },
    ...{ options, isVoting, hasSecond: counts.some(([, second]) => second !== null) },
  };
  return <VoteCountList lecture={lecture} onCount={() => undefined} />;
}

/** Lengths of the bars in per cent, for each answer. */
const bars = () =>
  screen
    .getAllByRole("listitem")
    .map((row) =>
      [...row.querySelectorAll<HTMLElement>(".votes-fill")].map(({ style }) =>
        Math.round(Number.parseFloat(style.width)),
      ),
    );

it("shows each answer's share of its round", () => {
  const { rerender } = render(
    asked([
      [null, null],
      [12, null],
    ]),
  );
  expect(bars()).toEqual([[0], [100]]);
  rerender(
    asked([
      [30, 5],
      [10, 15],
    ]),
  );
  expect(bars()).toEqual([
    [75, 25],
    [25, 75],
  ]);
});

it("keeps the scale fixed during a vote, so that bars can be dragged", () => {
  const { container } = render(
    asked(
      [
        [12, null],
        [null, null],
      ],
      true,
    ),
  );
  expect(bars()).toEqual([[20], [0]]);
  expect(container.querySelector("input[type=range]")).toHaveAttribute("max", "60");
});
