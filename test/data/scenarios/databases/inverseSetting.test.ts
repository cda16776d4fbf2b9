// Weaviate's ASYNC_REPLICATION_DISABLED is asyncEnabled with the opposite value.
import { expect, it } from "vitest";
import { buildDrillClusters } from "../../../../src/cli/drill/drillColumns.ts";
import { readDrillOptions } from "../../../../src/cli/drill/drillOptions.ts";
import { applySettings } from "../../../../src/data/scenarios/config/applySettings.ts";
import { expandSettings } from "../../../../src/data/scenarios/databases/databaseSettings.ts";
import { configOfSetup, scenarioOfSetup } from "../../../../src/drill/clusterSetup.ts";
import { drillLinkFragment, readDrillLink } from "../../../../src/drill/drillLink.ts";
import type { ClusterSetup } from "../../../../src/drill/drillTypes.ts";

const NAME = "ASYNC_REPLICATION_DISABLED";

function withSettings(settings: Record<string, string | number | boolean>): ClusterSetup {
  return { cluster: { preset: "weaviate", settings } };
}

function repairs(setup: ClusterSetup): boolean | undefined {
  return configOfSetup(setup).cluster.leaderless?.antiEntropy;
}

function buildWithFlags(...assignments: readonly string[]) {
  return buildDrillClusters(readDrillOptions(["--preset=weaviate", ...assignments.flatMap((set) => ["--set", set])]));
}

it.each([
  [false, [true, "true", "ON", "enabled", 1]],
  [true, [false, "false", "off", "disabled", 0]],
])("means asyncEnabled=%s with the values %j", (asyncEnabled, values) => {
  const expected = configOfSetup(withSettings({ asyncEnabled }));
  for (const name of [NAME, `env.${NAME}`])
    for (const value of values) expect(configOfSetup(withSettings({ [name]: value })), `${value}`).toEqual(expected);
});

it("refuses yes, which Weaviate would read as false", () => {
  expect(() => buildWithFlags(`${NAME}=yes`)).toThrow("must be true (on, enabled or 1) or false");
});

it("is swept with --set, and suggested for a misspelling", () => {
  expect(buildWithFlags(`${NAME}=true,false`).map(({ setup }) => repairs(setup))).toEqual([false, true]);
  expect(() => buildWithFlags("ASYNC_REPLICATION_DISABLE=true")).toThrow(`Did you mean "${NAME}"?`);
  const { problem } = expandSettings(scenarioOfSetup(withSettings({ ASYNC_REPLICATON_DISABLED: true })));
  expect(problem?.message).toContain(`Did you mean "${NAME}"?`);
});

it("refuses both names together, and says which one Weaviate follows", () => {
  const reason = `Keep only one name. In Weaviate, ${NAME}=true always stops the repair`;
  expect(() => buildWithFlags(`${NAME}=true`, "asyncEnabled=true")).toThrow(reason);
  const { problem } = expandSettings(scenarioOfSetup(withSettings({ asyncEnabled: true, [NAME]: true })));
  expect(problem?.message).toContain(reason);
});

it.each([
  [{ asyncEnabled: true }, NAME, false],
  [{ [NAME]: true }, "asyncEnabled", true],
])("lets a flag override the file's %j with %s=true", (settings, key, expected) => {
  const applied = applySettings(scenarioOfSetup(withSettings(settings)), [{ key, value: true }]);
  expect(applied.ok && repairs(applied.value)).toBe(expected);
});

it("survives a link", () => {
  const linked = readDrillLink(drillLinkFragment([{ name: "Ours", setup: withSettings({ [NAME]: true }) }]));
  expect(linked.ok && linked.value.map(({ setup }) => repairs(setup))).toEqual([false]);
});
