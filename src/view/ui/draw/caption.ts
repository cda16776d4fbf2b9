/** The caption of the vote that makes a candidate the leader, while it is on its way. No other message has one. */
import { isReplica, nameOf } from "../../../base/ids.ts";
import type { FlightFrame, Frame } from "../../../model/protocol/frame.ts";
import { electoratesOf, isMajorityOf } from "../../../model/protocol/members.ts";
import { isUnderWay } from "../../layout/flights.ts";
import { membersKnownTo } from "../../store/roster.ts";

const ORDINALS = ["first", "second", "third", "fourth", "fifth"];

/** The message with a caption in this frame; undefined if no message has one. */
export function captionOf(frame: Frame): { readonly flightId: number; readonly text: string } | undefined {
  const candidateOf = ({ to }: FlightFrame) => frame.replicas.find(({ replicaId }) => replicaId === to);
  const isDeciding = (flight: FlightFrame): boolean => {
    if (flight.shape !== "voteGranted" || flight.lostAt !== undefined || !isUnderWay(flight, frame.virtualNow))
      return false;
    const candidate = candidateOf(flight);
    if (candidate?.alive !== true || candidate.status.role !== "candidate") return false;
    const { currentTerm, votes } = candidate.status;
    const electorates = electoratesOf(membersKnownTo(candidate, frame));
    const decides = isReplica(flight.from) && isMajorityOf(electorates, [...votes, flight.from]);
    return currentTerm === flight.term && decides && !isMajorityOf(electorates, votes);
  };
  const [first] = frame.flights.filter(isDeciding).sort((one, other) => one.deliverAt - other.deliverAt);
  if (first === undefined) return undefined;
  const held = candidateOf(first)?.status.votes.length ?? 0;
  return { flightId: first.id, text: `${nameOf(first.from)}’s vote: the ${ORDINALS[held] ?? "last"}` };
}
