/** The toolbar button that shows the replication mode or database, and also N, W and R once any of them has changed. */
import { ChevronDown } from "lucide-react";
import { plural } from "../../../../base/formatText.ts";
import type { ClusterConfig } from "../../../../model/protocol/config.ts";
import { effectiveReadPolicy, replicasToAcknowledge } from "../../../../model/protocol/effectiveConfig.ts";
import { MODE_TITLES } from "../../../store/clusterKind.ts";
import { selectVisibleMetrics } from "../../../store/toolbarMetrics.ts";
import { lazyPopup, PopupButton } from "../../shared/controls/PopupButton.tsx";
import { useView } from "../../shared/hooks/appContext.ts";
import { useMatchingPreset } from "../../shared/hooks/useMatchingPreset.ts";
import { ModeDots } from "./ModeDots.tsx";

const ModePopup = lazyPopup("The list of replication modes", () => import("./ModePopup.tsx"));

/** An icon button that opens the mode popup, for use beside controls that already show the mode. */
export function MoreModesButton() {
  return (
    <PopupButton className="mode-open" kind="icon" name="All replication modes" opens="dialog" popup={ModePopup}>
      <ChevronDown size={18} aria-hidden="true" />
    </PopupButton>
  );
}

/**
 * Returns N, W and R with their labels. R is 1 unless reads use a quorum. In a sharded cluster, N is the number of
 * replicas per shard rather than the number of machines.
 */
function describeQuorums(cluster: ClusterConfig, hasShards: boolean) {
  const [replicas, copies] = [cluster.replicaCount, replicasToAcknowledge(cluster)];
  const answers = effectiveReadPolicy(cluster) === "quorum" ? cluster.readQuorum : 1;
  const [one, many] = hasShards ? ["replica per shard", "replicas per shard"] : ["replica", "replicas"];
  return [
    { letter: "N", value: replicas, words: replicas === 1 ? one : many },
    { letter: "W", value: copies, words: "per write" },
    { letter: "R", value: answers, words: "per read" },
  ];
}

/** For a sharded cluster, a narrow toolbar shows only the shard count. */
function formatModeLabel(title: string, shards: number | undefined, isNarrow: boolean): string {
  if (shards === undefined) return title;
  return isNarrow ? plural(shards, "shard") : `${title}, ${plural(shards, "shard")}`;
}

interface ModeButtonProps {
  readonly cluster: ClusterConfig;
  /** True if only the name of the mode fits. */
  readonly isNarrow: boolean;
  /** True if the labels beside N, W and R fit. */
  readonly hasWords: boolean;
}

export function ModeButton({ cluster, isNarrow, hasWords }: ModeButtonProps) {
  const hasNumbers = useView((state) => selectVisibleMetrics(state).quorums && !state.showsMarks) && !isNarrow;
  const title = useMatchingPreset()?.shortTitle ?? MODE_TITLES[cluster.mode];
  const shards = useView((state) => state.sharded?.config.count);
  return (
    <div className="mode row">
      <PopupButton className="mode-button mode-open" opens="dialog" popup={ModePopup}>
        <ModeDots cluster={cluster} />
        <span>{formatModeLabel(title, shards, isNarrow)}</span>
        <ChevronDown size={16} aria-hidden="true" />
      </PopupButton>
      {hasNumbers ? (
        <PopupButton kind="quiet" opens="dialog" popup={ModePopup}>
          {describeQuorums(cluster, shards !== undefined).map(({ letter, value, words }) => (
            <span key={letter} className="quiet plain">
              {letter} <strong className="ink">{value}</strong>{" "}
              <span className={hasWords ? undefined : "only-read"}>{words}</span>
            </span>
          ))}
        </PopupButton>
      ) : null}
    </div>
  );
}
