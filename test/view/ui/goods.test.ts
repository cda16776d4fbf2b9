import { expect, test } from "vitest";
import { catalogue } from "../../../src/data/catalogue.ts";
import { catalogueTexts } from "../../../src/data/products.ts";
import drawings from "../../../src/view/ui/goods/goods.svg?raw";
import { pictureOf } from "../../../src/view/ui/goods/pictureOf.ts";

const symbols = [...drawings.matchAll(/<symbol id="goods-(\w+)"/g)].map(([, name]) => name);

function written(category: string, name: string, description = ""): string | undefined {
  return pictureOf({ kind: "product", category, name, description, priceCents: 990 });
}

test("every product of the catalogue has a drawing, and every drawing a product", () => {
  expect([...new Set(catalogueTexts().map(pictureOf))].sort()).toEqual(symbols.toSorted());
});

test("names that contain the word for another thing keep their own picture", () => {
  const shapes = new Map(catalogueTexts().map((product) => [product.name, pictureOf(product)]));
  expect(shapes.get("Dew Hollow waterproof boot")).toBe("hikingBoot");
  expect(shapes.get("Repairing bicycles")).toBe("book");
  expect(shapes.get("Gas canister 230 g")).toBe("gasCanister");
  expect(shapes.get("Folding water canister 10 l")).toBe("waterCanister");
  expect(shapes.get("Ultralight 45 rucksack")).toBe("backpack");
});

test("a product that a person wrote looks like one with the same noun, or like its department", () => {
  expect(written("Bikes", "Purple Helmet for cats")).toBe("helmet");
  expect(written("Garden", "Golden can 2 l")).toBe("wateringCan");
  for (const { category } of catalogue) expect(symbols).toContain(written(category, "Zeppelin"));
});

test("the goods of lessons have pictures without a department, and other things there have none", () => {
  expect(written("Scenario", "Summer shoe", "light sandal for the beach")).toBe("sandals");
  expect(written("Scenario", "Winter shoe", "warm lined boot for snow")).toBe("winterBoot");
  expect(written("Scenario", "Red trail shoe, 59 €")).toBe("trailShoe");
  expect(written("constructor", "Zeppelin")).toBeUndefined();
});
