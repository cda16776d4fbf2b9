/** Measures how reading a FAQ and embedding it by words grow with its rows. Each size gets a process, for its peak memory. */
import { execFileSync } from "node:child_process";
import { formatCount } from "../../src/base/formatText.ts";
import { readImportFile } from "../../src/data/importing/importFile.ts";
import { lexicalEmbedder } from "../../src/data/texts/textEmbedder.ts";
import { embedTextFile } from "../../src/data/texts/textFile.ts";
import { type BenchmarkResult, calibrate } from "./measure.ts";

const RUNS = 3;
const WARM_UP_ROWS = 50;
const SIZES = [500, 5_000];
const ANSWER = "Ask at the front desk, show your student card and sign the form before the building closes.";

const WRITERS: Readonly<Record<string, (questions: readonly string[]) => string>> = {
  "faq.md": (questions) => questions.map((question) => `## ${question}\n\n${ANSWER}\n`).join("\n"),
  "groups.json": (questions) =>
    JSON.stringify(questions.map((question) => ({ description: "Loans", faqs: [{ question, answer: ANSWER }] }))),
  "html.csv": (questions) => `title,body\n${questions.map((text) => `${text},"<p>${ANSWER}</p>"`).join("\n")}`,
};

async function importRows(name: string, rows: number): Promise<void> {
  const questions = Array.from({ length: rows }, (_, row) => `How do I borrow laptop ${row}?`);
  const result = await readImportFile(name, Buffer.from(WRITERS[name]?.(questions) ?? ""), {});
  if (!("textFile" in result) || result.textFile.ids.length !== rows) throw new Error(`${name} was misread.`);
  await embedTextFile(result.textFile, lexicalEmbedder);
}

export async function benchmarkTextGrowth(): Promise<readonly BenchmarkResult[]> {
  return Object.keys(WRITERS).flatMap((name) =>
    SIZES.flatMap((rows) => {
      const measure = () => execFileSync(process.execPath, [import.meta.filename, name, String(rows)]).toString();
      const runs = Array.from({ length: RUNS }, () => JSON.parse(measure()));
      const result = { what: `${name}, ${formatCount(rows)} rows`, target: "", calibration: [calibrate()] };
      return [
        { ...result, unit: "CPU ms", runs: runs.map(({ milliseconds }) => milliseconds) },
        { ...result, unit: "MB more at the peak", runs: runs.map(({ megabytes }) => megabytes) },
      ];
    }),
  );
}

if (import.meta.main) {
  const [name = "", rows] = process.argv.slice(2);
  await importRows(name, WARM_UP_ROWS);
  const [start, { maxRSS }] = [process.cpuUsage(), process.resourceUsage()];
  await importRows(name, Number(rows));
  const { user, system } = process.cpuUsage(start);
  const megabytes = (process.resourceUsage().maxRSS - maxRSS) / 1_000;
  console.log(JSON.stringify({ milliseconds: (user + system) / 1_000, megabytes }));
}
