// Imports a FAQ, finds a stale answer by a typed question, and replays that run elsewhere.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { MODEL_SKIP_REASON } from "../support/realModel.ts";
import { FAQ_CSV } from "../support/sampleTexts.ts";
import { chooseFromMainMenu, openPaused, pause, play, readSettledState, replica } from "./appDriver.ts";
import { expectAccessible } from "./axe.ts";
import { expect, test } from "./fixtures.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const main = resolve(root, process.env.REPLICASCOPE_DIST ?? "dist", "node/main.js");

function simulate(scenario: string, env = {}): string {
  const options = { cwd: root, encoding: "utf8", stdio: "pipe", env: { ...process.env, ...env } } as const;
  return JSON.parse(execFileSync(process.execPath, [main, "sim", scenario], options)).runHash;
}

/** `test:all` searches by meaning, or by words if the model is missing. */
const CASES = [
  { choice: "Meaning", question: "can I get my money back", skipReason: MODEL_SKIP_REASON, tag: [] },
  { choice: "Words", question: "are there refunds", skipReason: undefined, tag: MODEL_SKIP_REASON ? [] : ["@long"] },
];

for (const { choice, question, skipReason, tag } of CASES)
  test(
    `a search by ${choice.toLowerCase()} finds a stale answer, and the run replays`,
    { tag },
    async ({ page, otherUserPage: other }, info) => {
      info.skip(skipReason !== undefined, skipReason);
      const button = (name: string | RegExp) => page.getByRole("button", { name, exact: true });
      const save = async (name: string | RegExp) => {
        const [download] = await Promise.all([page.waitForEvent("download"), button(name).first().click()]);
        const path = info.outputPath(download.suggestedFilename());
        await download.saveAs(path);
        return path;
      };
      const faq = info.outputPath("faq.csv");
      writeFileSync(faq, FAQ_CSV);
      await openPaused(page, "./");
      await chooseFromMainMenu(page, "Data", "Import vectors or texts…");
      await page.getByLabel(/^Choose a file/).setInputFiles(faq);
      await button(choice).click();
      await expectAccessible(page, "the preview of texts");
      await button("Start the run").click();

      const field = page.getByRole("textbox", { name: "Search items" });
      await field.fill("zebra");
      await expect(
        page.getByText(choice === "Words" ? "No result has your keywords." : /^Matches meaning/),
      ).toBeVisible();
      await field.fill(question);
      const best = page.getByRole("list", { name: "Results" }).getByRole("button").first();
      await expect(best).toContainText("within 30 days");
      await page.getByRole("tab", { name: /^r3/ }).click();
      await button("Isolate r3").click();
      await best.click();
      await button("Write to it").click();
      await button("Rewrite").click();
      await page.getByLabel("Text", { exact: true }).fill("What is the refund policy?\nWe refund you within 14 days.");
      await button("Send write").click();
      await expect(page.getByRole("region", { name: "What happens" })).toContainText("sends v2");
      await play(page);
      await expect(replica(page, "r3", /.*stale/)).toBeVisible();
      await button("Search items").click();
      await page.getByRole("tab", { name: /^r1/ }).click();
      await expect(best).toContainText("within 14 days");
      await page.getByRole("tab", { name: /^r3/ }).click();
      await expect(best).toContainText(/within 30 days.*stale text/);
      await expect(page.getByText(/^Results for “/)).toContainText("r3 1 stale");
      await button("Send from c3").click();
      await expect(page.getByRole("tab", { name: /^r1/ })).toBeHidden();
      await expect(page.getByRole("region", { name: "Search panel" })).toContainText(/within 30 days.*stale/);
      await pause(page);
      await expectAccessible(page, "a stale answer");
      const { hash } = await readSettledState(page);

      await chooseFromMainMenu(page, /^Share/);
      const address = await page.getByLabel("Link", { exact: true }).inputValue();
      const scenario = await save(/^Download as a file|^File|scenario/i);
      expect(simulate(scenario)).toBe(hash);
      const saved = await save("Save with vectors");
      expect(simulate(scenario, { REPLICASCOPE_MODEL_DIR: info.outputPath("no-model") })).toBe(hash);

      const requests: string[] = [];
      other.context().on("request", (request) => requests.push(request.url()));
      await other.goto(address);
      await other.getByLabel(/^Choose a file/).setInputFiles(saved);
      await expect(other.getByText(/It matches the original exactly/)).toBeVisible();
      await expect(other.getByRole("list", { name: "Results" })).toContainText("within 30 days");
      expect(requests.filter((url) => /\.(onnx|wasm)$/.test(url))).toEqual([]);
    },
  );
