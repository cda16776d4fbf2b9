// Tests how products are matched to icons.
import { expect, test } from "vitest";
import { catalogue } from "../../../../../src/data/datasets/catalogue.ts";
import { catalogueTexts } from "../../../../../src/data/datasets/products.ts";
import { findProductImage } from "../../../../../src/view/ui/drawing/productImages/findProductImage.ts";
import drawings from "../../../../../src/view/ui/drawing/productImages/goods.svg?raw";

const symbols = [...drawings.matchAll(/<symbol id="goods-(\w+)"/g)].map(([, name]) => name);

function written(category: string, name: string, description = ""): string | undefined {
  return findProductImage({ kind: "product", category, name, description, priceCents: 990 });
}

test("every product of the catalogue has a drawing, and every drawing a product", () => {
  expect([...new Set(catalogueTexts().map(findProductImage))].sort()).toEqual(symbols.toSorted());
});

test("a misleading word in a product's name does not change its icon", () => {
  const shapes = new Map(catalogueTexts().map((product) => [product.name, findProductImage(product)]));
  expect(shapes.get("Dew Hollow waterproof boot")).toBe("hikingBoot");
  expect(shapes.get("Repairing bicycles")).toBe("book");
  expect(shapes.get("Gas canister 230 g")).toBe("gasCanister");
  expect(shapes.get("Folding water canister 10 l")).toBe("waterCanister");
  expect(shapes.get("Ultralight 45 rucksack")).toBe("backpack");
});

test("a user-created product gets an icon by its noun, or else by its category", () => {
  expect(written("Bikes", "Purple Helmet for cats")).toBe("helmet");
  expect(written("Garden", "Golden can 2 l")).toBe("wateringCan");
  for (const { category } of catalogue) expect(symbols).toContain(written(category, "Zeppelin"));
});

test("a product outside the catalogue's categories gets an icon only by keyword", () => {
  expect(written("Scenario", "Summer shoe", "light sandal for the beach")).toBe("sandals");
  expect(written("Scenario", "Winter shoe", "warm lined boot for snow")).toBe("winterBoot");
  expect(written("Scenario", "Red trail shoe, 59 €")).toBe("trailShoe");
  expect(written("constructor", "Zeppelin")).toBeUndefined();
});
