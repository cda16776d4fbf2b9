// A class with phones, from the command on: a vote during which the server is killed and started again, and customers.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { type Browser, expect, type Page, test } from "@playwright/test";
import { skipAhead } from "./app.ts";
import { axeFindsNothing } from "./axe.ts";
import { prepare } from "./page.ts";
import { pageFaults } from "./pageFaults.ts";
import { openPhone, setAsleep, startRoom } from "./room.ts";

test.beforeEach(({ context }) => prepare(context, false));

const show = (page: Page) => page.getByRole("region", { name: "Presentation" });
const answered = (page: Page) => show(page).getByRole("region", { name: "Phones" });

/** Presses Next until the button `name` stands there. */
async function goOnTo(page: Page, name: string): Promise<void> {
  const stop = show(page).getByRole("button", { name: /^(Next|Reveal|Next chapter)$/ });
  for (;;) {
    await expect(stop.or(show(page).getByRole("button", { name: "Skip ahead" }))).toBeVisible();
    await skipAhead(page, "PageDown");
    const offered = await stop.innerText();
    if (offered === name) return;
    const before = await show(page).getByRole("heading").innerText();
    await page.keyboard.press("PageDown");
    // A question stays on the screen while the run goes to its answer.
    if (offered === "Reveal") await expect(stop.filter({ hasText: offered })).toHaveCount(0);
    else await expect(show(page).getByRole("heading")).not.toHaveText(before);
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
    await expect(sleeper.getByRole("heading", { name: "Look to the front." })).toBeVisible();
    await page.goto(room.lead("?lesson=cut-off-shop&present=1"));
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
    // Behind the code V does nothing. Otherwise the second one would lead back to the first vote.
    await page.keyboard.press("v");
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

const customers = (page: Page) => show(page).getByRole("region", { name: "Customers" });

/** Runs `lecture` with `count` phones in a room whose page has opened `query`. */
async function withPhones(
  { browser, page }: { readonly browser: Browser; readonly page: Page },
  count: number,
  query: string,
  lecture: (phones: readonly Page[]) => Promise<void>,
): Promise<void> {
  const room = await startRoom();
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(error.message));
  const phones: Page[] = [];
  try {
    while (phones.length < count) {
      const phone = await openPhone(browser, room, errors);
      phones.push(phone);
      await expect(phone.getByText("You are in the room.")).toBeVisible();
    }
    await page.goto(room.lead(query));
    await lecture(phones);
    expect(errors).toEqual([]);
  } finally {
    await Promise.all([room.kill(), ...phones.map((phone) => phone.context().close())]);
  }
}

test("as many phones show an old price as the projector says", { tag: "@long" }, async ({ browser, page }) => {
  await withPhones({ browser, page }, 3, "?lesson=cut-off-shop&present=1", async (phones) => {
    await goOnTo(page, "Reveal");
    for (const phone of phones) await expect(phone.getByRole("list", { name: "Products" })).toBeHidden();
    await goOnTo(page, "Next chapter");
    await expect(customers(page)).toContainText("1 of 3 sees an old price.");
    const prices = () => Promise.all(phones.map((phone) => phone.locator(".price").allInnerTexts()));
    const onProjector = await customers(page).getByRole("listitem").locator("strong").allInnerTexts();
    await expect.poll(async () => (await prices()).map(([first]) => first)).toEqual(onProjector);
    const marked = () => Promise.all(phones.map(async (phone) => (await phone.locator(".old").count()) > 0));
    expect(await marked()).toEqual([false, false, false]);
    await customers(page).getByRole("button", { name: "Tell the phones" }).click();
    await expect.poll(marked).toEqual([false, false, true]);
    for (const phone of phones.slice(2)) await axeFindsNothing(phone, "a shop whose old prices are marked");
    expect(await pageFaults(page)).toEqual([]);
    const opened = page.waitForEvent("popup");
    await page.keyboard.press("l");
    await expect((await opened).getByText("3 are here, all with the run hash of this run.")).toBeVisible();
  });
});

test("phones order, and find their orders gone @long", async ({ browser, page }) => {
  await withPhones({ browser, page }, 2, "?lesson=forty-orders&present=1", async (phones) => {
    await goOnTo(page, "Next");
    for (const phone of phones)
      await phone
        .getByRole("button", { name: /^Order / })
        .first()
        .tap();
    await expect(customers(page)).toContainText("2 phones have ordered.");
    await goOnTo(page, "Reveal");
    await goOnTo(page, "Next");
    await expect(show(page)).toContainText("Of 42 orders 0 are left");
    for (const next of [/goes on without the orders/, /has dropped all 42/]) {
      await page.keyboard.press("PageDown");
      await expect(show(page).getByRole("heading")).toHaveText(next);
      await goOnTo(page, "Next");
    }
    await expect(customers(page)).toContainText("2 of 2 orders are gone.");
    for (const phone of phones) await expect(phone.getByRole("heading")).toHaveText("Your order is gone.");
  });
});

test("the shop of a free run goes to the phones, which search and order there @long", async ({ browser, page }) => {
  await withPhones({ browser, page }, 1, "?present=1", async (phones) => {
    await expect(show(page).getByRole("button", { name: "Show the code of the room" })).toBeVisible();
    await page.keyboard.press("/");
    await page.getByRole("button", { name: "To the phones" }).click();
    for (const phone of phones) {
      await phone.getByRole("combobox", { name: "Search" }).selectOption("birds in the garden");
      await phone.getByRole("button", { name: "Order Bird feeder" }).first().tap();
      await expect(phone.getByRole("heading")).toHaveText("Your order is saved.");
      await customers(page).getByRole("button", { name: "Close the shop" }).click();
      await expect(phone.getByRole("heading")).toHaveText("Look to the front.");
    }
  });
});

test("each phone has one press, also across a killed server, and its mark opens on the stage @long", async ({
  browser,
  page,
}) => {
  let room = await startRoom();
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(error.message));
  const [first, second] = [await openPhone(browser, room, errors), await openPhone(browser, room, errors)];
  const button = (phone: Page, name: string) => phone.getByRole("button", { name, disabled: false });
  try {
    await page.goto(room.lead("?lesson=one-press&present=1"));
    await goOnTo(page, "Reveal");
    await button(first, "Begin").tap();
    await button(first, "Pause").tap();
    await axeFindsNothing(first, "a phone in its turn");
    await button(first, "Kill r1").tap();
    await expect(answered(page)).toContainText("1 of 2 played");
    await button(second, "Begin").tap();
    await button(second, "Pause").tap();
    await room.kill();
    await button(second, "Wait for all copies").tap();
    await expect(second.getByText("Your run has not arrived yet.")).toBeVisible();
    await setAsleep(second, true);
    room = await startRoom(room.port);
    await page.evaluate((address) => location.assign(new URL(address).hash), room.lead(""));
    await setAsleep(second, false);
    await expect(answered(page)).toContainText("2 of 2 played");
    await first.reload();

    const marks = page.getByRole("region", { name: "The runs of the turn" }).getByRole("button");
    await expect(marks).toHaveCount(0);
    await page.keyboard.press("PageDown");
    await expect(marks).toHaveCount(2);
    let outcome = "";
    for (const [at, phone] of [first, second].entries()) {
      await expect(phone.getByText(/^At the end, /)).toBeVisible();
      const [lost, refused] = await phone.locator("#figures b").allInnerTexts();
      outcome = `Orders lost: ${lost}. Orders refused: ${refused}.`;
      await expect(marks.nth(at)).toHaveAccessibleName(new RegExp(outcome));
    }
    await axeFindsNothing(page, "the marks of a turn");
    await marks.first().focus();
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Enter");
    await expect(show(page).getByRole("heading")).toContainText("What if: “Wait for all copies”");
    await page.keyboard.press("PageDown");
    await expect(show(page).getByRole("heading")).toContainText(outcome);
    await show(page).getByRole("button", { name: "Back to the lesson" }).click();
    await expect(marks).toHaveCount(2);
    expect(errors).toEqual([]);
  } finally {
    await Promise.all([room.kill(), first.context().close(), second.context().close()]);
  }
});

test("the phones' worker is one script of at most 170 kB compressed", () => {
  const folder = join(process.env.REPLICASCOPE_DIST ?? "dist", "node/phone/assets");
  const scripts = readdirSync(folder).filter((name) => name.endsWith(".js"));
  expect(scripts).toHaveLength(1);
  for (const name of scripts) expect(gzipSync(readFileSync(join(folder, name))).length).toBeLessThanOrEqual(170_000);
});

test("the phones' page has at most 10 kB compressed", () => {
  const page = readFileSync(join(process.env.REPLICASCOPE_DIST ?? "dist", "node/phone/phone.html"));
  expect(gzipSync(page).length).toBeLessThanOrEqual(10_000);
});
