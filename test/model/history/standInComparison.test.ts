// Tests the comparison of a cluster that has stand-ins with clusters that cannot have them.
import { beforeAll, expect, it } from "vitest";
import { seconds, ZERO } from "../../../src/base/units.ts";
import { loadWordTable } from "../../../src/data/wordVectors/wordTable.ts";
import { candidateRuns } from "../../../src/model/history/comparisonCandidates.ts";
import { comparedSettingsOf } from "../../../src/model/protocol/comparison.ts";
import { compileInputs } from "../../support/compileInputs.ts";
import { c1, r1, r4, r5 } from "../../support/frames.ts";
import { SLOPPY_SCENARIOS } from "../../support/sloppyQuorumScenarios.ts";

beforeAll(loadWordTable);

it("keeps a partition that names stand-ins in a column with a leader", () => {
  const inputs = compileInputs(SLOPPY_SCENARIOS.sloppy);
  const own = comparedSettingsOf(inputs.config.cluster);
  const columns = [own, { ...own, mode: "quorum" as const }];
  const commands = inputs.commands.map((timedCommand) => ({ timedCommand, originalTarget: undefined }));
  const request = { kind: "settings", inputs, columns, since: "beginning", from: ZERO, to: seconds(5) } as const;
  const groups = candidateRuns(request, commands, 0, inputs.config.cluster).map((run) =>
    run.inputs.commands.flatMap(({ command }) => (command.kind === "partition" ? command.groups.slice(0, 1) : [])),
  );
  expect(groups).toEqual([[[r1, r4, r5, c1]], [[r1, c1]]]);
});
