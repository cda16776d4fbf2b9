/** The form that rewrites an item or creates one. Both compute a new vector. */
import { type ReactNode, type SyntheticEvent, useEffect, useRef, useState } from "react";
import type { ClientId } from "../../../../../base/ids.ts";
import { describeTruncatedTexts } from "../../../../../data/texts/textFile.ts";
import { loadWordTable } from "../../../../../data/wordVectors/wordTable.ts";
import { findTextEmbedder, isImportedDataset } from "../../../../../model/protocol/dataset.ts";
import type { FollowedItem } from "../../../../../model/protocol/following/followedItem.ts";
import type { Item, ItemPayload } from "../../../../../model/protocol/item.ts";
import type { SessionReader } from "../../../../../model/protocol/session.ts";
import { sendItemRequest } from "../../../../controllers/following/itemRequests.ts";
import { notifyOnError } from "../../../../controllers/notifyOnError.ts";
import { embedImportedText, selectDataset } from "../../../../controllers/search/searchQueries.ts";
import { Button } from "../../../shared/controls/Button.tsx";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { ItemFields } from "./ItemFields.tsx";
import { listReservedIds } from "./importedItems.ts";
import {
  EMPTY_FIELDS,
  type FieldProblems,
  freshItemId,
  parseWriteForm,
  suggestRewrite,
  toFormFieldName,
} from "./writeForm.ts";

interface ItemFormProps {
  readonly title: string;
  readonly kind: ItemPayload["kind"];
  /** Undefined for a new item. */
  readonly item: FollowedItem | undefined;
  /** The items whose categories the form offers. */
  readonly items: readonly Item[];
  readonly client: ClientId;
  readonly onClose: () => void;
}

/** The run's inputs have the writes of every shard. */
async function findFreeId(session: SessionReader): Promise<string> {
  const { config, commands } = (await session.inputs()).inputs;
  const { dataset } = config.workload;
  const writtenIds = commands.flatMap(({ command }) => (command.kind === "write" ? [command.draft.id] : []));
  return freshItemId(new Set([...writtenIds, ...(isImportedDataset(dataset) ? listReservedIds(dataset) : [])]));
}

export function ItemForm({ title, kind, item, items, client, onClose }: ItemFormProps): ReactNode {
  const services = useServices();
  const dataset = useViewState(selectDataset);
  const embedding = useViewState((state) => state.config?.workload.embedding);
  const embedsText = findTextEmbedder(dataset) !== undefined;
  const initial = item?.latest === undefined ? EMPTY_FIELDS : suggestRewrite(item.latest.payload);
  const [fields, setFields] = useState(initial);
  const [problems, setProblems] = useState<FieldProblems>({});
  const form = useRef<HTMLFormElement>(null);
  const [isSending, setIsSending] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new problem may be in a field that is out of sight
  useEffect(() => {
    const find = (selector: string) => form.current?.querySelector<HTMLElement>(selector);
    (find('[aria-invalid="true"]') ?? find(".field-input"))?.focus();
  }, [problems]);
  const categories = items.flatMap(({ payload }) => (payload.kind === "product" ? [payload.category] : []));

  const send = async (): Promise<void> => {
    const embedResult = embedsText ? await embedImportedText(services, dataset, fields.description) : undefined;
    // The user may have closed the form while the model was loading.
    if (form.current === null) return;
    if (embedResult?.ok === false) return setProblems({ description: embedResult.message });
    const vectorInfo = isImportedDataset(dataset)
      ? { dimension: dataset.dimension, values: embedResult?.vector ?? item?.latest?.embedding.values }
      : undefined;
    // If the word vectors fail to load, building the draft reports the error.
    if (kind === "product" && embedding !== undefined) await loadWordTable().catch(() => undefined);
    const draftResult = parseWriteForm(
      kind,
      item?.id ?? (await findFreeId(services.session)),
      fields,
      vectorInfo,
      embedding,
    );
    if (!draftResult.ok) return setProblems(draftResult.problems);
    const isSent = await sendItemRequest(
      services,
      { kind: "write", client, draft: draftResult.draft },
      ({ field, message }) => setProblems({ [toFormFieldName(field)]: message }),
    );
    if (!isSent) return;
    const truncationNote = describeTruncatedTexts(embedResult?.isTruncated ? 1 : 0);
    if (truncationNote !== undefined) services.store.getState().notify(truncationNote);
    onClose();
  };
  const submit = async (event: SyntheticEvent): Promise<void> => {
    event.preventDefault();
    if (isSending) return;
    setIsSending(true);
    await notifyOnError(services, send);
    setIsSending(false);
  };
  return (
    <form
      ref={form}
      className="stack gap-1 one-column"
      aria-label={title}
      noValidate
      onSubmit={(event) => void submit(event)}
    >
      <ItemFields
        kind={kind}
        fields={fields}
        problems={problems}
        categories={[...new Set([initial.category, ...categories])].sort()}
        embedsText={embedsText}
        keepsVector={item !== undefined}
        onChange={(change) => setFields({ ...fields, ...change })}
      />
      <div className="write-submit buttons pad-y-1">
        <Button type="submit" kind="main">
          {isSending && embedsText ? "Embedding…" : "Send write"}
        </Button>
        <Button onClick={onClose}>Cancel</Button>
      </div>
    </form>
  );
}
