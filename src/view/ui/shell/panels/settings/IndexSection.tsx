/** Settings for exact or HNSW search, with a report of each replica's recall. */

import type { ReplicaId } from "../../../../../base/ids.ts";
import { describeIndexMemory } from "../../../../../data/datasets/memoryEstimate.ts";
import type { RunConfig, SearchIndexConfig } from "../../../../../model/protocol/config/config.ts";
import { DEFAULT_INDEX } from "../../../../../model/protocol/config/defaults.ts";
import { isImportedDataset } from "../../../../../model/protocol/dataset.ts";
import type {
  DivergentQuery,
  IndexReport,
  ReplicaIndexReport,
} from "../../../../../model/protocol/search/indexReports.ts";
import { changeConfig } from "../../../../controllers/config/changeConfig.ts";
import { openSearch } from "../../../../controllers/search/search.ts";
import { createVectorQuery } from "../../../../controllers/search/searchQueries.ts";
import { displayName } from "../../../../names/shownNames.ts";
import { ariaButtonProps } from "../../../shared/controls/ariaButtonProps.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { SegmentedControl } from "../../../shared/controls/SegmentedControl.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { useLatestChoice } from "../../../shared/hooks/useLatestChoice.ts";
import { useReplicaIds } from "../../../shared/hooks/useReplicaIds.ts";
import { buildSetIndexCommand, INDEX_SETTINGS, indexedReplicas, toggleIndexedReplica } from "./indexSettings.ts";
import { NumberSettingField } from "./NumberSettingField.tsx";
import { RebuildField } from "./RebuildField.tsx";
import { SettingsSection } from "./SettingsSection.tsx";
import { useIndexReport } from "./useIndexReport.ts";
import { useOpenSections } from "./useOpenSections.ts";

const TITLE = "Search index";

const KINDS = [
  { value: "exact", label: "Exact" },
  { value: "hnsw", label: "HNSW" },
] as const;

interface IndexProps {
  readonly index: SearchIndexConfig;
}

function ReplicaChoice(props: IndexProps) {
  const services = useServices();
  const present = useReplicaIds();
  const [index, choose] = useLatestChoice(props.index, (_, id: ReplicaId, isOn: boolean) =>
    changeConfig(services, ({ cluster: { searchIndex } }) => {
      if (searchIndex === undefined || indexedReplicas(searchIndex, present).includes(id) === isOn) return undefined;
      const changed = toggleIndexedReplica(searchIndex, id, present);
      return changed && buildSetIndexCommand(changed);
    }),
  );
  const indexed = indexedReplicas(index, present);
  return (
    <fieldset className="flex wrap">
      <legend className="small muted">Indexed replicas</legend>
      {present.map((id) => {
        const isOn = indexed.includes(id);
        const next = toggleIndexedReplica(index, id, present);
        return (
          <Button
            key={id}
            className="inverts"
            aria-pressed={isOn}
            {...ariaButtonProps(next !== undefined, () => next && choose(next, id, !isOn))}
          >
            {displayName(id)}
          </Button>
        );
      })}
    </fieldset>
  );
}

function formatRecall({ alive, recall }: ReplicaIndexReport): string {
  if (!alive) return "down";
  return recall === undefined ? "empty" : recall.toFixed(3);
}

function formatLayers({ alive, index }: ReplicaIndexReport): string {
  if (!alive) return "";
  if (index === undefined) return "exact";
  const { layers, deadNodes } = index;
  return `${layers.toReversed().join(" / ")}${deadNodes === 0 ? "" : `, ${deadNodes} deleted`}`;
}

function describeAgreement({ converged, queries }: IndexReport): string {
  if (converged === undefined) return "No two replicas hold the same items right now.";
  const names = converged.replicas.map(displayName).join(", ");
  const count = converged.differingQueries.length;
  if (count === 0) return `${names} hold the same items and return the same results.`;
  return `${names} hold the same items but return different results for ${count} of ${queries} queries.`;
}

/** The announcement for screen readers: a few fixed words, so that only a changed result is announced. */
function announceAgreement({ converged }: IndexReport): string {
  if (converged === undefined) return "";
  return converged.differingQueries.length === 0 ? "Identical replicas agree" : "Identical replicas disagree";
}

/** Says whether replicas with identical data return the same results, and lists the queries for which they do not. */
function Agreement({ report }: { readonly report: IndexReport }) {
  const { store } = useServices();
  const { converged, k } = report;
  const sentence = describeAgreement(report);
  if (converged === undefined || converged.differingQueries.length === 0) return <p className="note">{sentence}</p>;
  const runSearch = ({ id, payload, vector }: DivergentQuery, isKeyboard: boolean) => {
    store.getState().chooseResultCount(k);
    store.getState().chooseQuery(createVectorQuery({ id, payload, values: vector }));
    // The search field gets the focus only after a key press. After a click, a phone would open its keyboard.
    if (isKeyboard) void openSearch({ store });
    else store.getState().showSearch();
  };
  return (
    <details>
      <summary className="small muted tap-target">{sentence}</summary>
      <ul className="pad-x-4" aria-label="Queries with different results">
        {converged.differingQueries.map((question) => (
          <li key={question.id}>
            <button
              type="button"
              className="link-button tap-target"
              title="Search all replicas"
              onClick={({ detail }) => runSearch(question, detail === 0)}
            >
              {question.payload.name}
            </button>
          </li>
        ))}
      </ul>
    </details>
  );
}

function Report() {
  const report = useIndexReport();
  if (report === undefined) return <p className="note">Querying all replicas…</p>;
  return (
    <>
      <table className="data-table small full-width tabular-nums">
        <caption className="note">
          {report.queries} sample queries, compared with an exact search of the same items
        </caption>
        <thead>
          <tr>
            <th scope="col">Replica</th>
            <th scope="col">recall@{report.k}</th>
            <th scope="col">Nodes, top layer first</th>
          </tr>
        </thead>
        <tbody>
          {report.replicas.map((replica) => (
            <tr key={replica.replicaId}>
              <th scope="row">{displayName(replica.replicaId)}</th>
              <td>{formatRecall(replica)}</td>
              <td>{formatLayers(replica)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <Agreement report={report} />
      {/* Screen readers announce whether the replicas agree, but not each new number. */}
      <p className="sr-only" role="status">
        {announceAgreement(report)}
      </p>
    </>
  );
}

const REPORT_K = 10;

function IndexSettings({ index, config }: IndexProps & { readonly config: RunConfig }) {
  const [openSections] = useOpenSections();
  const searchK = useViewState((state) => state.searchK);
  const k = Math.max(REPORT_K, searchK ?? config.workload.k);
  return (
    <>
      <ReplicaChoice index={index} />
      {INDEX_SETTINGS.map((setting) => (
        <NumberSettingField key={setting.label} setting={setting} config={config} />
      ))}
      {index.ef < k ? (
        <p className="note" role="status">
          ef is below {k}, but a search for {k} results still keeps {k} candidates. If the graph is disconnected, it may
          find fewer.
        </p>
      ) : null}
      <p className="note">
        A search keeps the best ef candidates, and never fewer than the number of results requested. It is exact once ef
        reaches the number of items. Each replica picks its own random levels, so identical data produces different
        graphs. Recall is nearly perfect on clustered data. On uniform random vectors in many dimensions, M 16 and ef 64
        give about 0.6.
      </p>
      <RebuildField config={config} />
      {/* The report keeps querying every replica. */}
      {openSections[TITLE] ? <Report /> : null}
    </>
  );
}

function Memory({ config: { cluster, workload } }: { readonly config: RunConfig }) {
  const { replicaCount, searchIndex = DEFAULT_INDEX } = cluster;
  const { dataset } = workload;
  return isImportedDataset(dataset) ? (
    <p className="note">{describeIndexMemory(dataset, replicaCount, searchIndex)}</p>
  ) : null;
}

export function IndexSection({ config }: { readonly config: RunConfig }) {
  const services = useServices();
  const { cluster } = config;
  const index = cluster.searchIndex;
  const choose = (kind: (typeof KINDS)[number]["value"]) =>
    void changeConfig(services, ({ cluster: { searchIndex } }) => {
      const next = kind === "exact" ? undefined : (searchIndex ?? DEFAULT_INDEX);
      return next === searchIndex ? undefined : buildSetIndexCommand(next);
    });
  return (
    <SettingsSection title={TITLE} summary={index === undefined ? "exact" : `HNSW, ef ${index.ef}`}>
      <SegmentedControl
        label="Search"
        value={index === undefined ? "exact" : "hnsw"}
        choices={KINDS}
        onChoose={choose}
      />
      <Memory config={config} />
      {index === undefined ? (
        <p className="note">
          Exact search scans every item. HNSW, an approximate index, visits only a few and may miss some.
        </p>
      ) : (
        <IndexSettings index={index} config={config} />
      )}
    </SettingsSection>
  );
}
