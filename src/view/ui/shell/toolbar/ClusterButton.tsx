import { ChevronDown } from "lucide-react";
import type { ReactNode } from "react";
import { plural } from "../../../../base/formatText.ts";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import { usesReadQuorum, usesWriteQuorum } from "../../../../model/protocol/config/effectiveConfig.ts";
import { defaultQuorumSize } from "../../../../model/protocol/replication/quorumSizes.ts";
import { SHORT_MODE_TITLES } from "../../../store/clusterKind.ts";
import { lazyPopup, PopupButton } from "../../shared/controls/PopupButton.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { useLatestChoice } from "../../shared/hooks/useLatestChoice.ts";
import { useMatchingPreset } from "../../shared/hooks/useMatchingPreset.ts";
import { ShowModeChoice, ToolbarShowsModes } from "./ModeSelector.tsx";

const ClusterPopup = lazyPopup("The cluster menu", () => import("./ClusterPopup.tsx"));

interface ClusterButtonProps {
  readonly cluster: ClusterConfig;
  /** What the label names. It includes the mode once the toolbar has no room for the mode buttons. */
  readonly names: "size" | "modeAndSize" | "mode";
}

/** Opens the cluster menu. W and R join the label if they are not a majority. */
export function ClusterButton({ cluster, names }: ClusterButtonProps): ReactNode {
  const [{ mode }, showChoice] = useLatestChoice({ mode: cluster.mode }, (_, choose: () => void) => choose());
  const { replicaCount, writeQuorum, readQuorum } = cluster;
  const shards = useViewState((state) => state.sharded?.config.count);
  const title = useMatchingPreset()?.shortTitle ?? (names === "size" ? undefined : SHORT_MODE_TITLES[mode]);
  const size = shards === undefined ? plural(replicaCount, "replica") : `${plural(shards, "shard")} × ${replicaCount}`;
  const quorums = [
    { letter: "W", value: writeQuorum, applies: usesWriteQuorum(cluster) },
    { letter: "R", value: readQuorum, applies: usesReadQuorum(cluster) },
  ].filter(({ value }) => value !== defaultQuorumSize(replicaCount));
  const formatLabel = (shownQuorums: typeof quorums): string =>
    [title ?? [], size, shownQuorums.map(({ letter, value }) => `${letter} ${value}`)].flat().join(", ");
  const label = formatLabel(quorums.filter(({ applies }) => applies));
  return (
    <ToolbarShowsModes value={names === "size"}>
      <ShowModeChoice value={showChoice}>
        <PopupButton className="bar-cluster" name={`Cluster: ${label}`} popupKind="dialog" popup={ClusterPopup}>
          <span data-longest={names === "size" ? formatLabel(quorums) : undefined}>
            {names === "mode" ? title : label}
          </span>
          <ChevronDown size={16} aria-hidden="true" />
        </PopupButton>
      </ShowModeChoice>
    </ToolbarShowsModes>
  );
}
