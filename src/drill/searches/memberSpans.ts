/** Says which replica, or which machine, was down, right or wrong at which time. */
import { type Micros, micros } from "../../base/units.ts";
import type { Probe, Respondent, SearchRecords } from "../../model/protocol/search/searchRecords.ts";
import type { MemberSpan, SearchConditions } from "./searchTypes.ts";
import { countWrongItems, sumFlaws, type WrongAnswer } from "./wrongAnswers.ts";

type State = MemberSpan["state"];

/** A machine has the highest-ranking state of its replicas. */
const RANKS: Readonly<Record<State, number>> = { down: 0, frozen: 1, notAnswering: 2, cutOff: 3, correct: 4, wrong: 5 };

interface OpenSpan {
  readonly state: State;
  readonly from: Micros;
  worst?: { readonly answers: readonly WrongAnswer[]; readonly probe: Probe };
}

/** True if some client that the fault has not isolated can reach the replica. */
export function servesOthers({ cutOffFrom }: Respondent, { clients, isolatedClients }: SearchConditions): boolean {
  return clients.some((client) => !isolatedClients.includes(client) && !cutOffFrom.includes(client));
}

function readStates(
  { shards }: Probe,
  wrongAnswers: readonly WrongAnswer[],
  conditions: SearchConditions,
): ReadonlyMap<string, State> {
  const states = new Map<string, State>(wrongAnswers.map(({ from }) => [from.member, "wrong"]));
  for (const { replicas } of shards)
    for (const replica of replicas) {
      const { member, state: reaction } = replica;
      const state = reaction !== "answered" ? reaction : servesOthers(replica, conditions) ? "correct" : "cutOff";
      if (RANKS[state] >= RANKS[states.get(member) ?? state]) states.set(member, state);
    }
  return states;
}

/** `wrongAnswersByProbe` has the wrong answers of each probe that count. */
export function listMemberSpans(
  { items, probes, probeInterval }: SearchRecords,
  wrongAnswersByProbe: readonly (readonly WrongAnswer[])[],
  conditions: SearchConditions,
): readonly MemberSpan[] {
  const states = probes.map((probe, index) => readStates(probe, wrongAnswersByProbe[index] ?? [], conditions));
  const members = new Set<string>();
  for (const probeStates of states) for (const member of probeStates.keys()) members.add(member);
  const listSpans = (member: string): readonly MemberSpan[] => {
    const spans: OpenSpan[] = [];
    for (const [index, probe] of probes.entries()) {
      // A member without a replica has not been added yet, or its replicas have been replaced.
      const state = states[index]?.get(member) ?? "notAnswering";
      const lastSpan = spans.at(-1);
      const span: OpenSpan =
        lastSpan?.state === state ? lastSpan : { state, from: micros(probe.at - probeInterval / 2) };
      if (span !== lastSpan) spans.push(span);
      const answers = wrongAnswersByProbe[index]?.filter(({ from }) => from.member === member) ?? [];
      if (countWrongItems(answers) > countWrongItems(span.worst?.answers ?? [])) span.worst = { answers, probe };
    }
    return spans.map(({ state, from, worst }, index) => {
      const isOfAllShards = worst?.answers.some(({ isOmitted }) => isOmitted);
      const servedItems = items.filter(
        (_, shard) =>
          isOfAllShards ||
          worst?.probe.shards[shard]?.replicas.some(
            (replica) => replica.member === member && replica.state === "answered",
          ),
      );
      const to = spans[index + 1]?.from ?? null;
      return {
        member,
        state,
        from,
        to,
        ...(worst && { worstAnswer: sumFlaws(worst.answers, servedItems.flat(), conditions.grace) }),
      };
    });
  };
  // Names differ only in their numbers, so the shorter name has the lower number.
  return [...members].sort((a, b) => a.length - b.length || (a < b ? -1 : 1)).flatMap(listSpans);
}
