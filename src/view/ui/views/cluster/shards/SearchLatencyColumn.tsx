/** The shard grid's search column, with a bar for how long each shard took to answer. */
import { Fragment } from "react";
import { plural } from "../../../../../base/formatText.ts";
import { formatDuration } from "../../../../../base/formatTime.ts";
import { slotOf } from "../../../../../base/ids.ts";
import { timeBetween } from "../../../../../base/units.ts";
import type { ShardFrame } from "../../../../../model/protocol/frame.ts";
import { type MergedAnswer, machineAt, machineName } from "../../../../../model/protocol/shards/shards.ts";
import { describeNprobe } from "../../../../narration/events/commandText.ts";
import { describeShardResponses, omitsShards } from "../../../../narration/shards/shardedSearchText.ts";
import { formatAnsweringShards } from "../../../../narration/shards/shardPreviewText.ts";
import { formatClientName } from "../../../../narration/storyPhrases.ts";
import { hasOpenQuestion } from "../../../../store/lessons/lessonProgress.ts";
import { isShardPreview } from "../../../../store/shards/shownSearch.ts";
import { useViewState } from "../../../shared/hooks/appContext.ts";

/** Names the client or query, and the outcome. */
export function SearchColumnHeader({ answer }: { readonly answer: MergedAnswer | undefined }) {
  const sentSearch = useViewState((state) => state.search.sent);
  const nprobeText = useViewState(({ sharded }) => describeNprobe(sharded?.config.nprobe));
  const count = useViewState(({ sharded }) => sharded?.config.count ?? 0);
  if (answer === undefined)
    return <span className="muted">{sentSearch === undefined ? "No search yet" : `Querying ${nprobeText}…`}</span>;
  const tone = answer.outcome === "whole" && !omitsShards(answer) ? "muted" : "warning strong";
  if (isShardPreview(answer))
    return (
      <>
        <strong className="truncate block">Preview</strong>{" "}
        <span className={tone}>{formatAnsweringShards(answer, count)}</span>
      </>
    );
  const [first, mark, ...otherParts] = describeShardResponses(answer).split(/([:,] )/);
  // The rows already show which shards did not reply.
  const isPartial = mark === ", ";
  const isOwn = sentSearch?.clientId === answer.client && sentSearch.at === answer.startedAt;
  return (
    <>
      {isOwn ? (
        <strong className="truncate block">“{sentSearch.label}”</strong>
      ) : (
        <strong className="shards-whose show-if-fits">
          Search<span>{` by ${formatClientName(answer.client)}`}</span>
        </strong>
      )}{" "}
      <span className={tone}>
        {first}
        {isPartial ? <span className="shards-wide"> replied</span> : null}
        <span className="sr-only">{mark}</span>
        {otherParts.length === 0 ? null : (
          <span className={isPartial ? "sr-only" : "show-if-fits"}>{otherParts.join("")}</span>
        )}
      </span>
    </>
  );
}

/** The header when two searches are side by side: the latency and the number of shards that answered. */
export function ComparedSearchHeader({
  timeText,
  answer,
}: {
  readonly timeText: string;
  readonly answer: MergedAnswer | undefined;
}) {
  if (answer === undefined) return <strong>{timeText}: ?</strong>;
  const { parts, startedAt, endedAt } = answer;
  const answeredCount = parts.filter(({ outcome }) => outcome === "answered").length;
  return (
    <>
      <strong className="block">
        {timeText}: <span className="nowrap">{formatDuration(timeBetween(startedAt, endedAt))}</span>
      </strong>{" "}
      <span className={answeredCount < parts.length ? "warning strong" : "muted"}>
        {answeredCount} of {parts.length} <span className="shards-more">shards</span>
      </span>
    </>
  );
}

/** Maximum number of results that are drawn as dots; more results are a number. */
const MAX_DOTS = 3;

interface DotsProps {
  readonly count: number;
  readonly symbol: string;
  readonly label: string;
}

function Dots({ count, symbol, label }: DotsProps) {
  return (
    <span className="shards-found nowrap" data-count={count === 0 ? "" : `${count} ${label}`}>
      <span aria-hidden="true">{count > MAX_DOTS ? `${count} ${symbol}` : symbol.repeat(count)}</span>
      <span className="sr-only">{count === 0 ? "" : `, ${count} ${label}`}</span>
    </span>
  );
}

interface ShardLatencyBarProps extends Pick<ShardFrame, "replicas"> {
  readonly shard: number;
  readonly answer: MergedAnswer;
  /** The duration of a full-width bar, in microseconds. */
  readonly longest: number;
  /** Beside another search, a hedged read is the difference to look for. */
  readonly highlightsHedge: boolean;
}

/**
 * A shard that was not queried. Each ring is a true neighbour missed there. The rings are hidden during a lesson
 * question.
 */
function SkippedShard({
  shard,
  answer,
  reason,
}: Pick<ShardLatencyBarProps, "shard" | "answer"> & { readonly reason: "notAsked" | "omitted" }) {
  const isHidden = useViewState(hasOpenQuestion);
  const missedNeighbours =
    answer.missing?.filter((neighbour) => neighbour.shard === shard && neighbour.why === reason) ?? [];
  const missedCount = isHidden ? 0 : missedNeighbours.length;
  return (
    <div className="row">
      {reason === "omitted" ? (
        <span className="grow warning strong">left out</span>
      ) : (
        <span className="grow">not queried</span>
      )}
      <Dots count={missedCount} symbol="◎" label="missed here" />
    </div>
  );
}

/**
 * The bar is amber up to the last hedged read, or throughout if no replica answered. Each dot is a result from this
 * shard.
 */
export function ShardLatencyBar({ shard, replicas, answer, longest, highlightsHedge }: ShardLatencyBarProps) {
  const arrivals = useViewState(({ sharded }) => sharded?.completedMoves);
  const part = answer.parts.find((candidate) => candidate.shard === shard);
  if (part === undefined || part.outcome === "omitted")
    return <SkippedShard shard={shard} answer={answer} reason={part ? "omitted" : "notAsked"} />;
  const { startedAt, endedAt } = answer;
  const totalTime = Math.max(1, timeBetween(startedAt, endedAt));
  const latency = timeBetween(startedAt, part.endedAt);
  const machines = part.queriedReplicas.flatMap(({ replica, at }) => {
    const currentMachine = replicas[slotOf(replica)]?.machine;
    return currentMachine === undefined
      ? []
      : machineName(machineAt(arrivals ?? [], { shard, replica }, at, currentMachine));
  });
  const [first, ...laterMachines] = new Set(machines);
  const isSilent = part.outcome !== "answered";
  const retriedAt = part.queriedReplicas.length > 1 ? part.queriedReplicas.at(-1)?.at : undefined;
  const waitTime = isSilent ? latency : retriedAt === undefined ? 0 : timeBetween(startedAt, retriedAt);
  const foundCount = answer.neighbours.filter((neighbour) => neighbour.shard === shard).length;
  const dots = <Dots count={foundCount} symbol="●" label={foundCount === 1 ? "result" : "results"} />;
  if (isShardPreview(answer))
    return (
      <div className="row">
        <span className={isSilent ? "grow warning strong" : "grow"}>{isSilent ? "no reply" : first}</span>
        {dots}
      </div>
    );
  return (
    <div className="row">
      <div className="grow min-w-0">
        <span
          className="shards-track flex gap-0"
          style={{ width: `${(100 * totalTime) / longest}%` }}
          aria-hidden="true"
        >
          <span style={{ width: `${(100 * waitTime) / totalTime}%` }} data-waited="" />
          <span style={{ width: `${(100 * (latency - waitTime)) / totalTime}%` }} />
        </span>
        <span
          className={
            isSilent || (highlightsHedge && waitTime > 0)
              ? "shards-took show-if-fits warning strong"
              : "shards-took show-if-fits"
          }
          data-retried={laterMachines.length > 0}
        >
          <span>
            {first}
            {laterMachines.map((name) => (
              <Fragment key={name}>
                , <span className="shards-more">then </span>
                {name}
              </Fragment>
            ))}
            <span className={laterMachines.length > 0 ? "shards-more" : undefined}>
              {first === undefined ? "" : ": "}
              {part.outcome === "answered"
                ? formatDuration(latency)
                : part.outcome === "silent"
                  ? "no reply"
                  : "not queried"}
            </span>
          </span>
          {foundCount === 0 ? null : <span className="shards-wide" data-count={`, ${plural(foundCount, "result")}`} />}
        </span>
      </div>
      {dots}
    </div>
  );
}
