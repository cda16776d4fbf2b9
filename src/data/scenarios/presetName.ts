/** Validates `cluster.preset`, and helps users who ask for a database under another name. */
import * as z from "zod/mini";
import { PRESET_NAMES } from "../databases/databaseEntry.ts";
import { DATABASES_WITHOUT_PRESET, PRESETS } from "../databases/presets.ts";
import { suggestWord } from "./didYouMean.ts";
import { withSuggestion } from "./validators.ts";

function adviseOn(given: string): string {
  const isGiven = (word: string) => word.toLowerCase() === given.toLowerCase();
  const missing = DATABASES_WITHOUT_PRESET.find(({ title }) => isGiven(title));
  if (missing !== undefined) return `. ${missing.reason}`;
  const related = PRESETS.filter(({ keywords }) => keywords.some(isGiven));
  if (related.length === 0) return suggestWord(given, PRESET_NAMES);
  return `. The closest preset is ${related.map(({ name, title }) => `"${name}" (${title})`).join(" or ")}.`;
}

export const presetName = z.enum(PRESET_NAMES, {
  error: withSuggestion(`must be one of ${PRESET_NAMES.join(", ")}`, adviseOn),
});
