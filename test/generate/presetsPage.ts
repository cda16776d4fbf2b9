// Renders the reference sections on database presets.

import { DATABASES_WITHOUT_PRESET, PRESETS, type Preset, presetLabel } from "../../src/data/databases/presets.ts";
import { listRows } from "../../src/data/databases/settings/settingTable.ts";
import { formatTable } from "./markdownTable.ts";

function listOptions(path: string, value: unknown): readonly (readonly string[])[] {
  if (value === undefined) return [];
  if (typeof value !== "object" || value === null || Array.isArray(value))
    return [[`\`${path}\``, `\`${JSON.stringify(value)}\``]];
  return Object.entries(value).flatMap(([key, inner]) => listOptions(`${path}.${key}`, inner));
}

/** The records hold plain text for the page, so identifiers get their code formatting here. */
function formatList(sentences: readonly string[]): string {
  const identifier = /\b[a-z]+(?:(?:[A-Z_=]\w+)(?:\.\w+)?|(?:-[a-z]+){2,})/g;
  return sentences.map((sentence) => `- ${sentence.replace(identifier, "`$&`")}`).join("\n");
}

/** The table of a database with several presets appears under the first. */
function renderSettings({ name, database }: Preset): readonly string[] {
  const first = PRESETS.find((preset) => preset.database === database)?.name;
  if (first !== name) return [`The settings are those of [\`${first}\`](#${first}).`];
  const { groups, notSimulated, fixed = {} } = database.settings;
  const rows = listRows(...groups);
  const refused = [
    ...Object.entries(notSimulated).map(([key, why]) => [
      key,
      key in fixed ? `${why} Only \`${fixed[key]}\` is accepted.` : why,
    ]),
    ...rows.flatMap((row) =>
      Object.entries(row.notSimulated ?? {}).map(([value, why]) => [`${row.name}=${value}`, why]),
    ),
  ];
  return [
    formatTable(
      ["Setting", "Meaning", "Values", "Database’s default", "Sets"],
      rows.map((row) => [
        `${row.prefix ? `(\`${row.prefix}\`)` : ""}\`${row.name}\``,
        row.about,
        row.format.accepts,
        row.default === undefined ? "varies" : `\`${row.format.spell?.(row.default) ?? row.default}\``,
        row.options.map((path, at) => `\`${path}\`${at === 0 && row.formula ? ` (${row.formula})` : ""}`).join(", ") ||
          "nothing",
      ]),
    ),
    formatList(groups.flatMap(({ label, note }) => (note === undefined ? [] : `${label}: ${note}`))),
    formatTable(
      ["Not simulated", "What it would change"],
      refused.map(([setting, why]) => [`\`${setting}\``, `${why}`]),
    ),
  ];
}

function renderPreset(preset: Preset): string {
  const { name, title, summary, cluster, shards, derivation, differences } = preset;
  return [
    `## ${name}`,
    `**${title}.** ${summary} ${presetLabel(preset)}.`,
    ...renderSettings(preset),
    "The preset expands into these options:",
    formatTable(["Option", "Value"], [...listOptions("cluster", cluster), ...listOptions("shards", shards)]),
    "Where the values come from:",
    formatList(derivation),
    "Differences from the real database:",
    formatList(differences),
  ].join("\n\n");
}

export function renderPresetOverview(): string {
  const rows = PRESETS.map((preset) => [
    `[\`${preset.name}\`](#${preset.name})${preset.alias ? ` or \`${preset.alias.toLowerCase()}\`` : ""}`,
    preset.title,
    preset.controllerName ?? "none",
    presetLabel(preset),
  ]);
  return [
    formatTable(["Preset", "Database", "Controller", "Evidence"], rows),
    ...DATABASES_WITHOUT_PRESET.map(({ reason }) => reason),
  ].join("\n\n");
}

export function renderPresets(): string {
  return PRESETS.map(renderPreset).join("\n\n");
}
