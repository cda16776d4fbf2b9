import { expect, it } from "vitest";
import { createProgressLine } from "../../src/cli/embedTexts.ts";

it.each([
  [true, ["\rEmbedded 10 of 100 texts, about 9 s left\x1b[K", "\r\x1b[K"]],
  [false, []],
])("shows embedding progress only on a terminal (%s)", (isTTY, expected) => {
  const written: string[] = [];
  let now = 0;
  const show = createProgressLine(100, { isTTY, write: (text) => written.push(text) }, () => now);
  for (const doneCount of [1, 10, 11, 100]) {
    now = doneCount * 100;
    show(doneCount);
  }
  expect(written).toEqual(expected);
});
