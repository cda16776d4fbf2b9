// Tests the text on the Shop tab's placeholder tiles.
import { describe, expect, it } from "vitest";
import { formatProductSubtitle, tileText } from "../../../../../src/view/ui/shell/panels/search/result/ProductTile.tsx";

const product = { kind: "product" as const, description: "", category: "", priceCents: 100 };
const row = { kind: "row" as const, text: "" };

describe("a tile", () => {
  it("has the first letters of the first two words", () => {
    expect(tileText({ ...product, name: "Larch trail shoe" })).toBe("LT");
    expect(tileText({ ...product, name: "Kettle 3000" })).toBe("K3");
    expect(tileText({ ...row, name: "größe 17" })).toBe("G1");
  });

  it("uses the last digits of a numeric row name", () => {
    expect(tileText({ ...row, name: "7" })).toBe("7");
    expect(tileText({ ...row, name: "48213" })).toBe("213");
    expect(tileText({ ...row, name: "row-31" })).toBe("31");
  });
});

it("omits a subtitle that would repeat the row's name", () => {
  expect(formatProductSubtitle({ ...row, name: "Green tea", text: "Green tea" })).toBe("");
  expect(formatProductSubtitle({ ...row, name: "Green tea", text: "Green tea from Japan" })).toBe(
    "Green tea from Japan",
  );
});
