/** Runs all-MiniLM-L6-v2, in a worker or in Node. The caller supplies the files, so nothing here uses the network. */
import { Tokenizer } from "@huggingface/tokenizers";
import { env, InferenceSession, Tensor } from "onnxruntime-web/wasm";
import { tryNormalize } from "../../data/embeddings/embedding.ts";
import { EMBEDDERS, MODEL_DIMENSION, type TextEmbedder, type TextEmbedding } from "../../data/texts/textEmbedder.ts";

/** Where sentence-transformers cuts a text for this model. The tokenizer's own files name other limits. */
const MAX_TOKENS = 256;

/** Far more than {@link MAX_TOKENS} tokens of ordinary text. Bounds the time that the tokenizer takes. */
const MAX_CHARACTERS = 10_000;

export interface MiniLmFiles {
  readonly wasm: Uint8Array;
  readonly model: Uint8Array;
  readonly tokenizer: Uint8Array;
}

function createRow(numbers: readonly number[]): Tensor {
  return new Tensor("int64", BigInt64Array.from(numbers, BigInt), [1, numbers.length]);
}

/** Never embeds in batches, because the quantised model would make each vector depend on the batch's other texts. */
export async function createMiniLm(files: MiniLmFiles): Promise<TextEmbedder> {
  env.wasm.numThreads = 1;
  env.wasm.wasmBinary = files.wasm;
  const tokenizer = new Tokenizer(JSON.parse(new TextDecoder().decode(files.tokenizer)), {});
  const session = await InferenceSession.create(files.model, { executionProviders: ["wasm"] });
  const dimension = MODEL_DIMENSION;
  return {
    name: "minilm",
    dimension,
    async embed(text: string): Promise<TextEmbedding> {
      const tokenIds = tokenizer.encode(text.slice(0, MAX_CHARACTERS)).ids;
      // The last token marks the end of the text.
      const ids =
        tokenIds.length > MAX_TOKENS ? [...tokenIds.slice(0, MAX_TOKENS - 1), ...tokenIds.slice(-1)] : tokenIds;
      const { last_hidden_state: output } = await session.run({
        input_ids: createRow(ids),
        attention_mask: createRow(ids.map(() => 1)),
        token_type_ids: createRow(ids.map(() => 0)),
      });
      const states = output?.data instanceof Float32Array ? output.data : [];
      const sums = new Float64Array(dimension);
      for (let index = 0; index < states.length; index += 1)
        sums[index % dimension] = (sums[index % dimension] ?? 0) + (states[index] ?? 0);
      const vector = tryNormalize(sums);
      if (vector === undefined) throw new Error(`${EMBEDDERS.minilm.label} returned no vector.`);
      return { vector, isTruncated: ids.length < tokenIds.length || text.length > MAX_CHARACTERS };
    },
  };
}
