/** The measures of a compared run, for the page and for exported files. */
import { toSeconds } from "../../../base/units.ts";
import { milliseconds, secondsWords, shareWords } from "../../../data/weighing.ts";
import type { ComparedSettings, RunMeasures } from "../../../model/protocol/comparison.ts";
import { kindOfCluster } from "../../../model/protocol/config.ts";
import { count } from "../../store/format.ts";
import { COMPARED_KINDS } from "./comparedKinds.ts";

/** A measure of compared runs, which is a row of their table. */
export interface ComparedMeasure {
  readonly name: string;
  /** Name of the column in a CSV file, with the unit and without spaces. */
  readonly key: string;
  readonly value: (run: RunMeasures) => number | null;
  readonly words: (run: RunMeasures) => string;
  /** True when a value above zero means a loss. */
  readonly isLoss?: boolean;
  /** True for a detail of another measure, which is only in exported files. */
  readonly isPart?: boolean;
}

/** A setting of a run for exported files. On the page it is in the title of the column. */
interface SettingColumn {
  readonly name: string;
  readonly key: string;
  /** The value of the setting; null if the mode of the run does not have this setting. */
  readonly value: (settings: ComparedSettings) => string | number | null;
}

/** The settings of each run at the end of the time span. */
export const SETTINGS: readonly SettingColumn[] = [
  { name: "Mode", key: "mode", value: ({ mode }) => mode },
  { name: "W", key: "write_quorum", value: ({ writeQuorum }) => writeQuorum },
  { name: "R", key: "read_quorum", value: ({ readQuorum }) => readQuorum },
  {
    name: "Read policy",
    key: "read_policy",
    value: (settings) => COMPARED_KINDS[kindOfCluster(settings)].policy(settings),
  },
];

/** A measure whose text depends on its value alone. */
function measure<Value extends number | null>(
  name: string,
  key: string,
  words: (value: Value) => string,
  value: (run: RunMeasures) => Value,
): ComparedMeasure {
  return { name, key, value, words: (run) => words(value(run)) };
}

function leadersWords(changes: number | null): string {
  return changes === null ? "nobody leads" : count(changes);
}

/** All measures in the order of the table. A low page shows the first ones without scrolling. */
export const MEASURES: readonly ComparedMeasure[] = [
  measure("Write latency, p50", "client_write_latency_p50_ms", milliseconds, (run) => run.clientWriteP50),
  measure("Write latency, p99", "client_write_latency_p99_ms", milliseconds, (run) => run.clientWriteP99),
  {
    name: "Stale reads",
    key: "stale_reads",
    value: ({ stale }) => stale,
    words: ({ stale, answers }) => `${count(stale)} of ${count(answers)}`,
  },
  { ...measure("Acknowledged writes lost", "acknowledged_writes_lost", count, ({ lost }) => lost), isLoss: true },
  measure("Nobody could save", "unavailable_seconds", secondsWords, ({ unavailable }) => toSeconds(unavailable)),
  measure("Changes of leader", "leader_changes", leadersWords, ({ leaderChanges }) => leaderChanges),
  {
    ...measure("Write at the server, p50", "write_latency_p50_ms", milliseconds, ({ writeP50 }) => writeP50),
    isPart: true,
  },
  {
    ...measure("Write at the server, p99", "write_latency_p99_ms", milliseconds, ({ writeP99 }) => writeP99),
    isPart: true,
  },
  measure("Read latency, p50", "client_read_latency_p50_ms", milliseconds, (run) => run.clientReadP50),
  measure("Read latency, p99", "client_read_latency_p99_ms", milliseconds, (run) => run.clientReadP99),
  measure("Search recall, mean", "search_recall_at_k_mean", shareWords, ({ recall }) => recall),
  measure("Search recall, least", "search_recall_at_k_least", shareWords, ({ leastRecall }) => leastRecall),
  measure("Writes acknowledged", "writes_acknowledged", count, ({ acknowledged }) => acknowledged),
  measure("Writes with unknown outcome", "writes_unknown", count, ({ unknown }) => unknown),
  measure("Writes failed", "writes_failed", count, ({ failed }) => failed),
  measure("Writes skipped", "writes_skipped", count, ({ skipped }) => skipped),
  measure("Acknowledged writes missing", "acknowledged_writes_missing", count, ({ missing }) => missing),
];

/** The measures with the given keys, in the order of the keys. */
export function measuresOf(keys: readonly string[]): readonly ComparedMeasure[] {
  return keys.flatMap((wanted) => MEASURES.filter(({ key }) => key === wanted));
}

/** Explanations of the measures, which are below the table. */
export const MEASURE_NOTES: readonly string[] = [
  "Latency: what clients wait, from asking to the answer; writes are acknowledged ones, reads are reads and searches.",
  "Stale reads: answers of reads and searches that missed, contradicted or resurrected something acknowledged before they were asked.",
  "Lost: acknowledged, and the leader lacks it, a majority holds something newer in its place, or no disk holds it any more. Missing: no replica that is up at the end has it, but it comes back with one that has.",
  "Nobody could save: virtual seconds in which no write could be acknowledged, however long a client waits: no replica that takes writes and that a client reaches had as many copies within reach as the mode asks for.",
  "Writes with unknown outcome: given up by their clients, and not acknowledged later. A write that was acknowledged late counts as acknowledged. Skipped: it never left, since its client had as many operations open as it may.",
  "Search recall: the share of the true nearest that a live replica finds for the same questions, asked once per virtual second.",
];
