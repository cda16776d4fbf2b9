/** Stories about servers that were pulled away from the others: whether a save waits for them, and what it takes now. */
import { nameOf } from "../../base/ids.ts";
import { ZERO } from "../../base/units.ts";
import { withCapital } from "../../base/wording.ts";
import { duration } from "../store/format.ts";
import type { ClientSummary, ReplicaSummary } from "../store/runFacts.ts";
import { everybodySaves } from "./peerSituation.ts";
import { saveTimes } from "./saveTimes.ts";
import type { StoryScene } from "./scene.ts";
import type { Next, Story } from "./shape.ts";
import { canSave } from "./situation.ts";
import { savesWithout } from "./slow.ts";
import { giving } from "./steps.ts";
import { isOrAre, namesOf, servers } from "./wording.ts";

function isFar({ conditions }: ReplicaSummary): boolean {
  return conditions.distance !== undefined;
}

/** Largest number of far servers that a sentence names. */
const MOST_NAMED = 2;

function whoIsFar(far: readonly ReplicaSummary[]): string {
  return `${far.length > MOST_NAMED ? withCapital(servers(far.length)) : namesOf(far)} ${isOrAre(far)} far away`;
}

/** The question and the button that bring the servers back. */
function backNext([first, ...others]: readonly [ReplicaSummary, ...ReplicaSummary[]]): Next {
  const back = ({ replicaId }: ReplicaSummary) => ({ kind: "distance", replicaId, extra: ZERO }) as const;
  const who = others.length > 0 ? "them" : nameOf(first.replicaId);
  const step = giving(`Bring ${who} back`, back(first), ...others.map(back));
  if (others.length > 0) return { question: "What if all were near again?", step };
  return { about: first.replicaId, question: `What if ${who} were near again?`, step };
}

/** The time of a save at these shops, such as "52 ms, was 49"; undefined before their first one. */
function timeWords(scene: StoryScene, shops: readonly ClientSummary[]): string | undefined {
  const { now, before } = saveTimes(scene, shops);
  if (now === undefined) return undefined;
  // A number stays on one line with its unit.
  const [is, was] = [now, before].map((time) => time && duration(time).replace(" ", "\u00a0"));
  return was === undefined ? `${is}` : `${is}, was ${was}`;
}

/** The time of a save at the shops that stayed, and at those beside `about`. */
function costWords(scene: StoryScene, about: ReplicaSummary): string {
  const { clients, replicas } = scene.facts;
  const isNear = ({ home }: ClientSummary) => !replicas.some((one) => one.replicaId === home && isFar(one));
  const own = clients.filter(({ home }) => home === about.replicaId);
  const [near, there] = [timeWords(scene, clients.filter(isNear)), timeWords(scene, own)];
  const at = `At ${nameOf(about.replicaId)}'s shop`;
  if (near === undefined)
    return there === undefined ? "Messages to and from there take longer." : `${at} a save takes ${there}.`;
  if (own.length === 0) return `A save takes ${near}.`;
  return `At a near shop a save takes ${near}.${there === undefined ? "" : ` ${at} it takes ${there}.`}`;
}

/** True when nothing but distance decides which servers a save waits for. */
function isOnlyDistance({ run, facts, situation }: StoryScene): boolean {
  const isSlowed = ({ conditions }: ReplicaSummary) => conditions.slowFactor > 1 || conditions.extraDiskSync > 0;
  return (
    run.network.overrides.length === 0 &&
    run.cluster.regions.length === 0 &&
    facts.cuts.length === 0 &&
    !situation.alive.some(isSlowed)
  );
}

/** The story of far servers while saving goes on; undefined without one. `leader` is undefined where nobody leads. */
export function farStory(scene: StoryScene, leader?: ReplicaSummary): Story | undefined {
  const { situation, past, config } = scene;
  const [first, ...others] = situation.alive.filter(isFar);
  if (first === undefined || !(leader ? canSave(situation, leader) : everybodySaves(situation))) return undefined;
  const far = [first, ...others] as const;
  const moved = past.done.findLast(({ command }) => command.kind === "distance")?.command;
  const about = far.find(({ replicaId }) => moved?.kind === "distance" && moved.replicaId === replicaId) ?? first;
  const [who, them] = [whoIsFar(far), others.length === 0 ? "it" : "them"];
  const reason = costWords(scene, about);
  const back = { reason, ...backNext(far) };
  if (leader !== undefined && far.includes(leader)) {
    return { sentence: `${nameOf(leader.replicaId)} is far away, and every save goes through it.`, ...back };
  }
  if (!isOnlyDistance(scene)) return { sentence: `${who}.`, ...back };
  if (!savesWithout(situation, leader, isFar)) {
    const waits = others.length === 0 ? ", and every save waits for it" : ". No save is done without them";
    return { sentence: `${who}${waits}.`, ...back };
  }
  const sentence = `${who}. The others save without ${them}.`;
  const ofAll = { ...config, mode: "synchronous", synchronousDegrades: false } as const;
  if (leader === undefined || !canSave({ ...situation, config: ofAll }, leader)) return { sentence, ...back };
  const step = giving("Wait for all copies", { kind: "setMode", mode: "synchronous" });
  return { sentence, reason, question: "What if a save waited for all servers?", step };
}

/** True when the last command has moved a server. Its story then comes before that of earlier trouble. */
export function isJustMoved({ past }: StoryScene): boolean {
  return past.done.at(-1)?.command.kind === "distance";
}

/** The end of the story of an election whose votes come back too late; undefined if they can be in time. */
export function lateVotes({ situation, config }: StoryScene): (Next & Pick<Story, "reason">) | undefined {
  const { alive, majority } = situation;
  const [first, ...others] = alive.filter(isFar);
  const distances = alive.map(({ conditions }) => conditions.distance ?? ZERO).sort((a, b) => a - b);
  // The nearest server asks, and waits for the last vote that it needs.
  const way = (distances[0] ?? 0) + (distances[majority - 1] ?? 0);
  if (first === undefined || majority < 2 || 2 * way < config.electionTimeout.min) return undefined;
  return {
    reason: "Votes travel far, so a server may give up before they are back.",
    ...backNext([first, ...others]),
  };
}
