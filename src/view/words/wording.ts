/** Words and phrases that all stories share: server, shop, copy, change, saved, lost. */
import {
  type Address,
  type ClientId,
  clientSlotOf,
  isClient,
  majorityOf,
  nameOf,
  type ReplicaId,
} from "../../base/ids.ts";
import { type ClusterConfig, kindOfCluster } from "../../model/protocol/config.ts";
import { asksBeforeWriting, quorumAmong, requiredCopies } from "../../model/protocol/inForce.ts";
import { count, countWord, list, names, shortened } from "../store/format.ts";
import type { ClientSummary, ReplicaSummary } from "../store/runFacts.ts";

/** Limit of characters in the sentence of a story. If it is longer, the story uses a shorter form. */
const SENTENCE_LETTERS = 60;
const NAME_LETTERS = 24;

/** A number as a word up to nine, then in digits: "two", "nine", "12". */
export function numberWord(value: number): string {
  return countWord(value).toLowerCase();
}

/** A number in words with its noun: "one shard", "two shards". */
export function numbered(value: number, one: string, many = `${one}s`): string {
  return `${numberWord(value)} ${value === 1 ? one : many}`;
}

/** A number of copies: "one copy", "two copies". */
export function copies(value: number): string {
  return numbered(value, "copy", "copies");
}

/** A number of servers: "one server", "two servers". */
export function servers(value: number): string {
  return numbered(value, "server");
}

/** A number of writes, which stories call changes: "1 change", "5 saved changes". */
export function changes(value: number, saved: "saved" | "" = ""): string {
  return `${count(value)}${saved === "" ? "" : " saved"} ${value === 1 ? "change" : "changes"}`;
}

/** The names of replicas as a list: "r1, r2 and r3". */
export function namesOf(replicas: readonly ReplicaSummary[]): string {
  return names(replicas.map(({ replicaId }) => replicaId));
}

/** The verb for a list of things: "is" for one, else "are". */
export function isOrAre({ length }: readonly unknown[]): string {
  return length === 1 ? "is" : "are";
}

/** Servers with their states in words, such as "r2 is down" and "r3 and r4 are cut off". */
export function statesOf(...groups: readonly (readonly [readonly ReplicaSummary[], string])[]): string[] {
  return groups.flatMap(([who, how]) => (who.length === 0 ? [] : [`${namesOf(who)} ${isOrAre(who)} ${how}`]));
}

/** The verb for a list of things: "has" for one, else "have". */
export function hasOrHave({ length }: readonly unknown[]): string {
  return length === 1 ? "has" : "have";
}

type Shops = readonly Pick<ClientSummary, "clientId">[];

/** The name of a shop by its number: "shop 2". */
export function shopName(shop: ClientId): string {
  return `shop ${clientSlotOf(shop) + 1}`;
}

/** The names of servers and shops as they are on the stage: "r1 and shop 1". */
export function stageNames(addresses: readonly Address[]): string {
  return list(addresses.map((address) => (isClient(address) ? shopName(address) : nameOf(address))));
}

/** Shops named after the servers beside them: "r3's shop", "r1's and r3's shops". */
export function shopsBeside(shops: Shops, clients: readonly ClientSummary[]): string {
  const ids = shops.map(({ clientId }) => clientId);
  const homes = clients.filter(({ clientId }) => ids.includes(clientId)).map(({ home }) => home);
  const beside = [...new Set(homes)].sort((a, b) => a - b).map((home) => `${nameOf(home)}'s`);
  return `${list(beside)} ${homes.length === 1 ? "shop" : "shops"}`;
}

/** A sentence about shops that wait for a server which does not hear them. */
export function stillWaiting(shops: Shops, clients: readonly ClientSummary[]): string {
  const isOne = shops.length === 1;
  return `${shopsBeside(shops, clients)} ${isOne ? "waits" : "wait"} for an answer, and then ${isOne ? "asks" : "ask"} another server.`;
}

/** The name of a product in quotes, shortened to fit into a sentence. */
export function inQuotes(name: string): string {
  return `“${shortened(name, NAME_LETTERS)}”`;
}

/** The first sentence that is short enough for a story, or else the last one. */
export function fittingSentence(...sentences: readonly [string, ...string[]]): string {
  return sentences.find(({ length }) => length <= SENTENCE_LETTERS) ?? sentences.at(-1) ?? sentences[0];
}

/** True when a write is acknowledged before a second server has a copy. */
export function acknowledgesAtOnce(config: ClusterConfig): boolean {
  return config.replicaCount > 1 && requiredCopies(config) === 1;
}

/** True when acknowledged writes have enough copies to survive the failure of a minority. */
export function keepsEnough(config: ClusterConfig): boolean {
  return requiredCopies(config) >= majorityOf(config.replicaCount);
}

/** The shops beside a server. If no shop is there, the first shop, so that a cut always affects some shop. */
export function shopsOf(replicaId: ReplicaId, clients: readonly ClientSummary[]): readonly ClientSummary[] {
  const own = clients.filter(({ home }) => home === replicaId);
  return own.length > 0 ? own : clients.slice(0, 1);
}

/** Number of servers that must work, of so many voters, so that saving goes on whichever of the others dies. */
export function mustAnswer(config: ClusterConfig, voters: number): number {
  const needed = config.mode === "synchronous" && config.synchronousDegrades ? 1 : requiredCopies(config, voters);
  if (kindOfCluster(config) === "led") return Math.max(needed, majorityOf(voters));
  return asksBeforeWriting(config) ? Math.max(needed, quorumAmong(config, config.readQuorum, voters)) : needed;
}

/** A sentence such as "Of four, three must answer." */
export function answerShare(voters: number, needed: number): string {
  return voters === 1 ? "One server keeps everything." : `Of ${numberWord(voters)}, ${numberWord(needed)} must answer.`;
}

/** The number of servers that may die, in words: "none may die", "one may die". */
export function mayDie(spare: number): string {
  return `${spare === 0 ? "none" : numberWord(spare)} may die`;
}
