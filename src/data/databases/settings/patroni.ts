import { micros, toSeconds } from "../../../base/units.ts";
import { hasController } from "../../../model/protocol/config/clusterTraits.ts";
import { minimumInSync, replicasToAcknowledge } from "../../../model/protocol/config/effectiveConfig.ts";
import { LIMITS } from "../../../model/protocol/config/limits.ts";
import { checkEnoughReplicas, defineSearchTarget } from "./commonSettings.ts";
import type { SettingCaveat, SettingGroup, SettingTable } from "./settingTable.ts";
import { integerWithUnit, ON_OR_OFF, type ValueFormat } from "./settingValues.ts";

const DOCS = "https://github.com/patroni/patroni/blob/master/docs";

const LIBPQ_DOCS = "https://www.postgresql.org/docs/current/libpq-connect.html";

const EDIT_CONFIG: SettingCaveat = {
  text: "Use patronictl edit-config, because an existing cluster ignores edits to bootstrap.dcs.",
  source: `${DOCS}/yaml_configuration.rst`,
};

const MINIMUM = { ttl: 20, loop_wait: 1, retry_timeout: 3 };
const TIMING_RULE =
  "Patroni 3.2 and later enforce ttl ≥ 20, loop_wait ≥ 1, retry_timeout ≥ 3 and loop_wait + 2 × retry_timeout ≤ ttl.";

/** Patroni raises a smaller value instead of refusing it. */
function secondsFrom(minimum: number, simulatedMax = LIMITS.controllerTimeout.max): ValueFormat<number> {
  const format = integerWithUnit("seconds", { min: 0, simulatedMax: toSeconds(simulatedMax) });
  const { accepts, parse } = integerWithUnit("seconds", { min: minimum, simulatedMax: toSeconds(simulatedMax) });
  return { accepts, parse: (text) => ("value" in format.parse(text) ? format.parse(text) : parse(text)) };
}

const TIMINGS: SettingGroup<typeof MINIMUM> = {
  label: "Failover",
  formSection: "main",
  settings: {
    ttl: {
      description: "Seconds until a silent leader is replaced.",
      format: secondsFrom(MINIMUM.ttl),
      default: 30,
      optionPaths: ["cluster.controller.failoverAfter"],
      caveats: [EDIT_CONFIG],
    },
    loop_wait: {
      description: "Seconds between Patroni’s checks.",
      format: secondsFrom(MINIMUM.loop_wait, LIMITS.timing.max),
      default: 10,
      optionPaths: ["cluster.controller.pingInterval"],
      caveats: [EDIT_CONFIG],
    },
    retry_timeout: {
      description: "Seconds that the leader retries etcd.",
      format: secondsFrom(MINIMUM.retry_timeout),
      default: 10,
      optionPaths: ["cluster.controller.lease"],
      formula: "loop_wait + retry_timeout",
      dependsOn: "loop_wait",
      caveats: [EDIT_CONFIG],
    },
  },
  note: TIMING_RULE,
  read: ({ cluster: { controller } }) => {
    if (controller === undefined) return undefined;
    const { failoverAfter, pingInterval, lease } = controller;
    if (lease === undefined) return { none: "Patroni’s leader always holds a lease, and this cluster has none." };
    const retry_timeout = toSeconds(micros(lease - pingInterval));
    return { values: { ttl: toSeconds(failoverAfter), loop_wait: toSeconds(pingInterval), retry_timeout } };
  },
  correct: (enteredValues) => {
    const ttl = Math.max(MINIMUM.ttl, enteredValues.ttl);
    const wantedRetry = Math.max(MINIMUM.retry_timeout, enteredValues.retry_timeout);
    const loop_wait = Math.max(MINIMUM.loop_wait, Math.min(enteredValues.loop_wait, ttl - 2 * wantedRetry));
    const retry_timeout = Math.min(wantedRetry, Math.floor((ttl - loop_wait) / 2));
    return { values: { ttl, loop_wait, retry_timeout }, rule: TIMING_RULE };
  },
  listAlternatives: (values) => {
    const ttl = Math.max(MINIMUM.ttl, Math.round(values.ttl / 2));
    const limit = (time: number): number => Math.min(time, Math.floor(ttl / 4));
    return [
      { ttl, loop_wait: limit(values.loop_wait), retry_timeout: limit(values.retry_timeout) },
      { retry_timeout: Math.ceil(values.retry_timeout / 2) },
      { loop_wait: Math.ceil(values.loop_wait / 2) },
    ];
  },
  write: ({ ttl, loop_wait, retry_timeout }) => ({
    "cluster.controller.failoverAfter": `${ttl}s`,
    "cluster.controller.pingInterval": `${loop_wait}s`,
    "cluster.controller.lease": `${loop_wait + retry_timeout}s`,
  }),
};

const WRITES: SettingGroup<{
  synchronous_mode: boolean;
  synchronous_node_count: number;
  synchronous_mode_strict: boolean;
}> = {
  label: "Write",
  formSection: "main",
  settings: {
    synchronous_mode: {
      description: "Whether writes wait for a standby.",
      format: ON_OR_OFF,
      default: false,
      optionPaths: ["cluster.mode"],
      formula: "quorum if true, otherwise async",
      notSimulated: {
        quorum: "Any standby could then confirm a write, so one silent standby need not stop writes. Use true instead.",
      },
      caveats: [EDIT_CONFIG],
    },
    synchronous_node_count: {
      description: "Standbys that a write waits for.",
      format: integerWithUnit("count", { min: 1 }),
      default: 1,
      optionPaths: ["cluster.writeQuorum"],
      formula: "synchronous_node_count + 1",
      caveats: [EDIT_CONFIG],
    },
    synchronous_mode_strict: {
      description: "Whether writes stop without any standby.",
      format: ON_OR_OFF,
      default: false,
      optionPaths: ["cluster.controller.minInSync"],
      formula: "2 if true, otherwise 1",
      caveats: [
        {
          text: "Even in strict mode, a failover can lose a commit that was cancelled while it waited.",
          source: `${DOCS}/replication_modes.rst`,
          appliesTo: (value) => value === true,
        },
        EDIT_CONFIG,
      ],
    },
  },
  note: "In Patroni’s dynamic configuration. Patroni manages synchronous_standby_names itself.",
  read: ({ cluster }) => {
    if (!hasController(cluster)) return undefined;
    const [requiredCopies, minInSync] = [replicasToAcknowledge(cluster), minimumInSync(cluster)];
    return {
      values: {
        synchronous_mode: requiredCopies > 1 || (cluster.replicaCount === 1 && cluster.mode !== "asynchronous"),
        synchronous_node_count: Math.max(1, requiredCopies - 1),
        synchronous_mode_strict: minInSync > 1,
      },
      mismatch: minInSync > 2 ? `Strict mode requires only two replicas in sync, not ${minInSync}.` : undefined,
    };
  },
  listActive: (values) => (values.synchronous_mode ? Object.keys(values) : ["synchronous_mode"]),
  correct: (values, { cluster }) => ({
    values: {
      ...values,
      synchronous_node_count: Math.min(values.synchronous_node_count, Math.max(1, cluster.replicaCount - 1)),
    },
    rule: "Patroni waits for no more standbys than there are.",
  }),
  check: (values, config) =>
    values.synchronous_mode && values.synchronous_mode_strict ? checkEnoughReplicas(2, config) : undefined,
  listAlternatives: ({ synchronous_node_count: count }) => [{ synchronous_node_count: count + 1 }],
  write: ({ synchronous_mode, synchronous_node_count, synchronous_mode_strict }, { cluster }) =>
    synchronous_mode
      ? {
          "cluster.mode": "quorum",
          "cluster.writeQuorum": Math.min(synchronous_node_count + 1, cluster.replicaCount),
          "cluster.controller.minInSync": synchronous_mode_strict ? 2 : 1,
        }
      : { "cluster.mode": "async" },
};

const DEFAULT_LAG_BYTES = 1_048_576;
/** An estimate of how many rows with 1,536 dimensions fit into the default limit. */
export const DEFAULT_LAG_ROWS = 150;
const ROW_BYTES = DEFAULT_LAG_BYTES / DEFAULT_LAG_ROWS;

const LAG_LIMIT: SettingGroup<{ maximum_lag_on_failover: number }> = {
  label: "Lag limit",
  formSection: "more",
  settings: {
    maximum_lag_on_failover: {
      description: "Bytes of log that a new leader may lack.",
      format: integerWithUnit("bytes", { min: 0, simulatedMax: Math.round(LIMITS.maxFailoverLag.max * ROW_BYTES) }),
      default: DEFAULT_LAG_BYTES,
      optionPaths: ["cluster.controller.maxFailoverLag"],
      formula: "maximum_lag_on_failover ÷ the size of a write",
      caveats: [
        {
          text: "Without synchronous_mode, a failover can lose this much log, plus the writes of the last ttl seconds.",
          source: `${DOCS}/replication_modes.rst`,
        },
        EDIT_CONFIG,
      ],
    },
  },
  note: "The simulation assumes about 7,000 bytes for each write.",
  read: ({ cluster }) => {
    const rows = cluster.controller?.maxFailoverLag;
    return rows === undefined ? undefined : { values: { maximum_lag_on_failover: Math.round(rows * ROW_BYTES) } };
  },
  listAlternatives: ({ maximum_lag_on_failover: bytes }) =>
    [Math.floor(bytes / 16), 16 * bytes].map((otherBytes) => ({ maximum_lag_on_failover: otherBytes })),
  write: (values) => ({ "cluster.controller.maxFailoverLag": Math.round(values.maximum_lag_on_failover / ROW_BYTES) }),
};

const FAILSAFE: SettingGroup<{ failsafe_mode: boolean }> = {
  label: "Failsafe",
  formSection: "more",
  settings: {
    failsafe_mode: {
      description: "Whether a leader that reaches all members carries on without etcd.",
      format: ON_OR_OFF,
      default: false,
      optionPaths: ["cluster.controller.failsafe"],
      caveats: [
        {
          text: "Update Patroni on every member before you turn on failsafe_mode.",
          source: `${DOCS}/dcs_failsafe_mode.rst`,
          appliesTo: (value) => value === true,
        },
        EDIT_CONFIG,
      ],
    },
  },
  read: ({ cluster: { controller } }) => controller && { values: { failsafe_mode: controller.failsafe === true } },
  write: (values) => ({ "cluster.controller.failsafe": values.failsafe_mode }),
};

const READS = defineSearchTarget("target_session_attrs", {
  description: "Where searches go: to the primary, or also to standbys.",
  policies: { primary: "leader", "read-write": "leader", any: "any", "prefer-standby": "any" },
  approximated: ["prefer-standby"],
  default: "any",
  caveats: [
    {
      text: "Set this only on a separate connection for searches, or writes can reach a read-only standby. List every host there, and set connection and query timeouts.",
      source: LIBPQ_DOCS,
      appliesTo: (value) => value === "any" || value === "prefer-standby",
    },
    {
      text: "With any, libpq stays with the first host that it reaches, so the order of the hosts decides where searches go.",
      source: LIBPQ_DOCS,
      appliesTo: (value) => value === "any",
    },
    {
      text: "The JavaScript client pg ignores target_session_attrs.",
      source: "https://github.com/brianc/node-postgres/blob/master/packages/pg/lib/connection-parameters.js",
    },
  ],
  note: "In the libpq connection string for searches, which lists every server. Writes need a connection to the primary.",
  print: (value) => `target_session_attrs=${value}`,
});

export const PATRONI_SETTINGS: SettingTable = {
  section: "bootstrap.dcs.",
  groups: [TIMINGS, WRITES, READS, LAG_LIMIT, FAILSAFE],
  fixed: [
    { name: "synchronous_commit", prefix: "postgresql.parameters.", value: true },
    { name: "nofailover", prefix: "tags.", value: false },
  ],
  notSimulated: {
    synchronous_commit: "With off or local, writes would not wait for a standby even in synchronous mode.",
    synchronous_standby_names: "It would choose the standbys that writes wait for, as synchronous_mode does.",
    primary_start_timeout: "It would limit how long Patroni restarts a crashed PostgreSQL before it fails over.",
    nofailover: "It would keep a standby from becoming the leader.",
  },
};
