/**
 * The last search as a bar for each shard: the time that the shard took, as a share of the time of the whole answer.
 */
import { Fragment } from "react";
import { slotOf } from "../../../base/ids.ts";
import { between } from "../../../base/units.ts";
import type { ShardFrame } from "../../../model/protocol/frame.ts";
import { type MergedAnswer, machineAt, machineName } from "../../../model/protocol/shards.ts";
import { nprobeWords } from "../../store/commandWords.ts";
import { hasOpenQuestion } from "../../store/course.ts";
import { duration } from "../../store/format.ts";
import { answeredWords } from "../../words/storeSearch.ts";
import { shopName } from "../../words/wording.ts";
import { useView } from "../appContext.ts";

/** The head of the column for the last search: the shop or the question, and the result. */
export function SearchHead({ answer }: { readonly answer: MergedAnswer | undefined }) {
  const own = useView((state) => state.storeSearch);
  const asked = useView(({ store }) => nprobeWords(store?.config.nprobe));
  if (answer === undefined)
    return <span className="quiet">{own === undefined ? "No search yet" : `Asking ${asked} …`}</span>;
  const [first, mark, ...more] = answeredWords(answer).split(/([:,] )/);
  const isOwn = own?.client === answer.client && own.at === answer.askedAt;
  return (
    <>
      {isOwn ? (
        <strong className="one-line block">“{own.label}”</strong>
      ) : (
        <strong className="shards-whose if-room">
          Search<span>{` by ${shopName(answer.client)}`}</span>
        </strong>
      )}{" "}
      <span className={answer.outcome === "whole" ? "quiet" : "late strong"}>
        {first}
        <span className="only-read">{mark}</span>
        {more.length === 0 ? null : <span className="if-room">{more.join("")}</span>}
      </span>
    </>
  );
}

/** The head of one of two searches that stand side by side: its time, and the number of shards that answered. */
export function ComparedHead({ when, answer }: { readonly when: string; readonly answer: MergedAnswer | undefined }) {
  if (answer === undefined) return <strong>{when}: ?</strong>;
  const { parts, askedAt, endedAt } = answer;
  const heard = parts.filter(({ outcome }) => outcome === "answered").length;
  return (
    <>
      <strong className="block">
        {when}: <span className="unbroken">{duration(between(askedAt, endedAt))}</span>
      </strong>{" "}
      <span className={heard < parts.length ? "late strong" : "quiet"}>
        {heard} of {parts.length} <span className="shards-more">shards</span>
      </span>
    </>
  );
}

/** Largest number of results that are drawn as dots; more results are a number. */
const MOST_DOTS = 3;

interface DotsProps {
  readonly count: number;
  readonly sign: string;
  readonly words: string;
}

function Dots({ count, sign, words }: DotsProps) {
  return (
    <span className="shards-found unbroken">
      <span aria-hidden="true">{count > MOST_DOTS ? `${count} ${sign}` : sign.repeat(count)}</span>
      <span className="only-read">{count === 0 ? "" : `, ${count} ${words}`}</span>
    </span>
  );
}

interface SearchPartProps extends Pick<ShardFrame, "copies"> {
  readonly shard: number;
  readonly answer: MergedAnswer;
  /** The time for which a bar of the full width stands, in microseconds. */
  readonly longest: number;
}

/**
 * The part of a shard that the last search did not ask. A ring stands for a true result that the search missed there. A
 * lesson may hide the rings.
 */
function NotAsked({ shard, answer }: { readonly shard: number; readonly answer: MergedAnswer }) {
  const isHidden = useView(hasOpenQuestion);
  const lacked = answer.missing?.filter((one) => one.shard === shard && one.why === "notAsked") ?? [];
  const missed = isHidden ? 0 : lacked.length;
  return (
    <div className="row">
      <span className="grow">not asked</span>
      <Dots count={missed} sign="◎" words="missed here" />
    </div>
  );
}

/**
 * The part of one shard in the last search. The bar is amber until a second copy was asked, or to its end if no copy
 * answered. Dots are results.
 */
export function SearchPart({ shard, copies, answer, longest }: SearchPartProps) {
  const arrived = useView(({ store }) => store?.arrived);
  const part = answer.parts.find((one) => one.shard === shard);
  if (part === undefined) return <NotAsked shard={shard} answer={answer} />;
  const { askedAt, endedAt } = answer;
  const whole = Math.max(1, between(askedAt, endedAt));
  const took = between(askedAt, part.endedAt);
  const machines = part.asked.flatMap(({ copy, at }) => {
    const now = copies[slotOf(copy)]?.machine;
    return now === undefined ? [] : machineName(machineAt(arrived ?? [], { shard, copy }, at, now));
  });
  const [first, ...later] = new Set(machines);
  const isSilent = part.outcome !== "answered";
  const again = part.asked.length > 1 ? part.asked.at(-1)?.at : undefined;
  const waited = isSilent ? took : again === undefined ? 0 : between(askedAt, again);
  const found = answer.neighbours.filter((one) => one.shard === shard).length;
  return (
    <div className="row">
      <div className="grow narrow">
        <span className="shards-track line gap-0" style={{ width: `${(100 * whole) / longest}%` }} aria-hidden="true">
          <span style={{ width: `${(100 * waited) / whole}%` }} data-waited="" />
          <span style={{ width: `${(100 * (took - waited)) / whole}%` }} />
        </span>
        <span className={waited > 0 ? "shards-took if-room late strong" : "shards-took if-room"}>
          <span>
            {first}
            {later.map((name) => (
              <Fragment key={name}>
                , <span className="shards-more">then </span>
                {name}
              </Fragment>
            ))}{" "}
            <span className={later.length > 0 ? "shards-more" : undefined}>
              {part.outcome === "answered" ? duration(took) : part.outcome === "silent" ? "silent" : "not asked"}
            </span>
          </span>
        </span>
      </div>
      <Dots count={found} sign="●" words="found" />
    </div>
  );
}
