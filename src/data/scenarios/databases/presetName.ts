/** Validates `cluster.preset`, and helps users who ask for a database under another name. */
import * as z from "zod/mini";
import { PRESET_ALIASES, PRESET_NAMES } from "../../databases/databaseEntry.ts";
import { DATABASES_WITHOUT_PRESET, PRESETS } from "../../databases/presets.ts";
import { withSuggestion } from "../parsing/validators.ts";
import { suggestWord } from "../validation/didYouMean.ts";

export const ACCEPTED_PRESETS = [...PRESET_NAMES, ...PRESET_ALIASES] as const;

/** Ends the current sentence, and says what to use instead of an unknown preset. Empty if nothing is close. */
export function adviseOnPreset(enteredName: string): string {
  const matchesInput = (word: string) => word.toLowerCase() === enteredName.toLowerCase();
  const missing = DATABASES_WITHOUT_PRESET.find(({ title }) => matchesInput(title));
  if (missing !== undefined) return `. ${missing.reason}`;
  const relatedPresets = PRESETS.filter(({ keywords }) => keywords.some(matchesInput));
  if (relatedPresets.length === 0) return suggestWord(enteredName, ACCEPTED_PRESETS);
  return `. The closest preset is ${relatedPresets.map(({ name, title }) => `"${name}" (${title})`).join(" or ")}.`;
}

export const presetName = z.enum(ACCEPTED_PRESETS, {
  error: withSuggestion(`must be one of ${ACCEPTED_PRESETS.join(", ")}`, adviseOnPreset),
});
