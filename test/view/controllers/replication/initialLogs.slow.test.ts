// A run that starts from given logs, as the page shares, rewinds, compares and changes it.
import { expect, it, vi } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../../../src/base/units.ts";
import { datasetByName } from "../../../../src/data/datasets/dataset.ts";
import { linkFragment, readLink } from "../../../../src/data/link/link.ts";
import { markAllScripted } from "../../../../src/data/scenarios/actions/scriptedCommands.ts";
import { decodeLesson } from "../../../../src/data/scenarios/lessons/lessonFile.ts";
import { checkScenario } from "../../../../src/data/scenarios/scenario.ts";
import { setupOfScenario } from "../../../../src/drill/clusterSetup.ts";
import { RunComparer } from "../../../../src/model/history/compareRuns.ts";
import { settingsForEveryMode } from "../../../../src/model/protocol/comparison.ts";
import { setFailover } from "../../../../src/view/controllers/controller/failoverSettings.ts";
import { setReplicationMode } from "../../../../src/view/controllers/replication/replicationMode.ts";
import { undoTimeouts } from "../../../../src/view/controllers/replication/undoTimeouts.ts";
import {
  replayWithLeader,
  restartWithConfig,
  startRun,
  undoRun,
} from "../../../../src/view/controllers/runLifecycle.ts";
import { toggleSharding } from "../../../../src/view/controllers/shards/shardSettings.ts";
import { stepReplicaCount } from "../../../../src/view/ui/shared/clusterForm/startCluster.ts";
import { captureRunInTurn, openRunContent } from "../../../../src/view/ui/shell/share/runContent.ts";
import { describeOmittedActions } from "../../../../src/view/ui/views/compare/omittedActions.ts";
import { compileInputs } from "../../../support/compileInputs.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../support/headlessPage.ts";
import { createLogScenario, FIGURE_7_LOGS, LONGEST_LOG_LOSES, timeOut } from "../../../support/initialLogScenarios.ts";
import { planInline } from "../../../support/inlineServices.ts";
import {
  hashAfterReopening,
  openPausedSession,
  roundTripDocument,
  sessionToRunContent,
} from "../../../support/runRoundTrip.ts";

const REPAIR = compileInputs(createLogScenario(FIGURE_7_LOGS, [timeOut("r2")]));

async function openExercise() {
  const page = await createHeadlessPage();
  await startRun(page, compileInputs(createLogScenario(LONGEST_LOG_LOSES)), ZERO, "");
  await page.session.command({ kind: "timeOut", replicaId: replicaId(2) });
  await page.session.pause();
  await page.session.seek(seconds(1));
  await vi.waitFor(() => expect(page.store.getState().virtualNow).toBe(seconds(1)));
  return page;
}

const readCluster = async ({ session }: HeadlessPage) => (await session.inputs()).inputs.config.cluster;

async function reopenLink(page: HeadlessPage) {
  const link = readLink(linkFragment(assertDefined(await captureRunInTurn(page), "the run")));
  if (!link.ok) throw new Error(link.problem);
  const other = await createHeadlessPage();
  expect(await openRunContent(other, link.content, true)).toEqual({ isOpen: true, history: "same" });
  return other;
}

const CHANGES: Readonly<Record<string, (page: HeadlessPage) => Promise<void>>> = {
  "another size": (page) => stepReplicaCount(page, 2),
  "a restart with more replicas": (page) => restartWithConfig(page, 5, (config) => config),
  "leaderless mode": (page) => setReplicationMode(page, "leaderless"),
  "a controller": (page) => setFailover(page, "controller"),
  shards: toggleSharding,
  "another first leader": (page) => replayWithLeader(page, replicaId(1), "Europe"),
};

it.each(Object.entries(CHANGES))("%s drops the logs with a notice, and Undo restores them", async (_, change) => {
  const page = await openExercise();
  const before = await readCluster(page);
  await change(page);
  expect(page.store.getState().notice?.text).toContain("The given logs were dropped. Undo restores them.");
  const changed = await readCluster(page);
  expect([changed.initialLogs, changed.electionTimers]).toEqual([undefined, undefined]);
  expect(await readCluster(await reopenLink(page))).toEqual(changed);
  await undoRun(page);
  expect(await readCluster(page)).toEqual(before);
});

it("keeps the logs in another mode with a leader, and in a link", async () => {
  const page = await openExercise();
  await setReplicationMode(page, "asynchronous");
  expect((await readCluster(await reopenLink(page))).initialLogs).toHaveLength(3);
});

it("Start again removes the timeouts, and keeps the rest of a script", async () => {
  const page = await createHeadlessPage();
  const actions = [timeOut("r2"), { at: "0s", do: "crash", replica: "r1" }, timeOut("r3", "1s")];
  await startRun(page, markAllScripted(compileInputs(createLogScenario(LONGEST_LOG_LOSES, actions))), seconds(2), "");
  await undoTimeouts(page);
  const { inputs, at } = await page.session.inputs();
  expect([at, inputs.commands.map(({ command }) => command.kind)]).toEqual([0, ["crash"]]);
});

it("keeps the run hash in a saved run, and after seeking back", async () => {
  const session = await openPausedSession(REPAIR, millis(60));
  const saved = roundTripDocument(await sessionToRunContent(session));
  expect(await hashAfterReopening(saved)).toBe(saved.moment.hash);
  await session.seek(seconds(20));
  await session.seek(millis(60));
  expect((await session.pull()).runHash).toBe(saved.moment.hash);
});

it.each(["here", "beginning"] as const)("compares all modes from %s, and says which has no logs", (since) => {
  const columns = settingsForEveryMode(REPAIR.config.cluster);
  const request = { kind: "settings", columns, inputs: REPAIR, since, from: ZERO, to: seconds(1) } as const;
  const comparer = new RunComparer(request, datasetByName);
  comparer.advance();
  const runs = assertDefined(comparer.result, "the result");
  expect(runs.filter(({ inputs }) => !inputs.config.cluster.initialLogs).map(({ name }) => name)).toEqual([
    "leaderless",
  ]);
  expect(describeOmittedActions(request, [])).toEqual(["Columns without elections start without the given logs."]);
});

it("shows a given entry in its product's history, as a write without a client", async () => {
  const id = assertDefined(datasetByName("products").items[0], "the first entry's product").id;
  const read = { at: "500ms", do: "read", client: "c1", id };
  const inputs = compileInputs(createLogScenario(LONGEST_LOG_LOSES, [timeOut("r2"), read]));
  const session = await openPausedSession(inputs, seconds(1));
  expect(await session.query("itemHistory", id)).toMatchObject({
    operations: [
      { kind: "write", client: undefined, outcome: "unknown", value: 1 },
      { kind: "read", outcome: "ok", value: 1 },
    ],
  });
});

function checkFile(options: object) {
  const checked = checkScenario({ format: "replicascope-scenario", version: 1, ...options });
  if (!checked.ok) throw new Error(checked.problem);
  return checked.value;
}

it("computes a lesson's answer from its given logs", async () => {
  const scenario = createLogScenario(LONGEST_LOG_LOSES, [timeOut("r1", "100ms"), timeOut("r2", "600ms")]);
  const texts = { question: "Who leads?", because: "Its log is the longest.", after: "{answer} leads." };
  const ask = { kind: "pick", measure: { of: "leader" }, tempting: "r1", until: "1s", ...texts };
  const file = checkFile({
    ...scenario,
    title: "The longest log",
    lesson: { question: "Does the longest log win?", minutes: 3, takeHome: "No.", tryThis: "Edit the logs." },
    scenes: [{ at: "50ms", picture: "logs", say: "r1 times out, and then r2.", ask }],
  });
  const lesson = assertDefined(decodeLesson(file), "the lesson");
  expect(await planInline(compileInputs(scenario), lesson.scenes, lesson.until)).toMatchObject([
    { answer: { value: 2 } },
  ]);
});

it("drills the cluster without its logs, and with running timers", () => {
  const { cluster } = setupOfScenario(checkFile(createLogScenario(LONGEST_LOG_LOSES)));
  expect(Object.keys(cluster ?? {}).sort()).toEqual(["electionTimeout", "heartbeatInterval", "replicas"]);
});
