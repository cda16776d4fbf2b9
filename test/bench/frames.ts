/** Compares the frame rate and the CPU time of several builds. */
import { resolve } from "node:path";
import type { Page } from "playwright-core";
import { withBrowser } from "./browser.ts";
import { type BenchmarkResult, calibrate } from "./measure.ts";
import { type Smoothness, smoothness } from "./page.ts";
import { BUSY_SCENARIO, importVectors, measureFrameIntervals, toFullUiUrl, withPage } from "./pageHelpers.ts";
import { serveBuild } from "./servers.ts";

const ROUNDS = 5;

/** Slows only the main thread. Its waiting counts as CPU time, so read only the frame rates of such a run. */
const SLOWDOWN = Number(process.env.BENCH_SLOWDOWN ?? 1);

/** A variant of the busy scenario. */
interface Scene {
  readonly name: string;
  readonly speed: number;
  readonly hasDiagram?: boolean;
  readonly importedRows?: number;
}

const SLOW: Scene = { name: "1/50", speed: 0.02 };
const LIVE: Scene = { name: "1x", speed: 1 };

/** A scene with the diagram follows the same scene without it. */
export const SCENES = {
  stage: [SLOW],
  diagram: [SLOW, LIVE].flatMap((scene) => [scene, { ...scene, name: `${scene.name}, diagram`, hasDiagram: true }]),
  vectors: [SLOW, LIVE].map((scene) => ({ ...scene, name: `${scene.name}, 50,000 vectors`, importedRows: 50_000 })),
};

/** How long a build may take to show the scene. */
const SCENE_TIMEOUT_MS = 60_000;

/** Waits until the scene plays. Older builds call the replicas "servers". */
async function waitForScene(page: Page, folder: string): Promise<void> {
  const controls = [
    ["group", /^Cluster of 9 (replicas|servers)$/],
    ["button", /^Pause$/],
  ] as const;
  for (const [role, name] of controls) {
    try {
      await page.getByRole(role, { name }).first().waitFor({ timeout: SCENE_TIMEOUT_MS });
    } catch (cause) {
      const problem = `${folder} showed no ${role} named ${name} within ${SCENE_TIMEOUT_MS / 1_000} s.`;
      throw new Error(`${problem} If it has another name in this build, add that to test/bench/frames.ts.`, { cause });
    }
  }
}

async function measureScene(page: Page, address: string, folder: string, scene: Scene): Promise<Smoothness> {
  // Disable idle preloading, which differs between versions and is not frame work.
  await page.addInitScript({ content: "window.requestIdleCallback = () => 0;" });
  const json = { ...BUSY_SCENARIO, view: { ...BUSY_SCENARIO.view, speed: scene.speed } };
  await page.route("**/busy.json", (route) => route.fulfill({ json }));
  page.setDefaultTimeout(SCENE_TIMEOUT_MS);
  await page.goto(`${toFullUiUrl(address)}&scenario=busy.json${scene.hasDiagram ? "&view=spacetime" : ""}`);
  await waitForScene(page, folder);
  if (scene.hasDiagram) await page.getByRole("list", { name: "Steps" }).waitFor({ state: "attached" });
  if (scene.importedRows !== undefined) {
    await importVectors(page, scene.importedRows);
    await waitForScene(page, folder);
  }
  // Warm up the JIT and the message sprites.
  await measureFrameIntervals(page, 3_000);
  const session = await page.context().newCDPSession(page);
  await session.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
  return await smoothness(page, 4);
}

interface Trial {
  readonly folder: string;
  readonly scene: Scene;
  readonly runs: Smoothness[];
}

const readRate = ({ framesPerSecond }: Smoothness): number => framesPerSecond;
const readFrameCost = ({ busy, framesPerSecond }: Smoothness): number => (10 * busy) / framesPerSecond;

/** The figures of a trial, and its ratios to the first build and to the scene without the diagram, round by round. */
function listFigures({ folder, scene, runs }: Trial, first: Trial | undefined, closed: Trial | undefined) {
  const figure = (what: string, unit: string, target: string, read: (run: Smoothness) => number, base?: Trial) => {
    const divisors = base?.runs.map(read);
    const values = runs.map((run, round) => read(run) / (divisors?.[round] ?? 1));
    return { what: `${folder}, ${scene.name}: ${what}`, unit, target, runs: values };
  };
  return [
    figure("frame rate", "frames per s", "", readRate),
    figure("main thread busy", "%", "", ({ busy }) => busy),
    figure("a frame", "ms", "", readFrameCost),
    ...(first ? [figure("a frame, beside the first build", "times", "<= 1.1", readFrameCost, first)] : []),
    ...(closed ? [figure("frame rate, beside the stage alone", "times", ">= 0.9", readRate, closed)] : []),
  ];
}

/** Alternates between the builds in `folders` and between `scenes`, so that background load affects all equally. */
export function benchmarkFrames(
  folders: readonly string[],
  scenes: readonly Scene[],
): Promise<readonly BenchmarkResult[]> {
  return withBrowser(async (browser) => {
    const trials = folders.flatMap((folder) => scenes.map((scene): Trial => ({ folder, scene, runs: [] })));
    const calibration: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1) {
      calibration.push(calibrate());
      for (const { folder, scene, runs } of trials) {
        const { address, close } = await serveBuild(resolve(folder));
        runs.push(await withPage(browser, (page) => measureScene(page, address, folder, scene)).finally(close));
      }
    }
    return trials
      .flatMap((trial, index) => {
        const first = index < scenes.length ? undefined : trials[index % scenes.length];
        return listFigures(trial, first, trial.scene.hasDiagram ? trials[index - 1] : undefined);
      })
      .map((figure) => ({ ...figure, calibration }));
  });
}
