import type { ReactNode } from "react";
import type { ReadPolicy } from "../../../../model/protocol/config/config.ts";
import { changeConfig } from "../../../controllers/config/changeConfig.ts";
import { READ_POLICY_LABELS } from "../../../narration/events/commandText.ts";
import { useServices } from "../hooks/appContext.ts";
import { SelectField } from "./SelectField.tsx";

const POLICIES: readonly ReadPolicy[] = ["any", "session", "monotonic", "bounded", "leader", "linearizable", "quorum"];

/** Changes the cluster's read policy from now on. */
export function ReadPolicyField({ label, value }: { readonly label: string; readonly value: ReadPolicy }): ReactNode {
  const services = useServices();
  return (
    <SelectField
      label={label}
      isInline
      value={value}
      choices={POLICIES.map((policy) => ({ value: policy, label: READ_POLICY_LABELS[policy] }))}
      onChoose={(readPolicy) =>
        void changeConfig(services, ({ cluster: { stalenessBound } }) => ({
          kind: "setPolicy",
          readPolicy,
          stalenessBound,
        }))
      }
    />
  );
}
