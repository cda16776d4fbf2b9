/** Divides the compact cluster into the sides of a partition. A cut link that no wall explains becomes a fault. */
import type { DisconnectedLink } from "../../../../../model/protocol/frame.ts";
import type { ClusterMember } from "./clusterMembers.ts";

type Side = readonly ClusterMember[];

/** No message passes between the replicas of two sides. Members keep their order as far as the sides allow. */
export function divideIntoSides(members: Side, cuts: readonly DisconnectedLink[]): readonly Side[] {
  if (cuts.length === 0) return [members];
  const isCut = (a: ClusterMember, b: ClusterMember): boolean =>
    cuts.some(({ from, to }) => from === a.id && to === b.id);
  const touches = (member: ClusterMember, side: Side): boolean =>
    side.some((other) => !isCut(member, other) || !isCut(other, member));
  let sides: Side[] = [];
  for (const member of members) {
    const touched = sides.filter((side) => touches(member, side));
    // The controller passes nothing on, so it does not join the sides that it reaches.
    const joined = member.kind === "controller" ? touched.slice(-1) : touched;
    const merged = members.filter((other) => other === member || joined.some((side) => side.includes(other)));
    sides = joined.length === 0 ? [...sides, merged] : sides.map((side) => (side === joined[0] ? merged : side));
    sides = sides.filter((side) => !joined.includes(side));
  }
  const formatNames = (some: Side): string => some.map(({ name }) => name).join(", ");
  return sides.map((side) =>
    side.map((member) => {
      const unreachable = side.filter((other) => isCut(member, other));
      const beyond = members.filter((other) => !side.includes(other) && !isCut(member, other));
      const notes = [
        ...(unreachable.length > 0 ? [`cut to ${formatNames(unreachable)}`] : []),
        ...(beyond.length > 0 && member.kind === "controller" ? [`reaches ${formatNames(beyond)}`] : []),
      ];
      if (member.shape === "dead") return member;
      return { ...member, faults: [...member.faults, ...notes.map((words) => ({ words }))] };
    }),
  );
}
