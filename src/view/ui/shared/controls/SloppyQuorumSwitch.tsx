import type { ReactNode } from "react";
import type { ClusterConfig } from "../../../../model/protocol/config/config.ts";
import { changeLeaderlessSettings } from "../../../controllers/leaderless/leaderlessSettings.ts";
import { useServices } from "../hooks/appContext.ts";
import { SwitchField } from "./SwitchField.tsx";

/** Renders nothing in a cluster without stand-ins. */
export function SloppyQuorumSwitch({
  cluster,
  ...props
}: {
  readonly cluster: ClusterConfig;
  readonly note?: string;
}): ReactNode {
  const services = useServices();
  if (cluster.standIns === undefined) return null;
  const onChange = (sloppyQuorum: boolean): void => changeLeaderlessSettings(services, { sloppyQuorum });
  return (
    <SwitchField
      label="Sloppy quorum"
      isOn={cluster.leaderless?.sloppyQuorum === true}
      onChange={onChange}
      {...props}
    />
  );
}
