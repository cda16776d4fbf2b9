// Tests the small cluster diagram in the Compare dialog.
import { expect, it } from "vitest";
import { SmallStage } from "../../../../../src/view/ui/views/compare/smallStage.ts";
import { partitionOfFive } from "../../../../support/frames.ts";

it("hides per-replica counts of lost writes", () => {
  expect(partitionOfFive.replicas.some(({ doomedCount }) => doomedCount > 0)).toBe(true);
  const place = document.createElement("div");
  const stage = new SmallStage(place, "Asynchronous", async () => undefined);
  stage.show(partitionOfFive);
  expect(place.textContent).toContain("leader");
  expect(place.textContent).not.toMatch(/\d lost/);
  stage.destroy();
});
