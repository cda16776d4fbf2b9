/** The answers to a question with their numbers of raised hands, which the lecturer types or drags. */
import { Check } from "lucide-react";
import { type KeyboardEvent, useState } from "react";
import { handsIn } from "../../store/presenting.ts";
import { LinkButton } from "../controls/LinkButton.tsx";
import { Curves } from "../course/Curves.tsx";
import type { LectureOption, LectureView } from "./messages.ts";

/** Number of hands at the end of a bar while the class votes, unless more were counted. */
const USUAL_MOST = 60;

/** Largest number of answers that are shown in one column. */
const ONE_COLUMN = 4;

interface HandsProps {
  readonly lecture: LectureView;
  /** True on the projector, which shows no answers of phones before the reveal. */
  readonly isPublic?: boolean;
  readonly onCount: (place: number, hands: number | undefined) => void;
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
  readonly onHands: (hands: number | undefined) => void;
}

/** The field for the number of raised hands. While a person types, the late value from the other window is ignored. */
function HandsField({ option, placeholder, onHands }: FieldProps) {
  const [typed, setTyped] = useState<string>();
  return (
    <input
      className="hands-count field-input fixed strong to-right"
      data-hands={option.digit}
      inputMode="numeric"
      autoComplete="off"
      aria-label={`Hands for ${option.say}`}
      placeholder={placeholder}
      value={typed ?? option.typed ?? ""}
      onChange={({ target }) => {
        const digits = target.value.replace(/\D/g, "").slice(0, 3);
        setTyped(digits);
        onHands(digits === "" ? undefined : Number(digits));
      }}
      onKeyDown={onEnter}
      onBlur={() => setTyped(undefined)}
    />
  );
}

/** Numbers of hands that a full bar stands for, in the first vote and in the second. */
interface FullBars {
  readonly first: number;
  readonly second: number;
}

/**
 * After the vote, a bar shows its share of all hands that were counted in that vote. While the class votes, all bars have
 * one fixed end: the phones that are `here`, or without them a usual class, so that it does not move with a dragged bar.
 */
function fullBars(options: readonly LectureOption[], isVoting: boolean, here: number): FullBars {
  const [first, second] = [options.map((option) => option.first ?? 0), options.map((option) => option.second ?? 0)];
  const most = Math.max(here || USUAL_MOST, ...first, ...second);
  return isVoting ? { first: most, second: most } : { first: handsIn(first) || 1, second: handsIn(second) || 1 };
}

interface RowProps {
  readonly option: LectureOption;
  readonly lecture: LectureView;
  readonly full: FullBars;
  readonly hasCounts: boolean;
  /** True when phones answer too, so that a count is more than the hands in the field. */
  readonly hasPhones: boolean;
  readonly onHands: (hands: number | undefined) => void;
}

/** A bar for the raised hands, or two after a second vote. While the class votes, pointers can drag it. */
function Bar({ option: { first, second }, lecture: { isVoting, hasSecond }, full, hasPhones, onHands }: RowProps) {
  const votes = [{ vote: "first", hands: first ?? 0, all: full.first }];
  if (hasSecond) votes.push({ vote: "second", hands: second ?? 0, all: full.second });
  return (
    <span className="hands-bar rows gap-0 relative">
      {votes.map(({ vote, hands, all }) => (
        <span key={vote} className="hands-fill" style={{ width: `${(100 * hands) / all}%` }} />
      ))}
      {isVoting && !hasPhones ? (
        // The slider is only for pointers. With the keyboard and with screen readers, people use the field beside it.
        <input
          type="range"
          className="hands-drag wide"
          tabIndex={-1}
          aria-hidden="true"
          min={0}
          max={full.first}
          value={votes.at(-1)?.hands ?? 0}
          onChange={({ target }) => onHands(target.valueAsNumber)}
        />
      ) : null}
    </span>
  );
}

function CountOf({ vote, hands }: { readonly vote: string; readonly hands: number | null }) {
  return (
    <span className="hands-count to-right" title={vote}>
      <span className="only-read">{vote} </span>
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
      className={`row medium${isVoting ? " target" : ""}${isRight ? " bold" : ""}`}
      data-right={isRight ? "" : undefined}
    >
      <span className="hands-digit quiet digits fixed to-middle">{digit}</span>
      <span className="hands-say row gap-1 narrow">
        {curve === "" ? null : (
          <span className="hands-curve relative wide" aria-hidden="true">
            <span className="hands-top small quiet">{curveTop}</span>
            <Curves drawn={curve} truth={truth} />
          </span>
        )}
        <span className={curve === "" ? undefined : "only-read"}>{say}</span>
        {isRight ? <Check size="1em" aria-label="right" /> : null}
      </span>
      {hasCounts && curve === "" ? <Bar {...row} /> : null}
      {hasCounts && (hasSecond || !isInField) ? <CountOf vote="first vote" hands={first} /> : null}
      {hasCounts && hasSecond && !isInField ? <CountOf vote="after talking" hands={second} /> : null}
      {isVoting ? <HandsField option={option} placeholder={hasPhones ? "+" : undefined} onHands={onHands} /> : null}
    </li>
  );
}

/** The refutation of the class's most frequent wrong answer, and a link to the run that tries that answer. */
export function Refutation({ lecture, onTry }: { readonly lecture: LectureView; readonly onTry: () => void }) {
  const { refutation, trial } = lecture;
  if (refutation === "" && trial === "") return null;
  return (
    <p className={refutation === "" ? "small" : "medium"}>
      <span role="status">{refutation}</span>{" "}
      {trial === "" ? null : <LinkButton onPress={onTry}>R: {trial}</LinkButton>}
    </p>
  );
}

/** The answers to the open question with their numbers of raised hands; nothing if there are none to choose from. */
export function Hands({ lecture, isPublic = false, onCount }: HandsProps) {
  const { options, isVoting, question, room } = lecture;
  if (options.length === 0) return null;
  const full = fullBars(options, isVoting, room?.here ?? 0);
  const hasPhones =
    (room?.here ?? 0) > 0 || options.some(({ first, second, typed }) => (lecture.hasSecond ? second : first) !== typed);
  const isSecret = isPublic && isVoting && (hasPhones || room !== null);
  const hasCounts = isVoting ? !isSecret : options.some(({ first, second }) => first !== null || second !== null);
  const isWide = options.length > ONE_COLUMN || options.some(({ curve }) => curve !== "");
  return (
    <ol
      className={isWide ? "hands-halves rows halves gap-1" : "rows gap-1"}
      aria-label="Answers"
      data-secret={isSecret ? "" : undefined}
    >
      {options.map((option, place) => (
        <Row
          key={`${question} ${option.digit}`}
          option={option}
          lecture={lecture}
          full={full}
          hasCounts={hasCounts}
          hasPhones={hasPhones}
          onHands={(hands) => onCount(place, hands)}
        />
      ))}
    </ol>
  );
}
