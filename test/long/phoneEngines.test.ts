// The built page of the phones in every browser: it has the lecturer's hash at each stop of every chapter without shards.
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "vite";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { FollowedRun } from "../../src/data/class/classMessages.ts";
import { whyNotFollowed } from "../../src/data/class/followed.ts";
import { ClassServer, newSecret } from "../../src/lab/class/classServer.ts";
import { pageFiles, pageServer } from "../../src/lab/pageServer.ts";
import { allChapters } from "../../src/view/ui/course/chapters.ts";
import { leadWith } from "../support/classRoom.ts";
import { ENGINES, openIn, startOf } from "../support/engines.ts";
import { followedRunOf } from "../support/followedRun.ts";
import { lessonStops } from "../support/lessonStops.ts";

const folder = mkdtempSync(join(tmpdir(), "phone-page-"));

beforeAll(() => build({ mode: "phone", logLevel: "warn", build: { outDir: folder } }).then(() => undefined));

afterAll(() => rmSync(folder, { recursive: true, force: true }));

type Stop = readonly [name: string, run: FollowedRun];

/** The marks of all stops that phones follow. */
async function allStops(): Promise<readonly Stop[]> {
  const found: Stop[] = [];
  for (const lesson of allChapters().filter(({ inputs }) => inputs.config.shards === undefined)) {
    const { session, stopAt } = await lessonStops(lesson);
    for (const [at, { ask }] of lesson.chapter.scenes.entries()) {
      for (const step of ask === undefined ? (["said"] as const) : (["asking", "answered"] as const)) {
        const { frame } = await stopAt(at, step);
        if (whyNotFollowed(frame.config, frame.counters.eventsProcessed) !== undefined) continue;
        found.push([`${lesson.name}, scene ${at + 1}, ${step}`, await followedRunOf(session)]);
      }
    }
  }
  return found;
}

/** The first test computes them for all browsers. */
let stops: readonly Stop[] | undefined;

for (const engine of ENGINES) {
  it(`follows every chapter in ${engine}`, async (test) => {
    const start = startOf(engine);
    if (start === undefined) return test.skip(`${engine} is not installed here: nothing is known of it.`);
    stops ??= await allStops();
    expect(stops).not.toEqual([]);
    const key = newSecret();
    const server = pageServer(pageFiles(folder), new ClassServer({ key, addresses: () => [], now: Date.now }));
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address() as AddressInfo;
    const lead = await leadWith(port, key);
    const close = openIn(start, `http://127.0.0.1:${port}/v`);
    onTestFinished(async () => {
      await close();
      server.close();
      server.closeAllConnections();
    });
    /** The first check that the room has after `run`. A mark that plays comes first, which takes the former check away. */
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
