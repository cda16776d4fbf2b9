// Checks that a search comparison distinguishes items that an index missed from items that a replica lacks.
import { expect, it } from "vitest";
import { replicaId } from "../../src/base/ids.ts";
import { seconds } from "../../src/base/units.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { HostedSession } from "../../src/host/session.ts";
import type { SearchIndexConfig } from "../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../src/model/protocol/config/defaults.ts";
import { isMissedByIndex } from "../../src/view/store/search/searchTable.ts";
import { InlineHost } from "../support/inlineHost.ts";

const index: SearchIndexConfig = { kind: "hnsw", m: 4, efConstruction: 16, ef: 5, replicas: [replicaId(2)] };
const base = defaultRun(47);

interface LeftOut {
  readonly absent: string[][];
  /** The absent items that the replica holds. `skipped` is the subset that no other result displaced. */
  readonly held: string[][];
  readonly skipped: string[][];
}

/** Collects the expected items that each replica omits, over many queries. */
async function leftOut(session: HostedSession): Promise<LeftOut> {
  const [absent, held, skipped]: [string[][], string[][], string[][]] = [
    [[], [], []],
    [[], [], []],
    [[], [], []],
  ];
  for (const { drafts } of datasetByName("products").items.slice(0, 60)) {
    const { trueNearest, answers } = await session.query("search", drafts[0]?.embedding ?? new Float32Array(), 5);
    for (const [slot, answer] of answers.entries()) {
      const { neighbours, unanswered = [] } = answer;
      const answered = new Set(neighbours.map(({ id }) => id));
      absent[slot]?.push(...trueNearest.filter(({ id }) => !answered.has(id)).map(({ id }) => id));
      held[slot]?.push(...unanswered);
      skipped[slot]?.push(
        ...trueNearest.flatMap(({ id, score }) => (isMissedByIndex(answer, id, 5, score) ? [id] : [])),
      );
    }
  }
  return { absent, held, skipped };
}

it("reports items as skipped only if the index missed them", async () => {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  const config = {
    ...base,
    cluster: { ...base.cluster, searchIndex: index },
    workload: { ...base.workload, writesPerSecond: 20 },
  };
  const paused = { at: seconds(2), command: { kind: "pause", replicaId: replicaId(3) } } as const;
  await session.open({ config, commands: [paused] }, seconds(8));
  await session.pause();
  const { absent, held, skipped } = await leftOut(session);
  // r3 was paused for six seconds and uses exact search, so each omitted item is either missing or displaced.
  expect(absent[2]?.length).toBeGreaterThan(held[2]?.length ?? 0);
  expect([skipped[0], skipped[2]]).toEqual([[], []]);
  expect(skipped[1]?.length).toBeGreaterThan(0);
  expect(absent[1]).toEqual(expect.arrayContaining(held[1] ?? []));
  session.close();
});
