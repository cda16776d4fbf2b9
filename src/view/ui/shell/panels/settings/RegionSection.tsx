/** Lists the regions and their replicas, with buttons that transfer leadership to another region. */

import { Globe } from "lucide-react";
import { plural } from "../../../../../base/formatText.ts";
import { nameOf, type ReplicaId } from "../../../../../base/ids.ts";
import type { ClusterConfig } from "../../../../../model/protocol/config/config.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { formatList } from "../../../../store/format.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { FeatureFields } from "../../../shared/controls/FeatureFields.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { SettingsSection } from "./SettingsSection.tsx";

interface PlaceProps {
  readonly name: string;
  readonly replicas: readonly ReplicaId[];
}

function RegionSummary({ name, replicas }: PlaceProps) {
  const services = useServices();
  const members = useViewState((state) => state.replicas);
  const leader = members.find(({ alive, role }) => alive && role === "leader")?.replicaId;
  const next = replicas.find((id) => members.some(({ replicaId, alive }) => replicaId === id && alive));
  const hasLeader = leader !== undefined && replicas.includes(leader);
  return (
    <li className="row wrap justify-between">
      <span>
        {name}: {formatList(replicas.map(nameOf))}
        {hasLeader ? `. ${nameOf(leader)} leads.` : ""}
      </span>
      {leader === undefined || hasLeader || next === undefined ? null : (
        <Button
          aria-label={`Make leader: ${name}`}
          onClick={() => dispatchCommand(services, { kind: "transfer", replicaId: next })}
        >
          Make leader
        </Button>
      )}
    </li>
  );
}

export function RegionSection({ cluster: { regions } }: { readonly cluster: ClusterConfig }) {
  const openDialog = useViewState((state) => state.openDialog);
  return (
    <SettingsSection title="Regions" summary={regions.length === 0 ? "none" : plural(regions.length, "region")}>
      {regions.length === 0 ? (
        <p>None. All links have the same latency.</p>
      ) : (
        <ul className="stack full-width">
          {regions.map(({ name, replicas }) => (
            <RegionSummary key={name} name={name} replicas={replicas} />
          ))}
        </ul>
      )}
      <FeatureFields feature="regions">
        <Button onClick={() => openDialog({ kind: "regions" })}>
          <Globe size={16} aria-hidden="true" />
          Set up regions…
        </Button>
      </FeatureFields>
    </SettingsSection>
  );
}
