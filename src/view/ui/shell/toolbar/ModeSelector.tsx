import { createContext } from "react";
import type { ClusterConfig, ReplicationMode } from "../../../../model/protocol/config/config.ts";
import { setReplicationMode } from "../../../controllers/replication/replicationMode.ts";
import { type SegmentedChoice, SegmentedControl } from "../../shared/controls/SegmentedControl.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";

const MODES: readonly SegmentedChoice<ReplicationMode>[] = [
  { value: "asynchronous", label: "Async", hiddenSuffix: "hronous" },
  { value: "quorum", label: "Quorum" },
  { value: "synchronous", label: "Sync", hiddenSuffix: "hronous" },
  { value: "leaderless", label: "Leaderless" },
];

/** Tells the cluster menu that it need not repeat the modes. */
export const ToolbarShowsModes = createContext(false);

/** Calls `choose`, and lets the cluster button show the mode until that choice has been applied. */
export const ShowModeChoice = createContext((_: { readonly mode: ReplicationMode }, choose: () => void) => choose());

/** In a sharded cluster, the chosen mode applies to every shard. */
export function ModeSelector({ label, cluster }: { readonly label: string; readonly cluster: ClusterConfig }) {
  const services = useServices();
  const choose = (mode: ReplicationMode) => void setReplicationMode(services, mode);
  return <SegmentedControl label={label} value={cluster.mode} choices={MODES} onChoose={choose} />;
}
