/** The changes that are worth trying for a cluster: those that are valid, and make a difference. */
import { deepEqual } from "../../base/equality.ts";
import { compileScenario } from "../../data/scenarios/scenario.ts";
import type { RunConfig } from "../../model/protocol/config/config.ts";
import { scenarioOfSetup } from "../clusterSetup.ts";
import { planColumn } from "../drillPlan.ts";
import type { ClusterSetup, DrillColumn } from "../drillTypes.ts";
import { configWithoutVectors, presetOfSetup, readEnteredSettings } from "../setupChanges.ts";
import { nameSetup } from "../setupText.ts";
import { applyChange } from "./applyChange.ts";
import { listCaveats } from "./changeCaveats.ts";
import { listLayoutChanges } from "./layoutChanges.ts";
import { describeRoutingCost, listSearchChanges } from "./searchChanges.ts";
import { listClientChanges, listDatabaseChanges, listOptionChanges } from "./settingChanges.ts";
import { pairWithSpareReplica } from "./spareReplica.ts";
import type { Change, ProposedChange } from "./suggestionTypes.ts";

/** Every option of a setup, and each database setting by its name. */
function listKeys(section: unknown, path = ""): readonly string[] {
  if (typeof section !== "object" || section === null || Array.isArray(section))
    return [path.replace(/^\.(cluster\.settings\.)?/, "")];
  return Object.entries(section).flatMap(([key, innerValue]) => listKeys(innerValue, `${path}.${key}`));
}

function listRemovedKeys(setup: ClusterSetup, changed: ClusterSetup, { settings }: ProposedChange): readonly string[] {
  const keptKeys = listKeys(changed);
  return listKeys(setup).filter(
    (key) => !keptKeys.includes(key) && !settings.some((setting) => `${key}.`.startsWith(`${setting.key}.`)),
  );
}

/** Warnings about values, such as a timeout that is too short for the network, or a setting without effect. */
function countWarnings({ testedSetup }: DrillColumn): number {
  const compiled = compileScenario(scenarioOfSetup(testedSetup));
  return compiled.ok ? compiled.value.warnings.length : Number.POSITIVE_INFINITY;
}

function isApproximate({ approximation }: ProposedChange): boolean {
  return approximation !== undefined;
}

function listSettingChanges(setup: ClusterSetup): readonly ProposedChange[] {
  const [config, preset] = [configWithoutVectors(setup), presetOfSetup(setup)];
  // A database's settings apply only if the setup names its preset.
  return preset && setup.cluster?.preset
    ? listDatabaseChanges(preset, config, readEnteredSettings(setup))
    : listOptionChanges(config);
}

/** Of two equally good changes the first is suggested, so exact settings precede approximate ones, and machines come last. */
export function listChanges(column: DrillColumn): readonly Change[] {
  const { setup } = column;
  const [config, preset] = [configWithoutVectors(setup), presetOfSetup(setup)];
  const seenConfigs: RunConfig[] = [config];
  const warnings = countWarnings(column);
  return [
    ...listClientChanges(config),
    ...listSettingChanges(setup).toSorted((a, b) => Number(isApproximate(a)) - Number(isApproximate(b))),
    ...listSearchChanges(config, preset),
    ...listLayoutChanges(setup, config, preset),
    ...pairWithSpareReplica(setup, config, listSettingChanges),
  ].flatMap((proposal) => {
    const changed = applyChange(setup, proposal);
    if (changed === undefined) return [];
    const result = configWithoutVectors(changed);
    if (seenConfigs.some((seenConfig) => deepEqual(seenConfig, result))) return [];
    const plan = planColumn({ name: nameSetup(changed), setup: changed });
    if (countWarnings(plan) > warnings + Number(isApproximate(proposal))) return [];
    seenConfigs.push(result);
    const cost = proposal.cost ?? describeRoutingCost(config, result);
    const replaces = listRemovedKeys(setup, changed, proposal);
    return [{ ...proposal, cost, plan, replaces, caveats: listCaveats(setup, changed, proposal) }];
  });
}
