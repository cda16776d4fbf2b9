// A built page keeps the drill's results and its selected cell across a reload.
import { drillLinkFragment, type LinkedCluster } from "../../src/drill/drillLink.ts";
import { expect, test } from "./fixtures.ts";

const CLUSTER: LinkedCluster = {
  name: "Ours",
  setup: { cluster: { mode: "async" } },
  search: { includesDiskLoss: false },
  selected: "leader-crash",
};

test("a reload during a run shows the finished table, search and suggestions without starting the drill's workers", {
  tag: "@long",
}, async ({ page }) => {
  await page.addInitScript(() => {
    globalThis.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        if (options?.name === "drill") performance.mark("drill worker");
      }
    };
  });
  const countWorkers = () => page.evaluate(() => performance.getEntriesByName("drill worker").length);
  const table = page.getByRole("table", { name: "Failover drill" });
  const watchLoss = table.getByRole("button", { name: "Watch the lost write" });
  const readFinishedTable = async () => {
    await expect(page.getByText("The drill is complete")).toBeAttached();
    await expect(watchLoss).toBeVisible();
    await expect(table.getByText(/changes that were tried$/)).toBeVisible();
    return await table.textContent();
  };
  const fragment = drillLinkFragment([CLUSTER]);
  await page.goto(`./#${fragment}`);
  const computed = await readFinishedTable();
  expect(await countWorkers()).toBeGreaterThan(0);
  await watchLoss.click();
  await expect(page.getByRole("region", { name: "Run from the failover drill" })).toBeVisible();
  await page.reload();
  expect(await readFinishedTable()).toBe(computed);
  expect(await countWorkers()).toBe(0);
  expect(await page.evaluate(() => sessionStorage.getItem("replicascope-drill"))).toBe(fragment);
});
