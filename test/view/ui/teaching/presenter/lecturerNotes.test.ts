// Checks that lecturer notes mention only documented shortcuts, and no controls that a presentation hides.

import { expect, it } from "vitest";
import { loadBuiltInLessons } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { readRepositoryFile } from "../../../../docs/markdown.ts";

const manual = readRepositoryFile("docs/reference/shortcuts.md");
const [, inFront = ""] = manual.split("## While presenting");
const keys = new Set([...inFront.matchAll(/<kbd>(.+?)<\/kbd>/g)].map(([, key]) => key));

/** What a presentation hides. */
const HIDDEN = /\b(Settings|Events|Search|Shop|Write|Run to|Share|menu|headline|the bar|time axis|speed)\b/;

it.each(loadBuiltInLessons())("$name", ({ lesson }) => {
  for (const { notes } of lesson.scenes) {
    expect(notes).not.toBe("");
    expect(notes).not.toMatch(HIDDEN);
    for (const [key] of notes.matchAll(/\b[B-Z]\b/g)) expect([...keys]).toContain(key);
  }
});
