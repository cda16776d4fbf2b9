/** Starts a new run with the replication settings of a real database. */

import { type Preset, presetLabel } from "../../../data/databases/presets.ts";
import { applyPreset } from "../../../data/scenarios/databases/presetConfig.ts";
import { removeStandIns } from "../../../model/protocol/config/convertClusterType.ts";
import { STAND_IN_CONFLICTS } from "../../../model/protocol/config/featureTable.ts";
import { startConvertedRun } from "../controller/failoverSettings.ts";
import { intention } from "../intentions/intention.ts";
import { createDefaultConfig } from "../runLifecycle.ts";
import { selectDataset } from "../search/searchQueries.ts";

/** A lesson's shards and workload serve only that lesson, so they stay behind. The user's setup and file are kept. */
export const startPreset = intention((turn, preset: Preset) => {
  const { config, scenario, sharded } = turn.store.getState();
  const dataset = selectDataset({ config });
  const keptNote = `It keeps the ${sharded === undefined ? "" : "shards, "}network and request rates of your run.`;
  const droppedNote = config?.cluster.standIns === undefined ? "" : ` ${STAND_IN_CONFLICTS.preset}`;
  const notice = `Started a new run with the settings of ${preset.title}. ${presetLabel(preset)}.${droppedNote}`;
  return scenario === undefined
    ? startConvertedRun(turn, (current) => applyPreset(removeStandIns(current), preset), `${notice} ${keptNote}`)
    : startConvertedRun(turn, ({ seed }) => applyPreset(createDefaultConfig(seed, dataset), preset), notice);
});
