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
  readonly moved: boolean;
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
  readonly strangers: readonly SearchRow[];
  /** Number of items in the true answer, with which `recall` is compared. */
  readonly outOf: number;
  /** The marks that occur in the table, for its legend. */
  readonly marks: readonly SearchMark[];
  /** True when some item moved. `hasShifted`: some item was only shifted. */
  readonly hasMoved: boolean;
  readonly hasShifted: boolean;
}

type Standing = SearchComparison["standing"][number];

export type LossMark = "atRisk" | "lost";

/** Undefined if the cluster can still keep the item's newest acknowledged write. */
export function getLossMark(standing: Standing | undefined): LossMark | undefined {
  if (standing?.atRisk) return "atRisk";
  return standing?.lost ? "lost" : undefined;
}

export function isLossMark(mark: SearchMark | undefined): mark is LossMark {
  return mark === "atRisk" || mark === "lost";
}

/** The mark for an item that is in an answer; undefined if the answer is right about it. */
export function classifyReturnedItem(
  { id, version }: JudgedNeighbour,
  standing: Standing | undefined,
  { replaced = [], unsearchable = [] }: Pick<ReplicaAnswer, "replaced" | "unsearchable"> = {},
) {
  if (standing === undefined) return "unconfirmed";
  const order = replaced.includes(id) ? -1 : compareVersions(version, standing.version);
  if (order > 0) return "unconfirmed";
  if (order === 0 && !standing.deleted) return undefined;
  const loss = getLossMark(standing);
  if (loss !== undefined) return loss;
  if (unsearchable.includes(id)) return "unsearchable";
  return standing.deleted ? "ghost" : "outdated";
}

/** The items of one answer by their ids, each with its rank there. */
type RankedItems = ReadonlyMap<
  string,
  { readonly found: JudgedNeighbour; readonly rank: number; readonly moved: boolean }
>;

/** A row's item, with its ground truth. */
interface ExpectedItem extends Pick<JudgedNeighbour, "id" | "score"> {
  readonly trueRank: number | undefined;
  readonly standing: Standing | undefined;
}

function cellOf(
  { id, score, trueRank, standing }: ExpectedItem,
  answer: ReplicaAnswer,
  places: RankedItems,
  k: number,
): SearchCell {
  const { replicaId, alive } = answer;
  const place = alive ? places.get(id) : undefined;
  if (place === undefined) {
    const isLacked = alive && trueRank !== undefined;
    const mark = isLacked ? classifyMissingItem(answer, id, { loss: getLossMark(standing), k, score }) : undefined;
    return { replicaId, alive, rank: undefined, mark, shift: 0, moved: false };
  }
  const shift = trueRank === undefined ? 0 : place.rank - trueRank;
  const mark = classifyReturnedItem(place.found, standing, answer);
  // When an item is at its true rank, no movement is visible. The items that passed it show it instead.
  return {
    replicaId,
    alive,
    rank: place.rank,
    score: place.found.score,
    mark,
    shift,
    moved: place.moved && shift !== 0,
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
export function findReorderedItems(placed: readonly ReturnedItem[]): ReadonlySet<string> {
  const best: { weight: number; from: number }[] = [];
  let end = -1;
  for (const [at, { trueRank, isTrue, isInPlace }] of placed.entries()) {
    let from = -1;
    for (let before = 0; before < at; before += 1) {
      if ((placed[before]?.trueRank ?? Infinity) > trueRank) continue;
      if ((best[before]?.weight ?? 0) > (best[from]?.weight ?? 0)) from = before;
    }
    // Maximize the length first, then the number of correct versions, then the number of correct ranks.
    const weight = 1_000_000 + (isTrue ? 1_000 : 0) + (isInPlace ? 1 : 0);
    best.push({ weight: (best[from]?.weight ?? 0) + weight, from });
    if ((best[at]?.weight ?? 0) > (best[end]?.weight ?? 0)) end = at;
  }
  const moved = new Set(placed.map(({ id }) => id));
  for (let at = end; at >= 0; at = best[at]?.from ?? -1) moved.delete(placed[at]?.id ?? "");
  return moved;
}

/** The rank of each item in an answer, and whether the item moved. */
function rankItems({ neighbours }: ReplicaAnswer, truth: ReadonlyMap<string, readonly [number, Version]>): RankedItems {
  const placed = neighbours.flatMap(({ id, version }, at): readonly ReturnedItem[] => {
    const known = truth.get(id);
    if (known === undefined) return [];
    const [trueRank, trueVersion] = known;
    return [{ id, trueRank, isTrue: compareVersions(version, trueVersion) === 0, isInPlace: trueRank === at + 1 }];
  });
  const moved = findReorderedItems(placed);
  return new Map(neighbours.map((found, at) => [found.id, { found, rank: at + 1, moved: moved.has(found.id) }]));
}

function findUnexpectedItems(comparison: SearchComparison): readonly JudgedNeighbour[] {
  const known = new Set(comparison.truth.map(({ id }) => id));
  const best = new Map<string, { readonly rank: number; readonly neighbour: JudgedNeighbour }>();
  for (const { alive, neighbours } of comparison.answers) {
    if (!alive) continue;
    for (const [rank, neighbour] of neighbours.entries()) {
      const before = best.get(neighbour.id);
      if (!known.has(neighbour.id) && (before === undefined || rank < before.rank)) {
        best.set(neighbour.id, { rank, neighbour });
      }
    }
  }
  return [...best.values()]
    .sort((one, other) => one.rank - other.rank || (one.neighbour.id < other.neighbour.id ? -1 : 1))
    .map(({ neighbour }) => neighbour);
}

function countRecalled(rows: readonly SearchRow[], slot: number): number {
  const cells = rows.flatMap((row) => row.cells[slot] ?? []);
  return cells.filter(({ mark, rank }) => mark === "unconfirmed" || (mark === undefined && rank !== undefined)).length;
}

/** The faults in one answer. They are counted over all rows, because missing items have rows too. */
function countFaults(rows: readonly SearchRow[], slot: number): SearchFaults {
  const cells = rows.flatMap((row) => row.cells[slot] ?? []);
  const count = (wanted: SearchMark) => cells.filter(({ mark }) => mark === wanted).length;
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
    moved: cells.filter(({ moved }) => moved).length,
  };
}

/** True when an answer is wrong, and not only more recent than the newest acknowledged data. */
export function isAnswerWrong({ alive, faults }: Pick<SearchColumn, "alive" | "faults">): boolean {
  return alive && SEARCH_MARKS.some((mark) => mark !== "unconfirmed" && faults[mark] > 0);
}

/** True when some answer is wrong about this item, or has moved it. */
export function rowHasDifference({ cells, rank }: SearchRow): boolean {
  return rank === undefined || cells.some(({ mark, moved }) => mark !== undefined || moved);
}

/** The sentence in place of `hidden` rows without differences, when only differences are shown. */
export function describeHiddenRows(hidden: number, running: number): string {
  const [rows, them] = hidden === 1 ? ["row is", "it"] : ["rows are", "them"];
  const why =
    running === 0
      ? "no replica is running"
      : running === 1
        ? `the only running replica is correct about ${them}`
        : `the running replicas agree on ${them}`;
  return `${hidden} ${rows} not shown: ${why}.`;
}

/** Compares the answers of all replicas item by item, and marks their faults. */
export function buildSearchTable(comparison: SearchComparison): SearchTable {
  const { truth, answers, k } = comparison;
  const standings = new Map(comparison.standing.map((standing) => [standing.id, standing]));
  const trueRanks = new Map(truth.map(({ id, version }, at) => [id, [at + 1, version] as const]));
  const placed = answers.map((answer) => ({ answer, places: rankItems(answer, trueRanks) }));
  const rowOf = ({ item, score }: JudgedNeighbour, rank: number | undefined): SearchRow => {
    const sought = {
      id: item.id,
      score,
      trueRank: rank,
      standing: getGroundTruth(standings, item, rank !== undefined),
    };
    return { item, score, rank, cells: placed.map(({ answer, places }) => cellOf(sought, answer, places, k)) };
  };
  const rows = truth.map((neighbour, at) => rowOf(neighbour, at + 1));
  const strangers = findUnexpectedItems(comparison).map((neighbour) => rowOf(neighbour, undefined));
  const all = [...rows, ...strangers];
  const cells = all.flatMap((row) => row.cells);
  const used = new Set(cells.map(({ mark }) => mark));
  return {
    columns: answers.map(({ replicaId, alive }, slot) => ({
      replicaId,
      alive,
      recall: countRecalled(rows, slot),
      faults: countFaults(all, slot),
    })),
    rows,
    strangers,
    outOf: rows.length,
    marks: SEARCH_MARKS.filter((mark) => used.has(mark)),
    hasMoved: cells.some(({ moved }) => moved),
    hasShifted: cells.some(({ moved, shift }) => !moved && shift !== 0),
  };
}

/** The true state of an item. An item of the true answer that no replica returned has its own version. */
function getGroundTruth(standings: ReadonlyMap<string, Standing>, item: Item, isTrue: boolean): Standing | undefined {
  const known = standings.get(item.id);
  if (known !== undefined || !isTrue) return known;
  return { id: item.id, version: item.version, deleted: false, lost: false };
}

const faultNames: readonly (readonly [keyof SearchFaults, string, string])[] = [
  ["missing", "missing", "missing"],
  ["unsearchable", "not yet searchable", "not yet searchable"],
  ["displaced", "displaced", "displaced"],
  ["skipped", "missed by the search", "missed by the search"],
  ["outdated", "stale", "stale"],
  ["ghost", "deleted", "deleted"],
  ["atRisk", "at risk", "at risk"],
  ["lost", "lost", "lost"],
  ["unconfirmed", "unacknowledged", "unacknowledged"],
  ["moved", "moved", "moved"],
];

/** The faults of one answer in a few words: "2 missing, 1 stale". */
export function summarizeSearchFaults({ alive, faults }: Pick<SearchColumn, "alive" | "faults">): string {
  if (!alive) return "down";
  const parts = faultNames.flatMap(([fault, one, more]) => {
    const count = faults[fault];
    return count === 0 ? [] : [`${count} ${count === 1 ? one : more}`];
  });
  return parts.length === 0 ? "correct" : parts.join(", ");
}
