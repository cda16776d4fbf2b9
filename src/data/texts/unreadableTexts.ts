/**
 * Notices texts that the model cannot read, before anything is downloaded. Its vocabulary has whole words only in the
 * Latin script. Other words become the unknown token or single letters, so unrelated texts get similar vectors.
 */
import { EMBEDDERS } from "./textEmbedder.ts";

/** A Chinese character stands for several Latin letters, so this share can be half of the words. */
const MAX_UNREADABLE_SHARE = 0.2;
const SAMPLED_TEXTS = 500;
const SAMPLED_CHARACTERS = 1_000;

/** Says why the search by words suits these texts better, or returns undefined if the model can read them. */
export function describeUnreadableTexts(texts: readonly string[]): string | undefined {
  const stride = Math.ceil(texts.length / SAMPLED_TEXTS);
  const letters = texts
    .filter((_, row) => row % stride === 0)
    .flatMap((text) => text.slice(0, SAMPLED_CHARACTERS).match(/\p{L}/gu) ?? []);
  const share =
    letters.filter((letter) => /[^\p{Script=Latin}\p{Script=Common}]/u.test(letter)).length /
    Math.max(1, letters.length);
  if (share <= MAX_UNREADABLE_SHARE) return undefined;
  return `${EMBEDDERS.minilm.label} cannot read this text: it knows only words in the Latin script, and ${Math.round(share * 100)}% of the letters are in another. It would give high scores to unrelated texts.`;
}
