// Translates a simulated trial into a real run: the same machines in the same roles, and the faults of its scenario.
import { assertDefined } from "../../../src/base/assert.ts";
import { isReplica, replicaIds } from "../../../src/base/ids.ts";
import { listRows, readSettings, type SettingValues } from "../../../src/data/databases/settings/settingTable.ts";
import { parseDuration } from "../../../src/data/formats/duration.ts";
import type { EncodedAction } from "../../../src/data/scenarios/actions/actionSchema.ts";
import { expandSettings } from "../../../src/data/scenarios/databases/databaseSettings.ts";
import { findAppliedPreset } from "../../../src/data/scenarios/databases/presetOptions.ts";
import type { ScenarioFile } from "../../../src/data/scenarios/schema.ts";
import { configOfSetup, nameMember } from "../../../src/drill/clusterSetup.ts";
import { withEveryEligibleMember } from "../../../src/drill/controllerVariants.ts";
import { chooseGrace, chooseSettlingTime } from "../../../src/drill/drillTiming.ts";
import type { FailureTrial } from "../../../src/drill/drillTypes.ts";
import { listInitialRoles } from "../../../src/drill/faultTargets.ts";
import { memberCount, type RunConfig } from "../../../src/model/protocol/config/config.ts";
import { restartTimeOf } from "../../../src/model/protocol/config/effectiveConfig.ts";
import { listControllerMembers } from "../../../src/model/protocol/controller/controllerMembers.ts";
import type { RealDatabase } from "../adapters/realDatabases.ts";
import type { DatabaseId, FaultStep, Host, Layout, RunPlan } from "../rig/layout.ts";

const LEADER_FIRST = ["leader", "inSync", "follower"];
/** Adapters pass settings on to servers. In place of these, they follow the layout's read policy or voters. */
const LAYOUT_SETTINGS: Readonly<Partial<Record<DatabaseId, string>>> = {
  etcd: "consistency",
  redis: "role",
  patroni: "target_session_attrs",
  opensearch: "preference",
  weaviate: "RAFT_BOOTSTRAP_EXPECT",
};

function readFullSettings(scenario: ScenarioFile, config: RunConfig, { id }: RealDatabase): SettingValues {
  const { groups } = assertDefined(findAppliedPreset(scenario), "the scenario's preset").database.settings;
  const values = readSettings(groups, config, expandSettings(scenario).effectiveValues);
  return Object.fromEntries(
    listRows(...groups).flatMap(({ name, prefix = "" }) => {
      const value = values[name];
      return value === undefined || name === LAYOUT_SETTINGS[id] ? [] : [[`${prefix}${name}`, value]];
    }),
  );
}

function listShardMachines(config: RunConfig): Layout["shards"] {
  const { controller, initialLeader, replicaCount } = config.cluster;
  if (controller === undefined && config.shards === undefined) {
    const ids = replicaIds(replicaCount).toSorted((a, b) => Number(b === initialLeader) - Number(a === initialLeader));
    return [ids.map((id) => nameMember(config, id))];
  }
  return listInitialRoles(config).map((voters) =>
    voters.toSorted((a, b) => LEADER_FIRST.indexOf(a.role) - LEADER_FIRST.indexOf(b.role)).map(({ member }) => member),
  );
}

function planLayout(scenario: ScenarioFile, config: RunConfig, database: RealDatabase): Layout {
  const dataHost = (ordinal: number, name: string): Host => ({ name, ip: `127.1.0.${10 + ordinal}` });
  const ownHost = (at: number): Host => ({ name: `controller${at + 1}`, ip: `127.1.0.${31 + at}` });
  const shards = listShardMachines(config);
  const leader = shards[0]?.[0];
  const members = replicaIds(memberCount(config)).map((id) => dataHost(id, nameMember(config, id)));
  // With an even number of nodes, the real database decides which node does not vote.
  const placed = listControllerMembers(withEveryEligibleMember(config)).map(({ address }, at) =>
    isReplica(address) ? dataHost(address, nameMember(config, address)) : ownHost(at),
  );
  return {
    database: database.id,
    settings: readFullSettings(scenario, config, database),
    readPolicy: config.cluster.readPolicy,
    replicas: members.toSorted((a, b) => Number(b.name === leader) - Number(a.name === leader)),
    controllers:
      placed.length > 0 ? placed : Array.from({ length: database.controllerMachines }, (_, at) => ownHost(at)),
    shards,
    workload: { ...config.workload, ...(!database.canSearch && { searchesPerSecond: 0 }) },
  };
}

function planStep(action: EncodedAction, config: RunConfig): FaultStep {
  const at = parseDuration(assertDefined(action.at, "the time of an action"));
  switch (action.do) {
    case "crash":
    case "restart":
    case "wipe":
    case "pause":
    case "resume": {
      const host = assertDefined(action.replica ?? action.machine, "the machine of an action");
      return { at, host, do: action.do !== "crash" ? action.do : action.silent ? "powerOff" : "kill" };
    }
    case "partition":
      return { at, do: "isolate", host: assertDefined(action.groups[0]?.[0], "the isolated machine") };
    case "heal":
    case "crashController":
    case "restartController":
      return { at, do: action.do };
    case "restartAll":
      return { at, do: action.do, downtime: restartTimeOf(config.cluster) };
    default:
      throw new Error(`The rig cannot carry out the action "${action.do}".`);
  }
}

export function planRun(trial: FailureTrial, database: RealDatabase, extraSettings: SettingValues = {}): RunPlan {
  const { scenario, faultLength, isolatedClients, repairAt } = trial;
  const config = configOfSetup(scenario, scenario.seed);
  const steps = (scenario.actions ?? []).map((action) => planStep(action, config));
  // Without a fault, the clients write for as long as they do in the scenario.
  const settlingTime =
    steps.length > 0 ? chooseSettlingTime(config) : parseDuration(assertDefined(scenario.until, "an end"));
  const layout = planLayout(scenario, config, database);
  return {
    layout: { ...layout, settings: { ...layout.settings, ...extraSettings } },
    steps,
    repairAt,
    settlingTime,
    grace: chooseGrace(config),
    faultLength,
    isolatedClients,
  };
}
