// Reads the arguments of `npm run test:changed`, and asks Git which files have changed.

import { execFileSync, spawnSync } from "node:child_process";

export interface Changes {
  /** The commit that the user named, if any. */
  readonly base: string | undefined;
  /** Paths from the project's root, including deleted and untracked files. */
  readonly files: readonly string[];
  /** The remaining arguments, which narrow the tests by their paths. */
  readonly filters: readonly string[];
}

/** The first of `words` is the base if it names a commit. Without a base, only uncommitted changes count. */
export function findChanges(words: readonly string[], root: string): Changes | { readonly problem: string } {
  const tryGit = (...args: readonly string[]) => spawnSync("git", args, { cwd: root, encoding: "utf8" });
  const listFiles = (command: string, ...args: readonly string[]): readonly string[] =>
    execFileSync("git", [command, "-z", ...args], { cwd: root, encoding: "utf8" })
      .split("\0")
      .filter((name) => name !== "");

  if (tryGit("rev-parse", "HEAD").status !== 0)
    return {
      problem: 'Git is missing, or this folder is not a clone, so the changes are unknown. Run "npm test" instead.',
    };

  const [first] = words;
  const isCommit = first !== undefined && tryGit("rev-parse", "--verify", `${first}^{commit}`).status === 0;
  const base = isCommit ? first : undefined;
  const untracked = listFiles("ls-files", "--others", "--exclude-standard");

  // Work that only the base has is not a change of this branch.
  const ancestor = tryGit("merge-base", base ?? "HEAD", "HEAD");
  if (ancestor.status !== 0)
    return {
      problem: `"${base ?? "HEAD"}" has no commit in common with this branch. Name another base, or fetch more history.`,
    };
  const tracked = listFiles("diff", "--name-only", "--no-renames", "--relative", ancestor.stdout.trim(), "--");
  return { base, files: [...tracked, ...untracked], filters: words.slice(isCommit ? 1 : 0) };
}
