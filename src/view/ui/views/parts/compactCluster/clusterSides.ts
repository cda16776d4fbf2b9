/** Divides the compact cluster into the sides of a partition. A cut link that no wall explains becomes a fault. */
import type { DisconnectedLink } from "../../../../../model/protocol/frame.ts";
import type { ClusterMember } from "./clusterMembers.ts";

type Side = readonly ClusterMember[];

/** No message passes between the replicas of two sides. Members keep their order as far as the sides allow. */
export function divideIntoSides(members: Side, blockedLinks: readonly DisconnectedLink[]): readonly Side[] {
  if (blockedLinks.length === 0) return [members];
  const isBlocked = (a: ClusterMember, b: ClusterMember): boolean =>
    blockedLinks.some(({ from, to }) => from === a.id && to === b.id);
  const touches = (member: ClusterMember, side: Side): boolean =>
    side.some((otherMember) => !isBlocked(member, otherMember) || !isBlocked(otherMember, member));
  let sides: Side[] = [];
  for (const member of members) {
    const touchedSides = sides.filter((side) => touches(member, side));
    // The controller passes nothing on, so it does not join the sides that it reaches.
    const joinedSides = member.kind === "controller" ? touchedSides.slice(-1) : touchedSides;
    const merged = members.filter(
      (otherMember) => otherMember === member || joinedSides.some((side) => side.includes(otherMember)),
    );
    sides =
      joinedSides.length === 0 ? [...sides, merged] : sides.map((side) => (side === joinedSides[0] ? merged : side));
    sides = sides.filter((side) => !joinedSides.includes(side));
  }
  const formatNames = (group: Side): string => group.map(({ name }) => name).join(", ");
  return sides.map((side) =>
    side.map((member) => {
      const unreachable = side.filter((otherMember) => isBlocked(member, otherMember));
      const reachableOutsiders = members.filter(
        (otherMember) => !side.includes(otherMember) && !isBlocked(member, otherMember),
      );
      const notes = [
        ...(unreachable.length > 0 ? [`cut to ${formatNames(unreachable)}`] : []),
        ...(reachableOutsiders.length > 0 && member.kind === "controller"
          ? [`reaches ${formatNames(reachableOutsiders)}`]
          : []),
      ];
      if (member.shape === "dead") return member;
      return { ...member, faults: [...member.faults, ...notes.map((label) => ({ label }))] };
    }),
  );
}
