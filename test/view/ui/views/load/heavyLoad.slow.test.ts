// The load story on the user's own cluster, before and after it is restarted under heavy load.
import { expect, it } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { roundTripsExactly } from "../../../../../src/data/link/runDocument.ts";
import { restartUnderHeavyLoad } from "../../../../../src/view/controllers/overload/heavyLoad.ts";
import { narrateOverload } from "../../../../../src/view/narration/overload/overloadStories.ts";
import { captureOpenRun } from "../../../../../src/view/ui/shell/share/runContent.ts";
import { compileInputs } from "../../../../support/compileInputs.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";

async function open(cluster: object) {
  const page = await createHeadlessPage();
  await page.session.open(compileInputs({ cluster }), seconds(4));
  await expect.poll(() => page.store.getState().virtualNow).toBe(seconds(4));
  return page;
}

it.each([
  [{}, 30, 24],
  [{ replicas: 9 }, 90, 84],
  [{ readPolicy: "linearizable" }, 10, 8],
  [{ readPolicy: "quorum", readQuorum: 1 }, 10, 4],
  [{ readPolicy: "quorum" }, 10, 4],
  [{ mode: "sync", controller: {} }, 30, 24],
])("gives %j a capacity of %i, and a load of %i that it can carry", async (cluster, capacity, requests) => {
  const page = await open(cluster);
  expect(narrateOverload(await page.session.query("load"), []).headline).toBe("This cluster has no capacity limit.");
  await restartUnderHeavyLoad(page);
  await page.session.pause();
  await page.session.seek(seconds(8));
  const load = await page.session.query("load");
  expect(narrateOverload(load, []).phase).toBe("calm");
  expect(load.samples.at(-1)?.capacity).toBe(capacity);
  expect(load.samples.at(-1)?.requests).toBe(requests);
  expect(roundTripsExactly(await captureOpenRun(page))).toBe(true);
});

it("does not call a paused replica down, or speak of lost capacity without a limit", async () => {
  const paused = [replicaId(2)];
  expect(narrateOverload(await (await open({})).session.query("load"), paused, paused)).toMatchObject({
    headline: "r2 is paused.",
    reason: expect.stringContaining("takes no time"),
  });
});

it("says nothing about capacity before the first sample", () => {
  expect(narrateOverload({ samples: [], queues: [] }, [replicaId(2)]).phase).toBe("idle");
});
