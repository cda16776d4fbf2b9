/** Judges the clients' own searches: for how long they failed, and whether they resumed. */
import { groupBy } from "../../base/groupBy.ts";
import { toSeconds } from "../../base/units.ts";
import type { SearchRecord } from "../../model/protocol/search/searchRecords.ts";
import type { SearchConditions, SearchVerdict } from "./searchTypes.ts";
import { pickLargest } from "./wrongAnswers.ts";

/** A client that gets no answer in this last share of the fault cannot search until the repair. */
const STOPPED_SHARE = 0.4;
/** Fewer failures in a row also happen when a client merely tries a silent replica again. */
const MIN_STOPPED_SEARCHES = 3;

type Searches = readonly SearchRecord[];

export function hasFailed(
  { isComplete, startedAt, endedAt }: SearchRecord,
  { clientTimeout }: SearchConditions,
): boolean {
  return !isComplete || endedAt - startedAt > clientTimeout;
}

function wasOpenAt({ startedAt, endedAt }: SearchRecord, at: number): boolean {
  return startedAt < at && endedAt > at;
}

/** The searches of each client that counts, in the order of sending. */
function groupByClient(searches: Searches, { isolatedClients }: SearchConditions): readonly Searches[] {
  const countedSearches = searches.filter(({ client }) => !isolatedClients.includes(client));
  return groupBy(
    countedSearches.sort((a, b) => a.startedAt - b.startedAt),
    ({ client }) => client,
  );
}

/** The failed searches of the client that has the most. */
export function listWorstFailures(searches: Searches, conditions: SearchConditions): Searches {
  const failures = groupByClient(searches, conditions).map((history) => {
    // A longer fault would also have failed the searches that a long timeout kept waiting for the repair.
    const isStopped = wasStoppedUntilRepair(history, conditions);
    return history.filter(
      (search) => hasFailed(search, conditions) || (isStopped && wasOpenAt(search, conditions.repairAt)),
    );
  });
  return pickLargest(failures, ({ length }) => length) ?? [];
}

/** True if the newest search of some client has failed. */
export function areSearchesFailing(searches: Searches, conditions: SearchConditions): boolean {
  return groupByClient(searches, conditions).some((history) =>
    history.slice(-1).some((search) => hasFailed(search, conditions)),
  );
}

function wasStoppedUntilRepair(history: Searches, conditions: SearchConditions): boolean {
  const { repairAt, faultLength, searchInterval } = conditions;
  if (faultLength === undefined) return false;
  const length = Math.min(faultLength, Math.max(STOPPED_SHARE * faultLength, MIN_STOPPED_SEARCHES * searchInterval));
  const lastSearches = history.filter(({ startedAt, endedAt }) => startedAt < repairAt && endedAt >= repairAt - length);
  if (lastSearches.some((search) => search.endedAt <= repairAt && !hasFailed(search, conditions))) return false;
  return lastSearches.some((search) => hasFailed(search, conditions) || wasOpenAt(search, repairAt - length / 2));
}

export function judgeSearchOutage(
  searches: Searches,
  conditions: SearchConditions,
): Pick<SearchVerdict, "outageSeconds" | "recovery"> {
  const outageSeconds = Number(
    (listWorstFailures(searches, conditions).length * toSeconds(conditions.searchInterval)).toFixed(3),
  );
  if (areSearchesFailing(searches, conditions)) return { outageSeconds, recovery: "never" };
  const didNeedRepair = groupByClient(searches, conditions).some((history) =>
    wasStoppedUntilRepair(history, conditions),
  );
  return { outageSeconds, recovery: didNeedRepair ? "afterRepair" : "alone" };
}
