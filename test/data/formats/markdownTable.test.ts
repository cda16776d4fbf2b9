// Whatever a cell contains, it stays one cell.
import { expect, it } from "vitest";
import { escapeMarkdown, formatMarkdownTable } from "../../../src/data/formats/markdown.ts";

it("aligns all columns but the first", () => {
  expect(formatMarkdownTable(["a", "b"], [["1", "**2**"]], "right")).toBe("| a | b |\n| --- | ---: |\n| 1 | **2** |");
});

it.each([
  ["`a|b`\r\nc", "| `a\\|b` c |"],
  [escapeMarkdown("a|b\n<img src=x>"), String.raw`| a\|b \<img src=x\> |`],
  [escapeMarkdown("a\\|b\\"), String.raw`| a\\\|b\\ |`],
])("keeps %j in its cell", (cell, row) => {
  expect(
    formatMarkdownTable(["a"], [[cell]])
      .split("\n")
      .slice(2),
  ).toEqual([row]);
});
