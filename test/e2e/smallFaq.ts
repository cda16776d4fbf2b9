// Imports and searches three texts, for the tests of the ways in which the page is delivered.

import { expect, type Locator, type Page } from "@playwright/test";
import { chooseFromMainMenu, openRanks } from "./appDriver.ts";

const FAQ = "Parcels arrive within three days.\nReset your password in the settings.\nRefunds take one week.\n";

/** Returns the dialog with the preview. */
export async function previewFaq(page: Page): Promise<Locator> {
  await chooseFromMainMenu(page, "Data", "Import vectors or texts…");
  const dialog = page.getByRole("dialog", { name: "Import vectors or texts" });
  await dialog.getByLabel(/^Choose a file/).setInputFiles({ name: "faq.txt", mimeType: "", buffer: Buffer.from(FAQ) });
  return dialog;
}

export async function startAndSearchFaq(dialog: Locator, searchBy: "Words" | "Meaning"): Promise<void> {
  const page = dialog.page();
  await dialog.getByText(searchBy, { exact: true }).click();
  await dialog.getByRole("button", { name: /start/i }).click();
  await expect(page.getByText("Started a run with faq.txt.")).toBeVisible();
  const field = page.getByRole("textbox", { name: "Search items" });
  await field.fill(searchBy === "Words" ? "password" : "I cannot log on");
  await field.press("Enter");
  const ranks = await openRanks(page);
  await expect(ranks.getByText(/Parcels|Reset your|Refunds/).first()).toContainText("Reset your");
}
