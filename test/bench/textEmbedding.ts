/**
 * Measures how fast the model embeds a file. A reference module exports `createEmbedder({ wasm, model, tokenizer })`,
 * which takes two files' bytes and the parsed tokenizer, and resolves to a function that embeds one text.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { formatCount } from "../../src/base/formatText.ts";
import { loadEmbedder } from "../../src/cli/embedders.ts";
import { findModelFolder } from "../../src/cli/model/modelFolder.ts";
import { readImportFile } from "../../src/data/importing/importFile.ts";
import type { TextEmbedder, TextEmbedding } from "../../src/data/texts/textEmbedder.ts";
import { embedTextFile } from "../../src/data/texts/textFile.ts";
import { MODEL_FILES } from "../../src/host/texts/modelFiles.ts";
import { MODEL_SKIP_REASON } from "../support/realModel.ts";
import { type BenchmarkResult, calibrate, median } from "./measure.ts";

type Reference = (text: string) => Promise<unknown>;

const WARM_UP_ROWS = 300;
const FEW_ROWS = 500;
const MANY_ROWS = 5_000;
const NOUNS = ["card", "order", "account", "parcel", "ticket", "payment", "course", "exam", "phone", "address"];

/** Every question is different and has the same number of tokens. */
function writeQuestion(row: number): string {
  const [a, b, c, d] = [...String(row).padStart(4, "0")].map((digit) => NOUNS[Number(digit)]);
  return `Can I change my ${a} and ${b} without a new ${c} or ${d}?`;
}

function readCpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

async function loadReference(path: string): Promise<Reference> {
  const { createEmbedder } = await import(pathToFileURL(path).href);
  return createEmbedder({
    wasm: readFileSync(createRequire(import.meta.url).resolve("onnxruntime-web/ort-wasm-simd-threaded.wasm")),
    model: readFileSync(join(findModelFolder(), MODEL_FILES.model.path)),
    tokenizer: JSON.parse(readFileSync(join(findModelFolder(), MODEL_FILES.tokenizer.path), "utf8")),
  });
}

interface Measurement {
  readonly textsPerSecond: number;
  readonly relativeSpeed: number;
}

/** Includes reading the file and its digest. The two embedders alternate text by text, so both meet the same load. */
async function measureImport(rows: number, embedder: TextEmbedder, reference?: Reference): Promise<Measurement> {
  const lines = Array.from({ length: rows }, (_, row) => `q${row},${writeQuestion(row)}`);
  const bytes = new TextEncoder().encode(`id,text\n${lines.join("\n")}\n`);
  let referenceSeconds = 0;
  const embed = async (text: string): Promise<TextEmbedding> => {
    const before = readCpuSeconds();
    await reference?.(text);
    referenceSeconds += readCpuSeconds() - before;
    return embedder.embed(text);
  };
  const start = readCpuSeconds();
  const read = await readImportFile("questions.csv", bytes, { embedder: embedder.name });
  if (!("textFile" in read)) throw new Error("The questions were not read as texts.");
  const { table } = await embedTextFile(read.textFile, { ...embedder, embed });
  const seconds = readCpuSeconds() - start - referenceSeconds;
  return { textsPerSecond: table.ids.length / seconds, relativeSpeed: referenceSeconds / seconds };
}

export async function benchmarkTextEmbedding(referencePath?: string): Promise<readonly BenchmarkResult[]> {
  if (MODEL_SKIP_REASON !== undefined) {
    console.error(`Skipping the benchmark of texts. ${MODEL_SKIP_REASON}`);
    return [];
  }
  const embedder = await loadEmbedder("minilm");
  const reference = referencePath === undefined ? undefined : await loadReference(referencePath);
  const calibration: number[] = [];
  const measure = (rows: number): Promise<Measurement> => {
    calibration.push(calibrate());
    return measureImport(rows, embedder, reference);
  };
  await measure(WARM_UP_ROWS);
  const [before, many, after] = [await measure(FEW_ROWS), await measure(MANY_ROWS), await measure(FEW_ROWS)];
  const few = [before.textsPerSecond, after.textsPerSecond];
  const speed = { unit: "texts per CPU second", target: "", calibration };
  const ratio = { unit: "times", calibration };
  const results = [
    { ...speed, what: `embedding ${FEW_ROWS} texts`, runs: few },
    { ...speed, what: `embedding ${formatCount(MANY_ROWS)} texts`, runs: [many.textsPerSecond] },
    {
      ...ratio,
      what: "time per text, large file against small",
      target: "<= 1.2",
      runs: [median(few) / many.textsPerSecond],
    },
  ];
  if (reference === undefined) return results;
  const runs = [before, many, after].map(({ relativeSpeed }) => relativeSpeed);
  return [...results, { ...ratio, what: "speed against the reference", target: ">= 0.8", runs }];
}
