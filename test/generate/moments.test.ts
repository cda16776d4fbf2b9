// The small figures of the gallery tell of the chapters' own runs.
import { expect, it } from "vitest";
import { chapterNames } from "../../src/data/course/course.ts";
import { moments } from "../../src/data/course/moment.ts";
import { everyCase } from "../support/cases.ts";
import { momentIn } from "./moments.ts";

/** Their first question comes late in the run. */
const LATE: ReadonlySet<string> = new Set(["cut-off-shop", "week-asleep"]);
const tried = chapterNames.filter((name) => everyCase || !LATE.has(name));

it.each(tried)("shows “%s” as its run does; if not, test/generate/writeMoments.ts makes the figures", async (name) => {
  expect(moments[name]).toEqual(await momentIn(name));
});

it("has a figure for every chapter, and no other", () => {
  expect(Object.keys(moments)).toEqual(chapterNames);
});
