// Starts clusters from the form on a real session.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { configOfSetup } from "../../../../../src/drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../../../src/drill/drillTypes.ts";
import { hasSameSettings } from "../../../../../src/drill/setupOfConfig.ts";
import type { RunInputs } from "../../../../../src/model/protocol/session.ts";
import { readOpenCluster } from "../../../../../src/view/controllers/config/openCluster.ts";
import { startRun, undoRun } from "../../../../../src/view/controllers/runLifecycle.ts";
import { createRunInputs } from "../../../../../src/view/store/runInputs.ts";
import { type ClusterDraft, draftOfSetup } from "../../../../../src/view/ui/shared/clusterForm/clusterDraft.ts";
import { resolveDraft } from "../../../../../src/view/ui/shared/clusterForm/resolveDraft.ts";
import { startCluster } from "../../../../../src/view/ui/shared/clusterForm/startCluster.ts";
import { r1, r2 } from "../../../../support/frameBuilders.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../../support/headlessPage.ts";

const SHARDED: ClusterSetup = {
  cluster: { preset: "opensearch", replicas: 2 },
  shards: { count: 3, machines: 4, zones: 2 },
};

/** Waits until the page shows the session's run. */
async function readInputs({ session, frames }: HeadlessPage): Promise<RunInputs> {
  for (let count = 0; count < 3; count += 1) {
    const shown = frames.latest;
    await expect.poll(() => frames.latest !== shown, { interval: 1 }).toBe(true);
  }
  return (await session.inputs()).inputs;
}

async function openPage(setup: ClusterSetup, commands: RunInputs["commands"] = []): Promise<HeadlessPage> {
  const page = await createHeadlessPage();
  await readInputs(page);
  await startRun(page, { ...createRunInputs(configOfSetup(setup, 7)), commands }, seconds(1), "");
  await readInputs(page);
  return page;
}

async function submit(page: HeadlessPage, draft: Partial<ClusterDraft>): Promise<void> {
  const open = assertDefined(await readOpenCluster(page), "the open cluster");
  const { setup } = resolveDraft({ initial: open.setup, purpose: "stage" }, { ...draftOfSetup(open.setup), ...draft });
  await startCluster(page, open, assertDefined(setup, "a valid setup"));
}

it.each<[ClusterSetup, Partial<ClusterDraft>, ClusterSetup]>([
  [{}, { system: "opensearch", editedTexts: { shards: "3", zones: "2", machines: "4" } }, SHARDED],
  [SHARDED, { editedTexts: { replicas: "3" } }, { ...SHARDED, cluster: { preset: "opensearch", replicas: 3 } }],
  [
    SHARDED,
    { system: "leaderless", editedTexts: { shards: "1", zones: "1" } },
    { cluster: { mode: "leaderless", replicas: 2 } },
  ],
])("starts a new run that one Undo takes back (%#)", async (initial, draft, expected) => {
  const page = await openPage(initial);
  const before = await readInputs(page);
  await submit(page, draft);
  expect((await readInputs(page)).config.seed).toBe(7);
  expect((await readOpenCluster(page))?.setup).toEqual(expected);
  await undoRun(page);
  expect(await readInputs(page)).toEqual(before);
});

it.each([{}, SHARDED])(
  "keeps settings that were changed during the run if the form is unchanged (%#)",
  async (setup) => {
    const page = await openPage(setup);
    await page.session.command({
      kind: "setRates",
      rates: { writesPerSecond: 9, readsPerSecond: 0, searchesPerSecond: 2 },
    });
    await readInputs(page);
    await submit(page, {});
    const expected = configOfSetup({ ...setup, workload: { writesPerSecond: 9, searchesPerSecond: 2 } });
    expect(hasSameSettings((await readInputs(page)).config, expected)).toBe(true);
  },
);

it("resizes a scenario's script if only the replica count changes", async () => {
  const crashes = [r1, r2].map(
    (replicaId) => ({ at: seconds(9), command: { kind: "crash", replicaId }, script: true }) as const,
  );
  const page = await openPage({}, crashes);
  await submit(page, { editedTexts: { replicas: "1" } });
  expect(page.store.getState().dialog).toMatchObject({
    kind: "newRun",
    change: { inputs: { config: { cluster: { replicaCount: 1 } }, commands: [{ command: { replicaId: r1 } }] } },
  });
});
