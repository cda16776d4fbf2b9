// Runs `npm run test:changed -- [BASE]`: the unit and view tests that are affected by the changes since a commit, or
// else by the uncommitted changes. Other arguments go to Vitest.

import { createVitest, parseCLI, startVitest } from "vitest/node";
import { findChanges } from "./runner/changedFiles.ts";
import { addFileReaders, needsAllTests } from "./runner/fileReaders.ts";

const BASE_ADVICE = 'To test commits, name a base first, as in "npm run test:changed -- HEAD~1".';

function refuse(problem: string): never {
  console.error(problem);
  process.exit(2);
}

const { filter, options } = parseCLI(["vitest", "run", ...process.argv.slice(2)]);
const changes = findChanges(filter, process.cwd());
if ("problem" in changes) refuse(changes.problem);
const { base, files, filters } = changes;

// A mistyped base would otherwise count as a filter, select no test and pass.
if (filters.length > 0) {
  const vitest = await createVitest("test", { project: ["unit", "view"], watch: false });
  for (const word of filters) {
    if ((await vitest.globTestSpecifications([word.replace(/:\d+$/, "")])).length > 0) continue;
    refuse(`"${word}" is neither the base commit nor part of a test file's path. ${BASE_ADVICE}`);
  }
  await vitest.close();
}

if (files.length > 0) {
  console.log(`Files changed since ${base ?? "the last commit"}: ${files.length}`);
  if (filters.length > 0) console.log(`Only tests whose path contains: ${filters.join(" or ")}`);
  const selection = needsAllTests(files) ? {} : { related: [...addFileReaders(files)] };
  const vitest = await startVitest("test", [...filters], {
    project: ["unit", "view"],
    passWithNoTests: true,
    ...options,
    ...selection,
  });
  await vitest.exit();
} else if (base !== undefined) {
  console.log(`Nothing has changed since ${base}.`);
} else if (filters.length > 0) {
  refuse(`"${filters[0]}" names no commit, and there are no uncommitted changes. ${BASE_ADVICE}`);
} else {
  console.log(`There are no uncommitted changes. ${BASE_ADVICE}`);
}
