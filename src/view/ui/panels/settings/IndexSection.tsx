import { nameOf } from "../../../../base/ids.ts";
import { indexSentence } from "../../../../data/memoryNeed.ts";
import { DEFAULT_INDEX, type RunConfig, type SearchIndexConfig } from "../../../../model/protocol/config.ts";
import { isLoaded } from "../../../../model/protocol/dataset.ts";
import type { DifferingQuestion, IndexReport, ReplicaIndexReport } from "../../../../model/protocol/searchIndex.ts";
import { changeConfig, giveCommand } from "../../../page/giveCommand.ts";
import { questionLike } from "../../../page/questions.ts";
import { useServices, useView } from "../../appContext.ts";
import { Button } from "../../controls/Button.tsx";
import { pressable } from "../../controls/pressable.ts";
import { Section } from "../../controls/Section.tsx";
import { Segmented } from "../../controls/Segmented.tsx";
import { usePresent } from "../../usePresent.ts";
import { INDEX_SETTINGS, indexedReplicas, setIndex, toggled } from "./indexSettings.ts";
import { NumberSettingField } from "./NumberSettingField.tsx";
import { useIndexReport } from "./useIndexReport.ts";

const KINDS = [
  { value: "exact", label: "Exact" },
  { value: "hnsw", label: "HNSW" },
] as const;

interface IndexProps {
  readonly index: SearchIndexConfig;
}

function ReplicaChoice({ index }: IndexProps) {
  const services = useServices();
  const present = usePresent();
  const chosen = indexedReplicas(index, present);
  return (
    <fieldset className="line wrap">
      <legend className="small quiet">Replicas with the index</legend>
      {present.map((id) => {
        const isOn = chosen.includes(id);
        const next = toggled(index, id, present);
        return (
          <Button
            key={id}
            className="inverts"
            aria-pressed={isOn}
            {...pressable(
              next !== undefined,
              () =>
                void changeConfig(services, ({ cluster: { searchIndex } }) => {
                  const changed = searchIndex && toggled(searchIndex, id, present);
                  return changed && setIndex(changed);
                }),
            )}
          >
            {nameOf(id)}
          </Button>
        );
      })}
    </fieldset>
  );
}

function recallWords({ alive, recall }: ReplicaIndexReport): string {
  if (!alive) return "down";
  return recall === undefined ? "empty" : recall.toFixed(3);
}

function graphWords({ alive, index }: ReplicaIndexReport): string {
  if (!alive) return "";
  if (index === undefined) return "exact";
  const { layers, dead } = index;
  return `${layers.toReversed().join(" / ")}${dead === 0 ? "" : `, ${dead} dead`}`;
}

function agreement({ converged, queries }: IndexReport): string {
  if (converged === undefined) return "No two replicas hold the same items now.";
  const names = converged.replicas.map(nameOf).join(", ");
  const many = converged.differing.length;
  if (many === 0) return `${names} hold the same items, and answer alike.`;
  return `${names} hold the same items, and still answer differently to ${many} of ${queries} questions.`;
}

/** The announcement for screen readers: a few fixed words, so that only a changed result is announced. */
function agreementNews({ converged }: IndexReport): string {
  if (converged === undefined) return "";
  return converged.differing.length === 0 ? "Equal replicas answer alike" : "Equal replicas answer differently";
}

/** A sentence on whether equal replicas answer alike, with the questions that they answer differently. */
function Agreement({ report }: { readonly report: IndexReport }) {
  const { store } = useServices();
  const { converged, k } = report;
  const sentence = agreement(report);
  if (converged === undefined || converged.differing.length === 0) return <p className="note">{sentence}</p>;
  const ask = ({ id, payload, vector }: DifferingQuestion, byKey: boolean) => {
    const { ask: put, focusSearch, setPanel } = store.getState();
    store.setState({ searchK: k });
    put(questionLike({ id, payload, values: vector }));
    // The search field gets the focus only after a key press. After a click, a phone would open its keyboard.
    if (byKey) focusSearch();
    else setPanel("search");
  };
  return (
    <details>
      <summary className="small quiet target">{sentence}</summary>
      <ul className="pad-x-4" aria-label="Questions that are answered differently">
        {converged.differing.map((question) => (
          <li key={question.id}>
            <button
              type="button"
              className="link-button target"
              title="Ask this everywhere"
              onClick={({ detail }) => ask(question, detail === 0)}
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
  if (report === undefined) return <p className="note">Asking every replica …</p>;
  return (
    <>
      <table className="facts small wide digits">
        <caption className="note">
          {report.queries} questions spread over the data, against exact search over the same items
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
              <th scope="row">{nameOf(replica.replicaId)}</th>
              <td>{recallWords(replica)}</td>
              <td>{graphWords(replica)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <Agreement report={report} />
      {/* Screen readers announce whether the replicas agree, but not each new number. */}
      <p className="only-read" role="status">
        {agreementNews(report)}
      </p>
    </>
  );
}

const ASKED = 10;

function IndexSettings({ index, config }: IndexProps & { readonly config: RunConfig }) {
  const searchK = useView((state) => state.searchK);
  const k = Math.max(ASKED, searchK ?? config.workload.k);
  return (
    <>
      <ReplicaChoice index={index} />
      {INDEX_SETTINGS.map((setting) => (
        <NumberSettingField key={setting.label} setting={setting} config={config} />
      ))}
      {index.ef < k ? (
        <p className="note" role="status">
          ef is below {k}: a search that is asked for {k} keeps {k} all the same, and where the graph is torn it may
          find fewer neighbours than that.
        </p>
      ) : null}
      <p className="note">
        A search keeps the ef best that it has seen, never fewer than it is asked for; one as broad as there are items
        is exact. Each replica draws its own levels, so that equal data makes unequal graphs. Data in clusters is found
        nearly whole; of uniform random vectors in many dimensions M 16 and ef 64 find about 0.6.
      </p>
      <Report />
    </>
  );
}

function Memory({ config: { cluster, workload } }: { readonly config: RunConfig }) {
  const { replicaCount, searchIndex = DEFAULT_INDEX } = cluster;
  const { dataset } = workload;
  return isLoaded(dataset) ? <p className="note">{indexSentence(dataset, replicaCount, searchIndex)}</p> : null;
}

/** The settings of the search index, and a report on how many true neighbours each replica finds with it. */
export function IndexSection({ config }: { readonly config: RunConfig }) {
  const services = useServices();
  const { cluster } = config;
  const index = cluster.searchIndex;
  const choose = (kind: (typeof KINDS)[number]["value"]) =>
    void giveCommand(services, setIndex(kind === "exact" ? undefined : DEFAULT_INDEX));
  return (
    <Section title="Search index">
      <Segmented label="Search" value={index === undefined ? "exact" : "hnsw"} choices={KINDS} onChoose={choose} />
      <Memory config={config} />
      {index === undefined ? (
        <p className="note">
          Every search looks at every item. HNSW, an approximate index, looks at few, and may miss some.
        </p>
      ) : (
        <IndexSettings index={index} config={config} />
      )}
    </Section>
  );
}
