/** Captions the in-flight vote that will give a candidate its majority. No other message has a caption. */

import { isReplica } from "../../../../base/ids.ts";
import type { Frame, MessageFrame } from "../../../../model/protocol/frame.ts";
import { isMajorityOf, voterSetsOf } from "../../../../model/protocol/membership/membership.ts";
import { isInFlight } from "../../../layout/network/messagePositions.ts";
import { displayName } from "../../../names/shownNames.ts";
import { membersKnownTo } from "../../../store/membership/membershipView.ts";

const ORDINALS = ["first", "second", "third", "fourth", "fifth"];

/** The message with a caption in this frame; undefined if no message has one. */
export function decidingVoteCaption(frame: Frame): { readonly flightId: number; readonly text: string } | undefined {
  const candidateOf = ({ to }: MessageFrame) => frame.replicas.find(({ replicaId }) => replicaId === to);
  const isDecidingVote = (flight: MessageFrame): boolean => {
    if (flight.shape !== "voteGranted" || flight.lostAt !== undefined || !isInFlight(flight, frame.virtualNow))
      return false;
    const candidate = candidateOf(flight);
    if (candidate?.alive !== true || candidate.status.role !== "candidate") return false;
    const { currentTerm, votes } = candidate.status;
    const electorates = voterSetsOf(membersKnownTo(candidate, frame));
    const makesMajority = isReplica(flight.from) && isMajorityOf(electorates, [...votes, flight.from]);
    return currentTerm === flight.term && makesMajority && !isMajorityOf(electorates, votes);
  };
  const [first] = frame.flights.filter(isDecidingVote).sort((a, b) => a.deliverAt - b.deliverAt);
  if (first === undefined) return undefined;
  const voteCount = candidateOf(first)?.status.votes.length ?? 0;
  return { flightId: first.id, text: `${displayName(first.from)} casts the ${ORDINALS[voteCount] ?? "last"} vote` };
}
