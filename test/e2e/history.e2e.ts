// The history diagram in the free run and in lessons, by mouse, keyboard and touch.
import { chooseView, seekAndWait } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { playUntil } from "./playUntil.ts";

test("the dots decide whether a read that overlaps a write is explained", async ({ still: page }) => {
  await chooseView(page, "History of a product");
  const diagram = page.getByRole("region", { name: "History of a product" });
  await diagram.getByRole("button", { name: "Write, read or choose a product" }).click();
  const panel = page.getByRole("region", { name: "Write panel" });
  await panel.getByLabel("Product").selectOption("p-082");
  // The suggested price arrives with the next frame, and would otherwise precede the typed digits.
  await expect(panel.getByLabel("Price (€)")).toHaveValue("217");
  await panel.getByLabel("Price (€)").fill("299");
  for (const name of ["Write price", "c2", "Read"]) await panel.getByRole("button", { name, exact: true }).click();
  await expect(panel).toContainText("c2 reads");
  await panel.getByRole("button", { name: "Close the panel" }).click();
  await seekAndWait(page, 5.5);
  await expect(diagram.getByRole("slider", { name: /c2 reads €289.00/ })).toBeVisible();

  const write = diagram.getByRole("slider", { name: /c1 writes €299.00, from .* to / });
  await write.press("Home");
  await expect(diagram).toContainText("c2 read €289.00, but at that dot a single replica would hold €299.00.");
  await expectAccessible(page, "an unexplained read", { within: ".diagram" });
  await diagram.getByRole("button", { name: "Show me" }).click();
  await expect(diagram).toContainText("This sequence explains every read");
  await expect(write).toHaveAttribute("aria-valuetext", "2 of 2, after c2’s read of €289.00");
  await write.locator(".history-dot").dragTo(diagram.locator(".history-client").first());
  await expect(write).toHaveAttribute("aria-valuetext", "1 of 2");

  await page.keyboard.press("Escape");
  await expect(diagram).toBeHidden();
});

test("a lesson shows no dots and no verdict before it explains them", async ({ page }) => {
  await page.goto("./?lesson=new-then-old");
  const diagram = page.getByRole("region", { name: "History of a product" });
  await playUntil(page, page.getByRole("heading", { name: /still get the old price/ }));
  await expect(diagram).toContainText("reads €245.90");
  await expect(diagram).not.toContainText(/dot|never|linearizable/);
  await playUntil(page, page.getByRole("heading", { name: /Linearizable means/ }));
  await expect(diagram.getByRole("slider").first()).toBeVisible();
});

test("a lesson's sandbox keeps the history of the product in question", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?lesson=new-then-old");
  const product = page.getByRole("combobox", { name: "Product" });
  await playUntil(page, page.getByRole("heading", { name: /Is this history linearizable/ }));
  await expect(page.locator(".history-label", { hasText: "reads" })).toHaveText([
    /from r1, r2 in \d+ ms$/,
    /from r2, r3$/,
  ]);
  await page.getByRole("button", { name: "What if…" }).click();
  const write = page.getByRole("button", { name: "Write", exact: true });
  await write.click();
  await expect(product).toHaveValue("p-102");
  await expectAccessible(page, "the history in the sandbox");
  await write.click();
  await page.getByRole("button", { name: "Back to the lesson" }).click();
  const suggestion = page.getByRole("button", { name: /Set R to 1/ });
  await playUntil(page, suggestion);
  await suggestion.click();
  await write.click();
  await expect(product).toHaveValue("p-102");
});

test("a question shows no single replica, and the cure shows no old warning", { tag: "@long" }, async ({ page }) => {
  await page.goto("./?lesson=deposed-leader");
  const diagram = page.getByRole("region", { name: "History of a product" });
  await playUntil(page, page.getByRole("heading", { name: /c1 asks r1/ }));
  await expect(diagram).toContainText("writes €245.90");
  await expect(diagram).not.toContainText("single replica");
  await playUntil(page, page.getByRole("heading", { name: /c1 reads the old price/ }));
  await expect(diagram).toContainText("a single replica would hold");
  await playUntil(page, page.getByRole("heading", { name: /c1 gets no answer/ }));
  await expect(diagram).toContainText("reads, failed");
  await expect(diagram).not.toContainText("single replica");
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 360, height: 800 }, hasTouch: true });

  test("an embedded history that is too wide starts at its newest bar, and responds to taps", async ({ page }) => {
    await page.goto("./?lesson=lost-reply&embed=1");
    await playUntil(page, page.getByRole("heading", { name: /share one dot/ }));
    await expect(page.locator(".history-label", { hasText: "reads" }).last()).toBeInViewport({ ratio: 1 });
    await expect(page.locator(".history-client").last()).toBeInViewport({ ratio: 0.9 });
    const later = page.getByRole("button", { name: "Later" });
    await expect(later).toBeDisabled();
    await expect(page.locator(".history-retry")).toHaveText("retries, new id 2");
    await page.getByRole("button", { name: "Earlier" }).tap();
    await expect(later).toBeEnabled();
    await expectAccessible(page, "a wide history");
  });

  test("a tap says that a write without a reply never took effect", async ({ page }) => {
    await page.goto("./?lesson=lost-reply");
    await playUntil(page, page.getByRole("heading", { name: /Which price/ }));
    await page.getByRole("button", { name: "What if…" }).tap();
    await page.getByText("never took effect").tap();
    await expect(page.getByRole("slider", { name: /unknown/ })).toHaveAttribute("aria-valuetext", "Never takes effect");
  });
});
