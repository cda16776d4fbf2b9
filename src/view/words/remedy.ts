/** Finds the button that repairs something: tries each possible action on a copy of the facts. */

import type { ReplicaId } from "../../base/ids.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import type { Next, Step } from "./shape.ts";
import { type Situation, type SituationFacts, situationOf } from "./situation.ts";
import { accepting, healing, resuming, starting } from "./steps.ts";

interface Remedy {
  readonly step: Step;
  /** The facts about the cluster after this action. */
  readonly after: SituationFacts;
}

function remediesOf({ facts, dead, alive }: Situation): readonly Remedy[] {
  const remedy = (step: Step, replica: ReplicaSummary, change: Partial<ReplicaSummary>): Remedy => ({
    step,
    after: { ...facts, replicas: facts.replicas.map((one) => (one === replica ? { ...one, ...change } : one)) },
  });
  const ending = (fault: "paused" | "refusesWrites", stepFor: (id: ReplicaId) => Step) =>
    alive
      .filter(({ conditions }) => conditions[fault])
      .map((one) => remedy(stepFor(one.replicaId), one, { conditions: { ...one.conditions, [fault]: false } }));
  const started = dead.map((one) =>
    remedy(starting(one.replicaId), one, { alive: true, role: one.role === "peer" ? "peer" : "follower" }),
  );
  const healed = facts.cuts.length === 0 ? [] : [{ step: healing(), after: { ...facts, cuts: [] } }];
  return [...healed, ...started, ...ending("paused", resuming), ...ending("refusesWrites", accepting)];
}

/** A question with the button after whose action `works` returns true, or else any repair; undefined if there is none. */
export function remedyFor(situation: Situation, works: (after: Situation) => boolean): Next | undefined {
  const remedies = remediesOf(situation);
  const best = remedies.find(({ after }) => works(situationOf(after, situation.config))) ?? remedies[0];
  return best && { question: "How can the shops save again?", step: best.step };
}
