// Beside the number of all lost changes of a run, its small stage has no second one.
import { expect, it } from "vitest";
import { SmallStage } from "../../../../src/view/ui/compare/smallStage.ts";
import { partitionOfFive } from "../../../support/frames.ts";

it("leaves the number of lost changes to the comparison", () => {
  expect(partitionOfFive.replicas.some(({ doomedCount }) => doomedCount > 0)).toBe(true);
  const place = document.createElement("div");
  const stage = new SmallStage(place, "Asynchronous");
  stage.show(partitionOfFive);
  expect(place.textContent).toContain("leader");
  expect(place.textContent).not.toMatch(/\d lost/);
  stage.destroy();
});
