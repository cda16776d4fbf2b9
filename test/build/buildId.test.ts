import { mkdirSync, mkdtempSync, renameSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { computeBuildId } from "../../src/build/buildId.ts";

it("changes with a source's content or name and with the dependencies, but not with dates or documentation", () => {
  const root = mkdtempSync(join(tmpdir(), "replicascope-build-id-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, "src/model"), { recursive: true });
  const source = join(root, "src/model/a.ts");
  const ids = [
    () => writeFileSync(source, "1"),
    () => writeFileSync(source, "2"),
    () => writeFileSync(join(root, "package-lock.json"), "{}"),
    () => renameSync(source, join(root, "src/model/b.ts")),
  ].map((change) => {
    change();
    return computeBuildId(root);
  });
  expect(new Set(ids).size).toBe(ids.length);
  utimesSync(join(root, "package-lock.json"), 1, 1);
  writeFileSync(join(root, "README.md"), "");
  expect(computeBuildId(root)).toBe(ids.at(-1));
});
