import { useState } from "react";
import { clientIds, nameOf } from "../../../../base/ids.ts";
import { formatClock } from "../../../../base/instants.ts";
import { keptWords } from "../../../../model/protocol/commands.ts";
import type { AskedSearch } from "../../../../model/protocol/receipt.ts";
import { giveCommand } from "../../../page/giveCommand.ts";
import { askedOutcome, askedReason, askedWorth } from "../../../store/askedWords.ts";
import { answeringWords } from "../../../store/policyAnswer.ts";
import { useServices, useView } from "../../appContext.ts";
import { Button } from "../../controls/Button.tsx";
import { Section } from "../../controls/Section.tsx";
import { SelectField } from "../../controls/SelectField.tsx";
import { usePolicyAnswer } from "../../usePolicyAnswer.ts";
import { MARK_NAMES } from "./SearchLegend.tsx";

function Absent({ of, words }: { readonly of: AskedSearch["missing"]; readonly words: string }) {
  if (of.length === 0) return null;
  return (
    <p className="note">
      {words}: {of.map(({ name }) => name).join(", ")}
    </p>
  );
}

function Answer({ search }: { readonly search: AskedSearch }) {
  const { neighbours, missing } = search;
  const worth = askedWorth(search);
  return (
    <li className="rows gap-1 frame raised pad-y-2 pad-x-3" data-outcome={search.outcome}>
      <p>
        <b>{nameOf(search.clientId)}</b> at {formatClock(search.askedAt)}: {askedOutcome(search)}
      </p>
      <p className="note">{askedReason(search)}</p>
      {worth === "" ? null : <p>{worth}</p>}
      {neighbours.length === 0 ? null : (
        <ol className="points quiet">
          {neighbours.map(({ id, name, fault }) => (
            <li key={id} className={fault === undefined ? undefined : "late"}>
              {name} {fault === undefined ? null : <b>{MARK_NAMES[fault]}</b>}
            </li>
          ))}
        </ol>
      )}
      <Absent of={missing.filter(({ fault }) => fault !== "skipped")} words="Missing" />
      <Absent of={missing.filter(({ fault }) => fault === "skipped")} words="Missed by the index" />
    </li>
  );
}

/** Lets a client of the run search under the read policy, which takes virtual time and is part of the run. */
export default function AskAsClient({ vector }: { readonly vector: Float32Array }) {
  const services = useServices();
  const config = useView((state) => state.config);
  const searchK = useView((state) => state.searchK);
  const text = useView(({ question }) => question.text);
  const searches = useView((state) => state.searches);
  const [chosen, setChosen] = useState<string>();
  const clients = clientIds(config?.workload.clients ?? 0);
  const client = clients.find((known) => nameOf(known) === chosen) ?? clients[0];
  const answer = usePolicyAnswer(client);
  if (config === undefined || client === undefined) return null;
  const k = searchK ?? config.workload.k;
  return (
    <Section title="What a customer gets">
      <p className="note">{answeringWords(config.cluster)}</p>
      <p>Now: {answer?.reason}</p>
      <div className="line ends">
        <SelectField
          label="Client that asks"
          value={nameOf(client)}
          choices={clients.map(nameOf)}
          onChoose={setChosen}
        />
        <Button
          onClick={() => void giveCommand(services, { kind: "search", client, values: vector, k, ...keptWords(text) })}
        >
          Let {nameOf(client)} ask for real
        </Button>
      </div>
      {searches.length === 0 ? null : (
        <ol className="rows" aria-label="Answers to clients, newest first">
          {searches.map((search) => (
            <Answer key={search.requestId} search={search} />
          ))}
        </ol>
      )}
    </Section>
  );
}
