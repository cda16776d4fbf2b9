/** Turns the texts of the write form into a write with an embedding, or into messages for its fields. */
import * as z from "zod/mini";
import { parseColour } from "../../../../data/colours.ts";
import { unitOrNothing } from "../../../../data/embedding.ts";
import { rowPayload } from "../../../../data/loaded.ts";
import { embedProduct, embedQuery } from "../../../../data/query.ts";
import type { WriteDraft } from "../../../../model/protocol/commands.ts";
import type { ShopEmbedding } from "../../../../model/protocol/config.ts";
import type { ItemPayload } from "../../../../model/protocol/item.ts";

export interface WriteFields {
  readonly name: string;
  readonly description: string;
  readonly category: string;
  readonly price: string;
  readonly hex: string;
  /** The numbers of a row's vector. If this text is empty, the row keeps its present vector. */
  readonly vector: string;
}

/** Data for a write of a row: the length of vectors, and its present vector if it has one. */
interface RowBasis {
  readonly dimension: number;
  readonly values: Float32Array | undefined;
}

export type FieldProblems = Partial<Record<keyof WriteFields, string>>;

type DraftResult =
  | { readonly ok: true; readonly draft: WriteDraft }
  | { readonly ok: false; readonly problems: FieldProblems };

export const EMPTY_FIELDS: WriteFields = {
  name: "",
  description: "",
  category: "",
  price: "",
  hex: "#ff6347",
  vector: "",
};

const productSchema = z.object({
  name: z
    .string()
    .check(
      z.trim(),
      z.minLength(1, "Give it a name: two or three words are enough."),
      z.maxLength(60, "A name has at most 60 letters."),
    ),
  description: z.string().check(z.trim(), z.maxLength(200, "A description has at most 200 letters.")),
  category: z.string().check(z.minLength(1, "Choose a category.")),
  price: z
    .string()
    .check(
      z.trim(),
      z.regex(/^\d{1,6}([.,]\d{1,2})?$/, "A price is a number from 0 to 999,999 with up to two decimals."),
    ),
});

const colourSchema = z.object({
  name: z
    .string()
    .check(z.trim(), z.minLength(1, "Give the colour a name."), z.maxLength(40, "A name has at most 40 letters.")),
  hex: z.string(),
});

function problemsOf(issues: readonly z.core.$ZodIssue[]): FieldProblems {
  const problems: Record<string, string> = {};
  for (const { path, message } of issues) {
    const field = String(path[0] ?? "name");
    problems[field] ??= message;
  }
  return problems;
}

function productDraft(id: string, fields: WriteFields, embedding?: ShopEmbedding): DraftResult {
  const checked = productSchema.safeParse(fields);
  if (!checked.success) return { ok: false, problems: problemsOf(checked.error.issues) };
  const { name, description, category, price } = checked.data;
  const embedded = embedProduct(name, description, category, embedding);
  if (!embedded.ok) return { ok: false, problems: { name: embedded.message } };
  const priceCents = Math.round(Number(price.replace(",", ".")) * 100);
  const payload = { kind: "product" as const, name, description, category, priceCents };
  return { ok: true, draft: { kind: "put", id, values: embedded.vector, payload } };
}

function colourDraft(id: string, fields: WriteFields): DraftResult {
  const checked = colourSchema.safeParse(fields);
  if (!checked.success) return { ok: false, problems: problemsOf(checked.error.issues) };
  const parsed = parseColour(checked.data.hex);
  if (!parsed.ok) return { ok: false, problems: { hex: parsed.message } };
  const embedded = embedQuery("colours", parsed.hex);
  if (!embedded.ok) return { ok: false, problems: { hex: embedded.message } };
  const payload = { kind: "colour" as const, name: checked.data.name, hex: parsed.hex };
  return { ok: true, draft: { kind: "put", id, values: embedded.vector, payload } };
}

/** The vector in a typed text, scaled to unit length, or an error message. */
function numbersIn(text: string, dimension: number): Float32Array | string {
  const parts = text
    .replace(/[[\]]/g, " ")
    .split(/[\s,;]+/)
    .filter((part) => part !== "");
  const wrong = parts.find((part) => !Number.isFinite(Number(part)));
  if (wrong !== undefined) return `“${wrong.slice(0, 24)}” is not a number.`;
  if (parts.length !== dimension) return `These are ${parts.length} numbers; the data has ${dimension} in every row.`;
  const sums = parts.map(Number);
  const largest = sums.reduce((most, value) => Math.max(most, Math.abs(value)), 0);
  return unitOrNothing(sums.map((value) => value / (largest || 1))) ?? "Only zeros have no direction to compare.";
}

function rowDraft(id: string, fields: WriteFields, { dimension, values }: RowBasis): DraftResult {
  const given = fields.vector.trim();
  const missing = `Paste ${dimension} numbers, or choose an item to write again.`;
  const numbers = given === "" ? (values ?? missing) : numbersIn(given, dimension);
  if (typeof numbers === "string") return { ok: false, problems: { vector: numbers } };
  return { ok: true, draft: { kind: "put", id, values: numbers, payload: rowPayload(id, fields.description) } };
}

const NO_BASIS: RowBasis = { dimension: 0, values: undefined };

/**
 * The write that the texts of the form ask for, or messages for its fields. `basis` is only for rows of a person's
 * file.
 */
export function draftFrom(
  kind: ItemPayload["kind"],
  id: string,
  fields: WriteFields,
  basis: RowBasis = NO_BASIS,
  embedding?: ShopEmbedding,
): DraftResult {
  switch (kind) {
    case "product":
      return productDraft(id, fields, embedding);
    case "colour":
      return colourDraft(id, fields);
    case "row":
      return rowDraft(id, fields, basis);
  }
}

/** The texts of the form for an item that exists already. */
export function fieldsOf(payload: ItemPayload): WriteFields {
  if (payload.kind === "colour") return { ...EMPTY_FIELDS, name: payload.name, hex: payload.hex };
  if (payload.kind === "row") return { ...EMPTY_FIELDS, name: payload.name, description: payload.text };
  const { name, description, category, priceCents } = payload;
  return { ...EMPTY_FIELDS, name, description, category, price: (priceCents / 100).toFixed(2) };
}

/** The first free id for a new item: "my-1", "my-2", and so on. */
export function freshItemId(taken: ReadonlySet<string>): string {
  let number = 1;
  while (taken.has(`my-${number}`)) number += 1;
  return `my-${number}`;
}

/** The field of the form for a problem that the run reported. `field` is the name of the wrong part of the write. */
export function fieldOfProblem(field: string): keyof WriteFields {
  const fields = ["description", "category", "price", "hex"] as const;
  return fields.find((known) => known === field) ?? "name";
}
