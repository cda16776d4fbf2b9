import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { InputError, reportProblem } from "../../src/cli/exit.ts";
import { findModelFolder } from "../../src/cli/model/modelFolder.ts";
import { findNearestRows } from "../../src/cli/nearestRows.ts";
import { prepareSearch } from "../../src/cli/searchInputs.ts";
import { readSearchOptions } from "../../src/cli/searchOptions.ts";
import { saveWithVectors } from "../../src/data/importing/savedVectors.ts";
import { legacyLexicalEmbedder, lexicalEmbedder } from "../../src/data/texts/textEmbedder.ts";
import { embedTextFile } from "../../src/data/texts/textFile.ts";
import { MODEL_FILES } from "../../src/host/texts/modelFiles.ts";
import { isLongSuite } from "../support/cases.ts";
import { type CliResult, runCommand } from "../support/commandLine.ts";
import { MODEL_SKIP_REASON } from "../support/realModel.ts";
import { createTextFolder, hideModel } from "./textHelpers.ts";

const TEXTS = { source: { file: "a", bytes: 0 }, ids: ["a", "b"], texts: ["my refund", "my password"] };
const STYLED_TAG = "<p style='background-color: transparent; font-family: Helvetica'>";
const { table } = await embedTextFile(TEXTS, lexicalEmbedder);
const { table: legacyTable } = await embedTextFile(TEXTS, legacyLexicalEmbedder);
const legacySaved = await saveWithVectors(legacyTable).blob.text();
const saved = await saveWithVectors(table).blob.text();
const FILES = {
  "queries.txt": "my refund, please\nreset password\nmy refund, please\n",
  "saved.jsonl": saved,
  "unnamed.jsonl": saved.replaceAll('"replicascope_embedder":"lexical",', ""),
  "lexical.json": JSON.stringify([[...table.vectors.subarray(0, 1_024)]]),
  "legacy.json": JSON.stringify([[...legacyTable.vectors.subarray(0, 256)]]),
  "legacy.jsonl": legacySaved,
  "legacyUnnamed.jsonl": legacySaved.replaceAll('"replicascope_embedder":"lexical",', ""),
  "thai.txt": "ห้องสมุดเปิดกี่โมง\nพิมพ์รายงานได้ที่ไหน\nคืนหนังสือช้าต้องทำอย่างไร\n",
  "chroma.sqlite3": "SQLite format 3\0",
  "shop.csv": `Title,Body (HTML)\n${["Warm gloves", "An electric kettle"].map((text, row) => `Model ${row},"${STYLED_TAG.repeat(40)}${text}</p>"`).join("\n")}`,
  "bare.json": JSON.stringify([Array.from({ length: 384 }, (_, at) => Math.sin(at))]),
  "small.jsonl": '{"id":"a","text":"Green tea","embedding":[0.6,-0.8,0.1]}\n',
  "long.txt": `A short text about tea.\n${"Many more words follow. ".repeat(80)}\n`,
  "two.jsonl": '{"id":"a","text":"Green tea","a":[0.1,0.2,-1],"b":[0.3,-0.1,1]}\n',
  "ansi.csv": Buffer.from("title,body\nCafé,Open all day\n", "latin1"),
  "empty.txt": "",
  "gap.txt": "my refund\n\n???\nreset password\n",
};

function search(args: string): Promise<CliResult> {
  return runCommand("search", `--k 1 --file ${args}`.split(" "), createTextFolder(FILES));
}

/** Calls the command's functions, because a new process takes far longer to start and to compile the model's runtime. */
async function searchInProcess(args: string, files: Readonly<Record<string, string>> = {}) {
  const home = process.cwd();
  let err = "";
  const printError = vi.spyOn(console, "error").mockImplementation((line) => {
    err += `${line}\n`;
  });
  process.chdir(createTextFolder({ ...FILES, ...files }));
  try {
    const options = readSearchOptions(`--k 1 --file ${args}`.split(" "));
    const { items, queries, embedder } = await prepareSearch(options);
    const found = findNearestRows(items, queries, options.k).map(({ ids }) => ({ ids, embedder }));
    return { code: 0, found, texts: items.texts, dimensions: [items.data.dimension, queries.data.dimension], err };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const code = reportProblem(error.message);
    return { code, err };
  } finally {
    process.chdir(home);
    printError.mockRestore();
  }
}

async function expectFound(args: string, embedder: string | undefined, ids: readonly string[]): Promise<void> {
  const { found, err } = await searchInProcess(args);
  expect(found, err).toEqual(ids.map((id) => ({ ids: [id], embedder })));
}

async function expectRefusal(args: string, message: RegExp): Promise<void> {
  const err = expect.stringMatching(message);
  if (isLongSuite) expect(await search(args)).toEqual({ code: 2, out: "", err });
  else expect(await searchInProcess(args)).toEqual({ code: 2, err });
}

describe("search without the model", () => {
  beforeEach(() => hideModel());

  it("matches words, and says how to get the model unless lexical was chosen", async () => {
    const { out, err } = await search("faq.csv --query refund");
    expect(out).toMatch(/^Embedder: lexical.*\nQuery 1: "refund"\n {2}0\.\d{6} {2}refund {2}"When will/);
    expect(err).toContain("replicascope model");
    expect((await search("faq.csv --query refund --embedder lexical")).err).not.toContain("replicascope model");
  });

  it("prints one answer for each query as JSON, with the embedder", async () => {
    const { code, out, err } = await search("faq.csv --query refund --query password --json");
    expect(code, err).toBe(0);
    expect(JSON.parse(out)).toMatchObject(["refund", "password"].map((id) => ({ ids: [id], embedder: "lexical" })));
  });

  it.each([
    ["faq.csv --query refund --query password", ["refund", "password"]],
    ["faq.csv --query parcels --text-column answer", ["delivery"]],
    ["faq.csv --query-file queries.txt", ["refund", "password", "refund"]],
    [
      "faq.csv --query-file queries.txt --text-column question+answer --id-column id --separator , --sample first:2",
      ["refund", "password", "refund"],
    ],
    ["faq.csv --query-file faq.csv --text-column answer", ["password", "refund", "delivery"]],
    ["faq.csv --query-file lexical.json --embedder lexical --text-column question", ["refund"]],
    ["legacy.jsonl --query-file saved.jsonl --embedder lexical", ["a", "b"]],
    ["saved.jsonl --query-file legacy.jsonl --embedder lexical", ["a", "b"]],
    ["ansi.csv --query-file ansi.csv --encoding windows-1252 --text-column title", ["0"]],
    ["legacy.jsonl --query-file lexical.json --embedder lexical", ["a"]],
    ["legacy.jsonl --query password", ["b"]],
    ["legacyUnnamed.jsonl --query password", ["b"]],
    ["legacyUnnamed.jsonl --query password --query-embedder lexical", ["b"]],
    ["saved.jsonl --query-file queries.txt", ["a", "b", "a"]],
    ["unnamed.jsonl --query password", ["b"]],
    ["small.jsonl --query tea --embedder lexical", ["a"]],
  ])("answers %s", (args, ids) => expectFound(args, "lexical", ids));

  it.each([
    ["legacy.jsonl --query-file legacy.json", ["a"]],
    ["legacy.jsonl --query-file legacy.jsonl", ["a", "b"]],
  ])("answers %s without embedding anything", (args, ids) => expectFound(args, undefined, ids));

  it.each([
    ["faq.csv --query tea --embedder minilm", /is missing: download/],
    ["saved.jsonl --query tea --embedder minilm", /is missing: download/],
    ["faq.csv --query ?! --embedder minilm", /^--query: query 1 has no letters/],
    ["faq.csv --query-file empty.txt --embedder minilm", /^empty.txt: The file is empty/],
    ["faq.csv --query-file empty.txt", /^empty.txt: The file is empty/],
    ["faq.csv --query-file lexical.json --embedder minilm", /has 1024 numbers; the data has 384/],
    ["faq.csv --query-file lexical.json", /^(?!.*--vector-columns).*--query TEXT/],
    ["faq.csv --query-file gap.txt", /^gap.txt: Line 3 has no letters/],
    ["faq.csv --query-file gap.txt --text-column answer", /^gap.txt: Line 3 has no letters/],
    ["faq.csv --query tea --query-embedder lexical", /^faq.csv: The file has texts.*--embedder lexical/],
    ["faq.csv --query-file queries.txt --query-embedder lexical", /--embedder lexical/],
    ["two.jsonl --query tea --query-embedder lexical --text-column text", /--vector-columns NAME/],
    ["two.jsonl --query-file lexical.json", /--vector-columns NAME/],
    ["faq.csv --query tea --text-column title", /title.*question/],
    ["faq.csv --query tea --text-column question+answr", /"answr" matches no column.*answer\. Did you mean "answer"\?/],
    ["faq.csv --query tea --text-column question,answer", /Join several columns with "\+"/],
    ["faq.csv --query-file legacy.json --embedder lexical", /has 256 numbers; the data has 1024/],
    ["legacy.jsonl --query-file legacy.json --embedder lexical", /has 256 numbers; the data has 1024/],
    ["saved.jsonl --query-file legacy.jsonl", /have 256 numbers; the data has 1024.*add --embedder/],
    [". --query tea", /is a folder: name a file in it\. To export a Chroma collection.*collection\.get/],
    ["chroma.sqlite3 --query tea", /SQLite.*To export a Chroma collection.*collection\.get/],
    ["faq.csv --query stop hackers", /"hackers"\. Put quotes/],
    ["none.csv --query tea", /^none.csv cannot be read: there is no such file\n$/],
    ["faq.csv --query tea --embedder meaning", /minilm \(searches by meaning\) or lexical \(matches words\)/],
    ["ansi.csv --query tea", /^ansi.csv: The file is not UTF-8 text\. .* add --encoding windows-1252\.\n$/],
    ["faq.csv --query tea --query-file queries.txt", /not both/],
    ["faq.csv --query tea --embedder lexical --vector-columns 2", /only one of them/],
    ["small.jsonl --query tea", /have 3 numbers, so they are not from all-MiniLM-L6-v2.*--embedder/],
    ["small.jsonl --query-file saved.jsonl", /1024 numbers; the data has 3/],
    ["bare.json --query tea", /no texts.*--query-embedder minilm/],
    ["bare.json --query tea --embedder minilm", /--query-embedder/],
    ["bare.json --query tea --query-embedder lexical", /have 384 numbers/],
  ])("refuses %s", expectRefusal);

  it.each([
    ["faq.csv", 1_024],
    ["legacy.jsonl", 256],
    ["legacy.jsonl --embedder lexical", 256],
  ])("embeds %s in %i dimensions", async (args, dimension) => {
    expect((await searchInProcess(`${args} --query tea`)).dimensions).toEqual([dimension, dimension]);
  });

  it("reports a damaged model instead of matching words", async () => {
    hideModel({ "tokenizer.json": "{" });
    const err = expect.stringMatching(/The model's file/);
    expect(await search("faq.csv --query tea")).toEqual({ code: 2, out: "", err });
  });

  it("embeds the names in a price list for a text query", async () => {
    const { out, err } = await search("prices.csv --query broom");
    expect(out).toContain('"Wooden broom"');
    expect(err).toMatch(/Embedded texts: "name".*price, rating/s);
  });

  it("keeps the numeric result for a price list, with a warning whose advice works", async () => {
    const { out, err } = await search("prices.csv --query-file prices.csv");
    expect(out).toMatch(/^Row 1 of the queries:\n {2}1\.000000 /);
    expect(err).toMatch(/Warning: prices.csv: .*--text-column "name"/);
    const advised = await search("prices.csv --query-file prices.csv --text-column name");
    expect(advised.out).toContain('Query 1: "Mango pickle"');
  });
});

describe.skipIf(MODEL_SKIP_REASON !== undefined)("search with the model", () => {
  it.each([
    ["faq.csv --query shipping", ["delivery"]],
    ["all-MiniLM-L6-v2.jsonl --query login", ["password"]],
    ["all-MiniLM-L12-v2.jsonl --query password --query-embedder minilm", ["password"]],
    ["bare.json --query tea --query-embedder minilm", ["0"]],
    ["shop.csv --query mittens --query tea", ["0", "1"]],
  ])("answers %s", (args, ids) => expectFound(args, "minilm", ids));

  it("searches a script that the model cannot read by words, and warns if the model is chosen", async () => {
    const { found, err } = await searchInProcess("thai.txt --query พิมพ์รายงาน");
    expect(found).toEqual([{ ids: ["1"], embedder: "lexical" }]);
    expect(err).toMatch(/cannot read.*The lexical embedder is used instead/);
    expect((await searchInProcess("thai.txt --query tea --embedder minilm")).err).toMatch(/thai.txt: .* cannot read/);
  });

  it("has no words outside the Latin script in its vocabulary, which the check of texts relies on", () => {
    const { model } = JSON.parse(readFileSync(join(findModelFolder(), MODEL_FILES.tokenizer.path), "utf8"));
    const words = Object.keys(model.vocab).filter((token) => /^[^\p{Script=Latin}\P{L}]{2}/u.test(token));
    expect(words).toEqual([]);
  });

  it.each(["Chroma", "a table"])("checks each text column of %s, and shows the embedded one", async (kind) => {
    const lines = readFileSync(join(import.meta.dirname, "fixtures/all-MiniLM-L6-v2.jsonl"), "utf8")
      .trim()
      .split("\n");
    const rows = lines.map((line, row) => ({ ...JSON.parse(line), title: `Leaflet number ${row}` }));
    const chroma = {
      ids: rows.map(({ id }) => id),
      embeddings: rows.map(({ embedding }) => embedding),
      documents: rows.map(({ text }) => text),
      metadatas: rows.map(({ title }) => ({ title })),
    };
    const file = kind === "Chroma" ? chroma : rows.map(({ text, ...row }) => ({ ...row, content: text }));
    expect(await searchInProcess("a.json --query login", { "a.json": JSON.stringify(file) })).toMatchObject({
      found: [{ ids: ["password"], embedder: "minilm" }],
      texts: chroma.documents,
    });
  });

  it("does not mistake all-MiniLM-L12-v2 for its own model", () =>
    expectRefusal("all-MiniLM-L12-v2.jsonl --query login", /do not match all-MiniLM-L6-v2.*--query-embedder/));

  it("counts cut texts, and says that the model is for English", async () => {
    const { out, err } = await search("long.txt --query tea");
    expect(out).toMatch(/^Embedder: minilm.*English/);
    expect(err).toContain("1 long text was cut");
  });
});
