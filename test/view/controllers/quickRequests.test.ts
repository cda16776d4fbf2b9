import { describe, expect, it, vi } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { clientId } from "../../../src/base/ids.ts";
import { SerialQueue } from "../../../src/base/serialQueue.ts";
import { tryCommand } from "../../../src/view/controllers/dispatchCommand.ts";
import { sendItemRequest } from "../../../src/view/controllers/following/itemRequests.ts";
import { undoRun } from "../../../src/view/controllers/runLifecycle.ts";
import { takeStep } from "../../../src/view/controllers/steps/steps.ts";
import { playRun } from "../../../src/view/controllers/timeline/playback.ts";
import { replayWithSetting } from "../../../src/view/ui/shell/panels/settings/replayWithSetting.ts";
import { timeOutEntry } from "../../../src/view/ui/views/cluster/stage/timeOutEntry.ts";
import { createHeadlessPage, type HeadlessPage } from "../../support/headlessPage.ts";

async function createWritingPage() {
  const page = await createHeadlessPage();
  page.store.getState().chooseItem("p-001");
  page.store.getState().openPanel("write");
  return page;
}

/** Delivers each answer in a task of its own and in order, as a worker does. */
async function createBusyPage() {
  const page = await createHeadlessPage();
  const answers = new SerialQueue();
  const deliver = <Answer>(answer: Promise<Answer>) =>
    answers.enqueue(async () => {
      await new Promise((resolve) => setImmediate(resolve));
      return await answer;
    });
  const [inputs, command] = [page.session.inputs, page.session.command.bind(page.session)];
  vi.spyOn(page.session, "inputs").mockImplementation(() => deliver(inputs()));
  vi.spyOn(page.session, "command").mockImplementation((...args) => deliver(command(...args)));
  return page;
}

const read = (page: HeadlessPage, client: number) =>
  sendItemRequest(page, { kind: "read", client: clientId(client), id: "p-001" });

it("sends a quick second request only after the first one's step", async () => {
  const page = await createWritingPage();
  const [command, seekStep] = [vi.spyOn(page.session, "command"), vi.spyOn(page.session, "seekStep")];
  expect(await Promise.all([read(page, 1), read(page, 2)])).toEqual([true, true]);
  expect(command.mock.invocationCallOrder[1]).toBeGreaterThan(seekStep.mock.invocationCallOrder[0] ?? Infinity);
});

describe("a command whose answer has not arrived yet", () => {
  const turnOff = (page: HeadlessPage, rule: "checksum" | "persistLog") =>
    tryCommand(page, { kind: "setRule", rule, on: false });
  const listCommands = async ({ session }: HeadlessPage) =>
    (await session.inputs()).inputs.commands.map(({ command }) => command);

  const replay = (page: HeadlessPage) => replayWithSetting(page, { entriesPerMessage: 1 }, "one entry per message");

  it("is part of the run that a setting replays, with the further commands of its undo step", async () => {
    const page = await createBusyPage();
    const extraCommands = [{ kind: "setRule", rule: "persistLog", on: false }] as const;
    await Promise.all([
      tryCommand(page, { kind: "setRule", rule: "checksum", on: false }, { extraCommands }),
      replay(page),
    ]);
    expect((await page.session.inputs()).inputs.config.cluster.entriesPerMessage).toBe(1);
    expect(await listCommands(page)).toMatchObject([{ rule: "checksum" }, { rule: "persistLog" }]);
  });

  it("is kept if it follows a setting that replays the run", async () => {
    const page = await createBusyPage();
    const inputs = vi.spyOn(page.session, "inputs");
    const replaying = replay(page);
    while (inputs.mock.calls.length === 0) await Promise.resolve();
    await Promise.all([turnOff(page, "checksum"), replaying]);
    expect((await page.session.inputs()).inputs.config.cluster.entriesPerMessage).toBe(1);
    expect(await listCommands(page)).toMatchObject([{ rule: "checksum" }]);
  });

  it("stays when the next command is undone", async () => {
    const page = await createBusyPage();
    await Promise.all([turnOff(page, "checksum"), turnOff(page, "persistLog")]);
    await undoRun(page);
    expect(await listCommands(page)).toMatchObject([{ rule: "checksum" }]);
  });
});

describe("Play", () => {
  async function timeOutFollower(page: HeadlessPage) {
    const state = page.store.getState();
    const follower = assertDefined(
      state.replicas.find(({ role }) => role === "follower"),
      "a follower",
    );
    await timeOutEntry(follower, state).perform?.(page);
  }

  it.each([
    ["a timeout", timeOutFollower],
    ["a request", (page: HeadlessPage) => read(page, 1)],
  ])("is not overruled by the step that shows %s", async (_, act) => {
    const page = await createWritingPage();
    await vi.waitFor(() => expect(page.store.getState().replicas).toHaveLength(3));
    await Promise.all([act(page), playRun(page)]);
    expect((await page.session.inputs()).inputs.commands).toHaveLength(1);
    expect((await page.session.pull()).isPlaying).toBe(true);
  });

  it("is not overruled by an earlier step", async () => {
    const page = await createHeadlessPage();
    await Promise.all([takeStep(page, "next"), playRun(page)]);
    expect((await page.session.pull()).isPlaying).toBe(true);
  });
});
