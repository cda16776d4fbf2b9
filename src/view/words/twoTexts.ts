/** The story of a cut during which both sides wrote a text for the same product. */
import { nameOf, type ReplicaId } from "../../base/ids.ts";
import type { ClusterConfig } from "../../model/protocol/config.ts";
import type { CutConflict } from "../../model/protocol/conflict.ts";
import { leaderlessOf } from "../../model/protocol/inForce.ts";
import type { ItemPayload } from "../../model/protocol/item.ts";
import { pastOf } from "./past.ts";
import type { StoryFacts } from "./shape.ts";
import { shoeWords } from "./shoe.ts";
import { numberWord } from "./wording.ts";

/** The conflict that the last cut left. Undefined after any other command than the choice of a rule for conflicts. */
export function freshConflict(facts: Pick<StoryFacts, "conflict" | "feed" | "travelled">): CutConflict | undefined {
  const { conflict } = facts;
  return conflict === undefined || pastOf(facts).done.some(({ event }) => event.at > conflict.at)
    ? undefined
    : conflict;
}

/** True after a person has chosen the rule that decides this conflict. */
export function isDecided({ at }: CutConflict, facts: Pick<StoryFacts, "feed" | "travelled">): boolean {
  return pastOf(facts).done.some(({ event, command }) => event.at === at && command.kind === "setLeaderless");
}

/** A name for each replica that wrote a text: that of its region, or its own name when both are in the same region. */
export function sideNames(
  writers: readonly ReplicaId[],
  { regions }: Pick<ClusterConfig, "regions">,
): readonly string[] {
  const homes = writers.map((writer) => regions.find(({ replicas }) => replicas.includes(writer))?.name);
  const isTold = homes.every((home) => home !== undefined) && new Set(homes).size === writers.length;
  return writers.map((writer, at) => (isTold ? homes[at] : undefined) ?? nameOf(writer));
}

const KINDS: Readonly<Record<ItemPayload["kind"], string>> = { product: "product", colour: "colour", row: "item" };

/** Words in a name that show that it is a title: "Night on the glacier" is not a glacier. */
const NAMED_OTHERWISE = new Set("a an and at by for from in of on the to with without".split(" "));

/** The category in which names are titles, which do not say what the product is. */
const TITLED = "Books and maps";

/** The common noun for products: "shoe" for a winter shoe and a summer shoe, "product" when their names share none. */
export function nounOf(payloads: readonly ItemPayload[]): string {
  const [first] = payloads;
  if (first === undefined) return KINDS.product;
  const names = payloads.map(({ name }) => name.toLowerCase().split(" "));
  const last = names[0]?.at(-1) ?? "";
  const isCommon = names.every(
    (words) => words.length > 1 && words.at(-1) === last && !words.some((word) => NAMED_OTHERWISE.has(word)),
  );
  const isTitled = payloads.some((payload) => payload.kind === "product" && payload.category === TITLED);
  const differ = new Set(payloads.map(({ name }) => name)).size === payloads.length;
  return isCommon && differ && !isTitled && /^[a-z]{2,14}$/.test(last) ? last : KINDS[first.kind];
}

/** A sentence such as "One shoe, two texts." */
export function conflictSentence({ texts, count }: CutConflict): string {
  return `One ${nounOf(texts.map(({ payload }) => payload))}, ${numberWord(count)} texts.`;
}

/** A sentence about the text that remains under the rule of the running cluster. */
function staysWords({ texts: [earlier, later], count }: CutConflict, config: ClusterConfig): string {
  const rule = leaderlessOf(config).conflictRule;
  if (rule === "siblings") return count === 2 ? "Both stay." : "All of them stay.";
  if (rule === "mean") return "A mix of them stays.";
  return rule === "newestModel" && earlier.model > later.model
    ? "The one of the newer model stays."
    : "Only the later one stays.";
}

/** The reason in the story of a conflict: who wrote the texts, and which one remains. */
export function conflictReason(conflict: CutConflict, config: ClusterConfig): string {
  const [one, other] = sideNames(
    conflict.texts.map(({ writer }) => writer),
    config,
  );
  const stays = staysWords(conflict, config);
  const wrote = `${one} and ${other} each wrote one`;
  const [first, second] = conflict.texts.map(({ payload }) => shoeWords(payload));
  const made =
    first === undefined || second === undefined ? [] : [`${one} made it ${first}, ${other} ${second}. ${stays}`];
  const told = [...made, `${wrote}, and did not hear of the other. ${stays}`, `${wrote}. ${stays}`];
  return told.find(({ length }) => length <= 110) ?? `Two sides of the cut each wrote one. ${stays}`;
}

/** The text on the mark of a conflict on the time axis. A small mark shows only the first part. */
export function tagWords({ count, texts }: CutConflict): readonly [first: string, rest: string] {
  return [`${numberWord(count)} texts`, ` of one ${nounOf(texts.map(({ payload }) => payload))}`];
}
