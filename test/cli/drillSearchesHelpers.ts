import { assertDefined } from "../../src/base/assert.ts";
import { buildDrillReport } from "../../src/cli/drill/drillReport.ts";
import { drillSetup } from "../support/drills.ts";

export const table = await drillSetup({ cluster: { preset: "weaviate", settings: { asyncEnabled: false } } });

export const outcome = { table, searches: [], suggestions: [] };

export const { failures } = assertDefined(buildDrillReport(outcome).clusters[0], "a cluster");
