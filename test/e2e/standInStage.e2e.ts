// Stand-ins fit on the stage, take faults like replicas, and the stage says whether they count.
import { seconds } from "../../src/base/units.ts";
import table from "../../src/data/wordVectors/table.json" with { type: "json" };
import { setWordTable } from "../../src/data/wordVectors/wordTable.ts";
import { compileInputs } from "../support/compileInputs.ts";
import { SLOPPY_SCENARIOS } from "../support/sloppyQuorumScenarios.ts";
import { chooseReplicaAction, createPausedLink, openLink } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";
import { findLayoutProblems } from "./layoutProblems.ts";

test.use({ viewport: { width: 390, height: 780 } });

test("a stand-in keeps its hint while it is down, and the quorum's label opens the setting", async ({ page }) => {
  setWordTable(table);
  await openLink(page, createPausedLink(compileInputs(SLOPPY_SCENARIOS.sloppy), seconds(3.5)));
  const standIn = page.getByRole("button", { name: /^stand-in r4/ });
  await expect(standIn.getByText("for r2").filter({ visible: true })).toBeVisible();
  // The count would push the recipient out of the narrow box.
  await expect(standIn).not.toContainText("1 hint");
  expect(await findLayoutProblems(page)).toEqual([]);
  await expectAccessible(page, "a stage with stand-ins");
  await chooseReplicaAction(page, standIn, "Kill");
  await expect(standIn).toHaveAccessibleName("stand-in r4, down, holds 1 hint for r2");
  await page.getByRole("button", { name: "Sloppy quorum: N = 3, W = 2, R = 2" }).click();
  const setting = page.getByRole("switch", { name: "Sloppy quorum" });
  await expect(setting).toBeFocused();
  await setting.click();
  await expect(page.getByRole("button", { name: "Strict quorum: N = 3, W = 2, R = 2" })).toBeVisible();
});
