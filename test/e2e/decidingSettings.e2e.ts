// The settings that decide an outcome are on the stage, and Next step keeps following a product in the inspector.
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { chooseView, createPausedLink, headline, openLink, openPanel, openPaused } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

test.use({ viewport: { width: 390, height: 780 } });

test("a disabled rule and a read policy each have a label that opens the setting", async ({ page }) => {
  const cluster = { readPolicy: "session", rules: { logUpToDateCheck: false } };
  await openLink(page, createPausedLink(compileInputs({ cluster }), seconds(2)));
  const rule = page.getByRole("button", { name: "Rule off: vote only for up-to-date logs" });
  const policy = page.getByRole("button", { name: "Read policy: session" });
  for (const label of [rule, policy]) await expect(label).toBeInViewport({ ratio: 1 });
  await expectAccessible(page, "the labels for settings");
  await policy.click();
  await expect(page.getByRole("combobox", { name: "Read policy" })).toBeFocused();
  await page.keyboard.press("Home");
  await expect(policy).toBeHidden();
  await rule.click();
  await expect(page.getByLabel("vote only for up-to-date logs", { exact: true })).toBeFocused();
});

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 780 },
])
  for (const name of ["Shards and machines", "Message diagram"])
    test(`the labels are above “${name}” at ${viewport.width} px`, async ({ page }) => {
      await page.setViewportSize(viewport);
      const cluster = { readPolicy: "session", rules: { logUpToDateCheck: false } };
      const shards = name === "Message diagram" ? undefined : { count: 3, machines: 4 };
      await openLink(page, createPausedLink(compileInputs({ cluster, ...(shards && { shards }) }), seconds(2)));
      if (shards === undefined) await chooseView(page, name);
      if (shards === undefined && viewport.width > 390)
        await page.getByRole("button", { name: "Show only the diagram" }).click();
      const view = page.getByRole("region", { name, exact: true });
      await expect(view).toBeVisible();
      for (const label of [/^Rule off/, /^Read policy: session/]) {
        const button = page.getByRole("button", { name: label });
        await expect(button).toBeInViewport({ ratio: 1 });
        const { y = 0, height = 0 } = (await button.boundingBox()) ?? {};
        expect((await view.boundingBox())?.y).toBeGreaterThanOrEqual(y + height);
      }
    });

test("Commands offers the read policy for “read your writes”", async ({ page }) => {
  await openPaused(page);
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill("read your writes");
  await expect(page.getByRole("option", { name: /^Read policy/ })).toBeVisible();
});

test("Next step keeps following the product while a message is inspected", async ({ page }) => {
  await openPaused(page);
  await openPanel(page, "Write");
  await page.getByRole("button", { name: "Write price" }).click();
  await expect(headline(page)).toContainText("c1 sends €149");
  await page.getByRole("region", { name: "Stage" }).getByText("€149", { exact: true }).click({ force: true });
  await expect(page.getByText("Next step follows your item.").filter({ visible: true })).toBeVisible();
  await page.getByRole("button", { name: "Next step", exact: true }).click();
  await expect(headline(page)).toContainText("logs €149");
});
