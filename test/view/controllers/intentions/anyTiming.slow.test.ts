// Random inputs at random times leave the same run and history as the same inputs, each awaited in turn.

import * as fc from "fast-check";
import { expect, it } from "vitest";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { millis } from "../../../../src/base/units.ts";
import { openSession, type PageSession } from "../../../../src/host/openSession.ts";
import type { ReplicationMode } from "../../../../src/model/protocol/config/config.ts";
import { changeConfig } from "../../../../src/view/controllers/config/changeConfig.ts";
import { dispatchCommand } from "../../../../src/view/controllers/dispatchCommand.ts";
import { sendItemRequest } from "../../../../src/view/controllers/following/itemRequests.ts";
import { intention } from "../../../../src/view/controllers/intentions/intention.ts";
import { setReplicationMode } from "../../../../src/view/controllers/replication/replicationMode.ts";
import { switchBranch } from "../../../../src/view/controllers/runLifecycle.ts";
import type { AppServices } from "../../../../src/view/controllers/services.ts";
import { runFor, seekTo } from "../../../../src/view/controllers/timeline/seek.ts";
import { actionById } from "../../../../src/view/ui/shared/actions/actions.ts";
import type { ActionId } from "../../../../src/view/ui/shared/actions/actionTypes.ts";
import { performAction } from "../../../../src/view/ui/shared/actions/performAction.ts";
import { stepReplicaCount } from "../../../../src/view/ui/shared/clusterForm/startCluster.ts";
import { submitPhoneOrders } from "../../../../src/view/ui/teaching/presenter/phoneOrders.ts";
import { caseCount } from "../../../support/cases.ts";
import { connectRun } from "../../../support/connectRun.ts";
import { inlineServices } from "../../../support/inlineServices.ts";
import { installInlineWorkers } from "../../../support/inlineWorkers.ts";

type Input = (page: AppServices) => Promise<unknown>;

const press = (id: ActionId) => (page: AppServices) => performAction(actionById(id), page);
const chooseMode = (mode: ReplicationMode) => (page: AppServices) => setReplicationMode(page, mode);

const INPUTS = {
  kill: press("killLeader"),
  heal: press("heal"),
  undo: press("undo"),
  redo: press("redo"),
  restart: press("restartRun"),
  reset: press("startAfresh"),
  powerOff: press("powerOff"),
  powerOn: press("powerOn"),
  traffic: press("traffic"),
  speed: press("slowReal"),
  step: press("step"),
  stepBack: press("stepBack"),
  backToNow: press("backToNow"),
  synchronous: chooseMode("synchronous"),
  quorum: chooseMode("quorum"),
  leaderless: chooseMode("leaderless"),
  moreReplicas: (page) => stepReplicaCount(page, 1),
  fewerReplicas: (page) => stepReplicaCount(page, -1),
  partition: (page) => dispatchCommand(page, { kind: "partition", groups: [[replicaId(2)]] }),
  read: (page) => sendItemRequest(page, { kind: "read", client: clientId(1), id: "p-001" }),
  largerQuorum: (page) =>
    changeConfig(page, ({ cluster: { writeQuorum, readQuorum } }) => ({
      kind: "setQuorum",
      writeQuorum: writeQuorum + 1,
      readQuorum,
    })),
  phoneOrders: (page) =>
    submitPhoneOrders(
      page,
      new Map([
        [1, 0],
        [2, 1],
      ]),
    ),
  rewind: (page) => seekTo(page, millis(600)),
  runAhead: (page) => runFor(page, millis(400)),
  oldestBranch: intention(async (turn) => {
    const [branch] = turn.store.getState().branches;
    if (branch !== undefined) await switchBranch(turn, branch);
  }),
} satisfies Record<string, Input>;

type InputName = keyof typeof INPUTS;
const isInputName = (name: string): name is InputName => name in INPUTS;

async function passTasks(count: number): Promise<void> {
  for (let task = 0; task < count; task += 1) await new Promise((resolve) => setImmediate(resolve));
}

/** Delays the calls without reordering them, as a busy port does. The worker dies in change number `fatalChange`. */
function disturb(session: PageSession, nextDelay: () => number, fatalChange: number, kill: () => void): PageSession {
  let [sent, changeCount] = [Promise.resolve(), 0];
  return new Proxy(session, {
    get: (target, name) => {
      const member = Reflect.get(target, name);
      if (typeof member !== "function") return member;
      return async (...args: unknown[]) => {
        const delay = nextDelay();
        sent = sent.then(() => passTasks(delay));
        await sent;
        const answer = member.apply(target, args);
        if (name === "open" || name === "command") {
          if (changeCount === fatalChange) kill();
          changeCount += 1;
        }
        return await answer;
      };
    },
  });
}

/** Without `delays`, each input is awaited and shown before the next. */
async function perform(names: readonly InputName[], fatalChange: number, delays?: readonly number[]) {
  const { killSimulation } = installInlineWorkers();
  const session = await openSession({ at: millis(1_000), startsPlaying: false });
  let [delayCount, isOver] = [0, false];
  const nextDelay = () => {
    delayCount += 1;
    return delays?.[delayCount % delays.length] ?? 0;
  };
  const page = { ...connectRun(disturb(session, nextDelay, fatalChange, killSimulation)), ...inlineServices };
  await page.feed.refresh();
  const pullFrames = async () => {
    while (delays !== undefined && !isOver) await passTasks(20 + 10 * nextDelay()).then(() => page.feed.refresh());
  };
  const pulling = pullFrames();
  const pending = [];
  for (const name of names) {
    pending.push(INPUTS[name](page));
    if (delays === undefined) await Promise.all(pending).then(() => page.feed.refresh());
    else await passTasks(nextDelay());
  }
  await Promise.all(pending);
  isOver = true;
  await pulling;
  await page.feed.refresh();
  const { inputs, at } = await session.inputs();
  const { undoRuns, redoRuns, branches, currentBranch, isPlaying, playbackRate, runError, extent } =
    page.store.getState();
  session.close();
  const playback = { at, end: runError ? undefined : extent.end, isPlaying, playbackRate };
  return { inputs, undoRuns, redoRuns, branches, currentBranch, playback, hasFailed: runError !== undefined };
}

const anyInputs = fc
  .array(fc.constantFrom(...Object.keys(INPUTS).filter(isInputName)), { minLength: 4, maxLength: 12 })
  // A seek replaces a seek directly before it.
  .map((names) => names.filter((name, index) => name !== "rewind" || names[index - 1] !== name));
const anyDelays = fc.array(fc.oneof(fc.constant(0), fc.nat(12)), { minLength: 5, maxLength: 20 });
const NO_DEATH = -1;

it("does not depend on the times of the inputs and of the worker's calls", async () => {
  await fc.assert(
    fc.asyncProperty(anyInputs, anyDelays, async (names, delays) => {
      const expected = await perform(names, NO_DEATH);
      expect(expected.playback.isPlaying).toBe(false);
      expect(await perform(names, NO_DEATH, delays)).toEqual(expected);
    }),
    { numRuns: caseCount(300, 20) },
  );
});

it("does not depend on them either if the worker dies in the middle", async () => {
  await fc.assert(
    fc.asyncProperty(anyInputs, anyInputs, anyDelays, fc.nat(3), async (before, after, delays, fatalChange) => {
      // The first two inputs send four commands, so the worker dies. The restart brings the run back.
      const names: InputName[] = ["partition", "powerOff", ...before.slice(0, 3), "restart", ...after];
      const expected = await perform(names, fatalChange);
      expect(expected).toMatchObject({ hasFailed: false, playback: { isPlaying: false } });
      expect(await perform(names, fatalChange, delays)).toEqual(expected);
    }),
    { numRuns: caseCount(300, 15) },
  );
});

it("can undo the commands that were applied before the worker died", async () => {
  const halfway = await perform(["powerOff"], 2);
  expect(halfway).toMatchObject({ hasFailed: true, inputs: { commands: [{}, {}] } });
  expect(await perform(["powerOff", "undo"], 2, [0])).toMatchObject({ hasFailed: false, inputs: { commands: [] } });
});
