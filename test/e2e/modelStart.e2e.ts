// The model's runtime remembers a failed start, so the page needs a new worker to try again.
import { MODEL_SKIP_REASON } from "../support/realModel.ts";
import { openPaused } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";
import { previewFaq, startAndSearchFaq } from "./smallFaq.ts";

const FAIL_ONCE = `{
  const { Memory } = WebAssembly;
  WebAssembly.Memory = function () {
    WebAssembly.Memory = Memory;
    throw new RangeError("Out of memory");
  };
}`;

test("the model starts at the second attempt after a lack of memory", { tag: "@long" }, async ({ page }) => {
  test.info().skip(MODEL_SKIP_REASON !== undefined, MODEL_SKIP_REASON);
  await page.context().route(
    /modelRuntime-.*\.js/,
    async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: FAIL_ONCE + (await response.text()) });
    },
    { times: 1 },
  );
  await openPaused(page);
  const dialog = await previewFaq(page);
  await dialog.getByText("Meaning", { exact: true }).click();
  await dialog.getByRole("button", { name: /start/i }).click();
  await expect(dialog.getByText(/could not start.*Out of memory/)).toBeVisible();
  await startAndSearchFaq(dialog, "Meaning");
});
