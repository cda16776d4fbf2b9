import { expect, it } from "vitest";
import { draftOfSetup, type FieldTexts } from "../../src/view/ui/clusterForm/clusterDraft.ts";
import { resolveDraft } from "../../src/view/ui/clusterForm/resolveDraft.ts";

function resolve(typed: FieldTexts) {
  const initial = { cluster: { preset: "opensearch" } } as const;
  return resolveDraft({ initial, purpose: "drill" }, { ...draftOfSetup(initial), typed });
}

it.each(["1", "3"])("places the controller of a cluster with %s shards in one of its zones", (shards) => {
  expect(resolve({ shards, zones: "2" }).texts.controllerZone).toBe("none");
  expect(resolve({ shards, zones: "2", controllerZone: "b" }).setup?.cluster).toMatchObject({
    preset: "opensearch",
    controller: { region: "b" },
  });
  expect(resolve({ shards, zones: "2", controllerZone: "c" }).problems).toEqual({
    controllerZone: "Enter “a”, “b” or “none”.",
  });
  expect(resolve({ shards, controllerZone: "b" }).texts).not.toHaveProperty("controllerZone");
});
