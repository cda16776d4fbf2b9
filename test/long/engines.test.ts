// Checks that Chromium, Firefox and WebKit produce the same run hash as Node.
import { fileURLToPath } from "node:url";
import { createServer, type ViteDevServer } from "vite";
import { afterAll, beforeAll, expect, it } from "vitest";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { loadBuiltInScenario } from "../../src/data/scenarios/loadBuiltIn.ts";
import { replay } from "../../src/model/history/replay.ts";
import { ENGINES, findLaunchSpec, launchBrowser } from "../support/browserEngines.ts";

const SCENARIO = "two-am";
const UNTIL = seconds(20);

/** The page runs the scenario and sends back its hash, or what went wrong. */
const page = `<!doctype html><title>One history</title><script type="module">
  const tell = (text) => fetch("/told", { method: "POST", body: text });
  try {
    const { openSession } = await import("/src/host/openSession.ts");
    const { loadBuiltInScenario } = await import("/src/data/scenarios/loadBuiltIn.ts");
    const { inputs } = loadBuiltInScenario("${SCENARIO}").value;
    const session = await openSession({ inputs, at: ${UNTIL}, startsPlaying: false });
    await tell((await session.query("hashNow")).runHash);
  } catch (error) {
    await tell("It failed: " + error);
  }
</script>`;

let server: ViteDevServer;
let hear: (text: string) => void = () => undefined;

beforeAll(async () => {
  server = await createServer({
    root: fileURLToPath(new URL("../..", import.meta.url)),
    configFile: false,
    appType: "custom",
    logLevel: "error",
    server: { port: 0, host: "127.0.0.1", hmr: false },
    // List every dependency, or Vite reloads the page when it discovers one.
    optimizeDeps: { entries: [], include: ["comlink", "zod/mini", "d3"] },
    plugins: [
      {
        name: "a page that tells",
        configureServer: ({ middlewares }) => {
          middlewares.use((request, response, next) => {
            if (request.url === "/") response.setHeader("Content-Type", "text/html").end(page);
            else if (request.url === "/told") {
              let text = "";
              request.on("data", (part) => {
                text += part;
              });
              request.on("end", () => {
                response.end();
                hear(text);
              });
            } else next();
          });
        },
      },
    ],
  });
  await server.listen();
});

afterAll(() => server.close());

function hashHere(): string {
  const found = loadBuiltInScenario(SCENARIO);
  if (!found.ok) throw new Error(found.problem);
  const { inputs } = found.value;
  return replay(inputs, datasetByName(inputs.config.workload.dataset), UNTIL).hash();
}

for (const engine of ENGINES) {
  it(`matches Node's run hash in ${engine}`, async (test) => {
    const start = findLaunchSpec(engine);
    if (start === undefined) return test.skip(`${engine} is not installed here: nothing is known of it.`);
    const told = new Promise<string>((resolve) => {
      hear = resolve;
    });
    const close = launchBrowser(start, server.resolvedUrls?.local[0] ?? "");
    try {
      expect(await told).toBe(hashHere());
    } finally {
      await close();
    }
  });
}
