// An elected leader that waits for its predecessor must not be said to take writes.
import { expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import { DEFAULT_CLUSTER, defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { DEFAULT_SHARDS } from "../../../../src/model/protocol/shards/shards.ts";
import { formatStory } from "../../../support/controllerClaims.ts";
import { NarratedRun } from "../../../support/narratedRun.ts";

it.each([undefined, { ...DEFAULT_SHARDS, count: 1, machines: 3 }])(
  "tells of the wait for a silent leader, with the shards %j",
  (shards) => {
    const run = new NarratedRun(
      { ...defaultRun(1), cluster: { ...DEFAULT_CLUSTER, initialLeader: replicaId(1), fetchGrace: seconds(5) } },
      shards,
    );
    run.storyAfter(seconds(2));
    run.give({ kind: "crash", replicaId: replicaId(1) });
    expect(formatStory(run.storyAfter(seconds(2)))).toMatch(/accept writes.*waits for its silent predecessor/);
    expect(run.eventsSince(millis(2_100)).filter(({ fact }) => fact.kind === "writeAcknowledged")).toEqual([]);
    expect(formatStory(run.storyAfter(seconds(6)))).not.toContain("predecessor");
  },
);
