/** Launches the same browser for benchmarks as the tests use. */
import { readFileSync } from "node:fs";
import { type Browser, chromium } from "playwright-core";
import { browserFlags, findBrowser } from "../support/findBrowser.ts";

/** Runs `work` with a headless browser, which is closed whatever happens. */
export async function withBrowser<Result>(work: (browser: Browser) => Promise<Result>): Promise<Result> {
  const browser = await chromium.launch({ executablePath: findBrowser(), args: [...browserFlags] });
  try {
    return await work(browser);
  } finally {
    await browser.close();
  }
}

/** Reads the CPU time and the resident memory of the page's process. Only Linux reports the memory this way. */
export async function watchProcess(browser: Browser) {
  const session = await browser.newBrowserCDPSession();
  const listRenderers = async () =>
    (await session.send("SystemInfo.getProcessInfo")).processInfo.filter(({ type }) => type === "renderer");
  const renderers = await listRenderers();
  const readMegabytes = (id: number) =>
    Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"))?.[1]) / 1_024;
  return {
    readCpuSeconds: async () => (await listRenderers()).reduce((sum, { cpuTime }) => sum + cpuTime, 0),
    readMemory: () =>
      process.platform === "linux" ? Math.max(...renderers.map(({ id }) => readMegabytes(id))) : Number.NaN,
  };
}
