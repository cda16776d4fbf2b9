// Tests how the shard grid shows and operates the controller.
import { screen, waitFor } from "@testing-library/react";
import { beforeEach, expect, it } from "vitest";
import { assertDefined } from "../../../../../../src/base/assert.ts";
import { CONTROLLER, replicaId } from "../../../../../../src/base/ids.ts";
import { seconds } from "../../../../../../src/base/units.ts";
import ShardGrid from "../../../../../../src/view/ui/views/cluster/shards/ShardGrid.tsx";
import { mockDesktopViewport } from "../../../../../support/mockViewport.ts";
import { renderPart } from "../../../../../support/renderPart.tsx";
import { captureShardedFrame, runAfter, startShardsWithController } from "../../../../../support/shardedClusters.ts";

beforeEach(mockDesktopViewport);

async function renderPausedMachine(elapsed: number) {
  const run = startShardsWithController({ failoverAfter: seconds(10), maxLag: seconds(60) }, { machines: 3 });
  runAfter(run, elapsed, { kind: "pause", replicaId: replicaId(3) });
  const app = await renderPart(
    <main>
      <ShardGrid />
    </main>,
    { frame: captureShardedFrame(run), shows: "plain" },
  );
  return { ...app, button: await screen.findByRole("button", { name: "controller running" }) };
}

it("counts a machine's silence once for all shards, and opens the controller's menu by keyboard", async () => {
  const { user, session, button } = await renderPausedMachine(2);
  expect(screen.getByText("m3 silent for 2 of 10 s")).toBeVisible();
  expect(screen.getAllByText(/, in the in-sync set/)).toHaveLength(6);
  button.focus();
  await user.keyboard("{Enter}");
  await user.click(await screen.findByRole("menuitem", { name: "Kill" }));
  await waitFor(() => expect(session.commands).toEqual([{ kind: "crashController" }]));
});

it("shows what the controller has decided, and keeps it on the larger side of a partition", async () => {
  const { user, session } = await renderPausedMachine(11);
  expect(screen.getByText("declared down: m3")).toBeVisible();
  expect(screen.getAllByText(/outside the in-sync set/)).toHaveLength(2);
  await user.click(assertDefined(screen.getAllByTitle("Partition the network here")[0], "a handle"));
  await waitFor(() =>
    expect(session.commands).toMatchObject([
      { groups: [expect.anything(), expect.arrayContaining([2, 3, CONTROLLER])] },
    ]),
  );
});

it("says in words that further machines are silent", async () => {
  const run = startShardsWithController({ failoverAfter: seconds(10), maxLag: seconds(60) }, { machines: 3 });
  for (const id of [3, 2]) runAfter(run, 2, { kind: "pause", replicaId: replicaId(id) });
  await renderPart(
    <main>
      <ShardGrid />
    </main>,
    { frame: captureShardedFrame(run), shows: "plain" },
  );
  expect(await screen.findByText("m3 silent for 4 of 10 s (and 1 more)")).toBeVisible();
});

it("stops saying where a replica came from a few seconds after its move", async () => {
  const run = startShardsWithController({}, { machines: 3 });
  runAfter(run, 2, { kind: "addMachine" });
  const { emit } = await renderPart(
    <main>
      <ShardGrid />
    </main>,
    { frame: captureShardedFrame(run), shows: "plain" },
  );
  expect(await screen.findByText(/^from m\d$/)).toBeVisible();
  runAfter(run, 4);
  await emit(captureShardedFrame(run));
  await waitFor(() => expect(screen.queryByText(/^from m\d$/)).toBeNull());
});
