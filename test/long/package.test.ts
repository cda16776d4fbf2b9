// Installs the package from a tarball and from a Git URL, then tests every command and the library.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { chromium } from "playwright-core";
import { build, preview } from "vite";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { browserFlags, findBrowser } from "../support/findBrowser.ts";
import { MODEL_SKIP_REASON } from "../support/realModel.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const place = mkdtempSync(join(tmpdir(), "package-"));
const runFile = promisify(execFile);

const SHORT_SCENARIO = '{ "format": "replicascope-scenario", "version": 1, "until": "3s" }';

/** The standard output of a command line in `folder`. */
async function output(command: string, folder: string): Promise<string> {
  return (await runFile(command, { cwd: folder, shell: true, maxBuffer: 1 << 26 })).stdout;
}

// Use a fresh clone, because packing would overwrite the checkout's build.
const source = join(place, "source");
beforeAll(() => output(`git clone --quiet "${root}" "${source}"`, place));
afterAll(() => rmSync(place, { recursive: true, force: true }));

async function tarball(): Promise<string> {
  await output("npm ci --no-audit", source);
  // A checkout that has been prepared for a static host has the model here.
  mkdirSync(join(source, "dist/model/onnx"), { recursive: true });
  for (const name of ["tokenizer.json", "onnx/model_quantized.onnx"])
    writeFileSync(join(source, "dist/model", name), "");
  await output(`npm pack --pack-destination "${place}"`, source);
  const name = readdirSync(place).find((file) => file.endsWith(".tgz"));
  return join(place, name ?? "no tarball");
}

describe.each([
  ["a tarball", tarball],
  ["a git URL", async () => `git+${pathToFileURL(source).href}`],
])("the package from %s", (from, address) => {
  const folder = join(place, from.replaceAll(" ", "-"));

  // Both sources install the same build, so the slowest tests run only once.
  const itOnce = it.runIf(address === tarball);

  beforeAll(async () => {
    mkdirSync(folder);
    writeFileSync(join(folder, "package.json"), '{ "private": true }');
    await output(`npm install --no-audit "${await address()}"`, folder);
  });

  it("installs no dependencies", () => {
    expect(readdirSync(join(folder, "node_modules")).filter((name) => !name.startsWith("."))).toEqual(["replicascope"]);
  });

  it("has one copy of the model's runtime, and no file of the model", () => {
    const files = readdirSync(join(folder, "node_modules", "replicascope"), { recursive: true, encoding: "utf8" });
    expect(files.filter((name) => /\.wasm$|\.onnx$|tokenizer\.json$/.test(name))).toEqual([
      expect.stringMatching(/^dist.assets.ort-wasm/),
    ]);
  });

  it.skipIf(MODEL_SKIP_REASON)("searches texts with the model, with the same result as the checkout", async () => {
    expect(await output("npx --no-install replicascope model", folder)).toContain("The model is ready");
    const file = join(folder, "faq.csv");
    writeFileSync(
      file,
      "id,text\npost,Parcels arrive within three days.\nlogin,Reset your password in the settings.\n",
    );
    const asked = `--file "${file}" --query "I cannot log on" --embedder minilm --k 1 --json`;
    const found = await output(`npx --no-install replicascope search ${asked}`, folder);
    expect(JSON.parse(found)).toMatchObject([{ ids: ["login"] }]);
    expect(found).toBe(await output(`npm run -s search -- ${asked}`, root));
  });

  it("matches the checkout's report and checks the history", async () => {
    const asked = "rejoin --seed 3 --until 4s";
    const here = JSON.parse(await output(`npm run -s sim -- ${asked}`, root));
    const there = JSON.parse(
      await output(`npx --no-install replicascope sim ${asked} --history history.jsonl`, folder),
    );
    expect({ ...there, wallSeconds: 0 }).toEqual({ ...here, wallSeconds: 0 });
    expect(await output("npx --no-install replicascope check history.jsonl", folder)).toMatch(/^Linearizable: /);
  });

  it("runs the experiment and search commands", async () => {
    const found = JSON.parse(
      await output("npx --no-install replicascope experiment election-downtime --trials 40 --json", folder),
    );
    expect(found).toMatchObject({ experiment: "election-downtime", trials: 40 });
    writeFileSync(join(folder, "rows.csv"), "id,x,y\na,1,0\nb,0,1\n");
    const files = "--file rows.csv --query-file rows.csv --k 1 --json";
    const answers = JSON.parse(await output(`npx --no-install replicascope search ${files}`, folder));
    expect(answers).toMatchObject([{ ids: ["a"] }, { ids: ["b"] }]);
  });

  it("runs a drill in child processes, with the same result as the checkout", async () => {
    expect(await output("npx --no-install replicascope drill --seeds 1 --json", folder)).toBe(
      await output("npm run -s drill -- --seeds 1 --json", root),
    );
  });

  itOnce("compares settings, in one go and in parts that are merged", async () => {
    const compare = "npx --no-install replicascope experiment compare rejoin --set cluster.mode=async,sync --seeds 4";
    const whole = await output(`${compare} --json`, folder);
    expect(JSON.parse(whole)).toMatchObject({ conclusion: expect.any(String) });
    for (const part of [1, 2]) await output(`${compare} --part ${part}/2 > part-${part}.json`, folder);
    expect(
      await output("npx --no-install replicascope experiment --merge part-1.json part-2.json --json", folder),
    ).toBe(whole);
  });

  it("serves the page, the model and nothing else", async () => {
    const main = join(folder, "node_modules", "replicascope", "dist", "node", "main.js");
    const server = spawn(process.execPath, [main, "--no-open"], { stdio: ["ignore", "pipe", "inherit"] });
    try {
      const [line] = await once(createInterface(server.stdout), "line");
      const page = /http:\S+/.exec(String(line))?.[0] ?? "no address";
      const text = await (await fetch(page)).text();
      const scripts = [...text.matchAll(/(?:src|href)="\.\/([^"]+)"/g)].map(([, name]) => name);
      expect(scripts.length).toBeGreaterThan(0);
      for (const name of scripts) expect((await fetch(`${page}${name}`)).status).toBe(200);
      const model = await fetch(`${page}model/tokenizer.json`, { method: "HEAD" });
      expect(model.status).toBe(MODEL_SKIP_REASON === undefined ? 200 : 204);
      expect((await fetch(`${page}node/main.js`)).status).toBe(404);
    } finally {
      server.kill();
    }
  });

  it("runs the documented library examples and ships types", async () => {
    const text = readFileSync(
      join(folder, "node_modules", "replicascope", "docs", "reference", "javascript-api.md"),
      "utf8",
    );
    const blocks = [...text.matchAll(/```(js|json|text)\n(.*?)```/gs)];
    for (const [, kind, content = ""] of blocks) {
      if (kind === "json") writeFileSync(join(folder, "leader-dies.json"), content);
    }
    let printed = "";
    for (const [, kind, content = ""] of blocks) {
      if (kind === "text") expect(printed).toBe(content);
      if (kind !== "js") continue;
      writeFileSync(join(folder, "example.mjs"), content);
      printed = await output("node example.mjs", folder);
    }
    writeFileSync(
      join(folder, "typed.mts"),
      `import { drill, parseScenario, run } from "replicascope";
      const { clusters } = await drill(parseScenario(""), { seeds: 1 });
      // @ts-expect-error There is no such failure.
      clusters[0]?.failures.find(({ id }) => id === "meteor");
      export const lost: number = run(parseScenario(""), { seed: 1 }).report.writes.lost;
      // @ts-expect-error There is no such choice.
      run(parseScenario(""), { sed: 1 });`,
    );
    const compiler = join(root, "node_modules", ".bin", "tsc");
    const options = "--strict --noEmit --target es2023 --lib es2023 --module nodenext --types ''";
    expect(await output(`"${compiler}" ${options} typed.mts`, folder)).toBe("");
  });

  itOnce("is a library that a bundler puts into a page, where it gives the same run", async () => {
    const script = `import { parseScenario, run } from "replicascope";
      const scenario = parseScenario(${JSON.stringify(SHORT_SCENARIO)});
      const { runHash } = run(scenario, { seed: 1 }).report;`;
    writeFileSync(join(folder, "here.mjs"), `${script}\nconsole.log(runHash);`);
    const bundled = join(folder, "page");
    mkdirSync(bundled);
    writeFileSync(join(bundled, "index.html"), '<!doctype html><p></p><script type="module" src="./page.js"></script>');
    writeFileSync(join(bundled, "page.js"), `${script}\ndocument.querySelector("p").textContent = runHash;`);
    await build({ root: bundled, configFile: false, logLevel: "error" });
    const server = await preview({ root: bundled, configFile: false, preview: { port: 0, host: "127.0.0.1" } });
    const browser = await chromium.launch({ executablePath: findBrowser(), args: [...browserFlags] });
    try {
      const page = await browser.newPage();
      await page.goto(server.resolvedUrls?.local[0] ?? "");
      const shown = await page.locator("p", { hasText: /\S/ }).textContent();
      expect(shown).toBe((await output("node here.mjs", folder)).trim());
    } finally {
      await browser.close();
      await server.close();
    }
  });

  it("has no Node imports in the library", () => {
    const built = join(folder, "node_modules", "replicascope", "dist", "node");
    const seen = new Set<string>(["./library.js"]);
    for (const name of seen) {
      expect(existsSync(join(built, name)), name).toBe(true);
      const imports = readFileSync(join(built, name), "utf8").matchAll(
        /^(?:import|export)\b.*?(?:from )?"([^"]+)";$/gm,
      );
      for (const [, target = ""] of imports) {
        expect(target, name).toMatch(/^\.\//);
        seen.add(target);
      }
    }
    expect(seen.size).toBeGreaterThan(1);
  });
});
