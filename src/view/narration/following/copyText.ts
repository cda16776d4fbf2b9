/** Says what a replica holds of the followed item, on the stage and in its accessible name. */
import type {
  FollowedItem,
  HeldCopy,
  ItemVersion,
  ReplicaCopy,
} from "../../../model/protocol/following/followedItem.ts";
import { displayName } from "../../names/shownNames.ts";
import { describeStamp, findStamp } from "./stampText.ts";
import { formatVersion, nameVersion } from "./versionText.ts";

/** The words under a replica's applied versions, and under its newest unapplied one. */
export interface CopyNotes {
  readonly applied: readonly string[];
  readonly logged: string;
}

/** Further siblings are only counted. */
export const MAX_DRAWN_SIBLINGS = 2;

/** The versions that a label shows, newest first, and their stamps. A stand-in shows its hints. */
export function listShownVersions(copy: HeldCopy): Pick<HeldCopy, "applied" | "stamps"> {
  if (!copy.isStandIn) return copy;
  const versions = new Map(copy.hints.toReversed().map(({ version }) => [version.number, version]));
  return { applied: [...versions.values()], stamps: copy.hints.flatMap(({ stamp }) => stamp ?? []) };
}

export function listCopyNotes({ applied, logged, hints, isStale, isStopped, isStandIn }: ReplicaCopy): CopyNotes {
  const recipients = [...new Set(hints.map(({ to }) => displayName(to)))].join(", ");
  if (isStandIn) return { applied: [recipients === "" ? "stand-in" : `stand-in for ${recipients}`], logged: "" };
  const [hint] = hints;
  const notes = [
    isStale && "stale",
    applied.length > MAX_DRAWN_SIBLINGS && `${applied.length} siblings`,
    isStopped && applied.length > 0 && "on its disk",
    hint !== undefined && (hints.length === 1 ? `hint for ${displayName(hint.to)}` : `${hints.length} hints`),
  ];
  return {
    applied: notes.filter((note) => note !== false),
    logged: logged.length > 1 ? `+${logged.length - 1} in its log` : "in its log",
  };
}

function joinVersions(versions: readonly ItemVersion[]): string {
  return versions.map(nameVersion).join(" and ");
}

function describeApplied(versions: readonly ItemVersion[]): string {
  const [newest] = versions;
  if (newest === undefined) return "item absent";
  if (versions.length > 1) return `has siblings ${joinVersions(versions)}`;
  return newest.payload === undefined ? "item deleted" : `has ${formatVersion(newest)}`;
}

/** For example "has €199, stale, €149 in its log". Unlike the stage, this names every version. */
export function describeCopy(copy: ReplicaCopy, item?: FollowedItem): string {
  const { applied, logged, hints, isStale, isStopped } = copy;
  const stampTexts = applied.flatMap((version) => {
    const stamped = findStamp(item, version, copy);
    const subject = applied.length > 1 ? `${nameVersion(version)} is ` : "";
    return item && stamped ? subject + describeStamp(item, stamped) : [];
  });
  const parts = [
    !copy.isStandIn && describeApplied(applied) + (isStopped && applied.length > 0 ? " on its disk" : ""),
    ...stampTexts,
    isStale && "stale",
    logged.length > 0 && `${joinVersions(logged)} in its log`,
    ...hints.map(({ to, version }) => `keeps ${nameVersion(version)} as a hint for ${displayName(to)}`),
  ];
  return parts.filter((part) => part !== false).join(", ");
}
