/** The Write panel: adds, updates or deletes an item through a chosen client, and tracks the outcome. */

import { useMemo, useState } from "react";
import type { ClientId } from "../../../../../base/ids.ts";
import { loadWordTable } from "../../../../../data/wordVectors/wordTable.ts";
import type { WriteDraft } from "../../../../../model/protocol/commands.ts";
import { type DatasetName, isImportedDataset } from "../../../../../model/protocol/dataset.ts";
import type { Item, ItemPayload } from "../../../../../model/protocol/item.ts";
import { notifyOnError } from "../../../../controllers/notifyOnError.ts";
import { selectDataset } from "../../../../controllers/searchQueries.ts";
import { tryCommand } from "../../../../controllers/tryCommand.ts";
import { shownName } from "../../../../names/shownNames.ts";
import { RowFinder } from "../../../files/importVectors/RowFinder.tsx";
import { Button } from "../../../shared/controls/Button.tsx";
import { SelectField } from "../../../shared/controls/SelectField.tsx";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";
import { ItemFields } from "./ItemFields.tsx";
import { findImportedItem, listReservedIds } from "./importedItems.ts";
import { ReceiptList } from "./ReceiptList.tsx";
import { type ItemList, useItems } from "./useItems.ts";
import {
  EMPTY_FIELDS,
  type FieldProblems,
  freshItemId,
  parseWriteForm,
  toFormFieldName,
  toWriteFields,
  type WriteFields,
} from "./writeForm.ts";

const NEW_ITEM = "";

function kindOf(dataset: DatasetName): ItemPayload["kind"] {
  if (isImportedDataset(dataset)) return "row";
  return dataset === "products" ? "product" : "colour";
}

function categoriesOf(items: readonly Item[]): readonly string[] {
  const found = items.flatMap(({ payload }) => (payload.kind === "product" ? [payload.category] : []));
  return [...new Set(found)].sort();
}

/** The item that the form changes, and the ids that a new item cannot have. */
function useChosen(items: readonly Item[], dataset: DatasetName) {
  const target = useView((state) => state.writeTarget);
  const receipts = useView((state) => state.receipts);
  const own = isImportedDataset(dataset) ? dataset : undefined;
  const handmade = useMemo(() => (own === undefined ? [] : listReservedIds(own)), [own]);
  const taken = [...items.map(({ id }) => id), ...handmade, ...receipts.map(({ operation }) => operation.id)];
  const listed = items.find(({ id }) => id === target);
  const chosen = own === undefined || target === undefined ? listed : findImportedItem(own, target, receipts);
  return { chosen, taken: new Set(taken) };
}

function useWriteForm(items: readonly Item[], dataset: DatasetName) {
  const { chosen, taken } = useChosen(items, dataset);
  const key = chosen === undefined ? NEW_ITEM : `${chosen.id} ${chosen.version.term} ${chosen.version.logIndex}`;
  const [shownKey, setShownKey] = useState(NEW_ITEM);
  const [fields, setFields] = useState<WriteFields>(EMPTY_FIELDS);
  const [problems, setProblems] = useState<FieldProblems>({});
  if (key !== shownKey) {
    setShownKey(key);
    setFields(chosen === undefined ? EMPTY_FIELDS : toWriteFields(chosen.payload));
    setProblems({});
  }
  return { chosen, fields, setFields, problems, setProblems, id: chosen?.id ?? freshItemId(taken) };
}

/** Returns a function that submits a write and shows any error beside the relevant field. */
function useWrite(client: ClientId | undefined, setProblems: (problems: FieldProblems) => void) {
  const services = useServices();
  return async (draft: WriteDraft): Promise<boolean> => {
    if (client === undefined) return false;
    const outcome = await notifyOnError(services, () => tryCommand(services, { kind: "write", client, draft }));
    if (outcome === undefined) return false;
    setProblems(outcome.taken ? {} : { [toFormFieldName(outcome.problem.field)]: outcome.problem.message });
    return outcome.taken;
  };
}

/** A dropdown of items, or an autocomplete field for imported data. */
function ItemChooser({ dataset, list }: { readonly dataset: DatasetName; readonly list: ItemList }) {
  const target = useView((state) => state.writeTarget);
  const editItem = useView((state) => state.editItem);
  if (!isImportedDataset(dataset)) {
    const listed = list.items.map(({ id, payload }) => ({ value: id, label: `${payload.name} (${id})` }));
    return (
      <SelectField
        label="Item"
        value={target ?? NEW_ITEM}
        problem={list.problem}
        choices={[{ value: NEW_ITEM, label: "New item" }, ...listed]}
        onChoose={(id) => editItem(id === NEW_ITEM ? undefined : id)}
        onOpen={list.refresh}
      />
    );
  }
  if (target === undefined) {
    return (
      <RowFinder
        data={dataset}
        label="Create an item or update an existing one"
        showsFirst={false}
        onChoose={({ id }) => editItem(id)}
      />
    );
  }
  return (
    <p className="row apart breaks">
      <span>
        Item <strong>{target}</strong>
      </span>
      <Button onClick={() => editItem(undefined)}>Change</Button>
    </p>
  );
}

function WriteForm() {
  const dataset = useView(selectDataset);
  const embedding = useView((state) => state.config?.workload.embedding);
  const clients = useView((state) => state.clients);
  const editItem = useView((state) => state.editItem);
  const list = useItems(!isImportedDataset(dataset));
  const { chosen, fields, setFields, problems, setProblems, id } = useWriteForm(list.items, dataset);
  const [wanted, setWanted] = useState<string>();
  const client = clients.find(({ clientId }) => shownName(clientId) === wanted)?.clientId ?? clients[0]?.clientId;
  const write = useWrite(client, setProblems);
  const kind = kindOf(dataset);

  const put = async () => {
    const basis = isImportedDataset(dataset)
      ? { dimension: dataset.dimension, values: chosen?.embedding.values }
      : undefined;
    // If the word vectors fail to load, building the draft reports the error.
    if (kind === "product" && embedding !== undefined) await loadWordTable().catch(() => undefined);
    const made = parseWriteForm(kind, id, fields, basis, embedding);
    if (!made.ok) return setProblems(made.problems);
    const isTaken = await write(made.draft);
    if (isTaken && chosen === undefined) setFields(EMPTY_FIELDS);
    return undefined;
  };
  const remove = async () => {
    if (await write({ kind: "delete", id })) editItem(undefined);
  };

  return (
    <form
      className="part rows one-column"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        void put();
      }}
    >
      <h3 className="only-read">Write an item</h3>
      <ItemChooser dataset={dataset} list={list} />
      <SelectField
        label="Client"
        value={client === undefined ? "" : shownName(client)}
        choices={clients.map(({ clientId, home }) => ({
          value: shownName(clientId),
          label: `${shownName(clientId)}, near ${shownName(home)}`,
        }))}
        onChoose={setWanted}
      />
      <ItemFields
        kind={kind}
        fields={fields}
        problems={problems}
        categories={categoriesOf(list.items)}
        keepsVector={chosen !== undefined}
        onChange={(change) => setFields({ ...fields, ...change })}
      />
      <div className="buttons">
        <Button type="submit" kind="main" disabled={client === undefined}>
          {chosen === undefined ? "Send write" : "Update item"}
        </Button>
        {chosen === undefined ? null : <Button onClick={() => void remove()}>Delete item</Button>}
      </div>
    </form>
  );
}

export default function WritePanel() {
  return (
    <div className="rows gap-4 one-column">
      <WriteForm />
      <ReceiptList />
    </div>
  );
}
