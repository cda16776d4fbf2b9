/** The dataset of a run: the items that every replica has at virtual time 0, and the writes of the workload. */
import type { HashText } from "../../base/hash.ts";
import type { ItemPayload } from "./item.ts";

export type BuiltInDataset = "products" | "colours";

/** The rows taken from a file with too many rows: the first ones, or every n-th row, beginning with the first. */
export type RowSample = { readonly first: number } | { readonly every: number };

/** Embeds users' texts: the model all-MiniLM-L6-v2, or a hash of words and their parts. */
export type EmbedderName = "minilm" | "lexical";

/** Selects the rules that read a file's texts, and their lexical embedder. Release 0.8.0 used version 1. */
export type TextVersion = 1 | 2;

/** Import options that cannot be inferred from the file. */
export interface ParseOptions {
  /** Name of the column or field with the ids, and of those with the vectors. */
  readonly idColumn?: string | undefined;
  readonly vectorColumns?: string | undefined;
  /** The column with the texts. Several columns are joined with "+". */
  readonly textColumn?: string | undefined;
  /** Computes the vectors from the file's texts. If undefined, the vectors are read from the file. */
  readonly embedder?: EmbedderName | undefined;
  /** The embedder that made the vectors in the file, and can therefore embed typed texts. */
  readonly queryEmbedder?: EmbedderName | undefined;
  /** If undefined, a file is read by the newest version, but a dataset that has a digest was read by version 1. */
  readonly textVersion?: TextVersion | undefined;
  /** The character between the cells of a text file; a space means any number of spaces and tabs. */
  readonly separator?: string | undefined;
  /** The encoding of a text file, by its name in `TextDecoder`. */
  readonly encoding?: string | undefined;
  readonly sample?: RowSample | undefined;
  /** True: rows with NaN or an infinity are omitted and counted. Otherwise such a file is refused. */
  readonly leavesOutNonFinite?: boolean | undefined;
}

/** Description of a vector file that the user has loaded. Links, files and saved runs contain only this. */
export interface ImportedDataset extends ParseOptions {
  /** The file's name on the user's computer. */
  readonly file: string;
  readonly bytes: number;
  /** Digest of the data that was read from the file: ids, texts and the bits of the unit vectors, in order. */
  readonly digest: HashText;
  /** Digest of the file's bytes, for when a later version reads the file differently; undefined in the oldest runs. */
  readonly fileDigest?: HashText | undefined;
  readonly rows: number;
  readonly dimension: number;
}

/** Description of the loaded vectors that a run needs. Without a digest, any vectors will do. */
export type RequiredDataset = Pick<ImportedDataset, "file"> & {
  readonly [Key in keyof ImportedDataset]?: ImportedDataset[Key] | undefined;
};

export type DatasetName = BuiltInDataset | ImportedDataset;

/** True for vectors that the user has loaded, false for a built-in dataset. */
export function isImportedDataset(name: DatasetName): name is ImportedDataset {
  return typeof name !== "string";
}

/** The embedder for texts that are typed into a run of imported items, if one is known. */
export function findTextEmbedder(dataset: BuiltInDataset | ParseOptions): EmbedderName | undefined {
  return typeof dataset === "string" ? undefined : (dataset.embedder ?? dataset.queryEmbedder);
}

/** One of the contents that writes can give an item. `embedding` has `dimension` values and unit length. */
export interface ItemVariant {
  readonly text: string;
  readonly payload: ItemPayload;
  readonly embedding: Float32Array;
}

/** An item of a dataset, with all contents that the workload can write. The item begins with the first of them. */
export interface DatasetItem {
  readonly id: string;
  readonly drafts: readonly ItemVariant[];
}

/** A whole dataset. The first `initialCount` items are on every replica at virtual time 0. */
export interface DatasetContent {
  readonly name: DatasetName;
  readonly label: string;
  /** Describes what similarity means in this data set, such as "lexical similarity". */
  readonly similarity: string;
  readonly dimension: number;
  readonly initialCount: number;
  readonly items: readonly DatasetItem[];
  /** The same data set with semantic embeddings, if available. */
  readonly byMeaning?: DatasetContent | undefined;
}
