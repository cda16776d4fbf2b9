// Tests the summary sentence in the shard scaling dialog.
import { act, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { MeasureCapacities } from "../../../../../../src/model/protocol/shards/shardingCapacity.ts";
import { renderDialogs } from "../../../../../support/renderDialogs.tsx";

/** Fake measurements whose throughput encodes the cluster's size. */
const measureCapacities: MeasureCapacities = async (_, sizes, tell) => {
  for (const size of sizes)
    tell({ ...size, writesPerSecond: 100 * size.machines + size.shards, searchTime: size.shards });
};

it("describes the selected cluster size", async () => {
  const { store, user } = await renderDialogs({ measureCapacities });
  act(() => store.getState().openDialog({ kind: "worth" }));
  const said = await screen.findByText("6 shards on 6 machines: 606 writes per second, and a search takes 6 ms.");
  await user.click(screen.getByRole("button", { name: "12 shards" }));
  expect(said).toHaveTextContent("12 shards on 6 machines: 612 writes per second");
  // A single shard gains nothing from more machines than it has replicas.
  await user.click(screen.getByRole("button", { name: "1 shard" }));
  expect(said).toHaveTextContent("1 shard on 6 machines: 301 writes per second");
  await waitFor(() => expect(screen.queryByRole("progressbar")).toBeNull());
});
