// Every command in the documentation can be pasted into any common shell, unless its page names a system.
import { expect, it } from "vitest";
import { listCodeBlocks, listRepositoryFiles, readRepositoryFile } from "./markdown.ts";
import { findShellProblems } from "./shellChecks.ts";

const block = (language: string, code: string): string => `\`\`\`${language}\n${code}\n\`\`\`\n`;

it("finds no command that breaks in zsh, bash, cmd or PowerShell", () => {
  const pages = listRepositoryFiles().filter((path) => path.endsWith(".md"));
  expect(pages).toContain("docs/reference/cli.md");
  const problems = pages.flatMap((path) =>
    findShellProblems(readRepositoryFile(path)).map((text) => `${path}: ${text}`),
  );
  expect(problems).toEqual([]);
});

it("gives each of the README's two commands its own block", () => {
  const blocks = listCodeBlocks(readRepositoryFile("README.md")).map(({ code }) => code);
  expect(blocks).toEqual(["npm ci && npm start\n", "npm ci && npm test\n"]);
});

it.each([
  [block("sh", "npm start   # serve the page"), "comment"],
  [block("sh", "# serve the page\nnpm start"), "comment"],
  [`On Linux:\n${block("bash", "ls # list")}`, "comment"],
  [block("sh", "npm install a \\\n  b"), "line continuations"],
  [block("sh", "npx tool 'a b'"), "single quotes"],
  [block("sh", "PORT=1 npm start"), "variables"],
  [block("sh", 'npx tool "$HOME"'), "variables"],
  [block("sh", "npx tool actions[0]"), "interpret"],
  ["Run `npx tool --set a=1,2`.", "comma"],
  ["Run `npm run sim -- file --seeds 2`.", "drop the --"],
  [block("sh", "cp -r dist www"), "Windows"],
  [block("bash", "cp -r dist www"), "names no system"],
])("rejects %j", (page, problem) => {
  expect(findShellProblems(page)).toEqual([expect.stringContaining(problem)]);
});

it("accepts quoted punctuation, and a POSIX command on a page that names its system", () => {
  const page = `${block("sh", 'npx tool --set "a=null,{}" "item #1" > out')}On Linux:\n${block("bash", "cp 'a b' ~")}`;
  expect(findShellProblems(page)).toEqual([]);
});
