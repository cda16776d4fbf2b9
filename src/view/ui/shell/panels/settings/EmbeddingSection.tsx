/** Settings for migrating clients to a second embedding model, all at once or region by region. */

import { plural } from "../../../../../base/formatText.ts";
import { type ClientId, clientIds, nameOf } from "../../../../../base/ids.ts";
import { EMBEDDERS } from "../../../../../data/texts/textEmbedder.ts";
import type { RunConfig } from "../../../../../model/protocol/config/config.ts";
import { findTextEmbedder } from "../../../../../model/protocol/dataset.ts";
import type { EmbeddingFrame } from "../../../../../model/protocol/frame.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { replayWithLexicalEmbeddings } from "../../../../controllers/search/lexicalReplay.ts";
import { formatList } from "../../../../store/format.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useUnsupportedReason } from "../../../shared/hooks/useUnsupportedReason.ts";
import { SettingsSection } from "./SettingsSection.tsx";

/** Target time for re-embedding every item, in virtual seconds. */
const REEMBED_SECONDS = 10;

interface Group {
  readonly name: string;
  readonly clients: readonly ClientId[];
}

function listUnmigratedGroups(
  { cluster, workload }: RunConfig,
  homes: ReadonlyMap<ClientId, number>,
  migratedIds: readonly ClientId[],
): readonly Group[] {
  const remainingIds = clientIds(workload.clients).filter((id) => !migratedIds.includes(id));
  const regions = cluster.regions.map(({ name, replicas }) => {
    return { name, clients: remainingIds.filter((id) => replicas.some((replica) => replica === homes.get(id))) };
  });
  const parts = regions.filter(({ clients }) => clients.length > 0 && clients.length < remainingIds.length);
  return remainingIds.length === 0 ? [] : [{ name: "everybody", clients: remainingIds }, ...parts];
}

function describeMigrationProgress({ secondModelClients, remainingItems }: EmbeddingFrame): string {
  const names = formatList(secondModelClients.map(nameOf));
  const verb = secondModelClients.length === 1 ? "uses" : "use";
  const remainingText = plural(remainingItems, "item still has", "items still have");
  const rest = remainingItems === 0 ? "All items have been re-embedded." : `${remainingText} to be re-embedded.`;
  return `${names} ${verb} the second embedding model. ${rest}`;
}

function summarizeModel(workload: RunConfig["workload"], migration: EmbeddingFrame | undefined): string {
  if (migration !== undefined)
    return migration.remainingItems === 0 && migration.secondModelClients.length === workload.clients
      ? "second model"
      : "two models";
  const embedder = findTextEmbedder(workload.dataset);
  if (embedder !== undefined) return EMBEDDERS[embedder].label.replace(/^the /, "");
  if (workload.dataset !== "products") return "original";
  return workload.embedding === "meaning" ? "by meaning" : "by spelling";
}

function explainMigration({ dataset, embedding }: RunConfig["workload"]): string {
  const warning = "Until every item is re-embedded, searches that mix the two models return poor results.";
  if (dataset === "products" && embedding === "letters") {
    return `This shop matches text by spelling. A semantic model finds more of what people are looking for. ${warning}`;
  }
  const embedder = findTextEmbedder(dataset);
  if (embedder !== undefined)
    return `Your texts are embedded with ${EMBEDDERS[embedder].label}. You can migrate to a simulated second model, which only rearranges each embedding's numbers. ${warning}`;
  return `A second model gives the same text a different embedding. ${warning}`;
}

/**
 * Shown when the run already uses semantic embeddings. Offers to restart with the letter-based model, so that the user
 * can watch the migration.
 */
function RestartWithLetterModel() {
  const services = useServices();
  return (
    <SettingsSection title="Embedding model" summary="by meaning">
      <p className="note">
        This shop matches text by meaning. To try a live migration, start with a model that matches by spelling.
      </p>
      <Button onClick={() => void replayWithLexicalEmbeddings(services)}>Start with spelling</Button>
    </SettingsSection>
  );
}

export function EmbeddingSection({ config }: { readonly config: RunConfig }) {
  const services = useServices();
  const embedding = useViewState((state) => state.embedding);
  const clients = useViewState((state) => state.clients);
  const items = useViewState((state) => Math.max(0, ...state.replicas.map(({ vectorCount }) => vectorCount)));
  const unsupportedReason = useUnsupportedReason("reembedding");
  if (unsupportedReason !== undefined)
    return (
      <SettingsSection title="Embedding model" summary={summarizeModel(config.workload, embedding)}>
        <p className="note">{unsupportedReason}</p>
      </SettingsSection>
    );
  const homes = new Map(clients.map(({ clientId, homeReplica }) => [clientId, homeReplica]));
  const perSecond = Math.min(1_000, Math.max(1, Math.round(items / REEMBED_SECONDS)));
  const { dataset, embedding: initialEmbedding } = config.workload;
  if (dataset === "products" && initialEmbedding === "meaning" && embedding === undefined)
    return <RestartWithLetterModel />;
  const change = (group: Group) =>
    void dispatchCommand(services, { kind: "reembed", clients: group.clients, perSecond });
  return (
    <SettingsSection title="Embedding model" summary={summarizeModel(config.workload, embedding)}>
      <p className="note">
        {embedding === undefined ? explainMigration(config.workload) : describeMigrationProgress(embedding)}
      </p>
      {listUnmigratedGroups(config, homes, embedding?.secondModelClients ?? []).map((group) => (
        <Button key={group.name} onClick={() => change(group)}>
          Change {group.name}
        </Button>
      ))}
    </SettingsSection>
  );
}
