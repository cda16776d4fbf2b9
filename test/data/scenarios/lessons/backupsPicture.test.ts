// A scene can show the backup diagram only for a cluster that can take backups.
import { expect, it } from "vitest";
import file from "../../../../src/data/lessons/bad-delete.json" with { type: "json" };
import sharded from "../../../../src/data/lessons/hash-ring.json" with { type: "json" };
import { checkScenario } from "../../../../src/data/scenarios/scenario.ts";

function checkBackupsScene(scenario: object) {
  const lesson = { ...file.lesson, firstStep: undefined, tryFrom: undefined };
  const scenes = [{ at: "1s", say: "There are no backups yet.", picture: "backups" }];
  return checkScenario({ ...scenario, lesson, actions: [], scenes });
}

it.each([
  ["leaderless", { ...file, cluster: { mode: "leaderless" } }],
  ["sharded", sharded],
])("refuses the backup diagram in a %s cluster", (kind, scenario) => {
  expect(checkBackupsScene(scenario)).toMatchObject({
    ok: false,
    problem: expect.stringMatching(new RegExp(`scenes\\[0\\]\\.picture: A ${kind} cluster .*Choose another picture`)),
  });
});

it.each(["async", "quorum", "sync"])("accepts the backup diagram in %s mode", (mode) => {
  expect(checkBackupsScene({ ...file, cluster: { mode } })).toMatchObject({ ok: true });
});
