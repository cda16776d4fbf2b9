// In synchronous mode, no write is acknowledged while a replica is down. The others then hold unacknowledged writes,
// which must not count as missing results.
import { expect, it } from "vitest";
import { replicaId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import { buildSearchTable, isAnswerWrong, summarizeSearchFaults } from "../../src/view/store/search/searchTable.ts";
import { InlineHost } from "../support/inlineHost.ts";

it.each([7, 47])("replicas with unacknowledged writes still have full recall, seed %i", async (seed) => {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  const base = defaultRun(seed);
  const config = {
    ...base,
    cluster: { ...base.cluster, mode: "synchronous", synchronousDegrades: false, initialLeader: replicaId(1) },
    workload: { ...base.workload, writesPerSecond: 40 },
  } as const;
  const crash = { at: seconds(2), command: { kind: "crash", replicaId: replicaId(3) } } as const;
  await session.open({ config, commands: [crash] }, seconds(9));
  await session.pause();
  const { recalls } = await session.pull();
  for (const { at, recall } of recalls) if (at > seconds(4)) expect(recall).toEqual([1, 1, Number.NaN]);
  expect(recalls.at(-1)?.at).toBe(seconds(9));
  let absent = 0;
  for (const { drafts } of datasetByName("products").items.slice(0, 60)) {
    const comparison = await session.query("search", drafts[0]?.embedding ?? new Float32Array(), 5);
    const { columns, rows } = buildSearchTable(comparison);
    for (const column of columns.slice(0, 2)) {
      expect(column.recall, summarizeSearchFaults(column)).toBe(5);
      expect(isAnswerWrong(column)).toBe(false);
      expect(summarizeSearchFaults(column)).toMatch(/^(correct|\d+ unacknowledged(, \d+ moved)?)$/);
    }
    const cells = rows.flatMap((row) => row.cells.slice(0, 2));
    absent += cells.filter(({ rank, mark }) => rank === undefined && mark === "unconfirmed").length;
  }
  expect(absent).toBeGreaterThan(20);
  session.close();
});
