/** Phones follow no run with an imported file, so the worker needs neither its options nor its embedder. */
import type * as wordEmbedder from "../../../data/embeddings/wordEmbedder.ts";
import type * as parseOptions from "../../../data/importing/parseOptions.ts";

export const embedWords: typeof wordEmbedder.embedWords = () => ({ ok: false, message: "No texts were imported." });
export const pickParseOptions: typeof parseOptions.pickParseOptions = () => ({});
