// Every relative link in a Markdown file, and every page of the manual or of its evidence that a file names, must exist.
import { posix } from "node:path";
import { describe, expect, it } from "vitest";
import { listAnchors, listLinkTargets, listRepositoryFiles, readRepositoryFile } from "./markdown.ts";

interface Repository {
  readonly files: readonly string[];
  readonly read: (path: string) => string;
}

function exists({ files, read }: Repository, path: string, anchor: string | undefined): boolean {
  if (!files.includes(path)) return files.some((file) => file.startsWith(posix.join(path, "/")));
  return anchor === undefined || !path.endsWith(".md") || listAnchors(read(path)).includes(anchor);
}

function findBrokenLinks(repository: Repository): readonly string[] {
  const isBroken = (page: string, target: string) => {
    const [path = "", anchor] = decodeURI(target).split("#");
    return !exists(repository, path === "" ? page : posix.join(posix.dirname(page), path), anchor);
  };
  return repository.files
    .filter((file) => file.endsWith(".md"))
    .flatMap((page) =>
      listLinkTargets(repository.read(page))
        .filter((target) => !/^[a-z]+:/.test(target) && isBroken(page, target))
        .map((target) => `${page}: ${target}`),
    );
}

/** The tests in this folder are skipped, because they name missing pages on purpose. */
function findMissingPages(repository: Repository): readonly string[] {
  return repository.files
    .filter((file) => /\.(tsx?|c?js|css|html|md|ya?ml)$/.test(file) && !file.startsWith("test/docs/"))
    .flatMap((file) =>
      [
        ...repository
          .read(file)
          .matchAll(/(?<=(?:^|[^\w/.-])(?:\.\.?\/)*)((?:docs|test\/real\/results)\/[\w/-]+\.md)(?:#([\w-]+))?/g),
      ]
        .filter(([, path = "", anchor]) => !exists(repository, path, anchor))
        .map(([mention]) => `${file}: ${mention}`),
    );
}

function createRepository(files: Readonly<Record<string, string>>): Repository {
  return { files: Object.keys(files), read: (path) => files[path] ?? "" };
}

const repository: Repository = { files: listRepositoryFiles(), read: readRepositoryFile };

describe("links in Markdown files", () => {
  it("all lead to a file and heading", () => {
    expect(repository.files).toContain("README.md");
    expect(findBrokenLinks(repository)).toEqual([]);
  });

  it("are reported if the page, image or heading is missing", () => {
    const broken = createRepository({
      "README.md": '[a](docs/a.md#the-run-command) [b](docs/b.md) ![c](c.png) <img src="d.png"> [e](docs) `[f](f)`',
      "docs/a.md": "# The `run` command\n[up](../README.md#nothing) [self](#comment)\n```sh\n# comment\n```",
    });
    expect(findBrokenLinks(broken)).toEqual([
      "README.md: docs/b.md",
      "README.md: c.png",
      "README.md: d.png",
      "docs/a.md: ../README.md#nothing",
      "docs/a.md: #comment",
    ]);
  });
});

describe("pages that the source names", () => {
  it("all exist", () => {
    expect(findMissingPages(repository)).toEqual([]);
  });

  it("are reported if they are missing", () => {
    const broken = createRepository({ "src/a.ts": '"See docs/a.md, docs/b.md and ../docs/c.md."', "docs/a.md": "" });
    expect(findMissingPages(broken)).toEqual(["src/a.ts: docs/b.md", "src/a.ts: docs/c.md"]);
  });
});
