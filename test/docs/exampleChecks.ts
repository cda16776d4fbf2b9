/** Checks for the manual's examples. Each check throws if its example is wrong. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { seconds } from "../../src/base/units.ts";
import { readCheckOptions } from "../../src/cli/checkOptions.ts";
import { buildDrillClusters } from "../../src/cli/drill/drillColumns.ts";
import { readDrillOptions } from "../../src/cli/drill/drillOptions.ts";
import { readExperimentOptions } from "../../src/cli/experimentOptions.ts";
import { getExperiment } from "../../src/cli/experiments/registry.ts";
import { findScenario } from "../../src/cli/findScenario.ts";
import * as library from "../../src/cli/library.ts";
import { readSearchOptions } from "../../src/cli/searchOptions.ts";
import { readSimOptions } from "../../src/cli/simOptions.ts";
import { validateLesson } from "../../src/cli/validateLesson.ts";
import { compileScenario } from "../../src/data/scenarios/scenario.ts";
import { planDrill } from "../../src/drill/drillPlan.ts";
import { checkReproducible } from "../real/command/checkReproducible.ts";
import { readRealOptions } from "../real/command/realOptions.ts";
import { isLongSuite } from "../support/cases.ts";
import { listCodeBlocks, listCodeSpans, ROOT, removeCodeBlocks } from "./markdown.ts";

/** Outside the long suite, a scenario is validated in full but runs only this long. */
const QUICK_RUN_SECONDS = 6;

/** Runs a scenario, and plays its scenes if it is a lesson. A scenario that needs a vector file is only parsed. */
export function checkScenarioExample(text: string): void {
  const file = library.parseScenario(text);
  if (typeof file.workload?.dataset === "object") return;
  const compiled = compileScenario(file);
  if (!compiled.ok) throw new Error(compiled.problem);
  const { warnings, until, scenes } = compiled.value;
  const isShortened = !isLongSuite && until > seconds(QUICK_RUN_SECONDS);
  library.run(file, isShortened ? { until: `${QUICK_RUN_SECONDS}s` } : {});
  // Only warnings about the file count. A warning about the outcome, such as a stopped shard, can be the example's point.
  const problems = [...warnings, ...(scenes.length === 0 ? [] : validateLesson(compiled.value, []).faults)];
  if (problems.length > 0) throw new Error(problems.join("\n"));
}

const COMMAND_LINE =
  /(?:npm(?:\.cmd)? run (?:-s )?|\breplicascope )(sim|drill|drill:real|experiment|check|search) +(?:-- )?(\S.*)/g;

/** The words of each command line in the page, starting with the command's name and ending before any shell operator. */
export function listCommandLines(page: string): readonly (readonly string[])[] {
  const blocks = listCodeBlocks(page).flatMap(({ language, code }) => (language === "text" ? [] : [code]));
  const text = [...blocks, ...listCodeSpans(removeCodeBlocks(page))].join("\n").replaceAll("\\\n", " ");
  return [...text.matchAll(COMMAND_LINE)].map(([, command = "", rest = ""]) => {
    const words = rest.match(/'[^']*'|"[^"]*"|\S+/g) ?? [];
    const end = words.findIndex((word) => /^(\d?>|[|&#;])/.test(word));
    return [command, ...(end < 0 ? words : words.slice(0, end)).map((word) => word.replace(/^(['"])(.*)\1$/, "$2"))];
  });
}

/** True for a reader's own file, or a placeholder such as FILE. */
function isReadersFile(name: string | undefined): boolean {
  return name !== undefined && /[.$]|^[A-Z]+$/.test(name);
}

/** Parses a command line with the command's own parser, and loads any built-in scenario that it names. */
export async function checkCommandLine([command, ...args]: readonly string[]): Promise<void> {
  if (args.includes("--help")) return;
  if (command === "check") readCheckOptions(args);
  else if (command === "search") readSearchOptions(args);
  else if (command === "drill") {
    const request = readDrillOptions(args);
    if (!isReadersFile(request.scenario)) buildDrillClusters(request);
  } else if (command === "drill:real") {
    const request = readRealOptions(args);
    if (!isReadersFile(request.scenario)) planDrill(buildDrillClusters(request)).columns.forEach(checkReproducible);
  } else if (command === "sim") {
    const options = readSimOptions(args);
    if (isReadersFile(options.scenario)) return;
    const found = await findScenario(options.scenario, options);
    if (!found.ok) throw new Error(found.problem);
  } else {
    const request = readExperimentOptions(args);
    if (request.kind === "merge") return;
    const { experiment, flags, subject } = request.spec;
    if (isReadersFile(subject)) getExperiment(experiment).createReporter?.(flags, subject);
    else await getExperiment(experiment).open(flags, subject);
  }
}

/** Runs a program with the library. Any file that the program reads contains `scenarioText`. */
export async function runJavaScriptExample(code: string, scenarioText: string | undefined): Promise<void> {
  const modules: Readonly<Record<string, object>> = {
    replicascope: library,
    "node:fs": { readFileSync: () => scenarioText },
  };
  const importName = (module: string, name: string): unknown => {
    const value: unknown = Reflect.get(modules[module] ?? {}, name);
    if (value === undefined) throw new Error(`An example cannot import ${name} from ${module}.`);
    return value;
  };
  const body = code.replace(/^ *import \{(.*)\} from (".*");$/gm, (_, names: string, module: string) =>
    (names.match(/\w+/g) ?? []).map((name) => `const ${name} = importName(${module}, "${name}");`).join(""),
  );
  const program = new Function("importName", "console", `"use strict";return (async () => {${body}})();`);
  await program(importName, { log: () => {} });
}

/** Type-checks the programs in one compiler run, and returns the errors. Program n is named `example-n.mts`. */
export function findTypeErrors(programs: readonly string[]): readonly string[] {
  const folder = mkdtempSync(join(tmpdir(), "replicascope-docs-"));
  try {
    for (const [index, code] of programs.entries()) writeFileSync(join(folder, `example-${index}.mts`), code);
    const compilerOptions = {
      paths: { replicascope: [join(ROOT, "src/cli/library.ts")] },
      typeRoots: [join(ROOT, "node_modules/@types")],
      types: ["node"],
      noUnusedLocals: false,
    };
    const config = { extends: join(ROOT, "tsconfig.json"), compilerOptions, include: ["*.mts"] };
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
    const compiler = join(ROOT, "node_modules/typescript/bin/tsc");
    const { stdout, stderr, error } = spawnSync(process.execPath, [compiler, "--checkers", "1"], {
      cwd: folder,
      encoding: "utf8",
    });
    if (error !== undefined) throw error;
    return `${stdout}${stderr}`.split("\n").filter((line) => /^\S/.test(line));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
