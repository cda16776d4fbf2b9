// Runs axe accessibility audits directly in the page. The Playwright package opens a second page for each audit and is
// ten times slower.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "@playwright/test";
import type { AxeResults, RunOptions, Spec } from "axe-core";
import { isLongSuite } from "../support/cases.ts";
import { expect } from "./fixtures.ts";

const source = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** The part of axe's API that these tests use. */
interface Axe {
  configure(spec: Spec): void;
  run(where: unknown, how: unknown): Promise<AxeResults>;
}

interface AuditOptions {
  /** A selector for the element to audit. Defaults to the whole page. */
  readonly within?: string;
  /** Whether to check the colour contrast in the other theme too. The long suite always does. */
  readonly inBothThemes?: true;
}

/** Fails on any violation, labelled with `state`. */
export async function expectAccessible(
  page: Page,
  state: string,
  { within, inBothThemes }: AuditOptions = {},
): Promise<void> {
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(`${source}; 0`);
  // An outdated diagram is dimmed for a moment, which can begin in the middle of an audit.
  await page.evaluate(() => document.documentElement.style.setProperty("--outdated-opacity", "1"));
  // Text is fitted to a new layout only when the browser renders, and may overflow until then.
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  expect(await runAxe(page, within, undefined), state).toEqual([]);
  if (!inBothThemes && !isLongSuite) return;
  await changeTheme(page);
  expect(await runAxe(page, within, ["color-contrast"]), `${state}, in the other theme`).toEqual([]);
  await changeTheme(page);
}

/**
 * Sets the theme attribute directly, because menus and dialogs swallow the shortcut, and waits for transitions to
 * finish.
 */
async function changeTheme(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const { dataset } = document.documentElement;
    dataset.theme = dataset.theme === "dark" ? "light" : "dark";
    const gliding = document.getAnimations().filter((animation) => animation instanceof CSSTransition);
    await Promise.allSettled(gliding.map(({ finished }) => finished));
  });
}

interface Finding {
  readonly id: string;
  readonly targets: readonly string[];
}

async function runAxe(page: Page, within = "html", rules?: readonly string[]): Promise<readonly Finding[]> {
  // The component library's focus guards are hidden from screen readers and pass the focus on immediately.
  const context = { include: [within], exclude: ["[data-base-ui-focus-guard]"] };
  const options: RunOptions = {
    resultTypes: ["violations"],
    // Only one experimental, disabled rule needs preloaded style sheets.
    preload: false,
    ...(rules === undefined ? {} : { runOnly: { type: "rule", values: [...rules] } }),
  };
  return await page.evaluate(
    async ([where, how]) => {
      const { axe } = globalThis as unknown as { axe: Axe };
      // Apart from its name, the text on a replica or the controller is its state, not its label.
      axe.configure({
        rules: [{ id: "label-content-name-mismatch", selector: ":not(svg *, .stage-replica, .stage-controller)" }],
      });
      const { violations } = await axe.run(where, how);
      return violations.map(({ id, nodes }) => ({ id, targets: nodes.map(({ target }) => target.join(" ")) }));
    },
    [context, options] as const,
  );
}
