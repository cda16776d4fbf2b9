// Invalid input shows an error next to its field and does not affect the run.

import type { Locator, Page } from "@playwright/test";
import { clock, openPanel, openSettings } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

async function expectStillRunning(page: Page): Promise<void> {
  const now = await clock(page).innerText();
  await expect(clock(page)).not.toHaveText(now);
  await expect(page.getByRole("alert")).toHaveCount(0);
}

async function expectInvalid(field: Locator, text: string, message: RegExp): Promise<void> {
  await field.fill(text);
  await expect(field).toHaveAttribute("aria-invalid", "true");
  await expect(field).toHaveAccessibleDescription(message);
}

test("settings reject a negative latency, an excessive loss rate and non-numeric text", { tag: "@long" }, async ({
  visit: page,
}) => {
  const settings = await openSettings(page, "Network latency", "Elections", "Workload");
  const network = settings.getByRole("region", { name: "Network latency" });
  const latency = network.getByRole("textbox", { name: "Latency" });
  await expectInvalid(latency, "-5", /too small/);
  await expectInvalid(network.getByRole("textbox", { name: "Packet loss" }), "120", /too large/);
  await expectInvalid(network.getByRole("textbox", { name: "Jitter" }), "some", /must be a number from/);
  await expectInvalid(
    settings.getByRole("textbox", { name: "Heartbeat" }),
    "200",
    /must be below the shortest election timeout, 150 ms/,
  );
  await settings.getByRole("textbox", { name: "Heartbeat" }).fill("50");
  await expectInvalid(settings.getByRole("textbox", { name: "Writes" }), "1e9", /too large/);
  await expectStillRunning(page);
  await expect(latency).toHaveAccessibleDescription(/^Not applied\./);
  await latency.scrollIntoViewIfNeeded();
  await expectAccessible(page, "settings that were not applied", { within: ".field:has(.field-refusal)" });
  await latency.fill("20");
  await expect(latency).toHaveAttribute("aria-invalid", "false");
});

test("settings reject a non-numeric seed", { tag: "@long" }, async ({ visit: page }) => {
  const settings = await openSettings(page, "Run");
  const seed = settings.getByRole("textbox", { name: "Seed" });
  await seed.fill("seven");
  await settings.getByRole("button", { name: "Start", exact: true }).click();
  await expect(seed).toHaveAttribute("aria-invalid", "true");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await expectStillRunning(page);
});

test("the write form rejects an empty name and a non-numeric price", {
  tag: "@long",
}, async ({ visit: page }) => {
  const panel = await openPanel(page, "Write");
  await panel.getByRole("button", { name: "New product" }).click();
  const write = panel.getByRole("button", { name: "Send write" });
  await write.click();
  await expect(panel.getByRole("textbox", { name: "Name" })).toHaveAccessibleDescription(/Enter a name/);
  await panel.getByRole("textbox", { name: "Name" }).fill("Kettle");
  await panel.getByRole("combobox", { name: "Category" }).selectOption("Kitchen");
  await panel.getByRole("textbox", { name: "Price (€)" }).fill("cheap");
  await write.click();
  await expect(panel.getByRole("textbox", { name: "Price (€)" })).toHaveAccessibleDescription(
    /Enter a price from 0 to 999,999/,
  );
  await panel.getByRole("button", { name: "Cancel" }).click();
  await expect(page.getByText("Your writes and reads appear here")).toBeVisible();
  await expectStillRunning(page);
});

test("the partition panel rejects putting everything on one side", { tag: "@long" }, async ({ visit: page }) => {
  await page.keyboard.press("p");
  const panel = page.getByRole("region", { name: "Partition the network" });
  await panel.getByText("Choose each side").click();
  for (const name of ["r1", "client c1"]) await panel.getByRole("radio", { name: `${name} on side B` }).check();
  await expect(panel).toContainText("A partition needs at least two sides.");
  await expect(panel.getByRole("button", { name: "Partition the network" })).toBeDisabled();
  await page.keyboard.press("Escape");
  await expect(panel).toHaveCount(0);
  await expectStillRunning(page);
});
