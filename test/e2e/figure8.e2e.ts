// Follows "Act out Figure 8" in the manual's page on the safety rules.
import { chooseReplicaAction, chooseView, openPaused, openSettings, play, verdict } from "./appDriver.ts";
import { expect, test } from "./fixtures.ts";

test("a committed entry is overwritten from the logs of Figure 8", async ({ page }) => {
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const compactReplica = (name: string) => page.getByRole("button", { name: new RegExp(`^${name}, `) });
  const story = page.getByRole("region", { name: "What happens" });
  await openPaused(page);
  await chooseView(page, "Logs");
  await button("Edit logs…").click();
  await button("Clear").click();
  for (const [slot, terms] of ["1 2", "1 2", "1", "1", "1 3"].entries()) {
    if (slot >= 3) await button("Add a replica").click();
    await page.getByRole("textbox", { name: `Log of r${slot + 1}` }).fill(terms);
  }
  await page.getByRole("switch", { name: /who is down/ }).check();
  await page.getByRole("checkbox", { name: "Down" }).last().check();
  await button("Start from these logs").click();
  await expect(page.getByRole("group", { name: "Message" })).toContainText("Started a new run from your logs.");

  const settings = await openSettings(page, "Safety rules");
  await settings.getByRole("switch", { name: "commit only current-term entries directly" }).click();
  await settings.getByRole("switch", { name: "one entry per message" }).click();
  await expect(settings.getByRole("switch", { name: "one entry per message" })).toBeChecked();
  await expect(page.getByRole("group", { name: "Election" })).toContainText("Rule off: commit only");

  await button("Time out r1").click();
  await expect(story).toContainText("r1 has timed out");
  for (let caption = await story.innerText(); !/r1 commits/.test(caption); caption = await story.innerText()) {
    await button("Next step").click();
    await expect(story).not.toHaveText(caption, { useInnerText: true });
  }
  await chooseReplicaAction(page, compactReplica("r1"), /^Kill/);
  await chooseReplicaAction(page, compactReplica("r1"), /^Drop its messages/);
  await chooseReplicaAction(page, compactReplica("r5"), /^Restart/);
  await button("Time out r5").click();
  await play(page);
  await expect(story).toContainText("r5 did not win the election for term 4.");
  await button("Time out r5").click();
  await play(page);
  await expect(page.getByLabel(/^r3: follower.*Entry 2: term 2, deleted/)).toBeVisible();
  await expect(story).toContainText("r5 was elected without a committed entry.");
  await expect(verdict(page)).toHaveText("2 anomalies");
});
