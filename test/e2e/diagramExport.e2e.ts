// Follows a write of a product whose name looks like markup, and exports its message diagram in every format.

import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { decode } from "fast-png";
import { strFromU8, unzipSync } from "fflate";
import mermaid from "mermaid";
import { SHIVIZ_PATTERN } from "../../src/view/layout/events/shivizLog.ts";
import { chooseView, fillProduct, headline, openPanel, openPaused, SAMPLE_PRODUCT } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const NAME = '<b>Hat</b>; ../"#1" & %%';
const FILE_NAME = "replicascope-b-hat-b-1";
const STEP_COUNT = 6;

function exportButton(page: Page): Locator {
  return page.getByRole("region", { name: "Message diagram" }).getByRole("button", { name: "Export" });
}

async function followWrite(page: Page): Promise<void> {
  await page.emulateMedia({ colorScheme: "dark" });
  await openPaused(page);
  const panel = await openPanel(page, "Write");
  await fillProduct(panel, { ...SAMPLE_PRODUCT, name: NAME });
  await panel.getByRole("textbox", { name: "Name" }).press("Enter");
  await expect(headline(page)).toContainText("c1 sends");
  for (let step = 1; step < STEP_COUNT; step += 1) {
    const before = (await headline(page).textContent()) ?? "";
    await page.getByRole("button", { name: "Next step" }).first().click();
    await expect(headline(page)).not.toHaveText(before);
  }
  await chooseView(page, "Message diagram");
  await expect(page.getByRole("region", { name: "Message diagram" })).toContainText("write €29.90");
}

async function choose(page: Page, format: string): Promise<void> {
  await exportButton(page).click();
  await page.getByRole("menuitem", { name: format }).click();
}

async function save(page: Page, format: string, fileName: string): Promise<Buffer> {
  const downloading = page.waitForEvent("download");
  await choose(page, format);
  const download = await downloading;
  expect(download.suggestedFilename()).toBe(fileName);
  return readFileSync(await download.path());
}

/** Parses an SVG file with the browser. The font is left out, because the page's security policy would report it. */
function readSvg(page: Page, markup: string) {
  expect(markup).toContain("@font-face");
  return page.evaluate(
    (text) => {
      const svg = new DOMParser().parseFromString(text, "image/svg+xml").documentElement;
      return {
        size: ["width", "height"].map((name) => Number(svg.getAttribute(name))),
        background: svg.querySelector("rect")?.getAttribute("fill"),
        text: [...svg.querySelectorAll("text")].map(({ textContent }) => textContent).join(" "),
        foreignElements: svg.querySelectorAll("parsererror, b, foreignObject").length,
      };
    },
    markup.replace(/<style>.*<\/style>/, ""),
  );
}

test("the figure is saved as SVG, PNG and Mermaid text, and the run as a ShiViz log", async ({ page }) => {
  await followWrite(page);
  const figure = await readSvg(page, (await save(page, "Figure (SVG)", `${FILE_NAME}.svg`)).toString());
  expect(figure).toMatchObject({ background: expect.stringMatching(/^#f+$/), foreignElements: 0 });
  for (const text of [NAME, "r3", "write €29.90", "Replicascope, seed", "W = 2"]) expect(figure.text).toContain(text);

  const png = decode(await save(page, "Figure (PNG)", `${FILE_NAME}.png`));
  expect([png.width / 2, png.height / 2]).toEqual(figure.size);
  expect(png.data.some((value) => value < 64)).toBe(true);

  const { svg } = await mermaid.render("diagram", (await save(page, "Mermaid text", `${FILE_NAME}.mmd`)).toString());
  for (const text of ["&lt;b&gt;Hat&lt;/b&gt;; ../", "write €29.90"]) expect(svg).toContain(text);

  expect((await save(page, "ShiViz log", "replicascope-shiviz.log")).toString()).toMatch(new RegExp(SHIVIZ_PATTERN));
  await expect(page.getByRole("group", { name: "Message", exact: true })).toContainText(SHIVIZ_PATTERN);
});

test("the slides have one landscape page for each step, in print and in a zip", async ({ page }) => {
  await followWrite(page);
  const files = unzipSync(await save(page, "Slides (zip", `${FILE_NAME}-slides.zip`));
  // The first slide shows the initial state, and another shows the reply that Next step passes, as nobody waits for it.
  const names = Array.from({ length: STEP_COUNT + 2 }, (_, index) => `slide-00${index + 1}.svg`);
  expect(Object.keys(files)).toEqual(names);
  for (const [index, file] of Object.values(files).entries()) {
    const slide = await readSvg(page, strFromU8(file));
    expect(slide).toMatchObject({ size: [960, 540], foreignElements: 0 });
    expect(slide.text).toContain(NAME);
    expect(slide.text.includes("write €29.90")).toBe(index > 0);
  }

  await page.evaluate(() => {
    window.print = () => document.body.setAttribute("data-print-dialog", "");
  });
  await choose(page, "Slides One page");
  await expect(page.locator("body")).toHaveAttribute("data-print-dialog");
  await expect(page.locator(".diagram-slides")).toBeHidden();
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
  expect(pdf.match(/\/MediaBox \[.*?\]/g)).toEqual(names.map(() => "/MediaBox [0 0 960 540]"));
  await expect(page.locator(".diagram-slides, [data-prints-slides]")).toHaveCount(0);
});

test("the export menu works with the keyboard, and Escape closes only the menu", async ({ still: page }) => {
  await chooseView(page, "Message diagram");
  await expect(page.getByRole("region", { name: "Message diagram" })).toContainText("r3");
  await exportButton(page).press("Enter");
  await expect(page.getByRole("menuitem", { name: "Figure (SVG)" })).toBeFocused();
  await expectAccessible(page, "the export menu");
  await page.keyboard.press("End");
  await expect(page.getByRole("menuitem", { name: "ShiViz log" })).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("menu")).toHaveCount(0);
  await expect(exportButton(page)).toBeFocused();
});
