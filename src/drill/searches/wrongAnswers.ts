/** Finds the wrong answers of one probe, and how bad they are. */
import { assertDefined } from "../../base/assert.ts";
import type { Micros } from "../../base/units.ts";
import type {
  ItemRecord,
  Probe,
  ReplicaProbe,
  Respondent,
  SearchRecords,
} from "../../model/protocol/search/searchRecords.ts";
import { doAnswersDiffer, isBeingWritten, isExpected, judgeItem } from "./judgeItems.ts";
import type { AnswerFlaws, Flaw, WrongAnswerExample } from "./searchTypes.ts";

export interface WrongAnswer extends Readonly<Record<Flaw, readonly ItemRecord[]>> {
  readonly at: Micros;
  readonly shard: number;
  readonly from: Respondent & Pick<ReplicaProbe, "replica">;
  /** True if the answer leaves out the whole shard. */
  readonly isOmitted?: true;
}

/** The flaw that is easiest to see in an answer comes first. */
const FLAWS: readonly Flaw[] = ["missing", "deleted", "outdated"];

export function pickLargest<Value>(values: readonly Value[], measure: (value: Value) => number): Value | undefined {
  const sizes = values.map(measure);
  return values[sizes.indexOf(sizes.reduce((a, b) => Math.max(a, b), Number.NEGATIVE_INFINITY))];
}

export function listWrongAnswers(
  { items }: SearchRecords,
  { at, shards }: Probe,
  grace: Micros,
): readonly WrongAnswer[] {
  const answers: WrongAnswer[] = [];
  for (const [shard, probe] of shards.entries()) {
    for (const from of probe.replicas) {
      let flaws: Record<Flaw, ItemRecord[]> | undefined;
      from.versions.forEach((shownVersion, column) => {
        const item = assertDefined(items[shard]?.[probe.items[column] ?? -1], "a probed item");
        const flaw = judgeItem(item, shownVersion, at, at - grace);
        if (flaw === undefined) return;
        flaws ??= { missing: [], deleted: [], outdated: [] };
        flaws[flaw].push(item);
      });
      if (flaws !== undefined) answers.push({ at, shard, from, ...flaws });
    }
    if (probe.omittedBy === undefined) continue;
    const missing = assertDefined(items[shard], "a shard").filter((item) => judgeItem(item, null, at, at - grace));
    if (missing.length === 0) continue;
    const { replica } = assertDefined(probe.replicas[0], "a replica of an omitted shard");
    for (const from of probe.omittedBy)
      answers.push({ at, shard, from: { ...from, replica }, missing, deleted: [], outdated: [], isOmitted: true });
  }
  return answers;
}

export function doReplicasDiffer({ items }: SearchRecords, { at, shards }: Probe, grace: Micros): boolean {
  return shards.some((probe, shard) => doAnswersDiffer(assertDefined(items[shard], "a shard"), probe, at, at - grace));
}

export function countWrongItems(answers: readonly WrongAnswer[]): number {
  return answers.reduce(
    (sum, { missing, deleted, outdated }) => sum + missing.length + deleted.length + outdated.length,
    0,
  );
}

/** `answers` come from one probe and from different shards. `items` are the items that were searched. */
export function sumFlaws(answers: readonly WrongAnswer[], items: readonly ItemRecord[], grace: Micros): AnswerFlaws {
  const [firstAnswer] = answers;
  const countFlaws = (flaw: Flaw): number => answers.reduce((total, answer) => total + answer[flaw].length, 0);
  const expected =
    firstAnswer === undefined ? 0 : items.filter((item) => isExpected(item, firstAnswer.at - grace)).length;
  return { missing: countFlaws("missing"), deleted: countFlaws("deleted"), outdated: countFlaws("outdated"), expected };
}

/** Prefers an item whose right state is beyond doubt: none of its writes is recent, lost or unacknowledged. */
export function pickExample(answer: WrongAnswer, grace: Micros): WrongAnswerExample {
  const { at, shard, from, isOmitted } = answer;
  const candidates = FLAWS.flatMap((flaw) => answer[flaw].map((item) => ({ item, flaw })));
  const isPlain = (item: ItemRecord): boolean =>
    !isBeingWritten(item, at, at - grace) &&
    item.writes.every((write) => write.acknowledgedAt !== null && !write.isLost);
  const { item, flaw } = assertDefined(
    candidates.find((candidate) => isPlain(candidate.item)) ?? candidates[0],
    "a wrong item",
  );
  return {
    at,
    shard,
    replica: from.replica,
    member: from.member,
    itemId: item.id,
    flaw,
    ...(isOmitted && { isOmitted }),
  };
}
