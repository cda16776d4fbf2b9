/** The Write panel: writes and reads one item through a chosen client, and lists how each request ended. */

import { type ReactNode, useEffect, useId, useRef, useState } from "react";
import { type DatasetName, isImportedDataset } from "../../../../../model/protocol/dataset.ts";
import type { FollowedItem } from "../../../../../model/protocol/following/followedItem.ts";
import { sendItemRequest } from "../../../../controllers/following/itemRequests.ts";
import { selectDataset } from "../../../../controllers/search/searchQueries.ts";
import { selectItemNoun } from "../../../../store/itemNoun.ts";
import { selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import { RowFinder } from "../../../files/importVectors/RowFinder.tsx";
import { ariaButtonProps } from "../../../shared/controls/ariaButtonProps.ts";
import { FieldError } from "../../../shared/controls/Field.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { StepControls } from "../../../views/parts/stepping/StepControls.tsx";
import { ClientChooser } from "./ClientChooser.tsx";
import { ItemChooser } from "./ItemChooser.tsx";
import { ItemForm } from "./ItemForm.tsx";
import { OperationList } from "./OperationList.tsx";
import { RequestControls } from "./RequestControls.tsx";
import { RunSwitches } from "./RunSwitches.tsx";
import { useChosenItem } from "./useChosenItem.ts";
import { useItems } from "./useItems.ts";
import "./writePanel.css";

const ITEM_KINDS = {
  products: { kind: "product", rewrite: "Rewrite text", create: "New product" },
  colours: { kind: "colour", rewrite: "Change colour", create: "New colour" },
  imported: { kind: "row", rewrite: "Rewrite", create: "New item" },
} as const;

interface OpenForm {
  readonly title: string;
  /** The item to rewrite, as it was when the form opened. */
  readonly item?: FollowedItem | undefined;
}

function DatasetPanel({ dataset }: { readonly dataset: DatasetName }): ReactNode {
  const services = useServices();
  const { kind, rewrite, create } = ITEM_KINDS[isImportedDataset(dataset) ? "imported" : dataset];
  const noun = useViewState(selectItemNoun);
  const item = useChosenItem();
  const id = useViewState((state) => state.chosenItem);
  const client = useViewState(
    ({ clients, chosenClient }) => (clients.find(({ clientId }) => clientId === chosenClient) ?? clients[0])?.clientId,
  );
  const list = useItems(!isImportedDataset(dataset));
  const [form, setForm] = useState<OpenForm>();
  const problemId = useId();
  const links = useRef<HTMLDivElement>(null);
  const lastTitle = useRef<string>(undefined);
  useEffect(() => {
    if (form === undefined) links.current?.querySelector<HTMLElement>(`[name="${lastTitle.current}"]`)?.focus();
    lastTitle.current = form?.title;
  }, [form]);
  if (client === undefined) return <p className="write-head row">This cluster has no clients.</p>;
  const exists = item?.latest !== undefined;
  const remove = (): void => {
    if (id !== undefined) void sendItemRequest(services, { kind: "write", client, draft: { kind: "delete", id } });
  };
  const link = (name: string, isAllowed: boolean, press: () => void): ReactNode => (
    <button type="button" name={name} className="link-button tap-target muted" {...ariaButtonProps(isAllowed, press)}>
      {name}
    </button>
  );
  return (
    <>
      <div className="write-head row flex-none gap-1">
        {form === undefined ? (
          <ItemChooser label={noun.capitalized} item={item} list={list} problemId={problemId} />
        ) : (
          <h3 className="large">{form.title}</h3>
        )}
      </div>
      <div className="write-body panel-body column grow relative scroll-y">
        {list.problem === undefined ? null : <FieldError id={problemId}>{list.problem}</FieldError>}
        {form === undefined ? (
          <>
            {isImportedDataset(dataset) ? (
              <RowFinder
                data={dataset}
                label="Find another item"
                showsInitialRows={false}
                onChoose={(row) => services.store.getState().chooseItem(row.id)}
              />
            ) : null}
            <RequestControls key={id} item={item} client={client} hasPrice={kind === "product"} />
            <div ref={links} className="write-links row wrap">
              {link(rewrite, exists, () => setForm({ title: rewrite, item }))}
              {link("Delete", exists, remove)}
              {link(create, true, () => setForm({ title: create }))}
            </div>
            <OperationList item={item} />
            <RunSwitches item={item} client={client} />
          </>
        ) : (
          <>
            <ClientChooser client={client} />
            <ItemForm
              title={form.title}
              kind={kind}
              item={form.item}
              items={list.items}
              client={client}
              onClose={() => setForm(undefined)}
            />
          </>
        )}
      </div>
    </>
  );
}

export default function WritePanel(): ReactNode {
  const dataset = useViewState(selectDataset);
  const isInLesson = useViewState((state) => selectLessonProgress(state) !== undefined);
  if (isInLesson)
    return (
      <p className="write-head pad-y-2">
        This lesson follows a script. You can write and read in its sandbox, or after you leave it.
      </p>
    );
  return (
    <>
      <h2 className="sr-only">Write</h2>
      <DatasetPanel key={isImportedDataset(dataset) ? dataset.digest : dataset} dataset={dataset} />
      <div className="panel-steps panel-body flex-none border-above pad-y-2">
        <StepControls hasItem />
      </div>
    </>
  );
}
