/** Formats items for display: the readable name, followed by the id that appears in the log. */

import type { WriteDraft } from "../../model/protocol/commands.ts";
import type { WriteOperation } from "../../model/protocol/item.ts";
import { truncateName } from "../store/format.ts";

/** The source of names for items. `itemName` returns undefined for an item that has only an id. */
export interface ItemNameContext {
  readonly itemName?: ((id: string) => string | undefined) | undefined;
}

/** Limit of characters for a name in a sentence. The name of a loaded vector may be a whole line of text. */
const MAX_NAME_CHARS = 40;

/** Name and id of an item: "Linen shirt (p-042)"; the id alone when it has no name. */
export function formatItem(id: string, { itemName }: ItemNameContext, writtenName?: string): string {
  const name = writtenName ?? itemName?.(id) ?? id;
  return name === id ? id : `${truncateName(name, MAX_NAME_CHARS)} (${id})`;
}

/** Only the name, "Linen shirt", for an item whose id was mentioned before. */
export function formatItemName(id: string, { itemName }: ItemNameContext, writtenName?: string): string {
  return truncateName(writtenName ?? itemName?.(id) ?? id, MAX_NAME_CHARS);
}

/** The name that a write gives to its item. Undefined for colours, whose name is their id. */
export function getWrittenName(operation: WriteOperation | WriteDraft): string | undefined {
  return operation.kind === "put" && operation.payload.kind !== "colour" ? operation.payload.name : undefined;
}
