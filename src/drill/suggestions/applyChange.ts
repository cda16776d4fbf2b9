import { applySettings } from "../../data/scenarios/config/applySettings.ts";
import { withWorkloadSection } from "../../data/scenarios/config/defaults.ts";
import { checkSetup, scenarioOfSetup } from "../clusterSetup.ts";
import type { ClusterSetup } from "../drillTypes.ts";
import type { ProposedChange } from "./suggestionTypes.ts";

/** Undefined if the result is not a valid cluster. */
export function applyChange(
  setup: ClusterSetup,
  { settings }: Pick<ProposedChange, "settings">,
): ClusterSetup | undefined {
  const file = scenarioOfSetup(setup);
  const changed = applySettings(
    settings.some(({ key }) => key.startsWith("workload.")) ? withWorkloadSection(file) : file,
    settings,
  );
  const checkResult = changed.ok ? checkSetup(changed.value) : changed;
  return checkResult.ok ? checkResult.value : undefined;
}
