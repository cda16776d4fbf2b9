// Checks the sentences of a comparison's conclusion against the runs' measures, with its own copy of the documented rule.
import type { Conclusion } from "../../src/data/comparison/comparisonSummary.ts";
import type { RunMeasures } from "../../src/model/protocol/comparison.ts";
import type { RequestCounts } from "../../src/model/protocol/report.ts";
import type { NamedRun } from "../../src/view/ui/views/compare/runNames.ts";

/** The words of a claim, its value (NaN if not measured), and the tolerance for a tie with a lower value. */
type Claim = readonly [RegExp, (measures: RunMeasures) => number, (value: number) => number];

function failedShare(stalled: number, ...kinds: readonly RequestCounts[]): number {
  const failed = kinds.reduce((sum, { requests, succeeded, open }) => sum + requests - succeeded - open, stalled);
  return failed / kinds.reduce((sum, { requests }) => sum + requests, 0);
}

function hadOutage({ clients, stalledWrites, clientWriteP50 }: RunMeasures): boolean {
  return (
    failedShare(stalledWrites, clients.writes) > 0 || clients.longestWriteOutageSeconds > 0.003 * (clientWriteP50 ?? 0)
  );
}

const shareTolerance = (value: number) => Math.min(0.01, 0.1 * value);
const latencyTolerance = (value: number) => Math.max(1, 0.1 * value);

const CLAIMS: readonly Claim[] = [
  [/(no|fewest) lost writes/, (run) => run.lost - run.recovered, () => 0],
  [/(no|fewest) discarded writes/, (run) => run.discarded, () => 0],
  [
    /(no|fewest) unsuccessful writes/,
    ({ clients, stalledWrites }) => failedShare(stalledWrites, clients.writes),
    shareTolerance,
  ],
  [/shortest write outage/, ({ clients }) => clients.longestWriteOutageSeconds, (value) => Math.max(0.05, 0.1 * value)],
  [
    /(no|fewest) failed reads/,
    ({ clients, stalledReads }) => failedShare(stalledReads, clients.reads, clients.searches),
    shareTolerance,
  ],
  [/(no|fewest) stale answers/, (run) => run.stale / run.answers, shareTolerance],
  [/lowest median write latency/, (run) => run.clientWriteP50 ?? Number.NaN, latencyTolerance],
  [/lowest median read and search latency/, (run) => run.clientReadP50 ?? Number.NaN, latencyTolerance],
];

/** The runs that are the subject of a sentence. */
function findSubjects(sentence: string | undefined, runs: readonly NamedRun[]): readonly NamedRun[] {
  const [, every, names = ""] = /^(Every \w+)?(.*?) (?:has|have|is|are|lost|acknowledged) /.exec(sentence ?? "") ?? [];
  const titles = names.replace(/[“”]/g, "").split(/, | and /);
  return runs.filter(({ title }) => titles.includes(title) === (every === undefined));
}

function canLoseWrites({
  run: {
    settings: { mode, writeQuorum },
    voterCount,
  },
}: NamedRun): boolean {
  return {
    asynchronous: true,
    quorum: writeQuorum <= voterCount / 2,
    synchronous: false,
    leaderless: writeQuorum === 1,
  }[mode];
}

/** Lists the errors in a conclusion. Empty if it is true of `runs`. */
export function findFalseConclusions({ verdict, findings }: Conclusion, runs: readonly NamedRun[]): readonly string[] {
  const wrong: string[] = [];
  const sentences = findings.flatMap((finding) => finding.sentences);
  const expectSubjects = (pattern: RegExp, expected: readonly NamedRun[]) => {
    const named = sentences.filter((one) => pattern.test(one)).flatMap((one) => findSubjects(one, runs));
    if (runs.some((run) => named.includes(run) !== expected.includes(run)))
      wrong.push(`${pattern} in: ${sentences.join(" ")}`);
  };
  for (const [pattern, read, tolerance] of CLAIMS) {
    const value = ({ run }: NamedRun) => read(run.measures);
    const measured = runs.filter((run) => !Number.isNaN(value(run)));
    const lowest = Math.min(...measured.map(value));
    const higher = measured.filter((run) => value(run) - lowest > tolerance(value(run)));
    const behind = higher.filter(({ run }) => !pattern.source.includes("outage") || hadOutage(run.measures));
    expectSubjects(pattern, behind.length === 0 ? [] : measured.filter((run) => !higher.includes(run)));
    if (pattern.exec(sentences.join(" "))?.[1] === "no" && lowest > 0) wrong.push(`${pattern} is not zero`);
    if (findSubjects(verdict, runs).some((run) => behind.includes(run))) wrong.push(`a winner is behind on ${pattern}`);
  }
  const select = (test: (measures: RunMeasures) => boolean) => runs.filter(({ run }) => test(run.measures));
  expectSubjects(
    /acknowledged no writes/,
    select((run) => run.acknowledged === 0 && run.clients.writes.requests > 0),
  );
  expectSubjects(/can lose acknowledged/, select((run) => run.lost === 0).filter(canLoseWrites));
  if (select((run) => run.lost > 0).length > 0 && !/lost (writes|\d)/.test(sentences.join(" ")))
    wrong.push("losses are hidden");
  return wrong;
}
