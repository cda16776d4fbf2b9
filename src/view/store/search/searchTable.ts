/**
 * Compares the answers of all replicas to one search: a row for each item of the true answer (the k nearest items), a
 * column for each replica. A cell has the rank that the replica gave to the item, and a mark for what is wrong. An item
 * was *shifted* when something above it is missing, or should not be there. It *moved* when its order among the true
 * items is wrong; only another version of the item, or an approximate search, can cause that.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import { compareVersions, type Item, type Version } from "../../../model/protocol/item.ts";
import type {
  JudgedNeighbour,
  ReplicaAnswer,
  SearchComparison,
} from "../../../model/protocol/search/searchComparison.ts";

/**
 * `missing`, `outdated` and `ghost` (a deleted item) disappear by themselves, `lost` does not. `atRisk`: the write awaits
 * its rollback. `displaced`: a wrong item took its place. `skipped`: an approximate index missed it. `unconfirmed` is no
 * fault: a newer write is not acknowledged yet. `unsearchable`: the replica has the newest write, and its next refresh
 * corrects the answer.
 */
export type SearchMark = (typeof SEARCH_MARKS)[number];

/** The marks in the order in which the legend lists them. */
const SEARCH_MARKS = [
  "missing",
  "unsearchable",
  "displaced",
  "skipped",
  "outdated",
  "ghost",
  "unconfirmed",
  "atRisk",
  "lost",
] as const;

/** The place of one item in the answer of one replica, and the mark for its fault. */
export interface SearchCell {
  readonly replicaId: ReplicaId;
  readonly alive: boolean;
  /** Rank of the item in the answer, from 1; undefined when the answer does not contain it. */
  readonly rank: number | undefined;
  /** The similarity of the replica's own version, if the answer contains it. */
  readonly score?: number;
  readonly mark: SearchMark | undefined;
  /** Number of ranks below the true rank; negative above it, and 0 for an item without a true rank. */
  readonly shift: number;
  /** True when the order of this item among the true ones is wrong, not only its rank. */
  readonly isReordered: boolean;
}

/** Number of faults of each kind in one answer. */
type SearchFaults = Readonly<Record<SearchMark | "moved", number>>;

/** One item, with a cell for each replica. */
export interface SearchRow {
  readonly item: Item;
  /** The similarity of `item` to the query. */
  readonly score: number;
  /** The true rank, from 1; undefined for an item that does not belong to the answer. */
  readonly rank: number | undefined;
  readonly cells: readonly SearchCell[];
}

export interface SearchColumn {
  readonly replicaId: ReplicaId;
  readonly alive: boolean;
  /** Number of true items that the replica returned in their true version, or that a newer write has changed there. */
  readonly recall: number;
  readonly faults: SearchFaults;
}

interface SearchTable {
  readonly columns: readonly SearchColumn[];
  readonly rows: readonly SearchRow[];
  /** Items that some replica returned although they do not belong to the answer. */
  readonly extraRows: readonly SearchRow[];
  /** Number of items in the true answer, with which `recall` is compared. */
  readonly outOf: number;
  /** The marks that occur in the table, for its legend. */
  readonly marks: readonly SearchMark[];
  /** True when some item moved. `hasShifted`: some item was only shifted. */
  readonly hasMoved: boolean;
  readonly hasShifted: boolean;
}

type ItemStatus = SearchComparison["latestItems"][number];

export type LossMark = "atRisk" | "lost";

/** Undefined if the cluster can still keep the item's newest acknowledged write. */
export function getLossMark(status: ItemStatus | undefined): LossMark | undefined {
  if (status?.atRisk) return "atRisk";
  return status?.isLost ? "lost" : undefined;
}

export function isLossMark(mark: SearchMark | undefined): mark is LossMark {
  return mark === "atRisk" || mark === "lost";
}

/** The mark for an item that is in an answer; undefined if the answer is right about it. */
export function classifyReturnedItem(
  { id, version }: JudgedNeighbour,
  status: ItemStatus | undefined,
  { replaced = [], unsearchable = [] }: Pick<ReplicaAnswer, "replaced" | "unsearchable"> = {},
) {
  if (status === undefined) return "unconfirmed";
  const order = replaced.includes(id) ? -1 : compareVersions(version, status.version);
  if (order > 0) return "unconfirmed";
  if (order === 0 && !status.deleted) return undefined;
  const loss = getLossMark(status);
  if (loss !== undefined) return loss;
  if (unsearchable.includes(id)) return "unsearchable";
  return status.deleted ? "ghost" : "outdated";
}

/** The items of one answer by their ids, each with its rank there. */
type RankedItems = ReadonlyMap<
  string,
  { readonly neighbour: JudgedNeighbour; readonly rank: number; readonly isReordered: boolean }
>;

/** A row's item, with its ground truth. */
interface ExpectedItem extends Pick<JudgedNeighbour, "id" | "score"> {
  readonly trueRank: number | undefined;
  readonly standing: ItemStatus | undefined;
}

function cellOf(
  { id, score, trueRank, standing }: ExpectedItem,
  answer: ReplicaAnswer,
  ranking: RankedItems,
  k: number,
): SearchCell {
  const { replicaId, alive } = answer;
  const ranked = alive ? ranking.get(id) : undefined;
  if (ranked === undefined) {
    const isLacked = alive && trueRank !== undefined;
    const mark = isLacked ? classifyMissingItem(answer, id, { loss: getLossMark(standing), k, score }) : undefined;
    return { replicaId, alive, rank: undefined, mark, shift: 0, isReordered: false };
  }
  const shift = trueRank === undefined ? 0 : ranked.rank - trueRank;
  const mark = classifyReturnedItem(ranked.neighbour, standing, answer);
  // When an item is at its true rank, no movement is visible. The items that passed it show it instead.
  return {
    replicaId,
    alive,
    rank: ranked.rank,
    score: ranked.neighbour.score,
    mark,
    shift,
    isReordered: ranked.isReordered && shift !== 0,
  };
}

/** The reason why an item of the true answer is missing. "lost" and "missing": the replica lacks its right version. */
export function classifyMissingItem(
  answer: ReplicaAnswer,
  id: string,
  { loss, k, score }: { readonly loss: LossMark | undefined; readonly k: number; readonly score: number | undefined },
): "missing" | "unsearchable" | "displaced" | "skipped" | "unconfirmed" | LossMark {
  if (answer.unconfirmed?.includes(id) === true) return "unconfirmed";
  if (isMissedByIndex(answer, id, k, score)) return "skipped";
  if (answer.unanswered?.includes(id) === true) return "displaced";
  if (loss !== undefined) return loss;
  return answer.unsearchable?.includes(id) === true ? "unsearchable" : "missing";
}

/** True when an exact search at this replica would have found the item: it is there, with too few better ones. */
export function isMissedByIndex(
  { unanswered, neighbours }: ReplicaAnswer,
  id: string,
  k: number,
  score: number | undefined,
): boolean {
  if (unanswered?.includes(id) !== true) return false;
  const last = neighbours.at(-1);
  if (neighbours.length < k || last === undefined || score === undefined) return true;
  return last.score < score || (last.score === score && id < last.id);
}

/** An item of the true answer, as one replica returned it. */
interface ReturnedItem {
  readonly id: string;
  readonly trueRank: number;
  /** True when the replica returned the true version of the item. */
  readonly isTrue: boolean;
  /** True when the item is at its true rank. */
  readonly isInPlace: boolean;
}

/**
 * Finds the fewest items whose removal leaves the rest in the correct order, preferring items with a wrong version or
 * rank. The quadratic longest-increasing-subsequence search is fast enough for k up to 50.
 */
export function findReorderedItems(returned: readonly ReturnedItem[]): ReadonlySet<string> {
  const chains: { weight: number; from: number }[] = [];
  let end = -1;
  for (const [index, { trueRank, isTrue, isInPlace }] of returned.entries()) {
    let from = -1;
    for (let before = 0; before < index; before += 1) {
      if ((returned[before]?.trueRank ?? Infinity) > trueRank) continue;
      if ((chains[before]?.weight ?? 0) > (chains[from]?.weight ?? 0)) from = before;
    }
    // Maximize the length first, then the number of correct versions, then the number of correct ranks.
    const weight = 1_000_000 + (isTrue ? 1_000 : 0) + (isInPlace ? 1 : 0);
    chains.push({ weight: (chains[from]?.weight ?? 0) + weight, from });
    if ((chains[index]?.weight ?? 0) > (chains[end]?.weight ?? 0)) end = index;
  }
  const moved = new Set(returned.map(({ id }) => id));
  for (let index = end; index >= 0; index = chains[index]?.from ?? -1) moved.delete(returned[index]?.id ?? "");
  return moved;
}

/** The rank of each item in an answer, and whether the item moved. */
function rankItems({ neighbours }: ReplicaAnswer, truth: ReadonlyMap<string, readonly [number, Version]>): RankedItems {
  const returned = neighbours.flatMap(({ id, version }, index): readonly ReturnedItem[] => {
    const trueEntry = truth.get(id);
    if (trueEntry === undefined) return [];
    const [trueRank, trueVersion] = trueEntry;
    return [{ id, trueRank, isTrue: compareVersions(version, trueVersion) === 0, isInPlace: trueRank === index + 1 }];
  });
  const moved = findReorderedItems(returned);
  return new Map(
    neighbours.map((neighbour, index) => [
      neighbour.id,
      { neighbour, rank: index + 1, isReordered: moved.has(neighbour.id) },
    ]),
  );
}

function findUnexpectedItems(comparison: SearchComparison): readonly JudgedNeighbour[] {
  const trueIds = new Set(comparison.trueNearest.map(({ id }) => id));
  const best = new Map<string, { readonly rank: number; readonly neighbour: JudgedNeighbour }>();
  for (const { alive, neighbours } of comparison.answers) {
    if (!alive) continue;
    for (const [rank, neighbour] of neighbours.entries()) {
      const before = best.get(neighbour.id);
      if (!trueIds.has(neighbour.id) && (before === undefined || rank < before.rank)) {
        best.set(neighbour.id, { rank, neighbour });
      }
    }
  }
  return [...best.values()]
    .sort((a, b) => a.rank - b.rank || (a.neighbour.id < b.neighbour.id ? -1 : 1))
    .map(({ neighbour }) => neighbour);
}

function countRecalled(rows: readonly SearchRow[], slot: number): number {
  const cells = rows.flatMap((row) => row.cells[slot] ?? []);
  return cells.filter(({ mark, rank }) => mark === "unconfirmed" || (mark === undefined && rank !== undefined)).length;
}

/** The faults in one answer. They are counted over all rows, because missing items have rows too. */
function countFaults(rows: readonly SearchRow[], slot: number): SearchFaults {
  const cells = rows.flatMap((row) => row.cells[slot] ?? []);
  const count = (target: SearchMark) => cells.filter(({ mark }) => mark === target).length;
  return {
    missing: count("missing"),
    unsearchable: count("unsearchable"),
    displaced: count("displaced"),
    skipped: count("skipped"),
    outdated: count("outdated"),
    ghost: count("ghost"),
    unconfirmed: count("unconfirmed"),
    atRisk: count("atRisk"),
    lost: count("lost"),
    moved: cells.filter(({ isReordered }) => isReordered).length,
  };
}

/** True when an answer is wrong, and not only more recent than the newest acknowledged data. */
export function isAnswerWrong({ alive, faults }: Pick<SearchColumn, "alive" | "faults">): boolean {
  return alive && SEARCH_MARKS.some((mark) => mark !== "unconfirmed" && faults[mark] > 0);
}

/** True when some answer is wrong about this item, or has moved it. */
export function rowHasDifference({ cells, rank }: SearchRow): boolean {
  return rank === undefined || cells.some(({ mark, isReordered }) => mark !== undefined || isReordered);
}

/** The sentence in place of `hiddenCount` rows without differences, when only differences are shown. */
export function describeHiddenRows(hiddenCount: number, running: number): string {
  const [rows, pronoun] = hiddenCount === 1 ? ["row is", "it"] : ["rows are", "them"];
  const reason =
    running === 0
      ? "no replica is running"
      : running === 1
        ? `the only running replica is correct about ${pronoun}`
        : `the running replicas agree on ${pronoun}`;
  return `${hiddenCount} ${rows} not shown: ${reason}.`;
}

/** Compares the answers of all replicas item by item, and marks their faults. */
export function buildSearchTable(comparison: SearchComparison): SearchTable {
  const { trueNearest, answers, k } = comparison;
  const standings = new Map(comparison.latestItems.map((status) => [status.id, status]));
  const trueRanks = new Map(trueNearest.map(({ id, version }, index) => [id, [index + 1, version] as const]));
  const rankings = answers.map((answer) => ({ answer, ranking: rankItems(answer, trueRanks) }));
  const rowOf = ({ item, score }: JudgedNeighbour, rank: number | undefined): SearchRow => {
    const sought = {
      id: item.id,
      score,
      trueRank: rank,
      standing: getGroundTruth(standings, item, rank !== undefined),
    };
    return { item, score, rank, cells: rankings.map(({ answer, ranking }) => cellOf(sought, answer, ranking, k)) };
  };
  const rows = trueNearest.map((neighbour, index) => rowOf(neighbour, index + 1));
  const extraRows = findUnexpectedItems(comparison).map((neighbour) => rowOf(neighbour, undefined));
  const allRows = [...rows, ...extraRows];
  const cells = allRows.flatMap((row) => row.cells);
  const usedMarks = new Set(cells.map(({ mark }) => mark));
  return {
    columns: answers.map(({ replicaId, alive }, slot) => ({
      replicaId,
      alive,
      recall: countRecalled(rows, slot),
      faults: countFaults(allRows, slot),
    })),
    rows,
    extraRows,
    outOf: rows.length,
    marks: SEARCH_MARKS.filter((mark) => usedMarks.has(mark)),
    hasMoved: cells.some(({ isReordered }) => isReordered),
    hasShifted: cells.some(({ isReordered, shift }) => !isReordered && shift !== 0),
  };
}

/** The true state of an item. An item of the true answer that no replica returned has its own version. */
function getGroundTruth(
  standings: ReadonlyMap<string, ItemStatus>,
  item: Item,
  isTrue: boolean,
): ItemStatus | undefined {
  const status = standings.get(item.id);
  if (status !== undefined || !isTrue) return status;
  return { id: item.id, version: item.version, deleted: false, isLost: false };
}

const faultNames: readonly (readonly [keyof SearchFaults, string, string])[] = [
  ["missing", "missing", "missing"],
  ["unsearchable", "not yet searchable", "not yet searchable"],
  ["displaced", "displaced", "displaced"],
  ["skipped", "missed by the search", "missed by the search"],
  ["outdated", "stale version", "stale versions"],
  ["ghost", "deleted", "deleted"],
  ["atRisk", "missing write at risk", "missing writes at risk"],
  ["lost", "lost", "lost"],
  ["unconfirmed", "unacknowledged", "unacknowledged"],
  ["moved", "moved", "moved"],
];

/** The faults of one answer in a few words: "2 missing, 1 stale version". */
export function summarizeSearchFaults({ alive, faults }: Pick<SearchColumn, "alive" | "faults">): string {
  if (!alive) return "down";
  const parts = faultNames.flatMap(([fault, singular, plural]) => {
    const count = faults[fault];
    return count === 0 ? [] : [`${count} ${count === 1 ? singular : plural}`];
  });
  return parts.length === 0 ? "correct" : parts.join(", ");
}
