// Tests the caption on the vote that decides an election.
import { describe, expect, it } from "vitest";
import { term } from "../../../../../src/base/ids.ts";
import { decidingVoteCaption } from "../../../../../src/view/ui/drawing/figures/decidingVote.ts";
import { aFlight, aLostFlight, electionOfFive, healthyTrio, r1, r2, r3 } from "../../../../support/frames.ts";

const now = electionOfFive.virtualNow;
const vote = { shape: "voteGranted", term: term(5) } as const;

describe("the deciding vote's caption", () => {
  it("labels the vote that completes a majority", () => {
    const [deciding] = electionOfFive.flights.filter((flight) => flight.from === r2);
    expect(decidingVoteCaption(electionOfFive)).toEqual({ flightId: deciding?.id, text: "r2 casts the third vote" });
  });

  it("labels the earliest of several sufficient votes", () => {
    const early = aFlight(r1, r3, 0.9, vote, now);
    expect(decidingVoteCaption({ ...electionOfFive, flights: [...electionOfFive.flights, early] })?.flightId).toBe(
      early.id,
    );
  });

  it("is missing for a vote that will be lost, that comes too late, or that is not the last one", () => {
    const lost = { ...aLostFlight(r2, r3, now, vote), lostAt: undefined, term: term(4) };
    expect(decidingVoteCaption({ ...electionOfFive, flights: [lost] })).toBeUndefined();
    const replicas = electionOfFive.replicas.map((replica) => ({
      ...replica,
      status: { ...replica.status, votes: [r3] },
    }));
    expect(decidingVoteCaption({ ...electionOfFive, replicas })).toBeUndefined();
    expect(decidingVoteCaption(healthyTrio)).toBeUndefined();
  });
});
