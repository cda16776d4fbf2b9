import { expect, it, vi } from "vitest";
import { seconds } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { sendSearch } from "../../../../src/view/controllers/search/search.ts";
import { createRunInputs } from "../../../../src/view/store/runInputs.ts";
import { createHeadlessPage } from "../../../support/headlessPage.ts";
import { shardedTestConfig } from "../../../support/shardedClusters.ts";

it.each([
  ["without shards", defaultRun(7)],
  ["with shards", shardedTestConfig(7)],
])("sends the search, and leaves a run %s paused", async (_, config) => {
  const page = await createHeadlessPage();
  const { session, store } = page;
  await session.open(createRunInputs(config), seconds(1));
  await vi.waitFor(() => expect(store.getState()).toMatchObject({ config: { seed: 7 }, isPlaying: false }));
  const play = vi.spyOn(session, "play");
  const vector = new Float32Array(datasetByName(config.workload.dataset).dimension).fill(1);
  page.store.getState().chooseQuery({ ...store.getState().query, vector });
  await sendSearch(page);
  expect((await session.inputs()).inputs.commands).toMatchObject([{ command: { kind: "search" } }]);
  expect(play).not.toHaveBeenCalled();
});
