/** The chapters of the course in order: lessons that ask for a guess before they show the answer. */
import cutOffShopAgain from "./again/cut-off-shop.json" with { type: "json" };
import farCopyAgain from "./again/far-copy.json" with { type: "json" };
import fortyOrdersAgain from "./again/forty-orders.json" with { type: "json" };
import justSavedAgain from "./again/just-saved.json" with { type: "json" };
import oneMoreReplicaAgain from "./again/one-more-replica.json" with { type: "json" };
import oneWriteAgain from "./again/one-write.json" with { type: "json" };
import sixSecondsAgain from "./again/six-seconds.json" with { type: "json" };
import weekAsleepAgain from "./again/week-asleep.json" with { type: "json" };
import whatIsAnEmbeddingAgain from "./again/what-is-an-embedding.json" with { type: "json" };
import whoCanSaveAgain from "./again/who-can-save.json" with { type: "json" };
import whoLeadsAgain from "./again/who-leads.json" with { type: "json" };
import cutOffShop from "./cut-off-shop.json" with { type: "json" };
import farCopy from "./far-copy.json" with { type: "json" };
import fortyOrders from "./forty-orders.json" with { type: "json" };
import justSaved from "./just-saved.json" with { type: "json" };
import { ofClassAgain, turnChapters } from "./ofClass.ts";
import { memberChapters, ofMembersAgain } from "./ofMembers.ts";
import { ofShardsAgain, shardChapters } from "./ofShards.ts";
import oneMoreReplica from "./one-more-replica.json" with { type: "json" };
import oneWrite from "./one-write.json" with { type: "json" };
import sixSeconds from "./six-seconds.json" with { type: "json" };
import weekAsleep from "./week-asleep.json" with { type: "json" };
import whatIsAnEmbedding from "./what-is-an-embedding.json" with { type: "json" };
import whoCanSave from "./who-can-save.json" with { type: "json" };
import whoLeads from "./who-leads.json" with { type: "json" };
import { leaderlessChapters, withoutLeaderAgain } from "./withoutLeader.ts";

const files: Readonly<Record<string, unknown>> = {
  "one-write": oneWrite,
  "far-copy": farCopy,
  "six-seconds": sixSeconds,
  "what-is-an-embedding": whatIsAnEmbedding,
  "just-saved": justSaved,
  "cut-off-shop": cutOffShop,
  "one-more-replica": oneMoreReplica,
  "who-can-save": whoCanSave,
  "who-leads": whoLeads,
  "forty-orders": fortyOrders,
  "week-asleep": weekAsleep,
  ...leaderlessChapters,
  ...shardChapters,
  ...memberChapters,
  ...turnChapters,
};

/** Second runs of chapters: the same question about another cluster. A chapter names its second run by `another`. */
const others: Readonly<Record<string, unknown>> = {
  "again/one-write": oneWriteAgain,
  "again/far-copy": farCopyAgain,
  "again/six-seconds": sixSecondsAgain,
  "again/what-is-an-embedding": whatIsAnEmbeddingAgain,
  "again/just-saved": justSavedAgain,
  "again/cut-off-shop": cutOffShopAgain,
  "again/one-more-replica": oneMoreReplicaAgain,
  "again/who-can-save": whoCanSaveAgain,
  "again/who-leads": whoLeadsAgain,
  "again/forty-orders": fortyOrdersAgain,
  "again/week-asleep": weekAsleepAgain,
  ...withoutLeaderAgain,
  ...ofShardsAgain,
  ...ofMembersAgain,
  ...ofClassAgain,
};

export const chapterNames: readonly string[] = Object.keys(files);

/** Names of the chapters of the second part, on clusters without a leader or across continents, in order. */
export const secondPart: readonly string[] = Object.keys(leaderlessChapters);

/** Names of the chapters of the third part, on stores of several shards, in order. */
export const thirdPart: readonly string[] = Object.keys(shardChapters);

/** Names of the chapters of the fourth part, on servers that join, leave and restart, in order. */
export const fourthPart: readonly string[] = Object.keys(memberChapters);

/** Names of the chapters of the fifth part, in which a class decides. */
export const fifthPart: readonly string[] = Object.keys(turnChapters);

/** The unchecked file of a chapter or a second run; undefined for an unknown name. */
export function chapterFile(name: string): unknown {
  return Object.hasOwn(files, name) ? files[name] : Object.hasOwn(others, name) ? others[name] : undefined;
}
