/** Says what a replica did in one step of the followed item, and why. */

import { isClient } from "../../../base/ids.ts";
import { leaderlessConfigOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { ItemMessage, MessageRole, ReplicaStep } from "../../../model/protocol/following/followedItem.ts";
import { displayName } from "../../names/shownNames.ts";
import { describeHintRounds } from "../leaderless/leaderlessSettingsText.ts";
import type { Story } from "../storyTypes.ts";
import {
  type CaptionContext,
  createCaption,
  describeQuorum,
  filterBySameWrite,
  findReplica,
  findWrite,
  includesVersion,
  listWrites,
  nameNewest,
  nameReceivers,
  nameReplicas,
} from "./captionPhrases.ts";
import { describeObstacles, describeRefusal } from "./clientCaptions.ts";
import { explainStamp, explainSurvivors } from "./conflictReasons.ts";
import { describeAwaitedCopies, describeFault, describeLag, describePolicyWait } from "./delayReasons.ts";
import { findStamp, findStamps } from "./stampText.ts";
import { isStandInAddress, narrateStandInStep } from "./standInCaptions.ts";
import { narrateWrite } from "./statusCaptions.ts";
import { formatAnswer, nameVersion } from "./versionText.ts";

interface Scene extends ReplicaStep {
  readonly context: CaptionContext;
  readonly name: string;
  readonly isLeaderless: boolean;
  /** The versions that a read returns only since this step, and those that the replica did not hold at all. */
  readonly applied: ReplicaStep["rolledBack"];
  readonly stored: ReplicaStep["rolledBack"];
  /** Why the versions that met in this step stay or go, and the stamp of a write that the step sends out. */
  readonly verdict: readonly string[];
  readonly stampText: string | undefined;
  readonly listSent: (role: MessageRole) => readonly ItemMessage[];
}

/** Returns undefined if the step is of another kind. */
type Narrator = (scene: Scene) => Story | undefined;

const REPAIRS: Partial<Record<MessageRole, { readonly name: string; readonly reason: string }>> = {
  repair: { name: "Read repair", reason: "A read found replicas with different versions." },
  hint: { name: "A hint", reason: "The write was kept for this replica, which had not confirmed it in time." },
  antiEntropy: { name: "Anti-entropy", reason: "Two replicas compared their data, and found a difference." },
  snapshot: { name: "A snapshot", reason: "The leader could not continue that replica's log." },
};

function describeEnding({ context: { item }, applied: [version] }: Scene): string | false {
  const isEverywhere = item.copies.every(({ applied }) => includesVersion(applied, version));
  return isEverywhere && "Every replica has it now.";
}

const narrateLoss: Narrator = ({ context, lostVersion }) => {
  const write = findWrite(context.item, lostVersion);
  return write && narrateWrite(context, write);
};

const narrateRollback: Narrator = ({ context, name, rolledBack }) => {
  const version = rolledBack.at(-1);
  if (version === undefined) return undefined;
  const write = findWrite(context.item, version);
  return createCaption(
    `${name} rolls back ${nameVersion(version)}.`,
    "The leader's log has other entries there, and a follower must match it.",
    write?.fate === "lost" && "An acknowledged write is lost.",
  );
};

const narrateElection: Narrator = ({ context, name, hasBecomeLeader, replicaId }) => {
  if (!hasBecomeLeader) return undefined;
  const write = listWrites(context.item).findLast(({ holders }) => holders.length > 0);
  const rule = "The followers must match the new leader's log.";
  if (write === undefined) return createCaption(`${name} becomes the leader.`, rule);
  const preposition = write.holders.includes(replicaId) ? "with" : "without";
  return createCaption(`${name} becomes the leader, ${preposition} ${nameVersion(write.version)}.`, rule);
};

const narrateAcknowledgement: Narrator = (scene) => {
  const { name, received, sent, stored, applied, isLeaderless, listSent } = scene;
  const reply = listSent("acknowledged").at(-1);
  if (reply === undefined) return undefined;
  const [value, replicationMessages] = [nameNewest(reply.versions), listSent("copy")];
  if (includesVersion(stored, reply.versions[0]))
    return createCaption(
      `${name} stores ${value} and acknowledges it at once.`,
      "It waits for no other replica.",
      scene.stampText,
      ...describeObstacles(sent),
      replicationMessages.length > 0 && "The copies are only now leaving.",
    );
  return createCaption(
    !isLeaderless && includesVersion(applied, reply.versions[0])
      ? `${name} commits ${value} and acknowledges it.`
      : `${name} acknowledges ${value} to ${displayName(reply.to)}.`,
    ...(replicationMessages.length > 0 ? scene.verdict : []),
    received?.isSuperseded && `${displayName(received.from)} confirms the write, although it keeps another version.`,
    received?.role === "stored"
      ? `With ${displayName(received.from)}'s reply, the write has enough ${received.isSuperseded ? "confirmations" : "copies"}.`
      : describeQuorum(scene.context, scene.replicaId)?.replace(" needs", " now needs"),
    received?.role !== "stored" && "The write has enough copies.",
    isStandInAddress(scene.context, received?.from) && "The stand-in counts in place of a replica.",
    ...describeObstacles([reply]),
    listSent("commit").length > 0 && "The followers have yet to learn of the commit.",
  );
};

const narrateFirstStore: Narrator = (scene) => {
  const { context, name, replicaId, isLeader, stored, received, listSent } = scene;
  const replicationMessages = listSent("copy");
  if (stored.length === 0 || !(isLeader || replicationMessages.length > 0 || received?.role === "write"))
    return undefined;
  const actionText = `${name} ${isLeader ? "logs" : "stores"} ${nameNewest(stored)}`;
  return createCaption(
    replicationMessages.length === 0
      ? `${actionText}.`
      : `${actionText} and sends it to ${nameReceivers(replicationMessages)}.`,
    scene.stampText,
    ...(context.item.isLastWriteWins ? [] : scene.verdict),
    describeQuorum(context, replicaId),
    ...describeObstacles(replicationMessages),
    ...replicationMessages.map(({ to }) => !isLeader && describeLag(context, to)),
  );
};

const narrateLeaderlessWrite: Narrator = (scene) => {
  const { context, name, isLeaderless, applied, verdict, after, received, listSent } = scene;
  if (!isLeaderless || applied.length === 0) return undefined;
  const value = nameNewest(applied);
  if (after.applied.length > 1)
    return createCaption(`${name} now keeps ${formatAnswer(after.applied)}.`, ...verdict, "They are kept as siblings.");
  const repair = received && REPAIRS[received.role === "answer" ? "repair" : received.role];
  const endings = [describeLag(context, scene.replicaId), describeEnding(scene)];
  if (repair !== undefined)
    return createCaption(
      `${repair.name} gives ${name} ${value}.`,
      ...(verdict.length > 0 ? verdict : [repair.reason]),
      ...endings,
    );
  const replies = listSent("stored");
  return createCaption(
    `${name} has stored ${value}${replies.length > 0 ? `, and tells ${nameReceivers(replies)}` : ""}.`,
    ...(verdict.length > 0 ? verdict : ["Without a leader there is no commit, so the write is visible at once."]),
    ...endings,
  );
};

const narrateLogChange: Narrator = (scene) => {
  const { context, name, isLeader, stored, applied, received, listSent } = scene;
  const [reply] = listSent("stored");
  if (received?.role === "snapshot" && applied.length > 0)
    return createCaption(`A snapshot gives ${name} ${nameNewest(applied)}.`, REPAIRS.snapshot?.reason);
  if (stored.length > 0) {
    const isAwaited = findWrite(context.item, stored[0])?.outcome === "pending";
    const isApplied = includesVersion(applied, stored[0]);
    return createCaption(
      `${name} has stored ${nameNewest(stored)}${reply ? `, and tells ${displayName(reply.to)}` : ""}.`,
      isApplied
        ? "The leader had already committed it, so it is applied at once."
        : "It is only in the log, so reads do not see it.",
      isApplied ? describeEnding(scene) : isAwaited && reply && describeQuorum(context, reply.to),
    );
  }
  if (applied.length === 0) return undefined;
  const awaitedCopies = describeAwaitedCopies(context, scene.replicaId, applied[0]);
  if (awaitedCopies !== undefined)
    return createCaption(
      `${name} commits ${nameNewest(applied)}.`,
      "A majority is enough for a commit.",
      awaitedCopies,
    );
  return createCaption(
    `${name} ${isLeader ? "commits" : "applies"} ${nameNewest(applied)}.`,
    isLeader
      ? "It has enough copies for a commit."
      : (describeLag(context, scene.replicaId) ?? "The leader has announced that the write is committed."),
    isLeader && findWrite(context.item, applied[0])?.outcome === "pending" && describeQuorum(context, scene.replicaId),
    describeEnding(scene),
  );
};

const narrateHints: Narrator = ({ context, name, before, after, received }) => {
  const rounds = describeHintRounds(context.health.config);
  const added = after.hints.slice(before.hints.length);
  const targetIds = added.map(({ to }) => to);
  if (added.length > 0)
    return createCaption(
      `${name} keeps ${nameNewest(added.map(({ version }) => version))} as a hint for ${nameReplicas(targetIds)}.`,
      "No confirmation came in time.",
      ...targetIds.map((id) => describeLag(context, id)),
      rounds ?? "A hint is delivered once its replica answers again.",
    );
  if (after.hints.length === before.hints.length) return undefined;
  return createCaption(
    `${name} deletes a hint.`,
    received?.role === "stored"
      ? `${displayName(received.from)} has confirmed that it arrived.`
      : "A hint is kept only until it is confirmed, expires or has to make room.",
  );
};

const narrateRepair: Narrator = ({ context, name, sent, received, listSent }) => {
  const first = sent.find(({ role }) => role in REPAIRS);
  const repair = first && REPAIRS[first.role];
  if (first === undefined || repair === undefined) return undefined;
  const carriers = filterBySameWrite(listSent(first.role));
  return createCaption(
    `${repair.name} takes ${nameNewest(first.versions)} from ${name} to ${nameReceivers(carriers)}.`,
    received?.role === "answer" && `${displayName(received.from)} answered with ${formatAnswer(received.versions)}.`,
    ...describeObstacles(carriers),
    first.role === "hint" && !leaderlessConfigOf(context.health.config).hintedHandoff
      ? "Hinted handoff is off, but earlier hints are still delivered."
      : repair.reason,
  );
};

function explainAnswer({ received, after }: Scene, answer: ItemMessage): string {
  if (received?.confirmsRepair)
    return `The read has waited for its repair, which ${displayName(received.from)} has now confirmed.`;
  if (received?.role === "answer" && isClient(answer.to))
    return `With ${displayName(received.from)}'s reply, enough replicas have answered.`;
  return formatAnswer(answer.versions) === formatAnswer(after.applied)
    ? "That is what its own store holds."
    : "That is what the read found.";
}

const narrateReading: Narrator = (scene) => {
  const { context, name, replicaId, received, after, listSent } = scene;
  const [[answer], questions] = [listSent("answer"), listSent("read")];
  if (answer !== undefined)
    return createCaption(
      `${name} answers ${displayName(answer.to)} with ${formatAnswer(answer.versions)}.`,
      explainAnswer(scene, answer),
      ...describeObstacles([answer]),
      after.logged.length > 0 && `${nameNewest(after.logged.toReversed())} is only in its log.`,
      describeLag(context, replicaId),
    );
  if (questions.length === 0) return undefined;
  return createCaption(
    `${name} asks ${nameReceivers(questions)} for the current version.`,
    received?.role === "write"
      ? "It reads before it writes, so that the write supersedes what it finds."
      : "Its own copy may be stale.",
    ...describeObstacles(questions),
  );
};

const narrateSending: Narrator = (scene) => {
  const { context, name, replicaId, received, sent, after, isLeaderless, listSent } = scene;
  const [first] = sent;
  if (first === undefined) return undefined;
  const sameRoleMessages = listSent(first.role);
  const [value, receivers, obstacles] = [
    nameNewest(first.versions),
    nameReceivers(sameRoleMessages),
    describeObstacles(sameRoleMessages),
  ];
  switch (first.role) {
    case "copy":
      return createCaption(
        `${name} sends ${value} to ${receivers}.`,
        scene.stampText,
        ...scene.verdict,
        ...obstacles,
        isLeaderless
          ? "A coordinator passes each write on to the other replicas."
          : `${name} keeps trying until it gets a confirmation.`,
      );
    case "commit":
      return createCaption(
        `${name} tells ${receivers} that ${value} is committed.`,
        ...obstacles,
        "A follower applies only committed writes.",
      );
    case "rollback":
      return createCaption(
        `${name} sends its own entries to ${receivers}.`,
        `They conflict with the log that holds ${value}.`,
        ...obstacles,
      );
    case "stored":
      return isLeaderless && received !== undefined
        ? undefined
        : createCaption(
            `${name} confirms ${value} to ${receivers}.`,
            ...obstacles,
            "Until this arrives, the copy is unconfirmed.",
          );
    case "undecided":
      return createCaption(
        `${name} tells ${receivers} that ${value} got no quorum in time.`,
        describeQuorum(context, replicaId),
        includesVersion(after.applied, first.versions[0]) && "The write is not rolled back.",
      );
    default:
      return createCaption(`${name} turns ${receivers}'s request away.`, describeRefusal(first));
  }
};

function explainNoChange({ context, replicaId, rejection, after }: Scene, { role, versions }: ItemMessage): string {
  if (rejection === "oldTerm") return "It rejects entries from the leader of an older term.";
  if (rejection === "logMismatch")
    return "Its log does not match up to these entries, so the leader must go back further.";
  if (findReplica(context, replicaId)?.conditions.refusesWrites) return "It refuses writes.";
  if (includesVersion([...after.applied, ...after.logged], versions[0]))
    return `It already has ${nameNewest(versions)}.`;
  if (role === "snapshot") return "A snapshot takes effect only once all its parts have arrived.";
  return `It still holds ${nameNewest(after.applied)}.`;
}

function explainHeldRead({ context, replicaId, name }: Scene, { from, requestId }: ItemMessage): string {
  if (findReplica(context, replicaId)?.isQuarantined) return `${name} answers no reads, because its log is corrupt.`;
  const read = context.item.operations.find((operation) => operation.requestId === requestId);
  const policyWait = isClient(from) && read?.kind === "read" ? describePolicyWait(read, replicaId) : undefined;
  return policyWait ?? `${name} answers once it has stored and applied all that the read must see.`;
}

/** The replica's copy has not changed, or has gone. */
function narrateArrival(scene: Scene): Story {
  const { context, name, replicaId, received, before, after, isQueued, isLeaderless, sent } = scene;
  if (isLeaderless && after.applied.length === 0 && before.applied.some(({ payload }) => payload === undefined))
    return createCaption(`${name} forgets the delete.`, "Its tombstone has outlived the grace period.");
  if (received === undefined)
    return createCaption(
      `${name} now holds ${nameNewest(after.applied)}.`,
      "Its disk has changed without a new write.",
    );
  const { role, versions } = received;
  const [from, value] = [displayName(received.from), nameNewest(versions)];
  if (isQueued && sent.length === 0) {
    const state = describeFault(context, replicaId, []) ?? "busy";
    return createCaption(`A message from ${from} reaches ${name}.`, `${name} is ${state}, so any reply has to wait.`);
  }
  const lagText = describeLag(context, replicaId);
  if (role === "commit" && lagText !== undefined && includesVersion(after.logged, versions[0]))
    return createCaption(`${name} hears of the commit, but does not apply ${value} yet.`, lagText);
  const isAnswered = context.item.messages.some((message) => message.from === replicaId && isClient(message.to));
  if (role === "stored") {
    const isAwaited = findWrite(context.item, versions[0])?.outcome === "pending" && !isAnswered;
    return createCaption(
      `${name} learns that ${from} has received ${value}.`,
      (received.confirmsRepair && "This reply confirms a read repair, so it counts for no write.") ||
        (isAwaited && (describeAwaitedCopies(context, replicaId, versions[0]) ?? describeQuorum(context, replicaId))) ||
        "No client waits for this reply.",
    );
  }
  if (role === "answer")
    return createCaption(
      `${name} hears that ${from} had ${formatAnswer(versions)}.`,
      "A coordinator compares the answers, and leaves out superseded versions.",
    );
  if (role === "read")
    return createCaption(`${name} receives ${from}'s read.`, explainHeldRead(scene, received), lagText);
  const isAccepted = role === "antiEntropy" && !findReplica(context, replicaId)?.conditions.refusesWrites;
  const hasVersion = includesVersion([...after.applied, ...after.logged], versions[0]);
  if (isLeaderless && !hasVersion && (sent.length > 0 || isAccepted))
    return createCaption(
      `${name} keeps ${nameNewest(after.applied)} instead of ${value}.`,
      ...scene.verdict,
      scene.verdict.length === 0 && "The conflict rule prefers the version that it has.",
    );
  if (findStamp(context.item, versions[0], before) !== findStamp(context.item, versions[0], after))
    return createCaption(
      `${name} has stored ${value} again.`,
      "Each attempt of a write has its own label.",
      ...scene.verdict,
    );
  return createCaption(`The message from ${from} changes nothing on ${name}.`, explainNoChange(scene, received));
}

/** The most important effect of a step comes first. */
const NARRATORS: readonly Narrator[] = [
  narrateLoss,
  narrateRollback,
  narrateElection,
  narrateAcknowledgement,
  (scene) => narrateStandInStep(scene.context, scene, scene.stampText),
  narrateFirstStore,
  narrateLeaderlessWrite,
  narrateLogChange,
  narrateHints,
  narrateRepair,
  narrateReading,
  narrateSending,
];

export function narrateReplicaStep(context: CaptionContext, step: ReplicaStep): Story {
  const { before, after, received, sent, replicaId } = step;
  const { item } = context;
  const copy = sent.find(({ role }) => role === "copy");
  const rivals = [before, received, copy].flatMap((holder) => findStamps(item, holder?.stamps));
  const ownStamp = findStamps(item, copy?.stamps).findLast(({ stamp }) => stamp.coordinator === replicaId);
  const previousVersions = [...before.applied, ...before.logged];
  const scene: Scene = {
    ...step,
    context,
    name: displayName(replicaId),
    isLeaderless: findReplica(context, replicaId)?.role === "peer",
    applied: after.applied.filter((version) => !includesVersion(before.applied, version)),
    stored: [...after.logged.toReversed(), ...after.applied].filter(
      (version) => !includesVersion(previousVersions, version),
    ),
    verdict: explainSurvivors(item, findStamps(item, after.stamps), rivals),
    stampText: ownStamp && explainStamp(item, ownStamp),
    listSent: (role) => sent.filter((message) => message.role === role),
  };
  for (const narrate of NARRATORS) {
    const story = narrate(scene);
    if (story !== undefined) return story;
  }
  return narrateArrival(scene);
}
