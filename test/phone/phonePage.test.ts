import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { removeUnusedTokens } from "../../src/build/phonePage.ts";

it("keeps only the design tokens that the phone page reads, directly or through other tokens", () => {
  const styles = ":root{--a:1;--a-2:2;--b:var(--a);--c:var(--a-2)}@media print{p{--c:3}}p{order:var(--b)}";
  expect(removeUnusedTokens(`<style>${styles}</style><script>{f();{}}</script>`)).toBe(
    "<style>:root{--a:1;--b:var(--a);}p{order:var(--b)}</style><script>{f();{}}</script>",
  );
});

it("keeps the tokens that the lazily loaded product images read", () => {
  const images = readFileSync(new URL("../../src/view/ui/drawing/productImages/goods.svg", import.meta.url), "utf8");
  const tokens = [...new Set(images.match(/(?<=var\()--[\w-]+/g))];
  const page = `<style>p{${tokens.map((token) => `${token}:red`).join(";")}}</style>`;
  expect(removeUnusedTokens(page)).toBe(page);
});
