/**
 * Sends the query through a simulated client. Unlike the observer's search, this obeys the read policy, takes virtual
 * time and is recorded in the run.
 */

import { useState } from "react";
import { formatClock } from "../../../../../base/formatTime.ts";
import { clientIds } from "../../../../../base/ids.ts";
import { searchTextField } from "../../../../../model/protocol/commands.ts";
import type { UserSearch } from "../../../../../model/protocol/receipt.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { shownName } from "../../../../names/shownNames.ts";
import {
  describeSearchOutcome,
  describeSearchQuality,
  describeSearchRouting,
} from "../../../../narration/clientSearchText.ts";
import { selectHasController } from "../../../../store/clusterKind.ts";
import { describeReadPath } from "../../../../store/readPrediction.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { Section } from "../../../shared/controls/Section.tsx";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { useAnsweringReplica } from "../../../shared/hooks/useAnsweringReplica.ts";
import { MARK_NAMES } from "../../../views/parts/search/SearchLegend.tsx";

function MissingItems({ of, words }: { readonly of: UserSearch["missing"]; readonly words: string }) {
  if (of.length === 0) return null;
  return (
    <p className="note">
      {words}: {of.map(({ name }) => name).join(", ")}
    </p>
  );
}

function Answer({ search }: { readonly search: UserSearch }) {
  const { neighbours, missing } = search;
  const hasController = useView(selectHasController);
  const worth = describeSearchQuality(search);
  return (
    <li className="rows gap-1 frame raised pad-y-2 pad-x-3" data-outcome={search.outcome}>
      <p>
        <b>{shownName(search.clientId)}</b> at {formatClock(search.askedAt)}: {describeSearchOutcome(search)}
      </p>
      <p className="note">{describeSearchRouting(search, hasController)}</p>
      {worth === "" ? null : <p>{worth}</p>}
      {neighbours.length === 0 ? null : (
        <ol className="points quiet">
          {neighbours.map(({ id, name, fault }) => (
            <li key={id} className={fault === undefined ? undefined : "warning"}>
              {name} {fault === undefined ? null : <b>{MARK_NAMES[fault]}</b>}
            </li>
          ))}
        </ol>
      )}
      <MissingItems of={missing.filter(({ fault }) => fault !== "skipped")} words="Missing" />
      <MissingItems of={missing.filter(({ fault }) => fault === "skipped")} words="Missed by the index" />
    </li>
  );
}

export default function SearchAsClient({ vector }: { readonly vector: Float32Array }) {
  const services = useServices();
  const config = useView((state) => state.config);
  const searchK = useView((state) => state.searchK);
  const text = useView(({ question }) => question.text);
  const searches = useView((state) => state.searches);
  const [chosen, setChosen] = useState<string>();
  const clients = clientIds(config?.workload.clients ?? 0);
  const client = clients.find((known) => shownName(known) === chosen) ?? clients[0];
  const answer = useAnsweringReplica(client);
  if (config === undefined || client === undefined) return null;
  const k = searchK ?? config.workload.k;
  return (
    <Section title="What a customer sees">
      <p className="note">{describeReadPath(config.cluster)}</p>
      <p>Now: {answer?.reason}</p>
      <div className="line ends">
        <SelectField
          label="Searching client"
          value={shownName(client)}
          choices={clients.map(shownName)}
          onChoose={setChosen}
        />
        <Button
          onClick={() =>
            void dispatchCommand(services, { kind: "search", client, values: vector, k, ...searchTextField(text) })
          }
        >
          Send a search from {shownName(client)}
        </Button>
      </div>
      {searches.length === 0 ? null : (
        <ol className="rows" aria-label="Client searches, newest first">
          {searches.map((search) => (
            <Answer key={search.requestId} search={search} />
          ))}
        </ol>
      )}
    </Section>
  );
}
