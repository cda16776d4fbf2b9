/** What the stories say about a leader that has stopped waiting for followers without the controller's consent. */

import { nameOf } from "../../../base/ids.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import { countGuaranteedCopies } from "../../../model/protocol/replication/quorumSizes.ts";
import { formatNames } from "../../store/format.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { formatReplicaCount } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";

const MAX_NAMED_FOLLOWERS = 2;

/** A clause such as "r1 has stopped waiting for r2"; undefined if the leader has dropped nobody. */
export function describeDroppedFollowers({ replicaId, dropped }: ReplicaSummary): string | undefined {
  if (dropped === undefined) return undefined;
  const followers = dropped.length > MAX_NAMED_FOLLOWERS ? formatReplicaCount(dropped.length) : formatNames(dropped);
  return `${nameOf(replicaId)} has stopped waiting for ${followers}`;
}

/** The remedy follows `cause` in the reason, because a phone has no room for the note. */
export function withDroppingRemedy(
  cause: string,
  config: ClusterConfig,
): Pick<Story, "reason" | "note" | "namesRemedy"> {
  const wouldNeedAll = countGuaranteedCopies(config) + 1 === config.replicaCount;
  return {
    reason: `${cause}. Raise “Minimum in sync” (Qdrant: write_consistency_factor)${wouldNeedAll ? " and add a replica" : ""}.`,
    namesRemedy: true,
    ...(wouldNeedAll && {
      note: "Without another replica, one failure would stop all writes.",
    }),
  };
}
