// Checks each sentence about the load against random measurements.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import type { LoadHistory } from "../../../../src/model/protocol/overload/overload.ts";
import { narrateOverload } from "../../../../src/view/narration/overload/overloadStories.ts";
import { caseCount } from "../../../support/cases.ts";

const r2 = replicaId(2);

/** The load is the same in each of the last three seconds. */
const loads = fc.record({
  requests: fc.constantFrom(0, 20, 20, 30, 40),
  retries: fc.constantFrom(0, 10, 20),
  answeredShare: fc.constantFrom(0.2, 0.5, 0.9, 1),
  dropped: fc.constantFrom(0, 0, 3),
  abandoned: fc.constantFrom(0, 4),
  capacity: fc.constantFrom(undefined, 30, 30, 30),
  r2State: fc.constantFrom("up", "up", "back", "back", "down", "paused"),
});

it("says of a steady load exactly what its measurements show", async () => {
  const property = fc.property(loads, ({ requests, retries, answeredShare, dropped, abandoned, capacity, r2State }) => {
    const attempts = requests + retries;
    const sample = { requests, attempts, dropped, skipped: 0, answered: requests * answeredShare, capacity };
    const history: LoadHistory = {
      samples: [1, 2, 3].map((second) => {
        const stopped = second === 1 && r2State === "back" ? [r2] : [];
        return { ...sample, at: seconds(second), stopped, paused: [], remedies: [] };
      }),
      queues: [{ replicaId: r2, waiting: abandoned, abandoned }],
    };
    const isStopped = r2State === "down" || r2State === "paused";
    const story = narrateOverload(history, isStopped ? [r2] : [], r2State === "paused" ? [r2] : []);
    const text = [story.headline, story.reason, story.note].join(" ");

    const limit = capacity ?? Number.POSITIVE_INFINITY;
    const isIdle = !isStopped && requests === 0;
    const isFailing = !isIdle && (abandoned > 0 || (requests > 0 && answeredShare < 0.9));
    const explainsLoad = !isIdle && (capacity !== undefined || (!isStopped && abandoned > 0));
    const hasBacklog = explainsLoad && abandoned > 0;
    const isRetryStorm = hasBacklog && requests <= limit && attempts > limit;
    const claims: readonly (readonly [RegExp, boolean])[] = [
      [/no load to show/, isIdle],
      [/r2 is down\b(?! or)/, r2State === "down"],
      [/r2 is paused/, r2State === "paused"],
      [/r2 is back/, explainsLoad && r2State === "back"],
      [/[Ss]earches (fail|are failing)/, isFailing],
      [/most searches fail/, explainsLoad && !isStopped && answeredShare < 0.5],
      [/takes no time/, !isIdle && !explainsLoad],
      [/drop searches/, explainsLoad && !hasBacklog && dropped > 0],
      [/More searches arrive/, explainsLoad && !hasBacklog && dropped === 0 && attempts > limit],
      [/The load is above capacity/, hasBacklog && requests > limit],
      [/Retries keep the load above capacity/, isRetryStorm],
      [/clearing the backlog/, hasBacklog && attempts <= limit],
      [/metastable/, isRetryStorm && !isStopped],
    ];
    expect(
      claims.filter(([pattern, isTrue]) => pattern.test(text) !== isTrue),
      text,
    ).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: caseCount(5_000, 500) });
});
