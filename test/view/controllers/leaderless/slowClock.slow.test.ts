// The Write panel's slow clock loses the second write, although its coordinator has stamped other writes meanwhile.
import { expect, it, vi } from "vitest";
import { addTime, seconds } from "../../../../src/base/units.ts";
import { loadWordTable } from "../../../../src/data/wordVectors/wordTable.ts";
import { setClockBack } from "../../../../src/view/controllers/leaderless/slowClock.ts";
import { compileInputs } from "../../../support/compileInputs.ts";
import { c2, r2 } from "../../../support/frames.ts";
import { createHeadlessPage } from "../../../support/headlessPage.ts";

const write = (at: number, client: string, priceCents: number) => ({
  ...{ at: `${at}s`, do: "write", client, id: "shoe" },
  ...{ name: "Trail shoe", text: "light trail running shoe", priceCents },
});

it.each([
  { name: "soon after the first write", second: 5.5, now: 5.4 },
  { name: "long after the first write", second: 15, now: 14.9 },
  { name: "after both writes", second: 6, now: 8 },
  {
    name: "after the clock was corrected",
    second: 6,
    now: 5.9,
    more: [{ at: "5.5s", do: "clock", replica: "r2", offset: "0s" }],
  },
])("loses the second write if it is turned on $name", async ({ second, now, more = [] }) => {
  await loadWordTable();
  const page = await createHeadlessPage();
  const actions = [write(5, "c1", 9900), ...more, write(second, "c2", 4900)];
  const run = compileInputs({ cluster: { mode: "leaderless" }, actions, until: "20s" });
  // Only a script's later commands survive a change of the run.
  const commands = run.commands.map((timed) => ({ ...timed, script: true as const }));
  await page.session.open({ ...run, commands }, seconds(now));
  page.store.getState().chooseItem("shoe");
  page.store.getState().openWritePanel();
  await setClockBack(page, c2, r2);
  const { inputs, at } = await page.session.inputs();
  await page.session.open(inputs, addTime(at, seconds(1)));
  await vi.waitFor(() =>
    expect(page.store.getState().followedItem?.operations.findLast(({ isBackground }) => !isBackground)).toMatchObject({
      clientId: c2,
      fate: "lost",
    }),
  );
});
