// Runs `npm run test:changed`: the unit and view tests that uncommitted changes affect. Arguments go to Vitest.

import { execFileSync } from "node:child_process";
import { parseCLI, startVitest } from "vitest/node";
import { addFileReaders, needsAllTests } from "./support/fileReaders.ts";

function listFiles(...gitArguments: readonly string[]): readonly string[] {
  const names = execFileSync("git", [...gitArguments, "-z"], { encoding: "utf8" });
  return names.split("\0").filter((name) => name !== "");
}

const changed = [
  ...listFiles("diff", "HEAD", "--name-only", "--no-renames", "--relative"),
  ...listFiles("ls-files", "--others", "--exclude-standard"),
];

if (changed.length === 0) {
  console.log("There are no uncommitted changes.");
} else {
  const { filter, options } = parseCLI(["vitest", "run", ...process.argv.slice(2)]);
  const selection = needsAllTests(changed) ? {} : { related: [...addFileReaders(changed)] };
  const vitest = await startVitest("test", filter, {
    project: ["unit", "view"],
    passWithNoTests: true,
    ...options,
    ...selection,
  });
  await vitest.exit();
}
