// Tests the check that lets `npm start` and `test:all` skip an up-to-date build.
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { backdateBuildPlugin, isBuildUpToDate } from "../src/build/buildIfStale.ts";

it("treats the build as stale exactly when a source has changed", () => {
  const root = mkdtempSync(join(tmpdir(), "replicascope-built-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const paths = ["src/view", "public", "dist/node/cli"].map((folder) => join(root, folder));
  for (const path of paths) mkdirSync(path, { recursive: true });
  const settings = ["vite.config.ts", "tsconfig.json", "package.json", "package-lock.json"];
  const files = ["src/view/a.ts", "public/b.js", "index.html", ...settings];
  const at = (name: string, second: number) => utimesSync(join(root, name), second, second);
  for (const name of files) writeFileSync(join(root, name), "");
  for (const name of [...files, "src/view", "src", "public"]) at(name, 1_000);
  expect(isBuildUpToDate(root)).toBe(false);
  writeFileSync(join(root, "dist/index.html"), "");
  at("dist/index.html", 2_000);
  writeFileSync(join(root, "dist/node/cli/scenarioFile.d.ts"), "");
  expect(isBuildUpToDate(root), "after a build whose last step failed").toBe(false);
  writeFileSync(join(root, "dist/node/cli/scenarioFile.d.ts"), "export type Scenario = object;");
  at("dist/node/cli/scenarioFile.d.ts", 4_000);
  expect(isBuildUpToDate(root)).toBe(true);
  // Simulate editing or deleting a file during the build.
  for (const name of [...files, "src/view"]) {
    at(name, 3_000);
    expect(isBuildUpToDate(root), name).toBe(false);
    at(name, 1_000);
  }
  // Simulate a source being saved after the build starts but before it writes the page.
  writeFileSync(join(root, "src/view/a.ts"), "changed");
  writeFileSync(join(root, "dist/index.html"), "built");
  backdateBuildPlugin.writeBundle({ dir: join(root, "dist") });
  expect(isBuildUpToDate(root)).toBe(false);
});
