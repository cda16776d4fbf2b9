/** The settings that change the embedding model of clients, either of all together or of one region first. */
import { type ClientId, clientIds, nameOf } from "../../../../base/ids.ts";
import type { RunConfig } from "../../../../model/protocol/config.ts";
import type { EmbeddingFrame } from "../../../../model/protocol/frame.ts";
import { beginFromLetters } from "../../../page/fromLetters.ts";
import { giveCommand } from "../../../page/giveCommand.ts";
import { list, plural } from "../../../store/format.ts";
import { useServices, useView } from "../../appContext.ts";
import { Button } from "../../controls/Button.tsx";
import { Section } from "../../controls/Section.tsx";

/** Virtual seconds in which all items are written again with the second model. */
const LASTS = 10;

interface Group {
  readonly name: string;
  readonly clients: readonly ClientId[];
}

function groupsOf(
  { cluster, workload }: RunConfig,
  homes: ReadonlyMap<ClientId, number>,
  second: readonly ClientId[],
): readonly Group[] {
  const left = clientIds(workload.clients).filter((id) => !second.includes(id));
  const regions = cluster.regions.map(({ name, replicas }) => {
    return { name, clients: left.filter((id) => replicas.some((replica) => replica === homes.get(id))) };
  });
  const parts = regions.filter(({ clients }) => clients.length > 0 && clients.length < left.length);
  return left.length === 0 ? [] : [{ name: "everybody", clients: left }, ...parts];
}

function standingWords({ second, left }: EmbeddingFrame): string {
  const who = list(second.map(nameOf));
  const verb = second.length === 1 ? "uses" : "use";
  const waiting = plural(left, "item still has", "items still have");
  const rest = left === 0 ? "Every item has been written again." : `${waiting} to be written again.`;
  return `${who} ${verb} the second embedding model. ${rest}`;
}

function changeWords({ dataset, embedding }: RunConfig["workload"]): string {
  const meanwhile = "Until every item is written again, searches across the two find nonsense.";
  if (dataset === "products" && embedding === "letters") {
    return `This shop compares texts by their letters. A model by meaning finds more of what people look for. ${meanwhile}`;
  }
  return `A second model embeds the same texts otherwise. ${meanwhile}`;
}

/**
 * A button for a shop that compares texts by their meaning. It opens the run again with a comparison by letters, so
 * that a person can watch the change of the model.
 */
function ByMeaning() {
  const services = useServices();
  return (
    <Section title="Embedding model">
      <p className="note">
        This shop compares texts by their meaning. A shop that still does it by letters can change to that while it
        runs.
      </p>
      <Button onClick={() => void beginFromLetters(services)}>Begin by letters</Button>
    </Section>
  );
}

export function EmbeddingSection({ config }: { readonly config: RunConfig }) {
  const services = useServices();
  const embedding = useView((state) => state.embedding);
  const clients = useView((state) => state.clients);
  const items = useView((state) => Math.max(0, ...state.replicas.map(({ vectorCount }) => vectorCount)));
  const homes = new Map(clients.map(({ clientId, home }) => [clientId, home]));
  const perSecond = Math.min(1_000, Math.max(1, Math.round(items / LASTS)));
  const { dataset, embedding: beganWith } = config.workload;
  if (dataset === "products" && beganWith === "meaning" && embedding === undefined) return <ByMeaning />;
  const change = (group: Group) => void giveCommand(services, { kind: "reembed", clients: group.clients, perSecond });
  return (
    <Section title="Embedding model">
      <p className="note">{embedding === undefined ? changeWords(config.workload) : standingWords(embedding)}</p>
      {groupsOf(config, homes, embedding?.second ?? []).map((group) => (
        <Button key={group.name} onClick={() => change(group)}>
          Change {group.name}
        </Button>
      ))}
    </Section>
  );
}
