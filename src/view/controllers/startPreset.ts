/** Starts a new run with the replication settings of a real database. */
import { type Preset, presetLabel } from "../../data/databases/presets.ts";
import { applyPreset } from "../../data/scenarios/presetConfig.ts";
import { startConvertedRun } from "./failoverSettings.ts";
import type { AppServices } from "./services.ts";

export function startPreset(services: AppServices, preset: Preset): Promise<void> {
  const notice = `Started a new run with the settings of ${preset.title}. ${presetLabel(preset)}.`;
  return startConvertedRun(services, (config) => applyPreset(config, preset), notice);
}
