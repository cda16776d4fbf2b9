/** Stories about a request of a person or a shop that was refused, or that got a wrong answer. */
import { nameOf } from "../../base/ids.ts";
import { after } from "../../base/units.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../../model/protocol/config.ts";
import type { MissedWrite } from "../../model/protocol/frame.ts";
import type { AskedNeighbour } from "../../model/protocol/receipt.ts";
import { candidateOf } from "../store/elections.ts";
import { weightOf } from "../store/words.ts";
import type { StoryScene } from "./scene.ts";
import type { Story } from "./shape.ts";
import { askingHow, doingWithoutLeader, giving } from "./steps.ts";
import { inQuotes, shopsBeside } from "./wording.ts";

/** Number of acknowledged writes after which an earlier refusal of the same shop is no longer worth a story. */
const REFUSAL_STAYS = 5;

/** The story when a person's write was refused, because it went to a server that is not the leader. */
export function refusedChange({ past, facts }: StoryScene): Story | undefined {
  const { events } = past;
  const asked = events.findLastIndex(({ fact }) => fact.kind === "commandDone" && fact.command.kind === "write");
  const since = events.slice(asked);
  const command = since[0]?.fact.kind === "commandDone" ? since[0].fact.command : undefined;
  // Only an election that is won counts, because a server that is cut off starts one election after the other.
  const hasTurned = since.some((event) => weightOf(event) === "turn" && candidateOf(event) === undefined);
  if (command?.kind !== "write" || hasTurned) return undefined;
  const own = since.flatMap((event) =>
    event.source === "client" && event.clientId === command.client ? [event.fact] : [],
  );
  const redirect = own.find((fact) => fact.kind === "redirected" && fact.by === command.to);
  if (redirect?.kind !== "redirected") return undefined;
  if (own.filter(({ kind }) => kind === "writeAcknowledged").length > REFUSAL_STAYS) return undefined;
  const by = nameOf(redirect.by);
  const shop = shopsBeside([{ clientId: command.client }], facts.clients);
  return {
    sentence: `${by} takes no changes: it does not lead.`,
    reason:
      redirect.to === undefined
        ? `It knows no leader either, so ${shop} has to ask around.`
        : `It sent ${shop} on to ${nameOf(redirect.to)}.`,
    question: "What if every server took changes?",
    step: doingWithoutLeader(),
  };
}

/** The sentence about an item that a lost change has spoiled in an answer, and the beginning of its reason. */
function lostWords({ name, fault }: AskedNeighbour): readonly [sentence: string, saved: string] {
  if (fault === "missing") return [`The search did not find ${inQuotes(name)}.`, "It was saved"];
  if (fault === "ghost") return [`The search still found ${inQuotes(name)}.`, "That it was deleted was saved"];
  return [`The search found an old ${inQuotes(name)}.`, "Its newest change was saved"];
}

/** The story when a lost write spoiled the answer to a person's last search. `why` is added to the reason. */
export function lostInAnswer({ facts, past }: StoryScene, why?: string): Story | undefined {
  const [search] = facts.searches;
  if (search?.latency === undefined) return undefined;
  const answeredAt = after(search.askedAt, search.latency);
  const lost = [...search.neighbours, ...search.missing].find(({ isLost }) => isLost === true);
  const last = past.done.at(-1);
  if (lost === undefined || (last !== undefined && last.event.at > answeredAt)) return undefined;
  const loss = past.events.findLast(({ fact }) => fact.kind === "writeLost" && fact.id === lost.id);
  const [sentence, saved] = lostWords(lost);
  return {
    sentence,
    reason: `${saved}, and is lost.${why === undefined ? "" : ` ${why}`}`,
    ...(loss === undefined ? { note: "Nothing brings it back." } : askingHow(loss)),
  };
}

/** The story when a shop's search did not show a change that the same shop had saved. */
export function missedOwnChange({ facts, config, past }: StoryScene): Story | undefined {
  const client = facts.clients.find(({ missed }) => missed !== undefined);
  if (client?.missed === undefined) return undefined;
  const { deleted, id } = client.missed;
  const loss = past.events.findLast(({ fact }) => fact.kind === "writeLost" && fact.id === id);
  const shop = shopsBeside([client], facts.clients);
  const sentence = deleted ? `${shop} still finds what it deleted.` : `${shop} does not find what it saved.`;
  const why = WHY_MISSED[kindOfCluster(config)](client.missed, config);
  // No later search finds a change that is lost.
  return loss === undefined
    ? { about: client.home, sentence, ...why }
    : { about: client.home, sentence, reason: why.reason, ...askingHow(loss) };
}

type WhyMissed = (missed: MissedWrite, config: ClusterConfig) => Omit<Story, "sentence">;

/** Functions that explain, for each kind of cluster, why a shop's search did not show the shop's own change. */
const WHY_MISSED: Readonly<Record<ClusterKind, WhyMissed>> = {
  led: ({ by, behind }, { readPolicy, stalenessBound }) => {
    const reason = `${nameOf(by)} answered, and ${behind ? "did not have it yet" : "no longer has it"}.`;
    if (readPolicy !== "any" || !behind) return { reason, note: "The next search may find it." };
    const step = giving("Let searches wait", { kind: "setPolicy", readPolicy: "session", stalenessBound });
    return { reason, question: "What if searches waited for it?", step };
  },
  leaderless: ({ by, outstamped }) => ({
    reason: outstamped
      ? `${nameOf(by)} has an older change with a later time: a clock was wrong.`
      : `${nameOf(by)} answered, and had not heard of it.`,
    note: "The next search may find it.",
  }),
};
