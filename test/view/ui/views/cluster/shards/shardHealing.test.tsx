// Tests how the shard grid shows replica rebuilds and zones.
import { screen, waitFor, within } from "@testing-library/react";
import { beforeEach, describe, expect, it } from "vitest";
import { replicaId } from "../../../../../../src/base/ids.ts";
import { seconds } from "../../../../../../src/base/units.ts";
import type { ShardsConfig } from "../../../../../../src/model/protocol/shards/shards.ts";
import ShardGrid from "../../../../../../src/view/ui/views/cluster/shards/ShardGrid.tsx";
import { mockDesktopViewport } from "../../../../../support/mockViewport.ts";
import { renderPart } from "../../../../../support/renderPart.tsx";
import { buildZones } from "../../../../../support/selfHealingFuzzer.ts";
import {
  captureShardedFrame,
  createMonitoredShardedRun,
  shardedTestConfig,
} from "../../../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../../../support/tinyDataset.ts";

beforeEach(mockDesktopViewport);

/** Renders a sharded cluster whose first machine crashed one second ago. */
async function shown(shards: Partial<ShardsConfig>) {
  const run = createMonitoredShardedRun(shardedTestConfig(1, shards), tinyDataset);
  run.runUntil(seconds(0.2));
  run.command({ kind: "crash", replicaId: replicaId(1) });
  run.runUntil(seconds(1.2));
  const app = await renderPart(
    <main>
      <ShardGrid />
    </main>,
    { frame: captureShardedFrame(run), shows: "plain" },
  );
  return { ...app, table: within(await screen.findByRole("table", { name: /^Rows are shards/ })) };
}

describe("a self-healing sharded cluster", () => {
  it("shows a countdown for a crashed machine, and a placeholder for each new replica", async () => {
    const { table } = await shown({ healAfter: seconds(10) });
    expect(table.getByRole("columnheader", { name: /^m1 down, declared dead in\s?9 s$/ })).toBeVisible();
    expect(table.getAllByText("2 of 3")).toHaveLength(3);
    expect(table.getAllByText("the target for a new replica")).toHaveLength(3);
  });

  it("marks rebuilt replicas", async () => {
    const { table } = await shown({ healAfter: seconds(0.4) });
    expect(table.getAllByText("new")).toHaveLength(3);
    expect(table.queryByText("2 of 3")).toBeNull();
  });

  it("kills the chosen machine, not the replica with the same number", async () => {
    const { table, user, session } = await shown({ zones: buildZones([1, 2], [3, 4], [5, 6]) });
    await user.click(table.getByRole("button", { name: /^m2/ }));
    await user.click(await screen.findByRole("menuitem", { name: "Kill" }));
    await waitFor(() => expect(session.commands).toEqual([{ kind: "crash", replicaId: 2, silent: false }]));
  });

  it.each([
    [10, true],
    [0.4, false],
  ])(
    "warns about a rolling restart only while a crashed machine hosts replicas (healing after %s s)",
    async (wait, warns) => {
      const { table, user } = await shown({ healAfter: seconds(wait) });
      await user.click(table.getByRole("button", { name: /^m2/ }));
      const entry = await screen.findByRole("menuitem", { name: /^Rolling restart/ });
      expect(entry.textContent?.includes("A machine is unavailable. The restart may have to wait for it.")).toBe(warns);
    },
  );

  it("previews a zone outage, and kills the zone's machines from its menu", async () => {
    const { table, user, session } = await shown({ healAfter: seconds(10), zones: buildZones([1, 2], [3, 4], [5, 6]) });
    await user.click(screen.getByRole("button", { name: "What if a zone fails?" }));
    await user.click(table.getByRole("button", { name: "Zone b" }));
    expect(table.getAllByText("writes stop")).toHaveLength(3);
    await user.click(table.getByRole("button", { name: "Zone b" }));
    await user.click(await screen.findByRole("menuitem", { name: "Power off its machines" }));
    await waitFor(() => expect(session.commands).toEqual([3, 4].map((id) => ({ kind: "crash", replicaId: id }))));
  });
});
