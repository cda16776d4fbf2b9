/** What the captions of a followed item know, and the phrases that they share. */

import { plural } from "../../../base/formatText.ts";
import type { Address } from "../../../base/ids.ts";
import type {
  FollowedItem,
  ItemMessage,
  ItemRead,
  ItemVersion,
  ItemWrite,
} from "../../../model/protocol/following/followedItem.ts";
import { countUsableStandIns } from "../../../model/protocol/leaderless/standIns.ts";
import { tallyQuorum } from "../../../model/protocol/replication/quorumRules.ts";
import { OUTCOME_WORDS } from "../../../model/protocol/requests/outcomes.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatNames } from "../../store/format.ts";
import type { ReplicaSummary } from "../../store/runState.ts";
import { type ClusterHealth, countRequiredAcks, findCurrentLeaderlessRules } from "../clusterHealth.ts";
import { MAX_REASON_CHARS, nameStandIns } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import { formatAnswer, nameVersion } from "./versionText.ts";

export interface CaptionContext {
  readonly item: FollowedItem;
  readonly health: ClusterHealth;
  readonly replicas: readonly ReplicaSummary[];
}

const MAX_NAMED_REPLICAS = 3;

/** The reason consists of as many of the sentences as fit, the most important first. */
export function createCaption(sentence: string, ...reasons: readonly (string | false | undefined)[]): Story {
  const [first = "", ...otherReasons] = reasons.flatMap((candidate) => (candidate ? capitalizeArticle(candidate) : []));
  const reason = otherReasons.reduce(
    (text, nextReason) => (text.length + nextReason.length < MAX_REASON_CHARS ? `${text} ${nextReason}` : text),
    first,
  );
  return { headline: capitalizeArticle(sentence), reason };
}

/** A sentence may begin with "the delete", whereas "r1" and "v2" keep their case. */
function capitalizeArticle(sentence: string): string {
  return sentence.replace(/^the /, "The ");
}

export function nameReplicas(replicas: readonly Address[]): string {
  const unique = [...new Set(replicas)];
  return unique.length > MAX_NAMED_REPLICAS ? `${unique.length} replicas` : formatNames(unique);
}

export function nameReceivers(messages: readonly ItemMessage[]): string {
  return nameReplicas(messages.map(({ to }) => to));
}

export function nameNewest([newest]: readonly ItemVersion[]): string {
  return newest === undefined ? "nothing" : nameVersion(newest);
}

export function includesVersion(versions: readonly ItemVersion[], version: ItemVersion | undefined): boolean {
  return versions.some(({ number }) => number === version?.number);
}

/** The messages that carry the same write as the first. Hints for different replicas can be different writes. */
export function filterBySameWrite(messages: readonly ItemMessage[]): readonly ItemMessage[] {
  const newest = messages[0]?.versions[0];
  return messages.filter(({ versions }) => newest === undefined || includesVersion(versions, newest));
}

export function listWrites({ operations }: FollowedItem): readonly ItemWrite[] {
  return operations.filter((operation) => operation.kind === "write");
}

export function findWrite(item: FollowedItem, version: ItemVersion | undefined): ItemWrite | undefined {
  return listWrites(item).find((write) => write.version.number === version?.number);
}

export function findReplica({ replicas }: CaptionContext, address: Address | undefined): ReplicaSummary | undefined {
  return replicas.find(({ replicaId }) => replicaId === address);
}

/** "r1 needs 2 of 3 copies to acknowledge a write." Undefined for a replica that neither leads nor coordinates. */
export function describeQuorum(context: CaptionContext, id: Address): string | undefined {
  const { health } = context;
  const replica = findReplica(context, id);
  if (replica?.role !== "leader" && replica?.role !== "peer") return undefined;
  const requiredCount =
    replica.role === "leader"
      ? countRequiredAcks(health, replica)
      : tallyQuorum(findCurrentLeaderlessRules(health).writeQuorum(replica.replicaId, []), []).needed;
  if (health.config.standIns !== undefined)
    return `${displayName(id)} needs ${plural(requiredCount, "copy", "copies")}, and stand-ins ${countUsableStandIns(health.config) > 0 ? "count (sloppy" : "do not count (strict"} quorum).`;
  return `${displayName(id)} needs ${requiredCount} of ${health.voterCount} copies to acknowledge a write.`;
}

export function describeHolders({ copies }: FollowedItem, { holders, hintedOn }: ItemWrite): string {
  if (hintedOn !== undefined && holders.length < copies.length)
    return `The write is only on ${holders.length === 0 ? "" : `${nameReplicas(holders)} and `}${nameStandIns(hintedOn)}.`;
  if (holders.length === 0) return "No replica has it.";
  return holders.length === copies.length ? "Every replica has it." : `The write is only on ${nameReplicas(holders)}.`;
}

export function narrateSkippedOperation(client: string, kind: "read" | "write"): Story {
  return createCaption(`${client} did not send the ${kind}.`, "It had too many requests open.");
}

/** A coordinator may return a version that it does not hold, so the answer comes through it. */
export function describeReadSource({ isCoordinated }: ItemRead, replica: string): string {
  return `${isCoordinated ? "through" : "from"} ${replica}`;
}

/** What is wrong with a read's answer, in the few words of the diagram. */
export function nameAnomaly({ clientId, missed, earlierRead }: ItemRead): string | undefined {
  if (missed !== undefined) return missed.isOwn ? "missed its own write" : OUTCOME_WORDS.stale;
  return earlierRead && (earlierRead.clientId === clientId ? "not monotonic" : "not linearizable");
}

/** The note beside a read in a list. */
export function describeAnomaly(read: ItemRead): string | undefined {
  return read.missed?.isOwn ? `${OUTCOME_WORDS.stale}: ${nameAnomaly(read)}` : nameAnomaly(read);
}

/** For a read that has ended. */
export function narrateRead(operation: ItemRead): Story {
  const { clientId, replicaId, outcome, versions, missed, earlierRead, repaired = [] } = operation;
  const client = displayName(clientId);
  if (outcome === "skipped") return narrateSkippedOperation(client, "read");
  if (outcome !== "answered" || replicaId === undefined)
    return createCaption(`${client}'s read has failed.`, "It got no answer, and has stopped waiting.");
  const readText = `${client} read ${formatAnswer(versions)} ${describeReadSource(operation, displayName(replicaId))}`;
  const repair = repaired.length > 0 && `Read repair has updated ${nameReplicas(repaired)}.`;
  const isOwnRead = earlierRead?.clientId === clientId;
  if (earlierRead !== undefined && (missed === undefined || (isOwnRead && !missed.isOwn))) {
    const earlierText = `${displayName(earlierRead.clientId)} had already read ${nameVersion(earlierRead.version)}`;
    return createCaption(
      `${readText}, going back in time.`,
      `${earlierText}, so ${isOwnRead ? "its reads are not monotonic" : "the reads are not linearizable"}.`,
      missed !== undefined && "The answer is also stale.",
      repair,
    );
  }
  if (missed !== undefined)
    return createCaption(
      `${readText}, ${missed.isOwn ? "missing its own write" : "which is stale"}.`,
      `${nameVersion(missed.version)} was acknowledged before this read began, so the answer is stale.`,
      repair,
    );
  if (versions.length > 1)
    return createCaption(
      `${readText}.`,
      "The client has to merge these siblings: it writes one value that replaces them.",
      repair,
    );
  if (repair) return createCaption(repair, `${readText}.`, "The read found an older version, and replaced it.");
  return createCaption(
    `${readText}.`,
    "The answer is not stale.",
    "Only a write that was already acknowledged can make it stale.",
  );
}
