/** Describes a write conflict, in which both sides of a partition updated the same product. */

import type { ReplicaId } from "../../../base/ids.ts";
import type { ClusterConfig } from "../../../model/protocol/config/config.ts";
import { leaderlessConfigOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { ItemPayload } from "../../../model/protocol/item.ts";
import type { PartitionConflict } from "../../../model/protocol/leaderless/conflict.ts";
import { displayName } from "../../names/shownNames.ts";
import { findConflictPrices } from "../../store/leaderless/conflictPrices.ts";
import { selectStoryHistory } from "../storyHistory.ts";
import { spellNumber } from "../storyPhrases.ts";
import type { StoryState } from "../storyTypes.ts";
import { describeDemoProduct } from "./conflictDemoStories.ts";

/** Returns the conflict from the last partition, until any command other than a choice of conflict rule follows it. */
export function findRecentConflict(
  facts: Pick<StoryState, "conflict" | "eventFeed" | "extent">,
): PartitionConflict | undefined {
  const { conflict } = facts;
  return conflict === undefined ||
    selectStoryHistory(facts).executedCommands.some(({ event }) => event.at > conflict.at)
    ? undefined
    : conflict;
}

export function isConflictRuleChosen(
  { at }: PartitionConflict,
  facts: Pick<StoryState, "eventFeed" | "extent">,
): boolean {
  return selectStoryHistory(facts).executedCommands.some(
    ({ event, command }) => event.at === at && command.kind === "setLeaderless",
  );
}

/** A name for each replica that wrote a text: its region's name, or its own name when both are in the same region. */
export function nameConflictSides(
  writers: readonly ReplicaId[],
  { regions }: Pick<ClusterConfig, "regions">,
): readonly string[] {
  const homes = writers.map((writer) => regions.find(({ replicas }) => replicas.includes(writer))?.name);
  const hasDistinctHomes = homes.every((home) => home !== undefined) && new Set(homes).size === writers.length;
  return writers.map((writer, index) => (hasDistinctHomes ? homes[index] : undefined) ?? displayName(writer));
}

const DEFAULT_NOUNS: Readonly<Record<ItemPayload["kind"], string>> = {
  product: "product",
  colour: "colour",
  row: "item",
};

/** Words in a name that show that it is a title: "Night on the glacier" is not a glacier. */
const TITLE_STOP_WORDS = new Set("a an and at by for from in of on the to with without".split(" "));

/** The category in which names are titles, which do not say what the product is. */
const TITLED_CATEGORY = "Books and maps";

/** The common noun for products: "shoe" for a winter shoe and a summer shoe, "product" when their names share none. */
export function findCommonNoun(payloads: readonly ItemPayload[]): string {
  const [first] = payloads;
  if (first === undefined) return DEFAULT_NOUNS.product;
  const names = payloads.map(({ name }) => name.toLowerCase().split(" "));
  const last = names[0]?.at(-1) ?? "";
  const shareLastWord = names.every(
    (words) => words.length > 1 && words.at(-1) === last && !words.some((word) => TITLE_STOP_WORDS.has(word)),
  );
  const hasTitles = payloads.some((payload) => payload.kind === "product" && payload.category === TITLED_CATEGORY);
  const areNamesDistinct = new Set(payloads.map(({ name }) => name)).size === payloads.length;
  return shareLastWord && areNamesDistinct && !hasTitles && /^[a-z]{2,14}$/.test(last)
    ? last
    : DEFAULT_NOUNS[first.kind];
}

/** A sentence such as "One shoe has two conflicting versions." */
export function formatConflictHeadline({ texts, count }: PartitionConflict): string {
  const noun = count === 2 && findConflictPrices(texts) ? "prices" : "versions";
  return `One ${findCommonNoun(texts.map(({ payload }) => payload))} has ${spellNumber(count)} conflicting ${noun}.`;
}

/** A sentence about the text that remains under the rule of the running cluster. */
function describeSurvivor({ texts, count }: PartitionConflict, config: ClusterConfig): string {
  const [earlierText, laterText] = texts;
  const prices = findConflictPrices(texts);
  const rule = leaderlessConfigOf(config).conflictRule;
  if (rule === "siblings") return count === 2 ? "Both are kept." : "All of them are kept.";
  if (rule === "newestModel" && earlierText.model > laterText.model) return "The newest model wins.";
  if (prices === undefined) return rule === "mean" ? "Their vectors are averaged." : "The last write wins.";
  // The other rules keep the earlier version on the disk.
  return rule === "lastWrite"
    ? `The last write wins, so ${prices[0]} is discarded.`
    : `Customers see the later price, ${prices[1]}.`;
}

/** The reason in the story of a conflict: who wrote the texts, and which one remains. */
export function explainConflict(conflict: PartitionConflict, config: ClusterConfig): string {
  const [firstSide, secondSide] = nameConflictSides(
    conflict.texts.map(({ writer }) => writer),
    config,
  );
  const survivorText = describeSurvivor(conflict, config);
  const prices = findConflictPrices(conflict.texts);
  if (prices !== undefined)
    return `${firstSide} wrote ${prices[0]}, and ${secondSide} wrote ${prices[1]}. ${survivorText}`;
  const writersText = `${firstSide} and ${secondSide} each wrote one`;
  const [first, second] = conflict.texts.map(({ payload }) => describeDemoProduct(payload));
  const detailedTexts =
    first === undefined || second === undefined
      ? []
      : [`${firstSide} made it ${first}, and ${secondSide} ${second}. ${survivorText}`];
  const candidateTexts = [
    ...detailedTexts,
    `${writersText} during the partition. ${survivorText}`,
    `${writersText}. ${survivorText}`,
  ];
  return candidateTexts.find(({ length }) => length <= 110) ?? `Each side of the partition wrote one. ${survivorText}`;
}

/** The text on the mark of a conflict on the timeline. A small mark shows only the first part. */
export function formatConflictLabel({ count, texts }: PartitionConflict): readonly [first: string, rest: string] {
  if (count === 2 && findConflictPrices(texts)) return ["two prices", " for one product"];
  return [`${spellNumber(count)} versions`, ` of one ${findCommonNoun(texts.map(({ payload }) => payload))}`];
}
