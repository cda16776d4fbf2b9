/**
 * Precomputes semantic vectors for all built-in texts, so that the app can use them before the word table has loaded.
 */

import { catalogueTexts } from "../../../src/data/datasets/products.ts";
import { weightedProductTexts } from "../../../src/data/datasets/productTexts.ts";
import { SUGGESTED_QUERIES } from "../../../src/data/datasets/suggestedQueries.ts";
import { type WeightedText, weighWords } from "../../../src/data/embeddings/lexicalEmbedder.ts";
import { lessonNames } from "../../../src/data/lessons/catalog.ts";
import { findLessonFile } from "../../../src/data/lessons/lessonIndex.ts";
import { findPuzzleFile, puzzleNames } from "../../../src/data/puzzles/puzzles.ts";
import { builtInNames, builtInScenario } from "../../../src/data/scenarios/builtInScenarios.ts";
import { checkScenario } from "../../../src/data/scenarios/scenario.ts";
import { encodeHexVector, SEMANTIC_DIMENSION } from "../../../src/data/wordVectors/hexQuantization.ts";
import { PRODUCT_QUANTIZATION_LEVELS } from "../../../src/data/wordVectors/productVectors.ts";
import { loadWordTable, sumWordVectors } from "../../../src/data/wordVectors/wordTable.ts";

/** The texts that a lesson writes or searches for, also in the actions that it offers after a wrong guess. */
function textsIn(content: unknown): string[] {
  if (typeof content !== "object" || content === null) return [];
  const own = "do" in content && "text" in content && typeof content.text === "string" ? [content.text] : [];
  return [...own, ...Object.values(content).flatMap(textsIn)];
}

/** A lesson's file, and its follow-up if it has one. */
function filesOf(name: string): unknown[] {
  const file = findLessonFile(name);
  const checked = checkScenario(file);
  if (!checked.ok) throw new Error(checked.problem);
  const { another } = checked.value.lesson ?? {};
  return another === undefined ? [file] : [file, findLessonFile(another)];
}

function meaningsOf(texts: readonly (readonly WeightedText[])[], steps?: number): readonly string[] {
  return texts.map((parts) => encodeHexVector(sumWordVectors(weighWords(parts)), steps));
}

/** Transposes to the column-major layout that `data/wordVectors/productVectors.ts` reads. */
function byColumn(rows: readonly string[]): string {
  return Array.from({ length: SEMANTIC_DIMENSION }, (_, at) => rows.map((row) => row[at]).join("")).join("");
}

/** The content of `data/wordVectors/shop.json` and `questions.json`, by the current table of word vectors. */
export async function precomputeVectors() {
  await loadWordTable();
  const files = [
    ...lessonNames.flatMap(filesOf),
    ...builtInNames.map(builtInScenario),
    ...puzzleNames.map(findPuzzleFile),
  ];
  const questions = [...new Set([...SUGGESTED_QUERIES.products, ...files.flatMap(textsIn)])].sort();
  const products = catalogueTexts().map(({ name, description, category }) =>
    weightedProductTexts(name, description, category),
  );
  return {
    shop: { meanings: byColumn(meaningsOf(products, PRODUCT_QUANTIZATION_LEVELS)) },
    questions: { questions, meanings: meaningsOf(questions.map((text) => [{ text, weight: 1 }])).join("") },
  };
}
