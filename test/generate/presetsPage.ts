// Renders the reference sections on database presets.
import { DATABASES_WITHOUT_PRESET, PRESETS, type Preset, presetLabel } from "../../src/data/databases/presets.ts";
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

function renderPreset(preset: Preset): string {
  const { name, title, summary, cluster, shards, derivation, differences } = preset;
  return [
    `## ${name}`,
    `**${title}.** ${summary} ${presetLabel(preset)}.`,
    formatTable(["Option", "Value"], [...listOptions("cluster", cluster), ...listOptions("shards", shards)]),
    "Where the values come from:",
    formatList(derivation),
    "Differences from the real database:",
    formatList(differences),
  ].join("\n\n");
}

export function renderPresetOverview(): string {
  const rows = PRESETS.map((preset) => [
    `[\`${preset.name}\`](#${preset.name})`,
    preset.title,
    preset.controllerName ?? "none",
    presetLabel(preset),
  ]);
  return [
    formatTable(["Preset", "Database", "Controller", "Source"], rows),
    ...DATABASES_WITHOUT_PRESET.map(({ reason }) => reason),
  ].join("\n\n");
}

export function renderPresets(): string {
  return PRESETS.map(renderPreset).join("\n\n");
}
