/** A small FAQ, and an embedding service that needs neither a worker nor the real model. */
import type { EmbeddingService } from "../../src/data/texts/embeddingService.ts";
import { legacyLexicalEmbedder, MODEL_DIMENSION, type TextEmbedder } from "../../src/data/texts/textEmbedder.ts";
import { createEmbeddingApi } from "../../src/host/texts/embeddingApi.ts";

export const FAQ_CSV = `id,question,answer
refund,What is the refund policy?,We refund any purchase within 30 days.
delivery,How long does delivery take?,Parcels arrive in three to five working days.
password,How do I reset my password?,Follow the link on the sign-in page.
abroad,Do you ship abroad?,"Yes, to every country in Europe."
hours,When is the help desk open?,From nine to five on weekdays.
sizes,Which size fits me?,Measure your foot and compare it with the chart.
washing,How should I wash a rain jacket?,Use cold water and no fabric softener.
newsletter,How do I stop the newsletter?,Every email has a link to unsubscribe.
jobs,Are you hiring?,Open positions are listed on the careers page.
parking,Is there parking at the shop?,Cars and bicycles park behind the building.
`;

export const NO_MODEL = "The model is missing: run npm run model.";

/** Has the model's name and dimension, but matches words. */
export const standInModel: TextEmbedder = {
  name: "minilm",
  dimension: MODEL_DIMENSION,
  embed: async (text) => {
    const vector = new Float32Array(MODEL_DIMENSION);
    vector.set((await legacyLexicalEmbedder.embed(text)).vector);
    return { vector, isTruncated: text.length > 1_000 };
  },
};

/** Without `load`, the site has no model. */
export function createInlineEmbedding(load?: () => Promise<TextEmbedder>): EmbeddingService {
  const api = createEmbeddingApi({
    findProblem: async () => (load === undefined ? NO_MODEL : undefined),
    load: load ?? (() => Promise.reject(new Error(NO_MODEL))),
  });
  return { ...api, cancel: () => undefined };
}
