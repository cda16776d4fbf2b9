import { expect, it } from "vitest";
import { shouldFailRun } from "./unhandledErrors.ts";

it.each([
  ['[vitest-worker]: Closing rpc while "ensureModuleGraphEntry" was pending', false],
  ['[vitest-worker]: Closing rpc while "onTaskUpdate" was pending', true],
  ["Cannot find module ./MenuPopup.tsx", true],
])("the unhandled error %s fails the run: %s", (message, fails) => {
  expect(shouldFailRun(new Error(message))).toBe(fails);
});
