// Tests that the stage keeps a figure for as long as its key is in the layout.
import { act } from "@testing-library/react";
import { expect, it } from "vitest";
import { aFrame, aReplica, electionOfFive, healthyTrio, leading, r1, r2 } from "../../../../support/frames.ts";
import { renderStage } from "../../../../support/renderStage.tsx";
import { figure } from "../../../../support/replicaBoxes.ts";

it.each([/^replica r2/, /^client c1/, /^link r1 to r2/])(
  "keeps the element and the focus of %s in a new layout",
  async (name) => {
    const { emit } = await renderStage({ frame: healthyTrio });
    const element = figure(name);
    const box = figure(/^replica r2/).getAttribute("style");
    act(() => element.focus());
    await emit({ ...electionOfFive, clients: healthyTrio.clients });
    expect(figure(/^replica r2/).getAttribute("style")).not.toBe(box);
    expect(figure(name)).toBe(element);
    expect(element).toHaveFocus();
  },
);

it("removes a link's label with the link", async () => {
  const listEnds = (selector: string) =>
    [...document.querySelectorAll(selector)].map(
      (element) => `${element.getAttribute("data-from")}-${element.getAttribute("data-to")}`,
    );
  const { emit } = await renderStage({ frame: { ...healthyTrio, clients: [] } });
  expect(listEnds(".stage-link-label")).toEqual(["1-2", "1-3", "2-3"]);
  await emit(aFrame({ runId: 2, clients: [], replicas: [aReplica(r1, { status: leading([r2]) }), aReplica(r2)] }));
  expect([listEnds(".stage-link"), listEnds(".stage-link-label")]).toEqual([["1-2"], ["1-2"]]);
});
