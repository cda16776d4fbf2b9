// Output from every documented tool is read correctly, and files without vectors get a specific error.

import { describe, expect, it } from "vitest";
import { readVectors } from "../../../src/data/readers/readVectors.ts";
import { readRepositoryFile } from "../../docs/markdown.ts";
import { textFile } from "./fileBuilders.ts";
import { toolFile, toolRows, tools } from "./toolExports.ts";

/** The columns that are treated as ids, texts and vectors, by tool. */
const taken: Readonly<Record<string, readonly [ids: string, texts: string, vectors: string]>> = {
  OpenAI: ["row numbers", "none", '"data.embedding"'],
  "Voyage AI": ["row numbers", "none", '"data.embedding"'],
  Mistral: ["row numbers", "none", '"data.embedding"'],
  "OpenAI, base64": ["row numbers", "none", '"data.embedding"'],
  "OpenAI, batch": ['"custom_id"', "none", '"response.body.data.embedding"'],
  Gemini: ["row numbers", "none", '"embeddings.values"'],
  "Bedrock, batch": ['"recordId"', '"modelInput.inputText"', '"modelOutput.embedding"'],
  Cohere: ["row numbers", '"texts"', '"embeddings.float"'],
  Ollama: ["row numbers", "none", '"embeddings"'],
  "Text Embeddings Inference": ["row numbers", "none", "each list"],
  "Cloudflare Workers AI": ["row numbers", "none", '"result.data"'],
  "Vertex AI": ["row numbers", "none", '"predictions.embeddings.values"'],
  "transformers.js": ["row numbers", "none", "each list"],
  "ONNX Runtime": ["row numbers", "none", '"ort_tensor"'],
  "KServe, Triton": ["row numbers", "none", '"outputs"'],
  "Elasticsearch, bulk": ['"_id"', '"title"', '"emb"'],
  OpenSearch: ['"_id"', "none", '"hits.hits._source.vector"'],
  Qdrant: ['"id"', '"payload.name"', '"result.points.vector"'],
  Weaviate: ['"id"', '"properties.body"', '"objects.vector"'],
  Pinecone: ["the keys", "none", '"vectors.values"'],
  Milvus: ['"id"', "none", '"data.vector"'],
  Chroma: ['"ids"', '"documents"', '"embeddings"'],
  "MongoDB, lists": ['"_id"', "none", '"embedding"'],
  "MongoDB, BinData": ['"_id"', "none", '"embedding"'],
  DynamoDB: ['"Item.id"', "none", '"Item.embedding.L"'],
  LlamaIndex: ["the keys", "none", '"embedding_dict"'],
  "PostgREST, Supabase": ['"id"', "none", '"embedding"'],
  "Vespa, values": ['"put"', "none", '"fields.emb.values"'],
  "Vespa, cells": ['"put"', "none", '"fields.emb.cells"'],
  "Vespa, hexadecimal": ['"put"', "none", '"fields.vector.values"'],
  "pandas, to_json": ['"filename"', "none", '"embedding"'],
  'pandas, to_json(orient="split")': ['"index"', "none", '"v0" to "v5"'],
  "pandas, to_csv": ["column 1", "none", '"embedding"'],
  "Python, print(word, vector)": ["column 1", "none", "column 2"],
  "Python, csv on Windows": ['"id"', "none", '"v0" to "v5"'],
  "NumPy, savetxt": ["row numbers", "none", "column 1 to column 6"],
  "word2vec, GloVe, fastText": ["column 1", "none", "column 2 to column 7"],
  "TensorFlow Projector": ["row numbers", "none", "column 1 to column 6"],
  "PostgreSQL, \\copy": ['"id"', '"name"', '"embedding"'],
  pg_dump: ['"id"', '"name"', '"embedding"'],
  "pg_dump --inserts": ["column 1", "column 2", "column 3"],
  Excel: ['"key"', '"text"', '"v0" to "v5"'],
  "R, write.table": ["column 1", "none", '"v0" to "v5"'],
  Orange: ["row numbers", '"image name"', '"n0" to "n5"'],
};

describe("a tool's output", () => {
  it("has a fixture for every tool in the documentation", () => {
    const page = readRepositoryFile("docs/guides/own-embeddings.md");
    const named =
      /The tests cover sample files in the export formats of (.+?)\.\n/s.exec(page)?.[1]?.split(/,\s+|\s+and\s+/) ?? [];
    expect(named.length).toBeGreaterThan(10);
    expect(named.filter((name) => !Object.keys(tools).some((tool) => tool.includes(name)))).toEqual([]);
  });

  it.each(Object.entries(tools))("is read: %s", async (tool, file) => {
    const { name, bytes } = toolFile(file);
    const read = await readVectors(name, bytes);
    if (!read.ok) throw new Error(read.problem.message);
    const [ids, texts, numbers] = taken[tool] ?? [];
    expect(read.columnSummary).toBe(`Ids: ${ids}. Texts: ${texts}. Vectors: ${numbers}.`);
    const { vectors, norms, dimension } = read.table;
    expect([norms.length, dimension]).toEqual([toolRows.length, 6]);
    for (const { at, vector } of toolRows) {
      for (const [column, value] of vector.entries()) {
        expect((vectors[at * dimension + column] ?? 9) * (norms[at] ?? 9)).toBeCloseTo(value, 4);
      }
    }
  });
});

describe("a file that holds no vectors is refused, and the sentence names the cause", () => {
  const numbers = "0.25 1.5 -0.5";
  it.each([
    ["a.npy", "version https://git-lfs.github.com/spec/v1\noid sha256:0\nsize 9\n", /a Git LFS pointer/],
    ["a.parquet", "<!DOCTYPE html>\n<html></html>\n", /a web page/],
    ["a.json", "{'ant': [0.5, 1]}", /byte 1 \(line 1\), where it uses Python syntax/],
    ["a.jsonl", '{"id": 1, "v": None}\n', /it uses Python syntax/],
    ["a.sql.txt", "INSERT INTO items VALUES (1, '[0.5,1]'),\n(2, '[0.5,", /within an INSERT: it is truncated/],
    ["a.txt", "0 1:0.5 4:1.5\n1 2:0.25 3:1\n", /pairs such as "1:0.5"/],
    ["a.txt", `      0 1 ... 9\nant ${numbers} ... 1.5\nbee ${numbers} ... 0.5\n`, /shortened its rows to "\.\.\."/],
    [
      "a.csv",
      'id,embedding\nant,"[0.5, 1.25, 0.7"\nbee,"[0.25, 1, 0.1"\n',
      /has no closing bracket: Excel truncates cells/,
    ],
    ["a.csv", "word,count\nant,7\nbee,9\n", /^Column count is the only numeric column/],
    ["a.csv", "user,age,clicks\nant,31,7\nbee,27,9\n", /^Only integers were found.* age-clicks\?$/],
    ["config.json", '{"hidden_size": 384, "betas": [0.9, 0.98]}', /^Only one list of numbers was found.* betas\?$/],
    ["package.json", '{"name": "x", "version": "1.0.0"}', /^No vectors were found/],
  ])("%s: %j", async (name, text, sentence) => {
    const read = await readVectors(name, textFile(name, text).bytes);
    expect(read.ok ? "read" : read.problem.message).toMatch(sentence);
  });
});
