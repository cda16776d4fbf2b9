/** Raft figure 3, Leader Append-Only: "a leader never overwrites or deletes entries in its log" (section 5.3). */
import { nameOf } from "../../base/ids.ts";
import type { ReplicaChange } from "./changeTracker.ts";
import type { Checker, Violation } from "./checker.ts";
import type { Observation } from "./observation.ts";

export class LeaderAppendOnly implements Checker {
  readonly name = "LeaderAppendOnly";
  readonly description = "A leader only ever appends to its log.";

  observe(observed: Observation, { previous, removed, firstNewIndex }: ReplicaChange): Violation | undefined {
    const { role, currentTerm: term, replicaId, at } = observed;
    const wasLeader = previous?.role === "leader" && previous.currentTerm === term;
    if (!removed || role !== "leader" || !wasLeader) return undefined;
    return {
      verdict: this.name,
      at,
      replicas: [replicaId],
      term,
      index: firstNewIndex,
      description: `${nameOf(replicaId)} changed entry ${firstNewIndex} of its own log while it was leader in term ${term}.`,
    };
  }
}
