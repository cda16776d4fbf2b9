import { expect, it } from "vitest";
import { suggestPrice } from "../../../../src/view/store/following/priceChange.ts";

it.each([0, 49, 290, 12_990, 19_900])("suggests new whole prices for a product that costs %i cents", (first) => {
  const prices = [first];
  while (prices.length < 20) prices.push(suggestPrice(prices));
  expect(new Set(prices).size).toBe(20);
  expect(prices.slice(1).filter((price) => price <= 0 || price % 100 !== 0)).toEqual([]);
});
