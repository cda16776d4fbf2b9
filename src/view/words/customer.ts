/** The story beside the window of a shop. It explains the answer that the window shows. */
import { type ClientId, nameOf, type ReplicaId } from "../../base/ids.ts";
import { type ClusterKind, kindOfCluster } from "../../model/protocol/config.ts";
import type { Behind } from "../../model/protocol/searchComparison.ts";
import { isConnected } from "../store/clusterShape.ts";
import type { CustomerAnswer } from "../store/customerAnswer.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import type { SearchMark } from "../store/searchTable.ts";
import { unheardBy } from "./leaders.ts";
import { canWin } from "./noLeader.ts";
import { outlooksOf } from "./peerSituation.ts";
import { awaitedChange, hurryingOver, OTHERS_SAVE, type StoryScene } from "./scene.ts";
import type { Next, Story } from "./shape.ts";
import { canSave, cutOffFrom, isAwake, reachOf, type Situation } from "./situation.ts";
import {
  askingInstead,
  comparingAnswers,
  cuttingOff,
  GOING_ON,
  healing,
  killing,
  resuming,
  searchingFor,
  showingPromises,
  starting,
} from "./steps.ts";
import { changes, shopName } from "./wording.ts";

/** Facts about the answer that a shop's window shows. */
export interface Watching {
  readonly shop: ClientId;
  /** The server that gave the answer; undefined when no server answered. */
  readonly server: ReplicaId | undefined;
  /** True when a person has chosen this server instead of the one that answers the shop. */
  readonly isInstead: boolean;
  /** True when the read policy makes the shop wait for an answer of this server. */
  readonly waits: boolean;
  /** The displayed answer; undefined while the shop waits, and when no server answers. */
  readonly answer: CustomerAnswer | undefined;
  readonly behind: Behind | undefined;
  /** A server with the right answer while the displayed one is wrong or missing; undefined if no server has it. */
  readonly better: ReplicaId | undefined;
}

interface Spreading {
  /** The servers that send saved changes to `server`. */
  readonly sources: (situation: Situation, server: ReplicaSummary) => readonly ReplicaSummary[];
  /** Returns a sentence about changes that have not reached the server `who` yet, although nothing stops them. */
  readonly notYet: (who: string, behind: Behind) => string;
  /** Returns true if one of `servers` can save a change now, or could win an election and save it then. */
  readonly canSave: (situation: Situation, servers: readonly ReplicaSummary[]) => boolean;
}

const SPREADING: Readonly<Record<ClusterKind, Spreading>> = {
  led: {
    sources: ({ leaders }) => leaders.slice(0, 1),
    notYet: (who, { entries, queued }) =>
      queued === 0
        ? `${who} does not show ${changes(entries)} yet.`
        : `${changes(queued)} ${queued === 1 ? "is" : "are"} still on ${queued === 1 ? "its" : "their"} way to ${who}.`,
    canSave: (situation, servers) =>
      servers.some((one) => (one.role === "leader" || canWin(situation, one)) && canSave(situation, one)),
  },
  leaderless: {
    sources: ({ alive }, server) => alive.filter((one) => one !== server),
    notYet: (who, { entries }) => `${who} has not heard of ${changes(entries)}.`,
    canSave: (situation, servers) =>
      outlooksOf(situation).some(
        ({ best, canSave }) => canSave && servers.some(({ replicaId }) => replicaId === best?.replicaId),
      ),
  },
};

/** True when saved changes can reach `server` now. */
function isReached({ situation }: StoryScene, server: ReplicaSummary): boolean {
  return SPREADING[kindOfCluster(situation.config)]
    .sources(situation, server)
    .some((source) => source === server || reachOf(situation, source).includes(server));
}

function lacking(scene: StoryScene, server: ReplicaSummary, behind: Behind): string {
  const who = nameOf(server.replicaId);
  const all = changes(behind.entries);
  if (!isReached(scene, server)) return `${all} can’t reach ${who}.`;
  if (!isAwake(server)) return `${who} is paused, and misses ${all}.`;
  return SPREADING[kindOfCluster(scene.config)].notYet(who, behind);
}

/** The next step when the displayed answer is wrong or missing: asking a better server, or else a repair. */
function better(scene: StoryScene, { better: other, isInstead }: Watching, server?: ReplicaSummary): Next {
  if (other !== undefined) return { step: askingInstead(`Ask ${nameOf(other)} instead`, other) };
  if (isInstead) return { step: askingInstead("Ask the shop’s own server", undefined) };
  if (server?.alive === false) return { step: starting(server.replicaId) };
  if (server?.conditions.paused === true) return { step: resuming(server.replicaId) };
  if (scene.facts.cuts.length > 0) return { step: healing() };
  return { step: scene.facts.playing ? comparingAnswers() : GOING_ON };
}

/** The reason why `server` does not answer `shop`: "paused", "down" or "out of reach"; undefined if it can answer. */
function whySilent({ facts }: StoryScene, shop: ClientId, server: ReplicaSummary): string | undefined {
  if (!isAwake(server)) return server.alive ? "paused" : "down";
  return isConnected(facts.cuts, shop, server.replicaId) ? undefined : "out of reach";
}

/** The story when a shop gets no answer, or when the server that a person chose does not answer. */
function silent(scene: StoryScene, watching: Watching): Story {
  if (watching.isInstead && watching.server !== undefined) {
    const sentence = `${nameOf(watching.server)} is down.`;
    return { sentence, reason: "So it answers nobody.", ...better(scene, watching) };
  }
  const { clients, replicas } = scene.facts;
  const home = clients.find(({ clientId }) => clientId === watching.shop)?.home;
  const server = replicas.find(({ replicaId }) => replicaId === home);
  const sentence = `Nobody answers ${shopName(watching.shop)} now.`;
  const next = better(scene, watching, server);
  const state = server && whySilent(scene, watching.shop, server);
  if (server === undefined || state === undefined) {
    return { sentence, reason: "The servers that it asks can’t answer now.", ...next };
  }
  const more = hurryingOver(scene);
  return {
    sentence,
    reason: `${nameOf(server.replicaId)} is ${state}. After a while the shop asks another server.`,
    ...(more === undefined ? {} : { more }),
    ...next,
  };
}

const isMended = (mark: SearchMark) => mark === "missing" || mark === "outdated" || mark === "ghost";

function wrong(scene: StoryScene, server: ReplicaSummary, watching: Watching, marks: ReadonlySet<SearchMark>): Story {
  const who = nameOf(server.replicaId);
  const next = better(scene, watching, server);
  if ([...marks].some(isMended)) {
    const { behind } = watching;
    return {
      sentence: behind === undefined ? `${who} lacks something that was saved.` : lacking(scene, server, behind),
      reason: "So a customer sees a wrong answer.",
      ...next,
    };
  }
  if (marks.has("lost")) {
    return {
      sentence: "Something that was saved is lost.",
      reason: "So a customer sees a wrong answer, from now on.",
      ...(watching.better === undefined ? { question: "What does that break?", step: showingPromises() } : next),
    };
  }
  return {
    sentence: `${who} has it, and its search passed it by.`,
    reason: "A quick search looks at a part of the products only.",
    ...next,
  };
}

/** True when the shops write by themselves, and some shop reaches one of `servers` and can save there. */
function isSavedBy({ situation, facts, run }: StoryScene, servers: readonly ReplicaSummary[]): boolean {
  const isAsked = facts.clients.some(({ clientId }) =>
    servers.some(({ replicaId }) => isConnected(facts.cuts, clientId, replicaId)),
  );
  return (
    isAsked && run.workload.writesPerSecond > 0 && SPREADING[kindOfCluster(run.cluster)].canSave(situation, servers)
  );
}

/** The next suggestion while the displayed answer is right and some links are cut. */
function duringCut(scene: StoryScene, server: ReplicaSummary, { isInstead }: Watching): Next {
  const { situation, facts } = scene;
  const who = nameOf(server.replicaId);
  const unheard = unheardBy(scene, server);
  if (unheard !== undefined && unheard.id !== facts.question.itemId) {
    const step = searchingFor("Search for that", server.replicaId, unheard.sequence);
    return { question: "What has changed meanwhile?", step };
  }
  const beyond = cutOffFrom(situation, server).filter(isAwake);
  if (unheard === undefined && isSavedBy(scene, beyond))
    return awaitedChange(scene, `What will ${who} miss?`, OTHERS_SAVE);
  const [other] = beyond;
  if (other === undefined || isInstead) return { question: "What changes when all are connected?", step: healing() };
  const name = nameOf(other.replicaId);
  return { question: `What does ${name} answer?`, step: askingInstead(`Ask ${name} instead`, other.replicaId) };
}

/** The next suggestion while the displayed answer is right. */
function onwards(scene: StoryScene, server: ReplicaSummary, watching: Watching): Next {
  const { situation, facts } = scene;
  const { replicaId } = server;
  const who = nameOf(replicaId);
  if (situation.total === 1) return { question: `What can the shops do if ${who} dies?`, step: killing(replicaId) };
  if (facts.cuts.length > 0) return duringCut(scene, server, watching);
  if (watching.isInstead) return { step: askingInstead("Ask the shop’s own server", undefined) };
  // After a cut and a search for a product that it kept away, another cut would tell the same again.
  const isTold = scene.past.done.at(-1)?.command.kind === "heal" && facts.question.itemId !== undefined;
  return isTold
    ? { question: "What else is there to try?", step: { label: "Back to the story", action: { kind: "closeWindow" } } }
    : { question: `What if ${who} is cut off?`, step: cuttingOff(replicaId, facts.clients) };
}

function right(scene: StoryScene, server: ReplicaSummary, watching: Watching): Story {
  const who = nameOf(server.replicaId);
  const isAhead = watching.answer?.marks.has("unconfirmed") === true;
  return {
    sentence: `${who}’s answer to this search is up to date.`,
    reason: isAhead
      ? "It is even ahead: something here is not saved for sure yet."
      : watching.behind !== undefined && !isReached(scene, server)
        ? `The changes that can’t reach ${who} do not affect this answer.`
        : "Every saved change to these products is in it.",
    ...onwards(scene, server, watching),
  };
}

/** The story about the answer in a shop's window: whether it is right, why, and a button for the next step. */
export function customerStory(scene: StoryScene, watching: Watching): Story {
  const { server: id, answer, waits, shop } = watching;
  const server = scene.situation.facts.replicas.find(({ replicaId }) => replicaId === id);
  if (server !== undefined && waits) {
    return {
      sentence: `${nameOf(server.replicaId)} lets ${shopName(shop)} wait.`,
      reason: "It answers once it knows enough.",
      ...better(scene, watching, server),
    };
  }
  if (server === undefined || answer === undefined) return silent(scene, watching);
  return answer.isWrong ? wrong(scene, server, watching, answer.marks) : right(scene, server, watching);
}
