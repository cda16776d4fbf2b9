/** The options of a leaderless cluster's metadata. They hold for a whole run, so applying them replays the run. */

import { type FormEvent, Fragment, type ReactNode, useState } from "react";
import { deepEqual } from "../../../../../base/equality.ts";
import { seconds, toSeconds, ZERO } from "../../../../../base/units.ts";
import { hasLeader } from "../../../../../model/protocol/config/clusterTraits.ts";
import type { RunConfig } from "../../../../../model/protocol/config/config.ts";
import { STAND_IN_CONFLICTS } from "../../../../../model/protocol/config/featureTable.ts";
import { inSeconds, LIMITS } from "../../../../../model/protocol/config/limits.ts";
import { DEFAULT_METADATA, type MetadataConfig } from "../../../../../model/protocol/leaderless/metadata.ts";
import { setMetadataOptions } from "../../../../controllers/controller/failoverSettings.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { NumberField } from "../../../shared/controls/NumberField.tsx";
import { SwitchField } from "../../../shared/controls/SwitchField.tsx";
import { useServices } from "../../../shared/hooks/appContext.ts";
import { SettingsSection } from "./SettingsSection.tsx";

const FIELDS = [
  { name: "leaderTimeout", label: "Leader timeout", note: "The time until the others notice that the leader is gone." },
  { name: "electionTime", label: "Election time", note: "The time from then until another machine leads." },
  {
    name: "excludeAfter",
    label: "Shrink quorums after",
    note: "W and R leave out a machine that is silent for this long, so writes may have fewer copies. 0 means never.",
  },
] as const;

function withTime(options: MetadataConfig, name: (typeof FIELDS)[number]["name"], value: number): MetadataConfig {
  const { excludeAfter, ...otherOptions } = { ...options, [name]: seconds(value) };
  return excludeAfter ? { ...otherOptions, excludeAfter } : otherOptions;
}

function describeVoters(voters: number | undefined): string {
  if (voters === 1) return "Only one machine votes, so it is always the leader for the schema.";
  return `A majority of ${voters ? `up to ${voters} voting` : "the"} machines elects a leader for the schema.`;
}

function MetadataForm({ applied }: { readonly applied: MetadataConfig | undefined }): ReactNode {
  const services = useServices();
  const [{ original, options }, setDraft] = useState({ original: applied, options: applied });
  if (!deepEqual(original, applied)) setDraft({ original: applied, options: applied });
  const isUnchanged = deepEqual(options, applied);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const invalid = event.currentTarget.querySelector<HTMLElement>('[aria-invalid="true"]');
    if (invalid !== null) invalid.focus();
    else if (!isUnchanged) void setMetadataOptions(services, options);
  };
  return (
    <form className="stack one-column" onSubmit={submit} noValidate>
      <SwitchField
        label="Writes need metadata"
        note={`${describeVoters(options?.voters)} A replica that cannot reach that leader refuses writes.`}
        isOn={options !== undefined}
        onChange={(isOn) => setDraft({ original, options: isOn ? (applied ?? DEFAULT_METADATA) : undefined })}
      />
      {options &&
        FIELDS.map(({ name, label, note }) => (
          <Fragment key={name}>
            <NumberField
              range={{ label, ...inSeconds(LIMITS.delay) }}
              value={toSeconds(options[name] ?? ZERO)}
              onValue={(value) => setDraft({ original, options: withTime(options, name, value) })}
            />
            <p className="note">{note}</p>
          </Fragment>
        ))}
      <Button type="submit" aria-disabled={isUnchanged}>
        Apply and replay
      </Button>
    </form>
  );
}

export function MetadataSection({ config: { cluster } }: { readonly config: RunConfig }): ReactNode {
  if (hasLeader(cluster)) return null;
  return (
    <SettingsSection title="Metadata" summary={cluster.metadata ? "writes need its leader" : "off"}>
      {cluster.standIns === undefined ? (
        <MetadataForm applied={cluster.metadata} />
      ) : (
        <p className="note">{STAND_IN_CONFLICTS.metadata}</p>
      )}
    </SettingsSection>
  );
}
