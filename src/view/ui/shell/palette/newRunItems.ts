/** Palette items that start a new run: from a database, or with the other kind of failover. */
import { DATABASES_WITHOUT_PRESET, PRESETS, presetLabel } from "../../../../data/databases/presets.ts";
import { hasController } from "../../../../model/protocol/config/clusterTraits.ts";
import { startPreset } from "../../../controllers/config/startPreset.ts";
import { setFailover } from "../../../controllers/controller/failoverSettings.ts";
import { selectUnsupportedReason } from "../../../store/featureSupport.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { getUnavailableReason } from "../../shared/actions/actionAvailability.ts";
import { actionById } from "../../shared/actions/actions.ts";
import type { PaletteItem } from "./paletteItem.ts";

export function buildDatabaseItems(state: ViewState): readonly PaletteItem[] {
  const unavailableReason = getUnavailableReason(actionById("cluster"), state);
  return [
    ...PRESETS.map(
      (preset): PaletteItem => ({
        title: preset.title,
        description: `Start a new run. ${presetLabel(preset)}.`,
        synonyms: [...preset.keywords, "database", "preset"],
        unavailableReason,
        perform: (services) => startPreset(services, preset),
      }),
    ),
    ...DATABASES_WITHOUT_PRESET.map(
      ({ title, reason }): PaletteItem => ({
        title,
        description: reason,
        synonyms: ["database"],
        badge: "No preset",
        unavailableReason,
        perform: actionById("cluster").perform,
      }),
    ),
  ];
}

export function buildFailoverItem(state: ViewState): PaletteItem {
  const isAppointed = state.config !== undefined && hasController(state.config.cluster);
  return {
    title: isAppointed ? "Fail over by election" : "Fail over by a controller",
    description: "Start a new run with this kind of failover",
    synonyms: isAppointed ? ["Raft"] : ["primary-backup", "in-sync set"],
    unavailableReason:
      getUnavailableReason(actionById("cluster"), state) ?? selectUnsupportedReason(state, "leaderChange"),
    perform: (services) => setFailover(services, isAppointed ? "election" : "controller"),
  };
}
