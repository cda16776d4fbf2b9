/**
 * Turns a replica's search results into the product list that a client sees, with stale products marked and gaps for
 * missing products.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import { compareVersions, type Item, type ItemPayload, type Version } from "../../../model/protocol/item.ts";
import type {
  JudgedNeighbour,
  ReplicaAnswer,
  SearchComparison,
} from "../../../model/protocol/search/searchComparison.ts";
import { buildSearchTable, isAnswerWrong, type SearchCell, type SearchMark, type SearchRow } from "./searchTable.ts";

/** One position in the list of products that a client sees. */
export interface MarkedResult {
  /** The product as the client sees it, or as it should be when it is missing. */
  readonly item: Item;
  /** False for a product that is missing in the answer. */
  readonly isInAnswer: boolean;
  /** The similarity of `item` to the query. */
  readonly score: number;
  /** The similarity of the latest version, if that belongs in the answer. */
  readonly trueScore: number | undefined;
  readonly mark: SearchMark | undefined;
  /** The true state of a product that is wrong; undefined when it was deleted. */
  readonly current: ItemPayload | undefined;
  /** Version of the write that this replica lacks and that will correct the product; undefined when no write will. */
  readonly awaitedVersion: Version | undefined;
  /** True if the replica has only an older version, which is too far from the query to be returned. */
  readonly hasOlder: boolean;
  /** True for a correct product that is in the answer only because another one is missing. */
  readonly isSubstitute: boolean;
}

export interface MarkedResults {
  readonly products: readonly MarkedResult[];
  /** True when the answer differs from what the newest acknowledged data gives. The client cannot know this. */
  readonly isWrong: boolean;
  /** All marks that occur in the answer. */
  readonly marks: ReadonlySet<SearchMark>;
}

/** Marks of faults that disappear when the replica gets the writes that it lacks. */
export const FIXED_BY_CATCH_UP: ReadonlySet<SearchMark> = new Set(["missing", "outdated", "ghost"]);

interface JudgedRow {
  readonly row: SearchRow;
  readonly cell: SearchCell;
}

/** Most similar first. A missing product has the similarity and the rank that it should have had. */
function compareResults(a: JudgedRow, b: JudgedRow): number {
  const scoreOf = ({ cell, row }: JudgedRow): number => cell.score ?? row.score;
  const rankOf = ({ cell, row }: JudgedRow): number => cell.rank ?? row.rank ?? 0;
  return scoreOf(b) - scoreOf(a) || rankOf(a) - rankOf(b);
}

/** The answer of one replica as a list of products, with marks for those that are wrong or missing. */
export function markResults(comparison: SearchComparison, answer: ReplicaAnswer): MarkedResults {
  const { rows, extraRows, columns } = buildSearchTable({ ...comparison, answers: [answer] });
  const judged = [...rows, ...extraRows].flatMap((row): readonly JudgedRow[] => {
    const [cell] = row.cells;
    return cell === undefined ? [] : [{ row, cell }];
  });
  const shown = judged.filter(({ cell }) => cell.rank !== undefined);
  const absent = judged.filter(({ cell }) => cell.rank === undefined && cell.mark !== undefined);
  const standings = new Map(comparison.latestItems.map((entry) => [entry.id, entry]));
  const held = new Map(answer.neighbours.map(({ id, item }) => [id, item]));
  const substitutes = shown
    .filter(({ row, cell }) => row.rank === undefined && cell.mark === undefined)
    .slice(0, absent.length);
  const products = [...absent, ...shown].sort(compareResults).map(({ row, cell }): MarkedResult => {
    const { mark } = cell;
    const status = standings.get(row.item.id);
    const isInAnswer = cell.rank !== undefined;
    return {
      item: (isInAnswer ? held.get(row.item.id) : undefined) ?? row.item,
      isInAnswer,
      score: cell.score ?? row.score,
      trueScore: row.rank === undefined ? undefined : row.score,
      mark,
      current: mark === undefined || mark === "unconfirmed" ? undefined : status?.payload,
      awaitedVersion: mark !== undefined && FIXED_BY_CATCH_UP.has(mark) ? status?.version : undefined,
      hasOlder: !isInAnswer && answer.older?.includes(row.item.id) === true,
      isSubstitute: substitutes.some((substitute) => substitute.row === row),
    };
  });
  const [column] = columns;
  const marks = new Set(products.flatMap(({ mark }) => mark ?? []));
  return { products, isWrong: column !== undefined && isAnswerWrong(column), marks };
}

/** True when this item would be in the answer if the replica had it. */
function wouldRankInTopK({ neighbours }: ReplicaAnswer, k: number, { score }: JudgedNeighbour): boolean {
  const last = neighbours.at(-1);
  return neighbours.length < k || last === undefined || last.score < score;
}

/**
 * Merges the answers of the leaderless replicas in `took`, keeping the newest version of each item. With `isConfirmed`,
 * drops an item whose version one of them has superseded. Other fields come from the first replica.
 */
export function mergeReplicaAnswers(
  { answers, k, latestItems }: SearchComparison,
  took: readonly ReplicaId[],
  isConfirmed: boolean,
): ReplicaAnswer | undefined {
  const responses = took.flatMap((id) => answers.find(({ replicaId, alive }) => alive && replicaId === id) ?? []);
  const [first, ...others] = responses;
  if (first === undefined || others.length === 0) return first;
  const newest = new Map<string, JudgedNeighbour>();
  for (const neighbour of responses.flatMap(({ neighbours }) => neighbours)) {
    const before = newest.get(neighbour.id);
    if (before === undefined || compareVersions(neighbour.version, before.version) > 0)
      newest.set(neighbour.id, neighbour);
  }
  const isReplaced = (neighbour: JudgedNeighbour) => {
    const status = latestItems.find(({ id }) => id === neighbour.id);
    const isOld = status !== undefined && (status.deleted || compareVersions(neighbour.version, status.version) < 0);
    return (
      isOld &&
      responses.some(
        (answer) => answer.neighbours.every(({ id }) => id !== neighbour.id) && wouldRankInTopK(answer, k, neighbour),
      )
    );
  };
  const neighbours = [...newest.values()]
    .filter((neighbour) => !isConfirmed || !isReplaced(neighbour))
    .sort((a, b) => b.score - a.score || (a.id < b.id ? -1 : 1))
    .slice(0, k);
  const isAbsent = (id: string) => neighbours.every((neighbour) => neighbour.id !== id);
  const mergeIds = (field: "unanswered" | "unconfirmed" | "older") =>
    responses.flatMap((answer) => answer[field] ?? []).filter(isAbsent);
  const [unanswered, unconfirmed, older] = [mergeIds("unanswered"), mergeIds("unconfirmed"), mergeIds("older")];
  const replaced = responses.flatMap((answer) => answer.replaced ?? []);
  return { ...first, neighbours, unanswered, unconfirmed, older, replaced };
}
