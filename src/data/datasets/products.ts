/**
 * The products of the catalogue, each with three drafts (versions that writes can give it): the original, one with a
 * lower price, and a new edition. They differ by a few words, so an update moves the embedding a little, as in a real
 * shop.
 */
import { assert, assertDefined } from "../../base/assert.ts";
import type { DatasetContent, DatasetItem, ItemVariant } from "../../model/protocol/dataset.ts";
import type { ItemPayload } from "../../model/protocol/item.ts";
import { embedWeighted, lexicalDimension, type WordFeatureCache, weighWords } from "../embeddings/lexicalEmbedder.ts";
import { textHash } from "../embeddings/textHash.ts";
import { buildHybridEmbedding } from "../wordVectors/hybridEmbedding.ts";
import { decodeProductVectors } from "../wordVectors/productVectors.ts";
import { type CatalogueSection, catalogue } from "./catalogue.ts";
import { weightedProductTexts } from "./productTexts.ts";

export type ProductPayload = Extract<ItemPayload, { kind: "product" }>;

/** Number of products that every replica has at the start. The workload inserts the remaining ones later. */
const INITIAL_PRODUCT_COUNT = 240;

/** Percentage discounts for each product's second version, assigned round-robin. */
const reductions = [10, 15, 20, 25, 30] as const;

/**
 * Salt of the hash that orders the products, the best of the first four thousand. With it 13 to 17 of the 20 products
 * in every category are there from the start, among them those that demonstrations search for.
 */
const orderSalt = 3880;

/** Builds the dataset of products, with about a thousand embeddings. */
export function productsDataset(): DatasetContent {
  let byMeaning: DatasetContent | undefined;
  return {
    ...buildDataset("lexical similarity", createLexicalEmbedder()),
    get byMeaning() {
      byMeaning ??= buildDataset("similar meaning", createSemanticEmbedder());
      return byMeaning;
    },
  };
}

let cachedDataset: DatasetContent | undefined;

/** Builds the dataset on first use. All callers share one object and must not change it. */
export function getSharedProductsDataset(): DatasetContent {
  cachedDataset ??= productsDataset();
  return cachedDataset;
}

type Embedder = (payload: ProductPayload, position: number) => Float32Array | undefined;

function createLexicalEmbedder(): Embedder {
  const memory: WordFeatureCache = new Map();
  return ({ name, description, category }) => {
    const embeddingResult = embedWeighted(weightedProductTexts(name, description, category), memory);
    return embeddingResult.ok ? embeddingResult.vector : undefined;
  };
}

function createSemanticEmbedder(): Embedder {
  const meanings = decodeProductVectors();
  const memory: WordFeatureCache = new Map();
  return ({ name, description, category }, position) => {
    const words = weighWords(weightedProductTexts(name, description, category));
    return buildHybridEmbedding(assertDefined(meanings[position], "what a product means"), words, memory);
  };
}

function buildDataset(similarity: string, embed: Embedder): DatasetContent {
  const products = catalogue.flatMap((section) => readSection(section));
  const items = products.map((product, position) => productItem(product, position, embed));
  return {
    name: "products",
    label: "Products",
    similarity,
    dimension: lexicalDimension,
    initialCount: INITIAL_PRODUCT_COUNT,
    items: items.sort((a, b) => textHash(a.id, orderSalt) - textHash(b.id, orderSalt)),
  };
}

function idOf(position: number): string {
  return `p-${String(position + 1).padStart(3, "0")}`;
}

/** The original name, texts and price of every product, by the id of its item. */
export function productPayloads(): ReadonlyMap<string, ProductPayload> {
  return new Map(catalogueTexts().map((payload, position) => [idOf(position), payload]));
}

/** The original name, texts and price of every product, in the order of the catalogue. */
export function catalogueTexts(): readonly ProductPayload[] {
  return catalogue.flatMap((section) => readSection(section)).map(({ payload }) => payload);
}

/** For each department, the name of each product's drawing by the product's name. Drawings are no part of a run. */
export function productPictures(): ReadonlyMap<string, ReadonlyMap<string, string>> {
  const imagesByName = (section: CatalogueSection) =>
    new Map(readSection(section).map(({ payload, image }) => [payload.name, image]));
  return new Map(catalogue.map((section) => [section.category, imagesByName(section)]));
}

/** A product, with the improvement that its next edition advertises and the name of its drawing. */
interface Product {
  readonly payload: ProductPayload;
  readonly improvement: string;
  readonly image: string;
}

function readSection({ category, products }: CatalogueSection): Product[] {
  return products
    .trim()
    .split("\n")
    .map((line) => readProduct(line, category));
}

function readProduct(line: string, category: string): Product {
  const [name, description, price, improvement, image, ...extraFields] = line.split(" | ");
  const hasAllFields =
    name !== undefined && description !== undefined && price !== undefined && improvement !== undefined;
  const endsWithImage = image !== undefined && extraFields.length === 0;
  assert(hasAllFields && endsWithImage && /^\d+\.\d\d$/.test(price), `not a line of the catalogue: ${line}`);
  const priceCents = Number(price.replace(".", ""));
  return { payload: { kind: "product", name, description, category, priceCents }, improvement, image };
}

function productItem({ payload, improvement }: Product, position: number, embed: Embedder): DatasetItem {
  const percent = assertDefined(reductions[position % reductions.length], "a reduction");
  const discountedPayload = {
    ...payload,
    description: `${payload.description}. Now reduced by ${percent} %`,
    priceCents: roundToRetailPrice((payload.priceCents * (100 - percent)) / 100),
  };
  const nextEditionPayload = {
    ...payload,
    description: `${payload.description}. New: ${improvement}`,
    priceCents: roundToRetailPrice(payload.priceCents * 1.05),
  };
  return {
    id: idOf(position),
    drafts: [payload, discountedPayload, nextEditionPayload].map((state) => draftOf(state, embed(state, position))),
  };
}

function draftOf(payload: ProductPayload, embedding: Float32Array | undefined): ItemVariant {
  return {
    text: `${payload.name}. ${payload.description}.`,
    payload,
    embedding: assertDefined(embedding, `an embedding for product ${payload.name}`),
  };
}

/** The nearest price in cents that ends in 90, as all prices of the shop do. */
function roundToRetailPrice(cents: number): number {
  return Math.max(1, Math.round((cents + 10) / 100)) * 100 - 10;
}
