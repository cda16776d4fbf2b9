/** For a sharded cluster, the counts of search outcomes, and a list of recent searches. */

import { capitalize } from "../../../../../base/formatText.ts";
import { formatClock } from "../../../../../base/formatTime.ts";
import type { MergedAnswer } from "../../../../../model/protocol/shards/shards.ts";
import { describeNprobe } from "../../../../narration/events/commandText.ts";
import { describeMergedAnswerQuality } from "../../../../narration/shards/shardedSearchText.ts";
import { formatClientName } from "../../../../narration/storyPhrases.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { SearchCounters } from "./result/SearchStats.tsx";

/** Clicking a search shows its per-shard latencies in the grid. */
function RecentSearch({ answer }: { readonly answer: MergedAnswer }) {
  const { store } = useServices();
  const { client, startedAt } = answer;
  const name = capitalize(formatClientName(client));
  const isShown = useViewState(({ search: { sent } }) => sent?.clientId === client && sent.at === startedAt);
  const worth = describeMergedAnswerQuality(answer);
  const show = () =>
    store
      .getState()
      .setSentSearch(
        isShown ? undefined : { clientId: client, at: startedAt, label: `${name}, ${formatClock(startedAt)}`, answer },
      );
  return (
    <li>
      <button type="button" className="link-button" aria-pressed={isShown} onClick={show}>
        {name}, {formatClock(startedAt)}
      </button>{" "}
      <span className={worth === "correct" ? undefined : "warning block"}>{worth}</span>
    </li>
  );
}

export default function RecentShardSearches() {
  const counts = useViewState(({ sharded }) => sharded?.searchCounts);
  const answers = useViewState(({ sharded }) => sharded?.answers);
  const probeText = useViewState(({ sharded }) => describeNprobe(sharded?.config.nprobe));
  if (counts === undefined || answers === undefined) return null;
  const { right, wrong, inexact, partial, none } = counts;
  const figures = [
    ["correct", right],
    ["stale", wrong - inexact],
    ["inexact", inexact],
    ["partial", partial],
    ["failed", none],
  ] as const;
  const last = answers.filter(({ outcome }) => outcome !== "skipped").toReversed();
  return (
    <div className="stack gap-3">
      <h3>All searches so far</h3>
      <p className="note">Each search queries {probeText}, and the client sees the best results.</p>
      <SearchCounters figures={figures} />
      <h3>Recent searches</h3>
      {last.length === 0 ? (
        <p className="stack muted justify-start pad-y-2">No results yet.</p>
      ) : (
        <ul className="stack">
          {last.map((answer) => (
            <RecentSearch key={answer.searchNumber} answer={answer} />
          ))}
        </ul>
      )}
    </div>
  );
}
