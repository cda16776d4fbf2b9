// Checks in every browser that the phone page matches the presenter's run hash at each pause of the unsharded lessons.
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "vite";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { ClassServer, createSecret } from "../../src/cli/classroom/classServer.ts";
import { createPageServer, readPageFiles } from "../../src/cli/pageServer.ts";
import type { FollowedRun } from "../../src/data/classroom/classMessages.ts";
import { whyPhonesCannotFollow } from "../../src/data/link/followedRun.ts";
import { loadBuiltInLessons } from "../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { ENGINES, findLaunchSpec, launchBrowser } from "../support/browserEngines.ts";
import { connectLecturer } from "../support/classroomClients.ts";
import { buildFollowedRun } from "../support/followedRun.ts";
import { lessonStops } from "../support/lessonStops.ts";

const folder = mkdtempSync(join(tmpdir(), "phone-page-"));

beforeAll(() => build({ mode: "phone", logLevel: "warn", build: { outDir: folder } }).then(() => undefined));

afterAll(() => rmSync(folder, { recursive: true, force: true }));

type Stop = readonly [name: string, run: FollowedRun];

/** Collects every lesson pause that phones can follow. */
async function allStops(): Promise<readonly Stop[]> {
  const found: Stop[] = [];
  for (const lesson of loadBuiltInLessons().filter(({ inputs }) => inputs.config.shards === undefined)) {
    const { session, stopAt } = await lessonStops(lesson);
    for (const [at, { ask }] of lesson.lesson.scenes.entries()) {
      for (const step of ask === undefined ? (["said"] as const) : (["asking", "answered"] as const)) {
        const { frame } = await stopAt(at, step);
        if (whyPhonesCannotFollow(frame.config, frame.counters.eventsProcessed) !== undefined) continue;
        found.push([`${lesson.name}, scene ${at + 1}, ${step}`, await buildFollowedRun(session)]);
      }
    }
  }
  return found;
}

/** Computed by the first test and shared by all browsers. */
let stops: readonly Stop[] | undefined;

for (const engine of ENGINES) {
  it(`follows every lesson in ${engine}`, async (test) => {
    const start = findLaunchSpec(engine);
    if (start === undefined) return test.skip(`${engine} is not installed here: nothing is known of it.`);
    stops ??= await allStops();
    expect(stops).not.toEqual([]);
    const key = createSecret();
    const server = createPageServer(
      readPageFiles(folder),
      new ClassServer({ key, addresses: () => [], now: Date.now }),
    );
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address() as AddressInfo;
    const lead = await connectLecturer(port, key);
    const close = launchBrowser(start, `http://127.0.0.1:${port}/v`);
    onTestFinished(async () => {
      await close();
      server.close();
      server.closeAllConnections();
    });
    /** Returns the phone's hash check for `run`. It first sends a playing position to clear the previous check. */
    const checkAfter = async (run: FollowedRun) => {
      const check = () => lead.last("roster")?.roster.phones[0]?.check ?? null;
      await lead.post("lead", { kind: "run", run: { ...run, mark: { ...run.mark, stand: null } } });
      await expect.poll(check).not.toBe("same");
      await lead.post("lead", { kind: "run", run });
      await expect.poll(check).not.toBeNull();
      return check();
    };
    await lead.post("lead", { kind: "shop", shop: { search: "headlamp", takesOrders: true, isTold: true } });
    for (const [name, run] of stops) expect(await checkAfter(run), name).toBe("same");
  });
}
