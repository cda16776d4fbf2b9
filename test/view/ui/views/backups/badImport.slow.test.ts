// Opens the bad import on a headless page, and checks its story and the costs that it shows against the run.
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { clientId, replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import type { RestorePoint } from "../../../../../src/model/protocol/backups/backups.ts";
import { startBadImport } from "../../../../../src/view/controllers/backups/badImport.ts";
import { restoreCluster } from "../../../../../src/view/controllers/backups/restoreCluster.ts";
import { dispatchCommand } from "../../../../../src/view/controllers/dispatchCommand.ts";
import { narrateBackups } from "../../../../../src/view/narration/backups/backupStories.ts";
import { describeStrip, formatMoment } from "../../../../../src/view/narration/backups/restoreText.ts";
import {
  findNearestPoint,
  findPointForKey,
  listOfferedPoints,
} from "../../../../../src/view/ui/views/backups/restorePoints.ts";
import { containsWrite } from "../../../../../src/view/ui/views/backups/stripLayout.ts";
import { caseCount } from "../../../../support/cases.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";

async function openAndDelete(deleteAt = 26.1) {
  const page = await createHeadlessPage();
  const ask = () => page.session.query("backups", "Tents");
  const seek = async (second: number) => {
    await page.session.seek(seconds(second));
    await vi.waitFor(() => expect(page.store.getState().virtualNow).toBe(seconds(second)));
    return ask();
  };
  /** Resolves to true if the run has received the restore. */
  const restore = async (point: RestorePoint | undefined) => {
    const countCommands = async () => (await page.session.inputs()).inputs.commands.length;
    const before = await countCommands();
    await restoreCluster(page, assertDefined(point, "a point"), "Tents");
    return (await countCommands()) > before;
  };
  await startBadImport(page);
  await seek(deleteAt);
  await dispatchCommand(page, { kind: "deleteCategory", client: clientId(1), category: "Tents" });
  return { page, ask, seek, restore, noticed: await seek(deleteAt + 8) };
}

it.each([26.1, 106.1, 206.1, 326.1].slice(0, caseCount(4, 2)))(
  "restores at the cost shown after a delete at %d s",
  async (deleteAt) => {
    const { seek, restore, noticed } = await openAndDelete(deleteAt);
    expect(noticed.at - (noticed.backups.at(-1)?.to ?? 0)).toBeLessThan(seconds(10));
    const best = assertDefined(
      listOfferedPoints(noticed, true).findLast(({ items }) => items > 0),
      "a good point",
    );
    expect(Math.abs(best.discarded - 40)).toBeLessThanOrEqual(1);
    expect(await restore(best)).toBe(true);
    const after = await seek(deleteAt + 10);
    expect(after.discarded).toBe(best.discarded);
    expect(after.replicas.map(({ items }) => items)).toEqual([best.items, best.items, best.items]);
    expect(narrateBackups(after).headline).toBe(`The restore brought back ${best.items} tents.`);
  },
);

it("narrates one restored replica, the newest backup, a second restore and the past", async () => {
  const { page, ask, seek, restore, noticed } = await openAndDelete();
  expect(narrateBackups(noticed).headline).toBe("The tents are gone from every replica.");
  await dispatchCommand(page, { kind: "restoreBackup", to: seconds(20), replayLog: false, only: replicaId(3) });
  expect(narrateBackups(await ask()).headline).toBe("r3 has tents again.");
  expect(narrateBackups(await seek(36.1)).headline).toBe("Restoring r3 alone did not help.");
  await restore((await ask()).backups.at(-1));
  expect(narrateBackups(await seek(38.1)).headline).toBe("The restore brought back no tents.");
  const good = (await ask()).backups[1];
  await restore(good);
  const after = await seek(70);
  expect(narrateBackups(after).reason).toContain(`from 20\u00a0s. ${good?.discarded} good writes were discarded.`);
  const marked = after.writeTimes.filter((time) => !containsWrite(after.clusterRestores, after.at, time));
  expect(Math.abs(marked.length - after.discarded)).toBeLessThanOrEqual(1);
  expect(narrateBackups(await seek(5))).toMatchObject({
    phase: "unprotected",
    reason: "No backup has been taken yet.",
  });
});

it("refuses a point whose cost has grown or whose backup has expired", async () => {
  const { page, ask, seek, restore, noticed } = await openAndDelete();
  for (const second of [35, 51]) {
    await seek(second);
    expect(await restore(noticed.backups[1])).toBe(false);
    expect(page.store.getState().notice?.text).toMatch(/^The run has moved on/);
  }
  expect(narrateBackups(await ask()).phase).toBe("unrecoverable");
});

it("reaches the last good write by key and by an imprecise tap", async () => {
  const points = listOfferedPoints((await openAndDelete()).noticed, true);
  const best = assertDefined(
    points.findLast(({ items }) => items > 0),
    "a good point",
  );
  const next = assertDefined(findPointForKey(points, best, "ArrowRight"), "the next point");
  expect(next.items).toBe(0);
  expect(findPointForKey(points, next, "PageDown")).toBe(best);
  expect(findPointForKey(points, best, "Tab")).toBeUndefined();
  expect(findNearestPoint(points, ({ to }) => Math.abs(to - next.to) / 100_000)).toBe(best);
});

it("can describe the backups without their contents", async () => {
  const { noticed } = await openAndDelete();
  expect(describeStrip(noticed, true)).toContain("with 0 tents");
  expect(describeStrip(noticed, false)).not.toContain("with");
});

it.each([
  [0, "0\u00a0s"],
  [20.5, "20.5\u00a0s"],
  [60, "1:00"],
])("formats %d s as %s", (second, text) => {
  expect(formatMoment(seconds(second))).toBe(text);
});
