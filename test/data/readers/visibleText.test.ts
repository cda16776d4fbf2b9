import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { removeMarkup } from "../../../src/data/readers/visibleText.ts";

describe("removing markup", () => {
  it.each([
    ['<p style="background: transparent">Warm <b>wool</b>len&nbsp;gloves</p>', "Warm woollen gloves"],
    ["<ul><li>Red<li>Blue</ul>One<br>Two<table><tr><td>Size<td>42</table>", "Red\nBlue\nOne\nTwo\nSize\n42"],
    ["<style>p { color: red }</style><script>if (a<b) go()</script><!-- <p>old</p> -->New", "New"],
    ['<p hidden>No<br><b>no</b></p><p style="display: none">No</p><svg><text>No</text></svg>Yes', "Yes"],
    ['<meta charset="utf-8">Tea <img src="x" onerror="alert(1)">', "Tea"],
    ['<a title="a < b" href="/x">Link</a>', "Link"],
    ["<p>Stop if a < b, or if a<b.</p>", "Stop if a < b, or if a<b."],
    ["<p>Write &lt;b&gt; for bold</p>", "Write <b> for bold"],
    ["Tom &amp; Jerry use List<String>", "Tom & Jerry use List<String>"],
    ['First line\nSee <a href="/x">this</a>', "First line\nSee this"],
    ["<p>If a<b and c>d, <b>stop</b></p>", "If a<b and c>d, stop"],
    ["Press <Enter><br>or write to <ann@example.org>", "Press <Enter>\nor write to <ann@example.org>"],
    ['<div class="x"><span style="color: red">Warm hat', "Warm hat"],
    ["<P ALIGN=center><o:p>Word</o:p><BR/>Excel", "Word\nExcel"],
    ["<p>Red.</p>\n\\nWool hat.", "Red.\nWool hat."],
    ["<table><col><tbody><tr><td nowrap>A</td><td><span data-x>B</td></table>", "A\nB"],
    ["<p>Never closed", "Never closed"],
  ])("turns %j into %j", (html, text) => {
    expect(removeMarkup(html)).toBe(text);
  });

  it("keeps a text without markup exactly as it is", async () => {
    const part = fc.constantFrom("a < b", "x<y and z>w", "List<String>", "<Enter>", "<ann@example.org>", "AT&T", "<3");
    const text = fc.array(fc.tuple(part, fc.constantFrom(" ", "  ", "\n\n"))).map((parts) => parts.flat().join(""));
    await fc.assert(
      fc.property(text, (plain) => void expect(removeMarkup(plain)).toBe(plain)),
      { seed: 5 },
    );
  });

  it("survives a hundred thousand open tags", () => {
    expect(removeMarkup(`${"<div><b>".repeat(50_000)}Deep</b></div>`)).toBe("Deep");
  });
});
