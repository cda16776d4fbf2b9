// Assembles the pages in docs/databases and test/real/results, except for their scores, which are slow (scorePages.ts).
import { type Database, SOURCES_CHECKED_ON } from "../../src/data/databases/databaseEntry.ts";
import { DATABASES } from "../../src/data/databases/databases.ts";
import { PRESETS, type Preset } from "../../src/data/databases/presets.ts";
import { formatMarkdownTable as formatTable } from "../../src/data/formats/markdown.ts";
import { renderEquivalents, renderPitfalls } from "./equivalentsSection.ts";
import { formatPresetName, renderOrigins, renderPresets } from "./presetSections.ts";

/** The file is named after the first word, so "OpenSearch and Elasticsearch" is in `opensearch.md`. */
export function nameDatabasePage({ name }: Database): string {
  return `${name.replace(/ .*/, "").toLowerCase()}.md`;
}

/** The page beside the recordings that has a database's evidence. The npm package lacks it, so the manual cannot link to it. */
export function nameResultsPage(database: Database): string {
  return `test/real/results/${nameDatabasePage(database)}`;
}

function listPresets(database: Database): readonly Preset[] {
  return PRESETS.filter((preset) => preset.database === database);
}

function renderIndex(): string {
  const rows = DATABASES.map((database) => {
    const presets = listPresets(database);
    const page = nameDatabasePage(database);
    const isRecorded = presets.some(({ realScore }) => realScore !== undefined);
    return [
      `[${database.name}](${page})`,
      presets.map(formatPresetName).join(", ") || "none",
      database.controller?.name ?? "none",
      isRecorded ? `[Yes](${page}#score-against-real-servers)` : "No",
    ];
  });
  const table = formatTable(["Database", "Presets", "Controller", "Tested against real servers"], rows);
  return `${table}\n\nThe sources that each page cites were read on ${SOURCES_CHECKED_ON}.`;
}

function renderSections(database: Database): Readonly<Record<string, string>> {
  const [first, ...others] = listPresets(database);
  return {
    ...("none" in database.presets && { presets: database.presets.none }),
    ...(first !== undefined && { presets: renderPresets(first, others, nameResultsPage(database)) }),
    pitfalls: renderPitfalls(database),
    equivalents: renderEquivalents(database),
  };
}

/** The generated sections of each page, by its path from the repository's root. */
export function renderDatabasePages(): Readonly<Record<string, Readonly<Record<string, string>>>> {
  return Object.fromEntries([
    ["docs/databases/README.md", { index: renderIndex() }],
    ...DATABASES.map((database) => [`docs/databases/${nameDatabasePage(database)}`, renderSections(database)]),
    ...DATABASES.filter((database) => listPresets(database).length > 0).map((database) => [
      nameResultsPage(database),
      { origins: renderOrigins(database, listPresets(database)) },
    ]),
  ]);
}
