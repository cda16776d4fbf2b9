/** Writes the tables of promises as the text of `docs/promises.md`. */
import { type PromiseGrid, promiseTables, type Withdrawal } from "../../src/data/promises.ts";
import { wrapped } from "./wrapped.ts";

function gridText({ columns, rows, note }: PromiseGrid): string {
  const line = (cells: readonly string[]) => `| ${cells.join(" | ")} |`;
  return [
    line(["verdict", "promise", ...columns]),
    line(["---", "---", ...columns.map(() => ":-:")]),
    ...rows.map(({ name, promise, promised }) =>
      line([name, promise, ...promised.map((is) => (is ? "promised" : "–"))]),
    ),
    ...(note === "" ? [] : ["", wrapped(note)]),
  ].join("\n");
}

function faultsText(list: readonly Withdrawal[]): string {
  const rows = list.map(({ what, verdicts }) => `| ${what} | ${verdicts.join(", ")} |`);
  return ["| fault | no longer promised |", "| --- | --- |", ...rows].join("\n");
}

/** The text of `docs/promises.md`. */
export function promisesText(): string {
  const { modes: byMode, reads, leaderless: byPeers, regional: inRegions, faults } = promiseTables();
  return `# What a cluster promises

Mode, safety rules, read policy and the faults so far decide together which verdicts a run promises. What breaks is judged by
what was promised when it was established: an entry when it committed, a write when it was acknowledged, a read when it was
asked. A promised verdict that breaks turns the chip red and ends the command line with exit code 1; one that was not promised
is counted and named. Made from the code by \`npx tsx test/generate/writePromises.ts > docs/promises.md\`; a test compares.

## By mode

Three replicas, every rule on, pre-vote and check-quorum too, no loss, a timeout range of more than ten times one way.

${gridText(byMode)}

LeaderStability needs pre-vote, no loss, no limit of bandwidth, and heartbeats that come and are answered in time: heartbeat
interval, longest way and processing cost together below the shortest election timeout, and the answers to one heartbeat worked
off before the next. Liveness needs the same, check-quorum, a timeout range of at least ten times the one-way latency, and votes
(there, onto the disk, and back) that take less than the shortest election timeout. Between replicas the slowest link counts.

Neither is promised while machines are too busy: while messages wait behind other work, such as the scans of searches, for so long that
a heartbeat may come later than the shortest election timeout. The promise is back once a majority has worked without such a wait for
ten of the longest timeouts.

## By read policy

The same cluster under quorum with W = 2. Where the mode does not keep acknowledged writes, no policy can promise anything.

${gridText(reads)}

W + R > N promises that no acknowledged write is missed. That reads never go backwards, and that every item behaves as one copy,
needs majority + R > N besides: W above the majority delays the acknowledgement, not what can be seen.

These verdicts judge reads of single items, with a leader and without. NoDirtyReads alone also judges what searches have shown. Every
search is held against what was true when it was asked, and an answer in which an item is outdated, deleted or missing is counted as
wrong, but breaks no promise. Without a leader no search is wrong in that way while FreshReads is promised, if its results are confirmed
(\`confirmNeighbours\`), searches are exact and all items were embedded by one model.

## Without a leader

Three replicas, W = 2, R = 2 but for the first column. Each column has what those before it have.

${gridText(byPeers)}

Which of two writes stays is decided by their stamps. A clock that was wrong withdraws the promise until its highest stamp has
passed; where a coordinator asks R replicas before it writes no clock matters but for deletes, which each replica forgets by its own.
A delete that is forgotten after its grace cannot hold back an old copy: a replica that was away for longer than that brings it back,
and so does a grace below 2N - 3 comparison intervals and two seconds. A read that then shows the item breaks no promise. Where versions
stand beside each other a delete needs W + R > N too: it removes what its coordinator has read. A delete from the time when the last
write won has read nothing, so a change of that rule withdraws the promise until all replicas are equal. Left alone means: all replicas up and
connected without loss, no fault, and nobody writes; within 2N - 3 comparison intervals and two seconds all are equal then.

## Quorums of the own region

Six replicas in two regions of three, W = 2, R = 2 but for the first column, and \`quorumOf\` is \`region\`: a coordinator counts the
replicas of its region only. Each column has what those before it have.

${gridText(inRegions)}

A read is judged by the region of the replica that coordinates it, against the writes that replicas of that region took. Writes from
elsewhere come later, and nothing says when: no read has to show them, so that no item behaves as one copy. W + R has to be above the
number of replicas of the largest region. Asking before writing does not replace right clocks here: a coordinator hears its own region
only, and a write from elsewhere may have a higher stamp. The rule for conflicts has to be \`lastWrite\`: under the others a write
replaces what its coordinator has read, and leaves what other regions took beside it.

## A rule that is off

[rules.md](rules.md) says of each safety rule what breaks without it, and is then no longer promised.

## Faults that no promise of their kind survives

${faultsText(faults)}

Crashes, pauses, slow machines, clocks, partitions and lost messages withdraw nothing but what is said above of Liveness and
LeaderStability: to bear them is what the cluster is for.
`;
}
