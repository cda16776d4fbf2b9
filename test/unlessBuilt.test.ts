// `npm start` and `npm test` build only when something has changed since.
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { datedBack, isBuilt } from "../src/build/unlessBuilt.ts";

it("the page is built anew after a change to any of its sources, and not before", () => {
  const root = mkdtempSync(join(tmpdir(), "replicascope-built-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const paths = ["src/view", "public", "dist/node/lab"].map((folder) => join(root, folder));
  for (const path of paths) mkdirSync(path, { recursive: true });
  const settings = ["vite.config.ts", "tsconfig.json", "package.json", "package-lock.json"];
  const files = ["src/view/a.ts", "public/b.js", "index.html", ...settings];
  const at = (name: string, second: number) => utimesSync(join(root, name), second, second);
  for (const name of files) writeFileSync(join(root, name), "");
  for (const name of [...files, "src/view", "src", "public"]) at(name, 1_000);
  expect(isBuilt(root)).toBe(false);
  writeFileSync(join(root, "dist/index.html"), "");
  at("dist/index.html", 2_000);
  writeFileSync(join(root, "dist/node/lab/scenarioFile.d.ts"), "");
  expect(isBuilt(root), "after a build whose last step failed").toBe(false);
  writeFileSync(join(root, "dist/node/lab/scenarioFile.d.ts"), "export type Scenario = object;");
  at("dist/node/lab/scenarioFile.d.ts", 4_000);
  expect(isBuilt(root)).toBe(true);
  // A file that was changed, or a folder from which one was removed, while the build was under way.
  for (const name of [...files, "src/view"]) {
    at(name, 3_000);
    expect(isBuilt(root), name).toBe(false);
    at(name, 1_000);
  }
  // This process stands for the build, in which the source is saved before the page is written.
  writeFileSync(join(root, "src/view/a.ts"), "changed");
  writeFileSync(join(root, "dist/index.html"), "built");
  datedBack.writeBundle({ dir: join(root, "dist") });
  expect(isBuilt(root)).toBe(false);
});
