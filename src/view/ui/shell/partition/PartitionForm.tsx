import type { ReactNode } from "react";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { MachinePartitionForm } from "./MachinePartitionForm.tsx";
import type { PartitionFormProps } from "./PartitionFormLayout.tsx";
import { ReplicaPartitionForm } from "./ReplicaPartitionForm.tsx";

export function PartitionForm(props: PartitionFormProps): ReactNode {
  return useViewState(isShardOverview) ? <MachinePartitionForm {...props} /> : <ReplicaPartitionForm {...props} />;
}
