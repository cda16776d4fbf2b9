import { expect, it } from "vitest";
import { describePlaywrightFailures } from "./playwrightFailures.ts";

const MESSAGE = [
  "Error: \u001b[2mexpect(\u001b[22mlocator).toBeVisible() failed",
  "",
  "Locator: getByRole('button', { name: 'Pause' })",
  "Expected: visible",
  "",
  "Call log:",
  "  - waiting for getByRole('button', { name: 'Pause' })",
  "",
  "> 249 |   await expect(pauseButton(page)).toBeVisible();",
  "    at play (test/e2e/appDriver.ts:249:35)",
  "    at test/e2e/time.e2e.ts:39:3",
].join("\n");

const aSpec = (title: string, status: string, ...messages: string[]) => ({
  title,
  file: "time.e2e.ts",
  tests: [{ status, results: [{ errors: messages.map((message) => ({ message })) }] }],
});

it("names a failed test in a nested suite, with its first error and the stack", () => {
  const group = { specs: [aSpec("plays", "unexpected", MESSAGE, "Error: a consequence")] };
  const file = { specs: [aSpec("pauses", "expected"), aSpec("rewinds", "skipped")], suites: [group] };
  expect(describePlaywrightFailures({ suites: [file] })).toEqual([
    "time.e2e.ts: plays",
    "  Error: expect(locator).toBeVisible() failed",
    "  Locator: getByRole('button', { name: 'Pause' })",
    "  Expected: visible",
    "  at play (test/e2e/appDriver.ts:249:35)",
    "  at test/e2e/time.e2e.ts:39:3",
  ]);
});

it("lists nothing for a step that left no report", () => {
  expect(describePlaywrightFailures(undefined)).toEqual([]);
});
