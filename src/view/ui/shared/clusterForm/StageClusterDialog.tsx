/** The cluster form, filled in from the open run. */
import { type ReactNode, useEffect, useState } from "react";
import type { ShardedClusterSize } from "../../../../model/protocol/shards/shardingCapacity.ts";
import { type OpenCluster, readOpenCluster } from "../../../controllers/config/openCluster.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { whyShardingIsLocked } from "../../../controllers/shards/shardSettings.ts";
import { useCloseDialog, useServices, useViewState } from "../hooks/appContext.ts";
import { ClusterFormDialog } from "./ClusterFormDialog.tsx";
import { startCluster } from "./startCluster.ts";

/** `size` replaces the open run's numbers of shards and machines in the form. */
export function StageClusterDialog({ size }: { readonly size: ShardedClusterSize | undefined }): ReactNode {
  const services = useServices();
  const close = useCloseDialog();
  const shardingLock = useViewState(whyShardingIsLocked);
  const [openCluster, setOpenCluster] = useState<OpenCluster>();
  useEffect(() => {
    let isMounted = true;
    void readOpenCluster(services).then((loaded) => {
      if (isMounted && loaded === undefined) close();
      else if (isMounted) setOpenCluster(loaded);
    });
    return () => {
      isMounted = false;
    };
  }, [services, close]);
  if (openCluster === undefined) return null;
  return (
    <ClusterFormDialog
      title="Describe your cluster"
      description="Start a new run with this cluster. Undo brings the current run back."
      initial={{ name: "", setup: openCluster.setup }}
      purpose="stage"
      initialTexts={size && { shards: String(size.shards), machines: String(size.machines) }}
      shardingLock={shardingLock}
      submitLabel="Start"
      onSubmit={({ setup }) => {
        close();
        void notifyOnError(services, () => startCluster(services, openCluster, setup));
      }}
      onClose={close}
    />
  );
}
