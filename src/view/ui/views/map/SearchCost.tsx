/** The time that the settings give one replica's search, as a bar whose full length is a scan of every vector. */
import type { ReactNode } from "react";
import { formatDuration } from "../../../../base/formatTime.ts";
import { searchTime } from "../../../../model/protocol/search/searchTime.ts";
import { selectWithheld } from "../../../store/search/indexState.ts";
import type { ReplicaSearch } from "../../../store/search/searchPair.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";

/** Renders nothing unless the run has an index and scans take time, or while a lesson asks for the time. */
export function SearchCost({ search: { replicaId, path } }: { readonly search: ReplicaSearch }): ReactNode {
  const cluster = useViewState((state) => (selectWithheld(state) === "time" ? undefined : state.config?.cluster));
  if (cluster?.searchIndex === undefined || !cluster.scanTime) return null;
  const time = path === undefined ? cluster.scanTime : searchTime(cluster, replicaId, path.ef);
  return (
    <p className="target-cost">
      <b>{formatDuration(time)}</b> per {path === undefined ? "scan" : "search"}
      <span style={{ width: `${(100 * time) / cluster.scanTime}%` }} />
    </p>
  );
}
