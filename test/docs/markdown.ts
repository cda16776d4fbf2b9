/** Reads the repository's files, and the small subset of Markdown that the manual uses. */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

export function readRepositoryFile(path: string): string {
  return readFileSync(join(ROOT, path), "utf8");
}

/** Leaves out the folders in .gitignore, and the hidden folders of editors and other tools. */
function listProjectFolders(): readonly string[] {
  const ignored = readRepositoryFile(".gitignore").split(/\/?\r?\n/);
  const visible = readdirSync(ROOT, { withFileTypes: true }).filter(
    (entry) => entry.isDirectory() && !entry.name.startsWith("."),
  );
  return [".ci", ".github", ...visible.map(({ name }) => name).filter((name) => !ignored.includes(name))];
}

/** The project's own files, as paths from the root. Git is not asked, because `npm test` must work with only Node.js. */
export function listRepositoryFiles(): readonly string[] {
  const nested = listProjectFolders().flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, withFileTypes: true }),
  );
  return [...readdirSync(ROOT, { withFileTypes: true }), ...nested]
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(ROOT, join(parentPath, name)).replaceAll("\\", "/"))
    .sort();
}

const FENCED_BLOCK = /^ *```(\w*)[^\n]*\n(.*?)^ *```$/gms;

export interface CodeBlock {
  readonly language: string;
  readonly code: string;
}

export function listCodeBlocks(page: string): readonly CodeBlock[] {
  return [...page.matchAll(FENCED_BLOCK)].map(([, language = "", code = ""]) => ({ language, code }));
}

export function removeCodeBlocks(page: string): string {
  return page.replace(FENCED_BLOCK, "");
}

export function listCodeSpans(text: string): readonly string[] {
  return [...text.matchAll(/`([^`]+)`/g)].map(([, code = ""]) => code);
}

/** The anchors that GitHub gives the page's headings. */
export function listAnchors(page: string): readonly string[] {
  const slugs = [...removeCodeBlocks(page).matchAll(/^#+ (.*)$/gm)].map(([, heading = ""]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_ -]/gu, "")
      .replaceAll(" ", "-"),
  );
  return slugs.map((slug, index) => {
    const repeats = slugs.slice(0, index).filter((earlier) => earlier === slug).length;
    return repeats === 0 ? slug : `${slug}-${repeats}`;
  });
}

/** The targets of links and images, in Markdown or HTML syntax. */
export function listLinkTargets(page: string): readonly string[] {
  const prose = removeCodeBlocks(page).replace(/`[^`]+`/g, "");
  return [...prose.matchAll(/(?:\]\(|^\[[^\]]+\]: |\b(?:src|srcset|href)=")([^\s)"]+)/gm)].map(
    ([, target = ""]) => target,
  );
}
