/** Names of items in sentences: first the name that people know, then the id that the log contains. */

import type { WriteDraft } from "../../model/protocol/commands.ts";
import type { WriteOperation } from "../../model/protocol/item.ts";
import { shortened } from "./format.ts";

/** The source of names for items. `itemName` returns undefined for an item that has only an id. */
export interface NameContext {
  readonly itemName?: ((id: string) => string | undefined) | undefined;
}

/** Limit of characters for a name in a sentence. The name of a loaded vector may be a whole line of text. */
const LONGEST = 40;

/** Name and id of an item: "Linen shirt (p-042)"; the id alone when it has no name. */
export function itemWords(id: string, { itemName }: NameContext, written?: string): string {
  const name = written ?? itemName?.(id) ?? id;
  return name === id ? id : `${shortened(name, LONGEST)} (${id})`;
}

/** Only the name, "Linen shirt", for an item whose id was mentioned before. */
export function itemNameOnly(id: string, { itemName }: NameContext, written?: string): string {
  return shortened(written ?? itemName?.(id) ?? id, LONGEST);
}

/** The name that a write gives to its item. Undefined for colours, whose name is their id. */
export function writtenName(operation: WriteOperation | WriteDraft): string | undefined {
  return operation.kind === "put" && operation.payload.kind !== "colour" ? operation.payload.name : undefined;
}
