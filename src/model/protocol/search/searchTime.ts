/** The virtual time that a search takes on a replica. It is known before the search, and the same in every thread. */
import type { ReplicaId } from "../../../base/ids.ts";
import { type Micros, micros, minTime, ZERO } from "../../../base/units.ts";
import type { ClusterConfig } from "../config/config.ts";
import { usableIndexOf } from "../config/effectiveConfig.ts";

/** The settings that determine how long a search takes. */
export type SearchCosts = Pick<ClusterConfig, "scanTime" | "visitTime" | "searchIndex">;

/** By default, one exact search of all items takes as long as visiting this many candidates in an index search. */
const VISITS_PER_SCAN = 1_000;

/** The `visitTime` of a cluster whose configuration names none. It is never 0 if exact searches take time. */
export function defaultVisitTime(scanTime: Micros = ZERO): Micros {
  return scanTime === 0 ? ZERO : micros(Math.max(1, scanTime / VISITS_PER_SCAN));
}

/** Number of candidates that an index search for `k` items keeps, and so visits: `ef`, but at least `k`. */
export function searchBreadth({ ef }: { readonly ef: number }, k: number): number {
  return Math.max(ef, k);
}

/**
 * The virtual time that the replica `id` needs to find the `k` nearest items. An index search is capped at the cost of
 * an exact search, if that cost is not zero.
 */
export function searchTime(costs: SearchCosts, id: ReplicaId, k: number, isRebuilding = false): Micros {
  const { scanTime = ZERO, visitTime = ZERO } = costs;
  const index = usableIndexOf(costs, id, isRebuilding);
  if (index === undefined) return scanTime;
  const visitDuration = micros(visitTime * searchBreadth(index, k));
  return scanTime === 0 ? visitDuration : minTime(visitDuration, scanTime);
}

/** True if searches take time on some replica, whether it searches exactly or with an index. */
export function searchesTakeTime({ scanTime = ZERO, visitTime = ZERO }: SearchCosts): boolean {
  return scanTime > 0 || visitTime > 0;
}
