/** Settings for how clients and replicas behave under overload. */

import { plural } from "../../../../../base/formatText.ts";
import { formatDuration } from "../../../../../base/formatTime.ts";
import type { RunConfig } from "../../../../../model/protocol/config/config.ts";
import { changeConfig } from "../../../../controllers/config/changeConfig.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { changeRetries } from "../../../../controllers/overload/changeRetries.ts";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { SwitchField } from "../../../shared/controls/SwitchField.tsx";
import { useServices } from "../../../shared/hooks/appContext.ts";
import { useUnsupportedReason } from "../../../shared/hooks/useUnsupportedReason.ts";
import { NumberSettingField } from "./NumberSettingField.tsx";
import {
  BACKOFF_SETTING,
  BUDGET_SETTING,
  INITIAL_RETRY_BUDGET,
  QUEUE_TIMEOUT_SETTING,
  RETRIES_SETTING,
} from "./overloadSettings.ts";
import { SettingsSection } from "./SettingsSection.tsx";

function ClientFields({ config }: { readonly config: RunConfig }) {
  const services = useServices();
  const { clientTimeout, retryBudget, loadBalancing = "nearest" } = config.workload;
  return (
    <>
      <NumberSettingField setting={RETRIES_SETTING} config={config} />
      <NumberSettingField setting={BACKOFF_SETTING} config={config} />
      <p className="note">
        A read or search times out after {formatDuration(clientTimeout)}. The backoff is the wait before the first
        retry, and doubles for each further retry. Writes that time out are not retried.
      </p>
      <SwitchField
        label="Retry budget"
        note="Each client has up to ten tokens. A timeout costs one, answers earn them back, and retries stop at five."
        isOn={retryBudget !== undefined}
        onChange={(isOn) =>
          void changeConfig(services, (newest) =>
            changeRetries(newest, { retryBudget: isOn ? INITIAL_RETRY_BUDGET : undefined }),
          )
        }
      />
      {retryBudget === undefined ? null : <NumberSettingField setting={BUDGET_SETTING} config={config} />}
      <SelectField
        label="Load balancing"
        isInline
        value={loadBalancing}
        choices={[
          { value: "nearest", label: "Nearest replica" },
          { value: "roundRobin", label: "Round robin" },
          { value: "random", label: "Random replica" },
        ]}
        onChoose={(choice) => void dispatchCommand(services, { kind: "setLoadBalancing", loadBalancing: choice })}
      />
    </>
  );
}

function QueueFields({ config }: { readonly config: RunConfig }) {
  const services = useServices();
  return (
    <>
      <NumberSettingField setting={QUEUE_TIMEOUT_SETTING} config={config} />
      <p className="note">A replica drops reads and searches that have waited this long. 0 turns the timeout off.</p>
      <SelectField
        label="Queue priority"
        isInline
        value={config.cluster.queueOrder ?? "fifo"}
        choices={[
          { value: "fifo", label: "First in, first out" },
          { value: "readsLast", label: "Reads and searches last" },
        ]}
        onChoose={(queueOrder) => void dispatchCommand(services, { kind: "setQueueOrder", queueOrder })}
      />
    </>
  );
}

export function OverloadSection({ config }: { readonly config: RunConfig }) {
  const unavailable = useUnsupportedReason("overload");
  const retries = plural(RETRIES_SETTING.read(config), "retry", "retries");
  return (
    <SettingsSection title="Retries and queues" summary={unavailable === undefined ? retries : "unavailable"}>
      {unavailable === undefined ? (
        <>
          <ClientFields config={config} />
          <QueueFields config={config} />
        </>
      ) : (
        <p className="note">{unavailable}</p>
      )}
    </SettingsSection>
  );
}
