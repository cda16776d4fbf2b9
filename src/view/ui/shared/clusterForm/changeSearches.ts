/** Where the clients of the form's cluster send their searches, and whether they repeat them. */
import { capitalize } from "../../../../base/formatText.ts";
import type { Preset } from "../../../../data/databases/presets.ts";
import { withoutOptions } from "../../../../data/scenarios/config/optionPaths.ts";
import { CLIENT_OPTIONS, mergeWorkload } from "../../../../data/scenarios/databases/presetOptions.ts";
import { scenarioOfSetup } from "../../../../drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../../drill/drillTypes.ts";
import { SEARCH_TARGETS } from "../../../../drill/optionLabels.ts";
import { listSearchTargets } from "../../../../drill/searchTargets.ts";
import { presetOfSetup } from "../../../../drill/setupChanges.ts";
import type { ReadPolicy, RunConfig } from "../../../../model/protocol/config/config.ts";
import type { FieldReader } from "./fieldReader.ts";

/** Another database brings its own clients. A setup that cannot name its preset spells out their options. */
export function followClients(setup: ClusterSetup, preset: Preset, initial: ClusterSetup): ClusterSetup {
  const keptSetup =
    presetOfSetup(initial)?.database === preset.database ? setup : withoutOptions(setup, CLIENT_OPTIONS);
  return keptSetup.cluster?.preset
    ? keptSetup
    : { ...keptSetup, workload: mergeWorkload(preset, scenarioOfSetup(keptSetup)) };
}

/** There is no field if the database has no leader to choose, or if its own setting is shown. */
export function readSearchTarget(reader: FieldReader, config: RunConfig, preset: Preset | undefined): RunConfig {
  const { cluster } = config;
  const targets = listSearchTargets(config, preset);
  if (targets.length === 0) return config;
  const toChoice = (value: ReadPolicy) => ({ value, label: capitalize(SEARCH_TARGETS[value]) });
  const policies = new Set<ReadPolicy>([...targets, cluster.readPolicy]);
  const { value } = reader.choose("readPolicy", toChoice(cluster.readPolicy), [...policies].map(toChoice));
  return { ...config, cluster: { ...cluster, readPolicy: value } };
}
