/**
 * Computes the meanings of all texts that come with the page, which shows them before it has the table of word vectors.
 */

import { chapterFile, chapterNames } from "../../../src/data/course/course.ts";
import { countedWords, type WeightedText } from "../../../src/data/lexicalEmbedder.ts";
import { productParts } from "../../../src/data/productParts.ts";
import { catalogueTexts } from "../../../src/data/products.ts";
import { puzzleNamed, puzzleNames } from "../../../src/data/puzzles/puzzles.ts";
import { builtInNames, builtInScenario } from "../../../src/data/scenarios/builtIns.ts";
import { checkScenario } from "../../../src/data/scenarios/scenario.ts";
import { SUGGESTIONS } from "../../../src/data/suggestions.ts";
import { SHOP_STEPS } from "../../../src/data/words/shop.ts";
import { digitsOfNumbers, MEANING_LENGTH } from "../../../src/data/words/signs.ts";
import { bringWords, meaningOf } from "../../../src/data/words/wordTable.ts";

/** The texts that a lesson writes or searches for, also in the actions that it offers after a wrong guess. */
function textsIn(content: unknown): string[] {
  if (typeof content !== "object" || content === null) return [];
  const own = "do" in content && "text" in content && typeof content.text === "string" ? [content.text] : [];
  return [...own, ...Object.values(content).flatMap(textsIn)];
}

/** The files of a chapter: its own, and the file of its second run if there is one. */
function filesOf(name: string): unknown[] {
  const file = chapterFile(name);
  const checked = checkScenario(file);
  if (!checked.ok) throw new Error(checked.problem);
  const { another } = checked.value.lesson ?? {};
  return another === undefined ? [file] : [file, chapterFile(another)];
}

function meaningsOf(texts: readonly (readonly WeightedText[])[], steps?: number): readonly string[] {
  return texts.map((parts) => digitsOfNumbers(meaningOf(countedWords(parts)), steps));
}

/** The digits of all rows column by column, as `data/words/shop.ts` reads them. */
function byColumn(rows: readonly string[]): string {
  return Array.from({ length: MEANING_LENGTH }, (_, at) => rows.map((row) => row[at]).join("")).join("");
}

/** The content of `data/words/shop.json` and `questions.json`, by the present table of word vectors. */
export async function finishedTexts() {
  await bringWords();
  const files = [
    ...chapterNames.flatMap(filesOf),
    ...builtInNames.map(builtInScenario),
    ...puzzleNames.map(puzzleNamed),
  ];
  const questions = [...new Set([...SUGGESTIONS.products, ...files.flatMap(textsIn)])].sort();
  const products = catalogueTexts().map(({ name, description, category }) => productParts(name, description, category));
  return {
    shop: { meanings: byColumn(meaningsOf(products, SHOP_STEPS)) },
    questions: { questions, meanings: meaningsOf(questions.map((text) => [{ text, weight: 1 }])).join("") },
  };
}
