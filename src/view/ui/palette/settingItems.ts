/** The settings that the command palette can focus. */
import { capitalize } from "../../../base/formatText.ts";
import type { ClusterKind, Rules } from "../../../model/protocol/config.ts";
import { HAS_RULE } from "../../../model/protocol/safetyRules.ts";
import { RAFT_RULE_LABELS } from "../../narration/commandText.ts";
import { selectClusterKind } from "../../store/clusterKind.ts";
import { isPuzzleOpen } from "../../store/puzzle.ts";
import { isShardOverview } from "../../store/shardSelection.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { UNAVAILABLE } from "../actions/unavailableReasons.ts";
import { RULE_NOTES } from "../panels/settings/SafetyRulesSection.tsx";
import { hasPresenterControls } from "./actionItems.ts";
import type { PaletteItem } from "./paletteItem.ts";

type Requirement = ClusterKind | "noPuzzle" | "unsharded";

/** The title must match a field label or section heading in the settings panel. */
type Setting = readonly [title: string, description: string, synonyms: readonly string[], ...needs: Requirement[]];

const RULE_SYNONYMS: Readonly<Partial<Record<keyof Rules, readonly string[]>>> = {
  checkQuorum: ["split brain"],
  preVote: ["prevote"],
  logUpToDateCheck: ["election restriction"],
};

const SETTINGS: readonly Setting[] = [
  ["Packet loss", "The share of messages that the network drops", ["retry", "idempotent", "lossy"]],
  [
    "Read policy",
    "Which replicas may answer a read",
    ["linearizable", "strong consistency", "stale", "session"],
    "led",
  ],
  ["Network latency", "How long messages take", ["delay", "jitter", "bandwidth"]],
  ["Elections", "Election timeouts and the heartbeat interval", ["failover"], "led"],
  ["Replicas", "The size of the cluster", ["replication factor", "node", "server"], "noPuzzle"],
  ["Dataset", "The items that the cluster stores", ["products", "colours"], "noPuzzle"],
  ["Regions", "Place replicas around the world", ["geo-replication"]],
  ["Duplication", "The share of messages that arrive twice", ["duplicate packets"]],
  ["Reordering", "The share of messages that arrive out of order", ["packets"]],
  ["Link settings", "Latency and loss for a single link", ["asymmetric"]],
  ["Workload", "Writes, reads and searches per second", ["load", "rate", "throughput"], "noPuzzle"],
  ["Processing time", "How long a replica takes to process an operation", ["CPU"]],
  ["Disk sync", "How long a disk takes to make a write durable", ["fsync"]],
  ["Retries", "Further attempts after a read or search times out", ["overload", "attempts"], "unsharded", "led"],
  [
    "Retry backoff",
    "How long a client waits before it tries again",
    ["overload", "exponential backoff"],
    "unsharded",
    "led",
  ],
  ["Retry budget", "Stop retrying while many requests time out", ["overload", "throttling"], "unsharded", "led"],
  ["Load balancing", "How clients spread reads over the replicas", ["overload", "round robin"], "unsharded", "led"],
  ["Queue timeout", "Drop reads that have waited too long", ["overload", "load shedding"], "unsharded", "led"],
  ["Queue priority", "Let heartbeats and writes overtake reads", ["overload", "FIFO"], "unsharded", "led"],
  ["Quorum reads wait", "Wait for the newest entry in the read quorum", [], "led"],
  ["Allow degraded mode", "Stop waiting for an unresponsive replica", ["semi-synchronous"], "led"],
  ["Conflict rule", "Which concurrent write wins", ["last write wins", "LWW"], "leaderless"],
  ["Read repair", "Update stale replicas during reads", ["eventual consistency"], "leaderless"],
  ["Read before writing", "Fetch an item’s version before changing it", [], "leaderless"],
  ["Hinted handoff", "Keep writes for unreachable replicas", ["hints"], "leaderless"],
  ["Anti-entropy", "Compare and repair replicas in the background", ["eventual consistency"], "leaderless"],
  ["Confirm search results", "Check each result with other replicas", [], "leaderless"],
  ["Tombstone lifetime", "How long deletes are remembered", ["grace period"], "leaderless"],
  ["Search index", "Exact or approximate search", ["HNSW", "recall", "efConstruction"]],
  ["Embedding model", "Migrate to another model", ["re-embedding"]],
  ["Membership changes", "How membership changes are made", ["joint consensus", "learners"], "led", "unsharded"],
  ...RULE_NOTES.map(([rule, note]): Setting => {
    const needs: readonly Requirement[] = HAS_RULE.leaderless(rule) ? [] : ["led"];
    // Without the switch beside it, a note that starts with "On:" would read as the current value.
    const description = note.replace(/^(On|Off):/, (prefix) => `When ${prefix.toLowerCase()}`);
    return [capitalize(RAFT_RULE_LABELS[rule]), description, ["safety rule", ...(RULE_SYNONYMS[rule] ?? [])], ...needs];
  }),
];

function getUnavailableReason(needs: readonly Requirement[], state: ViewState): string | undefined {
  if (state.config === undefined) return UNAVAILABLE.noRun;
  if (needs.includes("noPuzzle") && isPuzzleOpen(state)) return UNAVAILABLE.puzzle;
  if (needs.includes("unsharded") && state.sharded !== undefined) return UNAVAILABLE.sharded;
  const kind = selectClusterKind(state);
  if (needs.includes("leaderless") && kind === "led") return UNAVAILABLE.needsLeaderless;
  if (needs.includes("led") && kind === "leaderless") return "Switch to a mode with a leader first.";
  if (hasPresenterControls(state)) return UNAVAILABLE.presenting;
  return isShardOverview(state) ? UNAVAILABLE.shardOverview : undefined;
}

export function buildSettingItems(state: ViewState): readonly PaletteItem[] {
  return SETTINGS.map(([title, description, synonyms, ...needs]) => ({
    title,
    description,
    synonyms,
    unavailable: getUnavailableReason(needs, state),
    perform: ({ store }) => store.setState({ panel: "settings", sheetOpen: true, settingToFocus: title }),
  }));
}
