/** Decides what the drill runs: the workload, the length of the faults and the failures that apply to each cluster. */
import { toSeconds } from "../../base/units.ts";
import { noWithdrawals, recordRules, whyNotGuaranteed } from "../../model/checkers/guarantees.ts";
import { electsLeader, hasController, hasLeader } from "../../model/protocol/clusterTraits.ts";
import { DEFAULT_WORKLOAD, type RunConfig, type WorkloadConfig } from "../../model/protocol/config.ts";
import { LIMITS } from "../../model/protocol/limits.ts";
import { clientCountOf, workloadRates } from "../scenarios/defaults.ts";
import { compileScenario } from "../scenarios/scenario.ts";
import { configOfSetup, scenarioOfSetup } from "./clusterSetup.ts";
import { chooseFaultLength } from "./drillTiming.ts";
import type { ClusterSetup, DrillCell, DrillCluster, DrillColumn, DrillTable, FailureTask } from "./drillTypes.ts";
import { FAILURE_IDS, type FailureId } from "./failures.ts";

export const DEFAULT_DRILL_SEEDS = 5;
export const MAX_DRILL_SEEDS = 100;
/** The most columns that fit on the page. */
export const MAX_DRILL_CLUSTERS = 3;

/** One client to isolate, and one that shows what everybody else experiences. */
const MIN_CLIENTS = 2;

const OWN_VECTORS_WARNING = "The drill uses the built-in product catalogue instead of your vectors.";

function hasOwnVectors({ workload }: ClusterSetup): boolean {
  return typeof workload?.dataset === "object";
}

/** A scenario that names a vector file would not open on another computer, so the runs use built-in data. */
function prepareClients(setup: ClusterSetup): ClusterSetup {
  const file = scenarioOfSetup(setup);
  const workload = { ...setup.workload, ...workloadRates(file) };
  if (hasOwnVectors(setup)) delete workload.dataset;
  if (clientCountOf(file) < MIN_CLIENTS) workload.clients = MIN_CLIENTS;
  return { ...setup, workload };
}

/** In a partition, a region named like a replica or a client would stand in for that member. */
function renameAmbiguousRegions(setup: ClusterSetup): ClusterSetup {
  const { cluster, network } = setup;
  const rename = (name: string): string => (/^[rc]\d+$/.test(name) ? `region ${name}` : name);
  if (cluster?.regions === undefined || cluster.regions.every(({ name }) => rename(name) === name)) return setup;
  const { regions, controller } = cluster;
  const roundTrips = network?.regions?.map(({ between: [one, other], ...rest }) => ({
    ...rest,
    between: [rename(one), rename(other)] satisfies [string, string],
  }));
  return {
    ...setup,
    cluster: {
      ...cluster,
      regions: regions.map((region) => ({ ...region, name: rename(region.name) })),
      ...(controller?.region && { controller: { ...controller, region: rename(controller.region) } }),
    },
    ...(roundTrips && { network: { ...network, regions: roundTrips } }),
  };
}

/** An outage shows only in the writes that it delays, so every client must write to every shard about once a second. */
function findLeastWriteRate({ workload, shards }: RunConfig): number {
  return Math.min(LIMITS.rate.max, workload.clients * (shards?.count ?? 1));
}

/** The drill's extra writes must not fill a client's open requests while one shard hangs, and so crowd out the others. */
function makeRoomForWrites(
  { workload }: ClusterSetup,
  config: WorkloadConfig,
  writeRate: number,
): ClusterSetup["workload"] {
  const added = Math.floor(((writeRate - config.writesPerSecond) / config.clients) * toSeconds(config.clientTimeout));
  if (added <= 0 || config.maxOpen !== DEFAULT_WORKLOAD.maxOpen) return workload;
  const { maxOpen: _oldSpelling, ...others } = workload ?? {};
  return { ...others, maxInFlight: Math.min(LIMITS.inFlight.max, config.maxOpen + added) };
}

/** Names a first leader, because the first election would otherwise count as an outage in every row. */
function prepareRun(setup: ClusterSetup, leastWriteRate: number): ClusterSetup {
  const { cluster, workload } = configOfSetup(setup);
  const needsLeader = electsLeader(cluster) && cluster.initialLeader === undefined;
  return {
    ...setup,
    ...(needsLeader && { cluster: { ...setup.cluster, leader: "r1" } }),
    workload: {
      ...makeRoomForWrites(setup, workload, leastWriteRate),
      writesPerSecond: Math.max(workload.writesPerSecond, leastWriteRate),
      searchesPerSecond: workload.searchesPerSecond || DEFAULT_WORKLOAD.searchesPerSecond,
    },
  };
}

/** The names of the zones that have machines, or of the regions of an unsharded cluster. */
export function listZoneNames({ cluster, shards }: RunConfig): readonly string[] {
  if (shards === undefined) return cluster.regions.map(({ name }) => name);
  return (shards.zones ?? [])
    .filter(({ machines }) => machines.some((id) => id <= shards.machines))
    .map(({ name }) => name);
}

function explainInapplicable(id: FailureId, config: RunConfig): string | undefined {
  const { cluster } = config;
  switch (id) {
    case "follower-pause":
      return hasLeader(cluster) && cluster.replicaCount > 1 ? undefined : "no followers";
    case "follower-then-leader":
      return cluster.replicaCount > 1 ? undefined : "only one replica";
    case "controller-down":
      return hasController(cluster) ? undefined : "no controller";
    case "zone-outage":
      return listZoneNames(config).length > 0 ? undefined : "no zones";
    default:
      return undefined;
  }
}

function guaranteesWrites({ cluster, network }: RunConfig): boolean {
  const withdrawals = noWithdrawals();
  recordRules(withdrawals, cluster);
  return whyNotGuaranteed("AcknowledgedWritesKept", cluster, network, withdrawals) === "";
}

function planColumn({ name, setup }: DrillCluster, leastWriteRate: number): DrillColumn {
  const tested = prepareRun(prepareClients(renameAmbiguousRegions(setup)), leastWriteRate);
  const compiled = compileScenario(scenarioOfSetup(tested));
  if (!compiled.ok) throw new Error(`${name}: ${compiled.problem}`);
  const { config, warnings } = compiled.value;
  const cells = FAILURE_IDS.map((id): DrillCell => {
    const reason = explainInapplicable(id, config);
    return reason === undefined ? { id, status: "pending" } : { id, status: "notApplicable", reason };
  });
  return {
    name,
    setup,
    tested,
    cells,
    guaranteesWrites: guaranteesWrites(config),
    warnings: hasOwnVectors(setup) ? [OWN_VECTORS_WARNING, ...warnings] : warnings,
  };
}

/** The runs of one cell for one seed: one run, or one for each zone. */
export function listCellTasks(
  { faultLength }: Pick<DrillTable, "faultLength">,
  { tested }: DrillColumn,
  { id, status }: DrillCell,
  seed: number,
): readonly FailureTask[] {
  if (status === "notApplicable") return [];
  const task: FailureTask = { kind: "failure", setup: tested, failure: id, seed, faultLength };
  return id === "zone-outage" ? listZoneNames(configOfSetup(tested)).map((zone) => ({ ...task, zone })) : [task];
}

/** The table before its first run. The setups must have passed `checkSetup`. */
export function planDrill(clusters: readonly DrillCluster[], seeds: number = DEFAULT_DRILL_SEEDS): DrillTable {
  const configs = clusters.map(({ setup }) => configOfSetup(prepareClients(setup)));
  // Counts of lost writes are comparable only at the same rate, so the columns share the minimum.
  const leastWriteRate = Math.max(...configs.map(findLeastWriteRate));
  const columns = clusters.map((cluster) => planColumn(cluster, leastWriteRate));
  const faultLength = chooseFaultLength(configs);
  const firstRuns = columns.flatMap((column) =>
    column.cells.flatMap((cell) => listCellTasks({ faultLength }, column, cell, 1)),
  );
  return { columns, seeds, faultLength, finishedRuns: 0, totalRuns: seeds * firstRuns.length };
}
