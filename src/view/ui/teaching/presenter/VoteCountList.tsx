/** Lists a question's answers with their vote counts. The lecturer enters raised hands by typing or dragging. */
import { Check } from "lucide-react";
import { type KeyboardEvent, useState } from "react";
import { sumVotes } from "../../../store/lessons/lectureState.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { CurvePlot } from "../lessons/CurvePlot.tsx";
import type { LectureOption, LectureView } from "./windowChannel.ts";

/** The count that fills a bar during a vote without phones, unless more hands are entered. */
const DEFAULT_CLASS_SIZE = 60;

const MAX_ANSWERS_IN_ONE_COLUMN = 4;

interface VoteCountListProps {
  readonly lecture: LectureView;
  /** True on the projector, which hides phone votes until the reveal. */
  readonly isPublic?: boolean;
  readonly onCount: (optionIndex: number, count: number | undefined) => void;
}

/** Enter moves to the next answer. After the last one, keys control the presentation again. */
function onEnter(event: KeyboardEvent<HTMLInputElement>): void {
  if (event.key !== "Enter" && event.key !== "Escape") return;
  event.preventDefault();
  event.stopPropagation();
  const fields = [...document.querySelectorAll<HTMLInputElement>("input[data-hands]")];
  const next = event.key === "Enter" ? fields[fields.indexOf(event.currentTarget) + 1] : undefined;
  event.currentTarget.blur();
  next?.focus();
  next?.select();
}

interface FieldProps {
  readonly option: LectureOption;
  readonly placeholder: string | undefined;
  readonly onHands: (count: number | undefined) => void;
}

/** The input for raised hands. While the user types, delayed updates from the other window are ignored. */
function HandCountField({ option, placeholder, onHands }: FieldProps) {
  const [text, setText] = useState<string>();
  return (
    <input
      className="votes-count field-input flex-none strong text-right"
      data-hands={option.digit}
      inputMode="numeric"
      autoComplete="off"
      aria-label={`Hands for ${option.say}`}
      placeholder={placeholder}
      value={text ?? option.typed ?? ""}
      onChange={({ target }) => {
        const digits = target.value.replace(/\D/g, "").slice(0, 3);
        setText(digits);
        onHands(digits === "" ? undefined : Number(digits));
      }}
      onKeyDown={onEnter}
      onBlur={() => setText(undefined)}
    />
  );
}

/** The count that fills a bar in each round of voting. */
interface BarScales {
  readonly first: number;
  readonly second: number;
}

/**
 * After a vote, each bar shows its share of that round. During a vote the scale is fixed at the number of phones
 * (`phoneCount`) or a default class size, so that it does not shift while a bar is dragged.
 */
function computeBarScales(options: readonly LectureOption[], isVoting: boolean, phoneCount: number): BarScales {
  const [first, second] = [options.map((option) => option.first ?? 0), options.map((option) => option.second ?? 0)];
  const maxVotes = Math.max(phoneCount || DEFAULT_CLASS_SIZE, ...first, ...second);
  return isVoting
    ? { first: maxVotes, second: maxVotes }
    : { first: sumVotes(first) || 1, second: sumVotes(second) || 1 };
}

interface RowProps {
  readonly option: LectureOption;
  readonly lecture: LectureView;
  readonly scales: BarScales;
  readonly hasCounts: boolean;
  /** True if phones also vote, so that the total can exceed the hands entered. */
  readonly hasPhones: boolean;
  readonly onHands: (count: number | undefined) => void;
}

/** A bar for the raised hands, or two after a second vote. While the class votes, pointers can drag it. */
function Bar({ option: { first, second }, lecture: { isVoting, hasSecond }, scales, hasPhones, onHands }: RowProps) {
  const votes = [{ vote: "first", hands: first ?? 0, total: scales.first }];
  if (hasSecond) votes.push({ vote: "second", hands: second ?? 0, total: scales.second });
  return (
    <span className="votes-bar stack gap-0 relative">
      {votes.map(({ vote, hands, total }) => (
        <span key={vote} className="votes-fill" style={{ width: `${(100 * hands) / total}%` }} />
      ))}
      {isVoting && !hasPhones ? (
        // The slider is only for pointers. With the keyboard and with screen readers, users use the field beside it.
        <input
          type="range"
          className="votes-drag full-width"
          tabIndex={-1}
          aria-hidden="true"
          min={0}
          max={scales.first}
          value={votes.at(-1)?.hands ?? 0}
          onChange={({ target }) => onHands(target.valueAsNumber)}
        />
      ) : null}
    </span>
  );
}

function CountOf({ vote, hands }: { readonly vote: string; readonly hands: number | null }) {
  return (
    <span className="votes-count text-right" title={vote}>
      <span className="sr-only">{vote} </span>
      {hands ?? "–"}
    </span>
  );
}

function Row(row: RowProps) {
  const { option, lecture, hasCounts, hasPhones, onHands } = row;
  const isInField = lecture.isVoting && !hasPhones;
  const { isVoting, hasSecond, truth, curveTop } = lecture;
  const { digit, say, curve, first, second, isRight } = option;
  return (
    <li
      className={`row medium${isVoting ? " tap-target" : ""}${isRight ? " bold" : ""}`}
      data-right={isRight ? "" : undefined}
    >
      <span className="votes-digit muted tabular-nums flex-none text-centre">{digit}</span>
      <span className="votes-label row gap-1 min-w-0">
        {curve === "" ? null : (
          <span className="votes-curve relative full-width" aria-hidden="true">
            <span className="votes-top small muted">{curveTop}</span>
            <CurvePlot guess={curve} truth={truth} />
          </span>
        )}
        <span className={curve === "" ? undefined : "sr-only"}>{say}</span>
        {isRight ? <Check size="1em" aria-label="correct" /> : null}
      </span>
      {hasCounts && curve === "" ? <Bar {...row} /> : null}
      {hasCounts && (hasSecond || !isInField) ? <CountOf vote="first vote" hands={first} /> : null}
      {hasCounts && hasSecond && !isInField ? <CountOf vote="after discussion" hands={second} /> : null}
      {isVoting ? <HandCountField option={option} placeholder={hasPhones ? "+" : undefined} onHands={onHands} /> : null}
    </li>
  );
}

/** Explains why the most popular wrong answer is wrong, with a link that tries it out. */
export function CommonMistakeNote({ lecture, onTry }: { readonly lecture: LectureView; readonly onTry: () => void }) {
  const { refutation, trial } = lecture;
  if (refutation === "" && trial === "") return null;
  return (
    <p>
      <span className="votes-mistake medium">{refutation}</span>{" "}
      {trial === "" ? null : (
        <span className="small">
          <LinkButton onPress={onTry}>R: {trial}</LinkButton> (plays the run)
        </span>
      )}
    </p>
  );
}

/** Renders nothing if the current step has no answers to vote on. */
export function VoteCountList({ lecture, isPublic = false, onCount }: VoteCountListProps) {
  const { options, isVoting, question, room: classSession } = lecture;
  if (options.length === 0) return null;
  const scales = computeBarScales(options, isVoting, classSession?.here ?? 0);
  const hasPhones =
    (classSession?.here ?? 0) > 0 ||
    options.some(({ first, second, typed }) => (lecture.hasSecond ? second : first) !== typed);
  const isSecret = isPublic && isVoting && (hasPhones || classSession !== null);
  const hasCounts = isVoting ? !isSecret : options.some(({ first, second }) => first !== null || second !== null);
  return (
    <ol
      className={needsTwoColumns(options) ? "votes-halves stack two-columns gap-1" : "stack gap-1"}
      aria-label="Answers"
      data-secret={isSecret ? "" : undefined}
    >
      {options.map((option, index) => (
        <Row
          key={`${question} ${option.digit}`}
          option={option}
          lecture={lecture}
          scales={scales}
          hasCounts={hasCounts}
          hasPhones={hasPhones}
          onHands={(count) => onCount(index, count)}
        />
      ))}
    </ol>
  );
}

function needsTwoColumns(options: LectureView["options"]): boolean {
  return options.length > MAX_ANSWERS_IN_ONE_COLUMN || options.some(({ curve }) => curve !== "");
}

/** True if the answers form the tallest possible single column. */
export function fillsOneColumn(options: LectureView["options"]): boolean {
  return options.length === MAX_ANSWERS_IN_ONE_COLUMN && !needsTwoColumns(options);
}
