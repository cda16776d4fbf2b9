import { expect, it } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { formatReplicaNames } from "../../../../../src/view/ui/shell/timeline/replicaLines.ts";

it("names the highlighted replica first, and counts those that do not fit", () => {
  expect(formatReplicaNames([0, 1, 2, 3, 4], replicaId(4))).toBe("r4 r1 r2 +2");
});
