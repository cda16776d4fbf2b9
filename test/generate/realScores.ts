import { PRESETS, type Preset } from "../../src/data/databases/presets.ts";

export const REAL_SCORES_FILE = "src/data/databases/realScores.ts";

export function renderRealScores(scoreOf: (preset: Preset) => Preset["realScore"]): string {
  const rows = PRESETS.flatMap((preset) => {
    const score = scoreOf(preset);
    return score === undefined ? [] : `  "${preset.name}": ${JSON.stringify(score)},`;
  });
  return `/** Generated from the recordings by \`npm run docs:generate\`. Do not edit. */
import type { PresetName, RealScore } from "./databaseEntry.ts";

// biome-ignore format: generated
export const REAL_SCORES: Readonly<Partial<Record<PresetName, RealScore>>> = {
${rows.join("\n")}
};
`;
}
