import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inlineRun.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { buildStageInput } from "../../../../src/view/layout/stage/stageInput.ts";
import { createIsolateRegionButton } from "../../../../src/view/narration/storyButtons.ts";
import { listIsolateCommands } from "../../../../src/view/store/faults/regionCommands.ts";
import { withCurrentMembers } from "../../../../src/view/store/membership/membershipView.ts";
import { buildRegionPresets } from "../../../../src/view/ui/shell/partition/partitionSides.ts";
import { NarratedRun } from "../../../support/narratedRun.ts";
import { captureRunFrame } from "../../../support/narrationChecker.ts";

it("keeps a client in its region after its replica has left, on the stage and in every partition by region", () => {
  const [r1, r2, r3, r4, r5] = [replicaId(1), replicaId(2), replicaId(3), replicaId(4), replicaId(5)];
  const [c2, c3] = [clientId(2), clientId(3)];
  const ireland = { name: "Ireland", replicas: [r3, r4] };
  const regions = [{ name: "Virginia", replicas: [r1, r2] }, ireland, { name: "Sydney", replicas: [r5] }];
  const config = defaultRun(47);
  const cluster = { ...config.cluster, replicaCount: 5, writeQuorum: 3, readQuorum: 3, regions };
  const narrated = new NarratedRun({ ...config, cluster });
  narrated.storyAfter(seconds(2));
  narrated.give({ kind: "changeMembers", voters: [r1, r3, r4, r5] });
  narrated.storyAfter(seconds(3));
  narrated.give({ kind: "crash", replicaId: r2 });
  narrated.storyAfter(seconds(3));

  const state = narrated.store.getState();
  expect(state.clients[1]).toMatchObject({ homeReplica: r3, region: "Virginia" });
  if (!(narrated.run instanceof InlineRun)) throw new Error("The run has shards.");
  const stage = buildStageInput(withCurrentMembers(captureRunFrame(narrated.run)));
  expect(stage.clients[1]).toMatchObject({ homeReplica: r1, fallback: r3 });

  const commands = [{ kind: "partition", groups: [[r3, r4, c3]] }];
  expect(listIsolateCommands(state, ireland)).toEqual(commands);
  expect(createIsolateRegionButton(ireland, state.clients).action).toMatchObject({ commands });
  const { sides } = assertDefined(buildRegionPresets(state, regions)[0], "a preset");
  expect(sides.get(c2)).toBe(sides.get(r1));
});
