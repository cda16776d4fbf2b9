// Tests the positions of log cells and markers, with and without omitted entries.
import { describe, expect, it } from "vitest";
import { entryCentreX, entryEndX, layoutLogCells } from "../../../../src/view/layout/stage/logCells.ts";
import { describeOmittedEntries } from "../../../../src/view/narration/replication/logGapText.ts";

const whole = [36, 37, 38, 39, 40, 41, 42, 43, 44, 45];
const folded = [99, 100, 101, 149, 150, 151, 248, 249, 250, 251];

describe("log cells", () => {
  it("are adjacent when no entries are omitted", () => {
    const cells = layoutLogCells(whole, 20);
    expect(cells.lefts).toEqual([0, 20, 40, 60, 80, 100, 120, 140, 160, 180]);
    expect(cells).toMatchObject({ cellWidth: 20, foldCentres: [], cellsAfterFold: [] });
    expect(entryEndX(whole, cells, 35)).toBe(0);
    expect(entryEndX(whole, cells, 36)).toBe(20);
    expect(entryEndX(whole, cells, 45)).toBe(200);
    for (const index of [34, 46]) expect(entryEndX(whole, cells, index)).toBeUndefined();
    expect(entryCentreX(whole, cells, 37)).toBe(30);
    for (const index of [35, 46]) expect(entryCentreX(whole, cells, index)).toBeUndefined();
  });

  it.each([20, 14, 12, 8, 5])("shrink from %i px to fit folds into the same total width", (width) => {
    const cells = layoutLogCells(folded, width);
    expect(cells.cellsAfterFold).toEqual([3, 6]);
    const last = cells.lefts.at(-1) ?? 0;
    expect(last + cells.cellWidth).toBeCloseTo(10 * width);
    expect(cells.cellWidth).toBeGreaterThan(width * 0.8);
    for (const [fold, at] of cells.cellsAfterFold.entries()) {
      const [before, after] = [(cells.lefts[at - 1] ?? 0) + cells.cellWidth, cells.lefts[at] ?? 0];
      expect(cells.foldCentres[fold]).toBeGreaterThan(before);
      expect(cells.foldCentres[fold]).toBeLessThan(after);
    }
  });

  it("map an omitted index to its fold", () => {
    const cells = layoutLogCells(folded, 20);
    expect(entryEndX(folded, cells, 120)).toBe(cells.foldCentres[0]);
    expect(entryCentreX(folded, cells, 200)).toBe(cells.foldCentres[1]);
    expect(entryEndX(folded, cells, 101)).toBe((cells.lefts[2] ?? 0) + cells.cellWidth);
  });

  it("describe the omitted entries", () => {
    expect(describeOmittedEntries(whole)).toBe("");
    expect(describeOmittedEntries(folded)).toBe("entries 102 to 148 and 152 to 247");
    expect(describeOmittedEntries([1, 2, 4, 5])).toBe("entry 3");
    expect(describeOmittedEntries([1, 3, 1_200])).toBe("entries 2 and 4 to 1,199");
  });
});
