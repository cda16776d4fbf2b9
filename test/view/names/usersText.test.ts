// Names, ids and categories that users have chosen appear as they were written.
import { expect, it, onTestFinished } from "vitest";
import { quoteIfAmbiguous, renameReplicas } from "../../../src/model/protocol/shards/shards.ts";
import { OWN_NAMES, setShownNames, withShownNames } from "../../../src/view/names/shownNames.ts";
import { categoryLabelAt } from "../../../src/view/ui/views/map/areaLabels.ts";

it.each(["“Tent r2”", '"r2"', "“Tent “Alp” r2”", "“12” pole r2”", quoteIfAmbiguous("r2"), quoteIfAmbiguous("tent/r2")])(
  "renames the replicas around %s, but not that text",
  (text) => {
    setShownNames({ names: ["m4", "m5"], moves: [] });
    onTestFinished(() => setShownNames(OWN_NAMES));
    expect(withShownNames(`r1 lost ${text} with the removal of r2.`)).toBe(`m4 lost ${text} with the removal of m5.`);
  },
);

it.each(["p12", "tent-r2", "east"])("does not quote %s", (text) => expect(quoteIfAmbiguous(text)).toBe(text));

it.each([
  ["r1,r2 (r3)", "m1,m2 (m3)"],
  ["tent-r2 r2-tent -r2 r1-r2 for2 _r2 r2d2", "tent-r2 r2-tent -r2 r1-r2 for2 _r2 r2d2"],
  ["tent-pole/r2 - r3", "tent-pole/m2 - m3"],
])("renames only whole names in %s", (text, renamed) => {
  expect(renameReplicas(text, (id) => `m${id}`)).toBe(renamed);
  expect(quoteIfAmbiguous(text) !== text).toBe(renamed !== text);
});

it.each([
  ["USB cables", "USB cables"],
  ["Garden tools", "garden tools"],
])("labels the category %s as %s on the map", (category, label) => {
  expect(
    categoryLabelAt({ payloads: [{ kind: "product", name: "", description: "", category, priceCents: 0 }] }, 0),
  ).toBe(label);
});
