// The footer's basic controls fit every viewport, and stay in place whatever the run does. Its charts are labelled.
import type { Locator } from "@playwright/test";
import { seconds } from "../../src/base/units.ts";
import { compileInputs } from "../support/compileInputs.ts";
import {
  createPausedLink,
  dismiss,
  healPartitionButton,
  openPaused,
  partitionNetwork,
  play,
  seekAndWait,
} from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const LEADERLESS_PARTITION = createPausedLink(
  compileInputs({
    cluster: { mode: "leaderless" },
    actions: [
      {
        at: "1s",
        do: "partition",
        groups: [
          ["r1", "c1"],
          ["r2", "r3", "c2", "c3"],
        ],
      },
    ],
  }),
  seconds(3),
);

function readBasicControls(footer: Locator) {
  return footer
    .getByRole("button", { name: /^(Kill |Partition the|Heal the|Search products|Play$|Pause$|slow$|real$)/ })
    .or(footer.getByRole("combobox"))
    .evaluateAll((controls) =>
      controls.map((control) => {
        const { left, top, right, bottom } = control.getBoundingClientRect();
        const fits = control.scrollWidth <= control.clientWidth && right <= innerWidth && bottom <= innerHeight;
        return { left, top, right, bottom, fits };
      }),
    );
}

for (const { width, height, tag } of [
  { width: 1366, height: 768, tag: [] },
  { width: 683, height: 384, tag: ["@long"] },
  { width: 390, height: 844, tag: ["@long"] },
  { width: 320, height: 640, tag: ["@long"] },
]) {
  test(`no basic control of the footer moves at ${width}x${height}`, { tag }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`./#${LEADERLESS_PARTITION}`);
    await dismiss(page, "Opened a shared run");
    const footer = page.getByRole("region", { name: "Time", exact: true });
    await expect(footer.getByRole("button", { name: /^Kill (a )?replica/ })).toBeVisible();
    const places = await readBasicControls(footer);
    expect(places.length).toBeGreaterThanOrEqual(5);
    expect(places.filter(({ fits }) => !fits)).toEqual([]);
    const expectUnmoved = async (change: string) => expect(await readBasicControls(footer), change).toEqual(places);

    await footer.getByRole("button", { name: "Heal the network" }).click();
    await expect(footer.getByRole("button", { name: "Partition the network" })).toBeVisible();
    await expectUnmoved("healed");

    await page.goto(`./#${createPausedLink(compileInputs({}), seconds(2))}`);
    await dismiss(page, "Opened a shared run");
    await expect(footer.getByRole("button", { name: /^Kill (the )?leader/ })).toBeVisible();
    await expectUnmoved("with a leader");

    await play(page);
    await expectUnmoved("playing");
    await footer.getByRole("button", { name: "Pause" }).click();

    if (width < height) await page.keyboard.press("j");
    else await footer.getByRole("button", { name: "Timeline", exact: true }).click();
    await footer.getByRole("slider", { name: "Speed" }).press("Home");
    await expect(footer.getByText("1 ms per second")).toBeVisible();
    await expectUnmoved("expanded, at a custom speed");
    await expectAccessible(page, "expanded timeline");
  });
}

test("the timeline labels a peak with its replica and its unit", async ({ page }) => {
  await page.addInitScript(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    const texts = new Set<string>();
    CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
      document.documentElement.dataset.painted = [...texts.add(text)].join(";");
      fillText.call(this, text, ...place);
    };
  });
  await openPaused(page);
  await partitionNetwork(page, "Leader alone");
  await seekAndWait(page, 10);
  await healPartitionButton(page).click();
  await seekAndWait(page, 15);
  for (const text of [/;r1: [\d.]+ s(;|$)/, /;r1: \d+ entries(;|$)/])
    await expect(page.locator("html")).toHaveAttribute("data-painted", text);
});
