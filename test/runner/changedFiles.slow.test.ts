import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, it, vi } from "vitest";
import { findChanges } from "./changedFiles.ts";
import { createScratchFolder } from "./scratchFolder.ts";

// Inside a Git hook, these variables would point Git at the real repository.
beforeEach(() => {
  for (const name of Object.keys(process.env)) if (name.startsWith("GIT_")) vi.stubEnv(name, undefined);
  return () => vi.unstubAllEnvs();
});

/** A branch with one commit and two uncommitted changes. `main` has moved on since the branch began. */
function createRepository() {
  const root = createScratchFolder({ "edited.ts": "", "old.ts": "moved" });
  const settings = ["user.name=test", "user.email=test@example.com", "commit.gpgsign=false", "core.hooksPath=none"];
  const git = (...args: string[]) =>
    execFileSync("git", [...settings.flatMap((setting) => ["-c", setting]), ...args], { cwd: root, stdio: "pipe" });
  const commit = (message: string) => {
    git("add", ".");
    git("commit", "-m", message);
  };
  git("init", "--initial-branch=main");
  commit("Start");
  writeFileSync(join(root, "onMain.ts"), "");
  commit("Move on");
  git("checkout", "-b", "feature", "HEAD~1");
  git("mv", "old.ts", "new name.ts");
  commit("Rename");
  writeFileSync(join(root, "edited.ts"), "edit");
  writeFileSync(join(root, "untracked.ts"), "");
  return { root, git, commit };
}

it("finds only uncommitted changes without a base", () => {
  const changes = findChanges(["drill"], createRepository().root);
  expect(changes).toEqual({ base: undefined, files: ["edited.ts", "untracked.ts"], filters: ["drill"] });
});

it.each(["HEAD~1", "main"])("adds the branch's own commits since %s", (base) => {
  const changes = findChanges([base, "drill"], createRepository().root);
  expect(changes).toEqual({ base, files: ["edited.ts", "new name.ts", "old.ts", "untracked.ts"], filters: ["drill"] });
});

it("refuses a base with an unrelated history", () => {
  const { root, git, commit } = createRepository();
  git("checkout", "--orphan", "unrelated");
  commit("Start again");
  expect(findChanges(["main"], root)).toEqual({ problem: expect.stringContaining('"main" has no commit in common') });
});

it("refuses a folder that is not a clone", () => {
  expect(findChanges([], createScratchFolder({}))).toEqual({ problem: expect.stringContaining("not a clone") });
});
