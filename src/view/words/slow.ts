/** Stories about servers and links that work, but more slowly than usual. */
import { type Address, nameOf } from "../../base/ids.ts";
import { withCapital } from "../../base/wording.ts";
import type { PersonalCommand } from "../../model/protocol/commands.ts";
import { roundTrip } from "../../model/protocol/roundTrips.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import { everybodySaves } from "./peerSituation.ts";
import type { StoryScene } from "./scene.ts";
import type { Story } from "./shape.ts";
import { copiesOf, neededBy, type Situation, situationOf } from "./situation.ts";
import { giving } from "./steps.ts";
import { isOrAre, namesOf, numberWord, servers, shopsBeside } from "./wording.ts";

type Link = readonly [Address, Address];

function isSlow({ alive, conditions }: ReplicaSummary): boolean {
  return alive && conditions.slowFactor > 1;
}

/** A link is slow if its round trip takes at least this many times as long as usual. */
const SLOW = 1.05;

/** Slow links between two servers of one region, and between a shop and the server beside it. */
function slowLinks({ run: { network, cluster }, facts, situation }: StoryScene): readonly Link[] {
  const regionOf = (id: Address) => cluster.regions.findIndex(({ replicas }) => replicas.some((one) => one === id));
  const ids = situation.facts.replicas.map(({ replicaId }) => replicaId);
  const near = ids.flatMap((id, at) => ids.slice(at + 1).map((other) => [id, other] as const));
  const links = [
    ...near.filter(([id, other]) => regionOf(id) === regionOf(other)),
    ...facts.clients.map(({ home, clientId }) => [home, clientId] as const),
  ];
  const usual = { ...network, overrides: [] };
  return links.filter(([from, to]) => roundTrip(network, from, to) >= SLOW * roundTrip(usual, from, to));
}

/** The story of a single slow link, or of several. */
function ofLinks({ facts }: StoryScene, links: readonly Link[]): Story {
  const [[from, to] = []] = links;
  const shop = facts.clients.find(({ clientId }) => clientId === to);
  const sentence =
    links.length > 1 || from === undefined || to === undefined
      ? `${withCapital(numberWord(links.length))} links are slow.`
      : `The link between ${nameOf(from)} and ${shop === undefined ? nameOf(to) : "its shop"} is slow.`;
  return { sentence, reason: "Every message there takes longer." };
}

/** True when a change can be saved without the help of the servers for which `isLate` is true. */
export function savesWithout(
  situation: Situation,
  leader: ReplicaSummary | undefined,
  isLate: (replica: ReplicaSummary) => boolean,
): boolean {
  const { facts, config } = situation;
  const replicas = facts.replicas.map((replica) =>
    isLate(replica) ? { ...replica, conditions: { ...replica.conditions, paused: true } } : replica,
  );
  const quick = situationOf({ ...facts, replicas }, config);
  return leader === undefined ? everybodySaves(quick) : copiesOf(quick, leader) >= neededBy(situation, leader);
}

/** Largest number of slow servers that a sentence names. */
const MOST_NAMED = 3;

function ofServers({ situation, facts }: StoryScene, slow: readonly ReplicaSummary[], leader?: ReplicaSummary): Story {
  const names = slow.length > MOST_NAMED ? withCapital(servers(slow.length)) : namesOf(slow);
  const who = `${names} ${isOrAre(slow)} slow`;
  if (leader !== undefined && slow.includes(leader)) {
    return {
      sentence: `${nameOf(leader.replicaId)} is slow, and so is saving.`,
      reason: "It leads, so every change passes through it.",
    };
  }
  if (!savesWithout(situation, leader, isSlow)) {
    return { sentence: `${who}, and so is saving.`, reason: "Changes wait for an answer from there." };
  }
  const shops = facts.clients.filter(({ home }) => slow.some(({ replicaId }) => replicaId === home));
  return {
    sentence: `${who}. Saving does not wait for ${slow.length === 1 ? "it" : "them"}.`,
    reason:
      shops.length === 0
        ? "The others are enough for a change."
        : `${shopsBeside(shops, facts.clients)} may wait longer for an answer.`,
  };
}

const usualLink = (from: Address, to: Address): PersonalCommand => ({ kind: "setLink", from, to, quality: undefined });

/** The story of slow servers and links; undefined when nothing is slow. `leader` is undefined if nobody leads. */
export function slowStory(scene: StoryScene, leader?: ReplicaSummary): Story | undefined {
  const slow = scene.situation.alive.filter(isSlow);
  const links = slowLinks(scene);
  const [first, ...others] = [
    ...slow.map(({ replicaId }): PersonalCommand => ({ kind: "slow", replicaId, factor: 1 })),
    ...links.flatMap(([from, to]) => [usualLink(from, to), usualLink(to, from)]),
  ];
  if (first === undefined) return undefined;
  const told =
    links.length === 0
      ? ofServers(scene, slow, leader)
      : slow.length === 0
        ? ofLinks(scene, links)
        : { sentence: "Servers and links are slow.", reason: "Every message there takes longer." };
  return { ...told, question: "What if nothing were slow?", step: giving("Make everything quick", first, ...others) };
}
