/** Encodes a drill's clusters in a URL fragment. It holds no results: whoever opens the link computes them again. */
import * as z from "zod/mini";
import { FAILURE_IDS, type FailureId } from "../data/databases/failures.ts";
import { packFragment, unpackFragment } from "../data/link/fragment.ts";
import {
  booleanSchema,
  integerWithin,
  listSchema,
  nonEmptyString,
  oneOf,
  strictRecord,
} from "../data/scenarios/parsing/validators.ts";
import { checkScenario, type ScenarioResult } from "../data/scenarios/scenario.ts";
import { SCENARIO_FORMAT, SCENARIO_VERSION } from "../data/scenarios/schema.ts";
import { upgradeDrillSetup } from "../data/scenarios/upgrade/upgradeScenario.ts";
import { formatScenarioProblem, problemFromZodIssues } from "../data/scenarios/validation/scenarioProblem.ts";
import { MODEL_VERSION } from "../model/protocol/config/config.ts";
import { setupOfScenario } from "./clusterSetup.ts";
import { MAX_DRILL_CLUSTERS } from "./drillPlan.ts";
import type { DrillCluster } from "./drillTypes.ts";

/** Version of the documents that are written; newer ones are refused. */
const DOCUMENT_VERSION = 1;

const MAX_NAME_LENGTH = 100;

export interface LinkedCluster extends DrillCluster {
  /** Present if the search for a lost write was requested for this cluster. */
  readonly search?: { readonly includesDiskLoss: boolean } | undefined;
  /** The row of the selected cell, if that cell is in this column. */
  readonly selected?: FailureId | undefined;
}

/** The scenario's own schema checks the sections. */
const section = z.optional(z.unknown());

const cluster = strictRecord({
  name: nonEmptyString.check(z.maxLength(MAX_NAME_LENGTH, `must have at most ${MAX_NAME_LENGTH} characters`)),
  setup: strictRecord({ cluster: section, shards: section, network: section, workload: section }),
  search: z.optional(strictRecord({ includesDiskLoss: booleanSchema })),
  selected: z.optional(oneOf(FAILURE_IDS)),
});

const document = strictRecord({
  version: z.literal(DOCUMENT_VERSION),
  /** Selects the defaults of the options that a setup omits, so that later defaults do not change the cluster. */
  model: integerWithin(1, MODEL_VERSION),
  clusters: listSchema(cluster, 1).check(
    z.maxLength(MAX_DRILL_CLUSTERS, `must have at most ${MAX_DRILL_CLUSTERS} entries`),
  ),
});

const versions = z.object({ version: z.number(), model: z.number() });

/** The fragment, without "#", of a link to the drill of these clusters. */
export function drillLinkFragment(clusters: readonly LinkedCluster[]): string {
  const entries = clusters.map(({ name, setup, search, selected }) => ({
    name,
    setup: setupOfScenario(setup),
    search,
    selected,
  }));
  return packFragment("drill", JSON.stringify({ version: DOCUMENT_VERSION, model: MODEL_VERSION, clusters: entries }));
}

function toLinkProblem(reason: string): ScenarioResult<never> {
  return { ok: false, problem: `The link to the drill cannot be opened. ${reason}` };
}

function parseDocument(json: unknown): ScenarioResult<readonly LinkedCluster[]> {
  const linkVersions = versions.safeParse(json).data;
  if (linkVersions !== undefined && (linkVersions.version > DOCUMENT_VERSION || linkVersions.model > MODEL_VERSION)) {
    return toLinkProblem("It was made by a newer Replicascope.");
  }
  const checkResult = document.safeParse(json, { reportInput: false });
  if (!checkResult.success)
    return toLinkProblem(formatScenarioProblem(problemFromZodIssues(json, checkResult.error.issues)));
  const clusters: LinkedCluster[] = [];
  for (const [index, entry] of checkResult.data.clusters.entries()) {
    const scenario = { format: SCENARIO_FORMAT, version: SCENARIO_VERSION, ...entry.setup };
    const upgraded = upgradeDrillSetup(scenario, checkResult.data.model);
    const file = upgraded.ok ? checkScenario(upgraded.value) : upgraded;
    if (!file.ok) return toLinkProblem(`clusters[${index}].setup.${file.problem}`);
    if (entry.selected !== undefined && clusters.some(({ selected }) => selected !== undefined))
      return toLinkProblem(`clusters[${index}].selected: only one cluster can have a selected cell`);
    clusters.push({ ...entry, setup: setupOfScenario(file.value) });
  }
  return { ok: true, value: clusters };
}

/** The clusters in the fragment of a link (without "#"), or the problem. Never throws. */
export function readDrillLink(fragment: string): ScenarioResult<readonly LinkedCluster[]> {
  const text = unpackFragment("drill", fragment);
  if (typeof text !== "string") return { ok: false, problem: text.problem };
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return toLinkProblem("Its contents cannot be read.");
  }
  return parseDocument(json);
}
