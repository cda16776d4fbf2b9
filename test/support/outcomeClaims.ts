/** Checks the sentences that sum up a partition: the results of each mode, and the jump of the term. */

import { replicaId } from "../../src/base/ids.ts";
import { buildCounts } from "../../src/model/observers/buildFrame.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import { computeLosses } from "../../src/model/observers/writes/lostWrites.ts";
import { OUTCOME_WORDS } from "../../src/model/protocol/requests/outcomes.ts";
import { countFailures, FAILURE_STEPS } from "../../src/model/protocol/requests/requests.ts";
import { type ClusterOracle, parseNumberWord, parseReplicaIds } from "./clusterOracle.ts";
import type { NarrationClaim } from "./narrationChecker.ts";

/** The model's counts, which `modeAccount.slow.test.ts` compares with the trace. */
function countsOf({ run: { state } }: ClusterOracle, name = "") {
  const { modes } = buildCounts(state, computeLosses(state, monitorOf(state)));
  const counts = modes.find(({ mode }) => mode === name.toLowerCase());
  if (counts === undefined) throw new Error(`The run has not used the mode ${name}.`);
  const gone = counts.counters.acknowledgedWritesLost + counts.doomedWrites;
  return { gone, endangered: gone + counts.stranded.count, failures: counts.failures };
}

export const OUTCOME_CLAIMS: readonly NarrationClaim[] = [
  [
    /^(\w+) mode lost (?:nothing|(\d+) writes?)(?:, with (\d+)(?: writes?)? (unknown|refused|late|not sent|unsuccessful))?$/,
    (t, [, mode, lost = 0, many, word]) => {
      const { gone, failures } = countsOf(t, mode);
      const step = FAILURE_STEPS.find((candidate) => OUTCOME_WORDS[candidate] === word);
      return (
        gone === Number(lost) &&
        (step === undefined ? countFailures(failures) === Number(many ?? 0) : failures[step] === Number(many))
      );
    },
  ],
  [/^(\w+) mode has (\d+) writes? at risk$/, (t, [, mode, many]) => countsOf(t, mode).endangered === Number(many)],
  [
    /^(?:It was|They were) acknowledged in (.+) mode$/,
    (t, [, modes = ""]) => modes.split(/, | and /).every((mode) => countsOf(t, mode).gone > 0),
  ],
  [
    /^r(\d) jumped from term (\d+) to (\d+), because it missed (\w+) elections, each with a new term$/,
    (t, [, who, from, to, many = ""]) => {
      const terms = t.events.flatMap(({ fact }) =>
        fact.kind === "electionStarted" && fact.term > Number(from) && fact.term <= Number(to) ? fact.term : [],
      );
      return t.term(replicaId(Number(who))) === Number(to) && new Set(terms).size === parseNumberWord(many);
    },
  ],
  [
    /^The (?:write|deletion|latest update) was acknowledged in (\w+) mode and then lost$/,
    (t, [, mode]) => t.lost > 0 && countsOf(t, mode).gone >= t.lost,
  ],
  [/^What if writes waited for a majority$/, (t) => t.required < t.majority],
  [/^What if writes waited for no follower$/, (t) => t.required > 1],
  [
    /^Only (.+) stored (?:it|them), and the new leader's log wins$/,
    (t, [, who = ""]) => t.gone > 0 && t.hadAlone(...parseReplicaIds(who)),
  ],
  [
    /^The term jumped from (\d+) to (\d+): each election that (?:(\w+) replicas|(.+)) failed to win raised it by one$/,
    (t, [, from, to, many, who = ""]) => {
      const isSkipped = (term: number) => term > Number(from) && term < Number(to);
      const led = t.events.flatMap(({ fact }) => (fact.kind === "becameLeader" ? Number(fact.term) : []));
      const tried = t.events.flatMap((event) =>
        event.source === "replica" && event.fact.kind === "electionStarted" && isSkipped(event.fact.term)
          ? event.replicaId
          : [],
      );
      return (
        led.includes(Number(from)) &&
        !led.some(isSkipped) &&
        t.members.some(({ id }) => t.term(id) >= Number(to)) &&
        (many === undefined
          ? parseReplicaIds(who).every((id) => tried.includes(id))
          : new Set(tried).size >= parseNumberWord(many))
      );
    },
  ],
];
