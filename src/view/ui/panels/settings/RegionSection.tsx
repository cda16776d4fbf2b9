import { Globe } from "lucide-react";
import { nameOf, type ReplicaId } from "../../../../base/ids.ts";
import type { ClusterConfig } from "../../../../model/protocol/config.ts";
import { giveCommand } from "../../../page/giveCommand.ts";
import { list } from "../../../store/format.ts";
import { useServices, useView } from "../../appContext.ts";
import { Button } from "../../controls/Button.tsx";
import { Section } from "../../controls/Section.tsx";

interface PlaceProps {
  readonly name: string;
  readonly replicas: readonly ReplicaId[];
}

function Place({ name, replicas }: PlaceProps) {
  const services = useServices();
  const members = useView((state) => state.replicas);
  const leader = members.find(({ alive, role }) => alive && role === "leader")?.replicaId;
  const next = replicas.find((id) => members.some(({ replicaId, alive }) => replicaId === id && alive));
  const leads = leader !== undefined && replicas.includes(leader);
  return (
    <li className="row wrap apart">
      <span>
        {name}: {list(replicas.map(nameOf))}
        {leads ? `. ${nameOf(leader)} leads.` : ""}
      </span>
      {leader === undefined || leads || next === undefined ? null : (
        <Button
          aria-label={`Lead from ${name}`}
          onClick={() => giveCommand(services, { kind: "transfer", replicaId: next })}
        >
          Lead from here
        </Button>
      )}
    </li>
  );
}

/** The regions with their replicas, and buttons that move the leader to another region. */
export function RegionSection({ cluster: { regions } }: { readonly cluster: ClusterConfig }) {
  const openDialog = useView((state) => state.openDialog);
  return (
    <Section title="Regions">
      {regions.length === 0 ? (
        <p>None: every link takes equally long.</p>
      ) : (
        <ul className="rows wide">
          {regions.map(({ name, replicas }) => (
            <Place key={name} name={name} replicas={replicas} />
          ))}
        </ul>
      )}
      <Button onClick={() => openDialog({ kind: "regions" })}>
        <Globe size={16} aria-hidden="true" />
        Place the replicas …
      </Button>
    </Section>
  );
}
