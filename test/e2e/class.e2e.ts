// A vote with phones, from the command to the refutation, during which the server is killed and started again.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, type Page, test } from "@playwright/test";
import { skipAhead } from "./app.ts";
import { axeFindsNothing } from "./axe.ts";
import { pageFaults } from "./pageFaults.ts";
import { openPhone, setAsleep, startRoom } from "./room.ts";

const show = (page: Page) => page.getByRole("region", { name: "Presentation" });
const answered = (page: Page) => show(page).getByRole("region", { name: "Phones" });

/** Presses Next until the button `name` stands there. */
async function goOnTo(page: Page, name: string): Promise<void> {
  const stop = show(page).getByRole("button", { name: /^(Next|Reveal)$/ });
  for (;;) {
    await expect(stop.or(show(page).getByRole("button", { name: "Skip ahead" }))).toBeVisible();
    await skipAhead(page, "PageDown");
    if ((await stop.innerText()) === name) return;
    const before = await show(page).getByRole("heading").innerText();
    await page.keyboard.press("PageDown");
    await expect(show(page).getByRole("heading")).not.toHaveText(before);
  }
}

async function answer(phone: Page, say: string): Promise<void> {
  await phone.getByRole("button", { name: say, disabled: false }).tap();
  await expect(phone.getByText("Your answer is counted.")).toBeVisible();
}

test("phones vote twice, and no answer is lost to sleep, a missing network or a killed server", async ({
  browser,
  page,
}) => {
  let room = await startRoom();
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(error.message));
  const [sleeper, patient] = [await openPhone(browser, room, errors), await openPhone(browser, room, errors)];
  try {
    await page.goto(room.lead("?lesson=cut-off-shop&present=1"));
    await expect(sleeper.getByRole("heading", { name: "Look to the front." })).toBeVisible();
    await goOnTo(page, "Reveal");
    expect(page.url()).not.toContain("lead");
    await answer(sleeper, "an error");
    await expect(answered(page)).toContainText("1 of 2 answered");
    await expect(show(page).locator(".hands-bar")).toHaveCount(0);
    await axeFindsNothing(sleeper, "a phone that has answered");
    await setAsleep(sleeper, true);

    await room.kill();
    await patient.getByRole("button", { name: "fewer products" }).tap();
    await expect(patient.getByText("Your answer has not arrived yet.")).toBeVisible();
    room = await startRoom(room.port);
    await expect(answered(page)).toContainText("The room has a new key.");
    await page.evaluate((address) => location.assign(new URL(address).hash), room.lead(""));
    await expect(patient.getByText("Your answer is counted.")).toBeVisible();
    await expect(answered(page)).toContainText("2 of 2 answered");
    expect(await pageFaults(page)).toEqual([]);

    await page.keyboard.press("s");
    await page.getByRole("button", { name: "Close the door" }).click();
    await expect(page.getByText("2 phones are here. The door is closed.")).toBeVisible();
    await page.keyboard.press("Escape");
    await page.keyboard.press("v");
    await expect(patient.getByRole("heading", { name: "Convince your neighbour." })).toBeVisible();
    await answer(patient, "five products");
    // A tab that was thrown away is the same phone, behind the closed door too.
    await sleeper.reload();
    await expect(sleeper.getByText("Before, you said: an error.")).toBeVisible();
    await answer(sleeper, "an error");
    await expect(answered(page)).toContainText("2 of 2 answered");

    // The network is gone, and the connection for events has not noticed.
    await sleeper.route("**/class/answer", (route) => route.abort());
    await sleeper.getByRole("button", { name: "five products" }).tap();
    await page.keyboard.press("PageDown");
    await expect(sleeper.getByText("Your last answer came too late")).toBeVisible();
    await goOnTo(page, "Next");
    await expect(
      show(page).getByText("0 of 2 saw it coming, and 1 of 2 after talking. Talking won 1, and lost 0."),
    ).toBeVisible();
    await expect(
      show(page).getByRole("img", { name: /^1 went from “fewer products.*” to “five products/ }),
    ).toBeVisible();
    await expect(sleeper.getByText("r3 still answers: it has a copy of the whole shop")).toBeVisible();
    await expect(patient.getByText("You were right.")).toBeVisible();
    expect(errors).toEqual([]);
  } finally {
    await Promise.all([room.kill(), sleeper.context().close(), patient.context().close()]);
  }
});

test("the phones' page has at most 10 kB compressed", () => {
  const page = readFileSync(join(process.env.REPLICASCOPE_DIST ?? "dist", "node/phone/phone.html"));
  expect(gzipSync(page).length).toBeLessThanOrEqual(10_000);
});
