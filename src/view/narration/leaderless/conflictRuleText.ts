/**
 * Describes the outcome of each conflict resolution rule: which version survives, and which customers can still find
 * it.
 */
import type { SearchIndexConfig, WorkloadConfig } from "../../../model/protocol/config/config.ts";
import { compareVersions } from "../../../model/protocol/item.ts";
import {
  type ConflictText,
  countDistinctVersions,
  type FoundItem,
  type ItemConflict,
  type RuleOutcome,
} from "../../../model/protocol/leaderless/conflict.ts";
import type { ConflictRule } from "../../../model/protocol/leaderless/leaderless.ts";
import { formatNames } from "../../store/format.ts";
import { type ConflictPrices, findConflictPrices } from "../../store/leaderless/conflictPrices.ts";
import { spellNumber } from "../storyPhrases.ts";

/** In the order of their keyboard shortcuts, 1 to 4. */
export const CONFLICT_RULE_ORDER: readonly ConflictRule[] = ["lastWrite", "siblings", "mean", "newestModel"];

/** The title of a rule for a conflict between `count` texts. It says which text remains. */
export function formatConflictRuleTitle(rule: ConflictRule, count: number): string {
  const quantifier = count > 2 ? "all" : "both";
  switch (rule) {
    case "lastWrite":
      return "Last write wins";
    case "siblings":
      return count > 2 ? "Keep all" : "Keep both";
    case "mean":
      return `Average ${quantifier}`;
    case "newestModel":
      return "Newest model wins";
  }
}

/** The position of an item in an answer, from 1; undefined when the answer does not have it. */
export function findRankInAnswer(answer: readonly FoundItem[], id: string): number | undefined {
  const index = answer.findIndex((item) => item.id === id);
  return index === -1 ? undefined : index + 1;
}

/** The index in `texts`, from 0, of the text that a found item shows; undefined for another item or version. */
export function findConflictTextIndex(
  { texts }: Pick<ItemConflict, "texts">,
  { version }: Pick<FoundItem, "version">,
): number | undefined {
  const index = texts.findIndex((text) => compareVersions(text.version, version) === 0);
  return index === -1 ? undefined : index;
}

/** True when the rule for newer embedding models keeps another text than "last write wins". */
export function doesModelRuleDiffer({ outcomes }: ItemConflict): boolean {
  const winnerUnder = (wantedRule: ConflictRule) => outcomes.find(({ rule }) => rule === wantedRule)?.visibleItems[0];
  const [modelRuleWinner, last] = [winnerUnder("newestModel"), winnerUnder("lastWrite")];
  // A rule shows no text when the last write was a delete.
  if (modelRuleWinner === undefined || last === undefined) return modelRuleWinner !== last;
  return compareVersions(modelRuleWinner.version, last.version) !== 0;
}

function isDeleted({ versions }: Pick<ItemConflict, "versions">): boolean {
  return versions.some(({ stored }) => stored.item === undefined);
}

/** A conflict in a few words: "two versions", or "written on both sides" when both sides wrote the same text. */
export function describeConflictKind(conflict: Pick<ItemConflict, "versions" | "texts">): string {
  const count = countDistinctVersions(conflict.versions);
  if (count === 2 && findConflictPrices(conflict.texts)) return "two prices";
  if (count > 1) return `${spellNumber(count)} versions`;
  return isDeleted(conflict) ? "updated and deleted" : "written on both sides";
}

/** The reason why the rule for newer embedding models gives the same result in this conflict as "last write wins". */
export function explainSameAsLastWriteWins(conflict: ItemConflict): string {
  const { texts } = conflict;
  if (texts.length < 2) return isDeleted(conflict) ? "Only one version has an embedding." : "Both have the same text.";
  const models = new Set(texts.map(({ model }) => model));
  return models.size < 2 ? "Both used the same model." : "The last write also has the newest model.";
}

/** Says which of two conflicting prices remains under a rule. */
export function describePriceOutcome(
  conflict: ItemConflict,
  { rule, visibleItems }: RuleOutcome,
  prices: ConflictPrices,
): string {
  const isKept = (side: number): boolean => visibleItems.some((item) => findConflictTextIndex(conflict, item) === side);
  if (isKept(0) && isKept(1)) return `A read returns both ${prices[0]} and ${prices[1]}.`;
  if (!isKept(0) && !isKept(1)) return "Neither price wins.";
  const [keptPrice, discardedPrice] = isKept(0) ? prices : prices.toReversed();
  if (rule === "mean") return `${keptPrice} wins, because only vectors are averaged.`;
  return `${keptPrice} wins, and ${discardedPrice} is ${rule === "lastWrite" ? "discarded" : "hidden"}.`;
}

/** A sentence about the customers of each side, who search for the words that their side wrote. */
export function describeRuleOutcome(
  conflict: ItemConflict,
  { answers }: RuleOutcome,
  sides: readonly string[],
): string {
  const itemByAnswer = answers.map((answer) => answer.find(({ id }) => id === conflict.id));
  const missingSides = sides.filter((_, index) => itemByAnswer[index] === undefined);
  const [firstMissingSide] = missingSides;
  if (missingSides.length === sides.length) return "Nobody can find it now.";
  if (firstMissingSide !== undefined) return `${firstMissingSide}’s customers cannot find it.`;
  const texts = itemByAnswer.map((item) => (item === undefined ? undefined : findConflictTextIndex(conflict, item)));
  if (sides.length < 2) return `${sides[0]}’s customers find it.`;
  if (texts.every((text, index) => text === index)) return "Each side finds its own version.";
  const [text] = texts;
  const writer = text === undefined || texts.some((otherText) => otherText !== text) ? undefined : sides[text];
  return writer === undefined ? "Everyone finds it." : `Everyone finds ${writer}’s version.`;
}

/** The embedding model of a text in words, such as "by spelling", "newer model" or "model 2". */
export function describeEmbeddingModel(
  { model }: Pick<ConflictText, "model">,
  { dataset, embedding }: WorkloadConfig,
): string {
  if (dataset !== "products" || embedding === undefined) return `model ${model}`;
  if (model === 1) return embedding === "letters" ? "by spelling" : "by meaning";
  return embedding === "letters" ? "by meaning" : "newer model";
}

/** Warns that the comparison uses exact search, whereas replicas with an approximate index may miss items. */
export function describeIndexCaveat({ replicas }: SearchIndexConfig): string {
  const isSingular = replicas !== "all" && replicas.length === 1;
  const names = replicas === "all" ? "The replicas" : formatNames(replicas);
  return `These results use exact search. ${names} ${isSingular ? "has" : "have"} an approximate index, which may miss items.`;
}
