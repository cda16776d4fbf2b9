// Checks that the single-file build runs from a `file:` URL in Firefox and WebKit. The end-to-end tests cover Chromium.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, it } from "vitest";
import { findLaunchSpec, launchBrowser } from "../support/browserEngines.ts";

const folder = mkdtempSync(join(tmpdir(), "single-file-"));
let hear: (text: string) => void = () => undefined;

/** The test cannot inspect these browsers, so the page posts its state here. */
const server = createServer((request, response) => {
  let text = "";
  request.on("data", (part) => {
    text += part;
  });
  request.on("end", () => {
    response.end();
    hear(text);
  });
});

function createReporterScript(address: string): string {
  return `
    setInterval(() => {
      const clock = document.querySelector("[role=timer]")?.textContent ?? "";
      const replicas = document.querySelectorAll('[aria-label^="replica r"]').length;
      const body = JSON.stringify({ seconds: Number.parseFloat(clock), replicas });
      fetch("${address}", { method: "POST", mode: "no-cors", body });
    }, 200);`;
}

beforeAll(async () => {
  execFileSync("npm", ["run", "build:single", "--", "--outDir", folder], {
    cwd: fileURLToPath(new URL("../..", import.meta.url)),
    env: { ...process.env, NODE_ENV: "production" },
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const file = join(folder, "replicascope.html");
  const { port } = server.address() as AddressInfo;
  const address = `http://127.0.0.1:${port}/`;
  const reporter = createReporterScript(address);
  // Extend the page's CSP just enough to allow the reporter.
  const page = readFileSync(file, "utf8")
    .replace("script-src ", `script-src 'sha256-${createHash("sha256").update(reporter).digest("base64")}' `)
    .replace("connect-src ", `connect-src ${address} `);
  writeFileSync(file, `${page}<script>${reporter}</script>`);
});

afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

for (const engine of ["Firefox", "WebKit"] as const) {
  it(`runs from a folder in ${engine}`, async (test) => {
    const start = findLaunchSpec(engine);
    if (start === undefined) return test.skip(`${engine} is not installed here: nothing is known of it.`);
    const runs = new Promise<number>((resolve) => {
      let first: number | undefined;
      hear = (text) => {
        const { seconds, replicas } = JSON.parse(text);
        if (typeof seconds !== "number") return;
        first ??= seconds;
        if (seconds > first + 1) resolve(replicas);
      };
    });
    const close = launchBrowser(start, pathToFileURL(join(folder, "replicascope.html")).href);
    try {
      expect(await runs).toBe(3);
    } finally {
      await close();
    }
  });
}
