/**
 * A lesson's sandbox ("What if" on screen), where the user experiments with the lesson's run without affecting the
 * lesson. During a lesson, the fault shortcuts work only in the sandbox.
 */

import { nameOf, type ReplicaId } from "../../../../base/ids.ts";
import { type Micros, seconds, toSeconds } from "../../../../base/units.ts";
import { buildGuessTrialRun } from "../../../../data/scenarios/lessons/guessTrial.ts";
import { compileButtonActions, compileButtonPress } from "../../../../data/scenarios/lessons/lessonButtons.ts";
import { createKillCommand, type TimedCommand, type UserCommand } from "../../../../model/protocol/commands.ts";
import type { ReplicationMode } from "../../../../model/protocol/config/config.ts";
import {
  electionTimeoutOf,
  replicasToAcknowledge,
  usesWriteQuorum,
} from "../../../../model/protocol/config/effectiveConfig.ts";
import type { FileActions, GuessTrial } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { machineName } from "../../../../model/protocol/shards/shards.ts";
import { changeConfig, submitConfigChange } from "../../../controllers/config/changeConfig.ts";
import { dispatchCommand } from "../../../controllers/dispatchCommand.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { leaveSandbox, playSideRun, prepareReplay } from "../../../controllers/lessons/lessonPlayback.ts";
import { setReplicationMode } from "../../../controllers/replication/replicationMode.ts";
import type { Turn } from "../../../controllers/services.ts";
import { REAL_RATE, SLOW_RATE } from "../../../layout/timeline/playbackSpeeds.ts";
import { MODE_DISPLAY_ORDER } from "../../../narration/replication/replicationModeText.ts";
import { storeUnfinishedLogs } from "../../../storage/typedLogs.ts";
import { pickReplicaToKill } from "../../../store/clusterSelectors.ts";
import { isNarratedDiagram } from "../../../store/diagramStory.ts";
import { PANEL_NAMES, type PanelName } from "../../../store/layout/layoutState.ts";
import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import {
  getCurrentScene,
  isExploringLesson,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import { showsSlides } from "../../../store/lessons/lessonText.ts";
import { pickMachineToKill, withAttachedClients } from "../../../store/shards/shardedSelectors.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { ACTIONS } from "../../shared/actions/actions.ts";
import { performAction } from "../../shared/actions/performAction.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

export function getOpenSandbox(state: Pick<ViewState, "scenario">): LoadedScenario | undefined {
  return isExploringLesson(state) ? state.scenario : undefined;
}

/** Names of the panels that the text of a lesson can mention. "shop" is a result's page. */
const PANELS = [...PANEL_NAMES, "shop"] as const;

/** The panel that `text` mentions, as in "in the Write panel" or "under Write". */
export function findMentionedPanel(text: string): PanelName | "shop" | undefined {
  return PANELS.find((panel) => new RegExp(`\\b(under ${panel}|${panel} panel)\\b`, "i").test(text));
}

/** How long the sandbox should take, in wall-clock time, to play out a question or an election. */
const TARGET_PLAYBACK_SECONDS = 6;
const MIN_SPEED = 0.05;
const MAX_SPEED = 100;

/** Returns the speed at which `span` simulated seconds take `TARGET_PLAYBACK_SECONDS`. */
function speedFor(span: number): number {
  return Math.min(MAX_SPEED, Math.max(MIN_SPEED, span / TARGET_PLAYBACK_SECONDS));
}

interface SandboxOptions {
  /** The simulated time to start at. Defaults to the current time. */
  readonly at?: Micros | undefined;
  readonly speed: number;
  readonly suggestion: string;
  readonly actions?: FileActions | undefined;
}

/** Opens the sandbox on the lesson's run and performs the initial actions. */
const startSandbox = intention(async (turn, { at, speed, suggestion, actions = [] }: SandboxOptions): Promise<void> => {
  const { run, session, store } = turn;
  const { scenario } = store.getState();
  const progress = selectLessonProgress(store.getState());
  if (scenario === undefined || progress === undefined) return;
  // Lesson actions name machines. Inside a single shard the same names would mean replicas, so return to the overview
  // first.
  if (actions.length > 0 && store.getState().shard !== undefined) store.getState().showShard(undefined);
  await run.holdAt(undefined);
  await run.pause();
  if (at !== undefined && !(await run.seek(at))) return await run.restoreLimit();
  await run.setPlaybackRate(speed);
  const sandbox = {
    ...scenario,
    at: at ?? scenario.at,
    speed,
    about: suggestion,
    lesson: undefined,
    suspendedLesson: { scenario, progress },
  };
  store.getState().enterSandbox(sandbox);
  // The view's config may predate the seek, and in a sharded cluster it describes only one shard.
  const { inputs, at: now } = await session.inputs();
  const [first, ...extraCommands] = compileButtonPress(actions, inputs, now);
  // A closing suggestion can be about another product than the last scene.
  const request = [first, ...extraCommands].find((command) => command?.kind === "write" || command?.kind === "read");
  if (request !== undefined) store.getState().chooseItem(request.kind === "read" ? request.id : request.draft.id);
  if (first !== undefined && (await dispatchCommand(turn, first, { extraCommands }))) await run.play();
});

/** Returns the time of the question in scene `index`, and a suitable speed for watching its answer. */
function getQuestionTiming({ plan, lesson }: LessonProgress, index: number) {
  const { at: stop = seconds(0), answer } = plan[index] ?? {};
  if (isNarratedDiagram(lesson.scenes[index]?.picture)) return { at: stop, speed: REAL_RATE };
  return { at: stop, speed: speedFor(toSeconds(answer?.reveal ?? stop) - toSeconds(stop)) };
}

/** Opens the sandbox at the current time. */
export const openSandbox = intention(async (turn): Promise<void> => {
  const progress = selectLessonProgress(turn.store.getState());
  if (progress === undefined) return;
  const { speed } = getQuestionTiming(progress, progress.sceneIndex);
  await startSandbox(turn, { speed, suggestion: "" });
});

/**
 * Tries out a wrong guess, starting at the time of the question. A trial that describes its outcome plays as a short
 * side lesson. Any other trial opens the sandbox.
 */
export async function tryGuess(services: AppServices, trial: GuessTrial): Promise<void> {
  const { scenario } = services.store.getState();
  const progress = selectLessonProgress(services.store.getState());
  const scene = progress && getCurrentScene(progress);
  if (scenario === undefined || progress === undefined || scene === undefined) return;
  const { at, speed } = getQuestionTiming(progress, progress.sceneIndex);
  const run = buildGuessTrialRun({ inputs: scenario.inputs, until: progress.lesson.until }, scene, at, trial);
  await prepareReplay(services, () =>
    run === undefined
      ? startSandbox(services, { at, speed, suggestion: trial.say, actions: trial.actions })
      : playSideRun(services, run, at),
  );
}

/**
 * Opens the sandbox on the lesson's closing suggestion, performs its first action, and opens any panel or view it
 * mentions.
 */
export const tryLessonSuggestion = intention(async (turn): Promise<void> => {
  const { store } = turn;
  const progress = selectLessonProgress(store.getState());
  if (progress === undefined) return;
  const last = progress.plan.findLastIndex(({ answer }) => answer !== undefined);
  const { tryThis: suggestion, firstStep, tryFrom } = progress.lesson.metadata;
  const { at, speed } = getQuestionTiming(progress, Math.max(0, last));
  const end = progress.plan.at(-1);
  const from = tryFrom === "end" ? (end?.answer?.reveal ?? end?.at) : at;
  await startSandbox(turn, { at: from, speed, suggestion, actions: firstStep });
  const panel = findMentionedPanel(suggestion);
  if (panel === "shop") store.getState().openResult(undefined);
  else if (panel !== undefined) store.getState().openPanel(panel);
  else if (firstStep === undefined && suggestion.startsWith("Compare the rules")) store.getState().openView("rules");
});

/** Opens the log editor with the logs of the lesson's run at `at`. The sandbox behind it leads back to the lesson. */
export const editLessonLogs = intention(async (turn, at: Micros): Promise<void> => {
  await startSandbox(turn, { at, speed: SLOW_RATE, suggestion: "" });
  await turn.run.refresh();
  storeUnfinishedLogs(undefined);
  turn.store.getState().openDialog({ kind: "logs" });
});

/** Raises the playback speed if a failover would take too long to watch. */
async function speedUpForFailover({ run, store }: Turn): Promise<void> {
  const { config, playbackRate } = store.getState();
  const timeout = config && (config.cluster.controller?.failoverAfter ?? electionTimeoutOf(config.cluster)?.max);
  if (timeout === undefined) return;
  const speed = speedFor(toSeconds(timeout));
  if (speed > playbackRate) await run.setPlaybackRate(speed);
}

/** The replica that the shortcuts would crash or isolate. In the shard overview, this is a machine. */
export function getFaultTarget(state: ViewState): { readonly id: ReplicaId; readonly name: string } | undefined {
  if (isShardOverview(state)) {
    const machine = pickMachineToKill(state);
    return machine && { id: machine, name: machineName(machine) };
  }
  const id = pickReplicaToKill(state)?.replicaId;
  return id && { id, name: nameOf(id) };
}

const kill = intention(async (turn): Promise<void> => {
  const target = getFaultTarget(turn.store.getState());
  if (target === undefined) return turn.refuse("There is nothing to kill right now.");
  await speedUpForFailover(turn);
  await dispatchCommand(turn, createKillCommand(target.id));
});

/** Isolates a replica or machine together with its local clients. */
function buildIsolateCommand(id: ReplicaId, state: ViewState): UserCommand | undefined {
  const { sharded, config, clients } = state;
  // The view's config describes one shard, so it does not list every machine.
  if (sharded !== undefined && isShardOverview(state)) {
    const shops = clients.map(({ clientId }) => clientId);
    return { kind: "partition", groups: [withAttachedClients([id], shops, sharded)] };
  }
  return config && compileButtonActions([{ do: "partition", groups: [[nameOf(id)]] }], config)[0];
}

const toggleIsolation = intention(async (turn): Promise<void> => {
  const state = turn.store.getState();
  if (state.disconnectedLinks.length > 0) return void (await dispatchCommand(turn, { kind: "heal" }));
  const target = getFaultTarget(state);
  const isolate = target && buildIsolateCommand(target.id, state);
  if (isolate === undefined) return;
  await speedUpForFailover(turn);
  await dispatchCommand(turn, isolate);
});

/** Changes the write quorum by `step`, and reports the new value or why it cannot change. */
const stepWriteQuorum = intention(async (turn, step: number): Promise<void> => {
  let notice = "";
  const problem = await submitConfigChange(turn, ({ cluster }) => {
    const { writeQuorum, readQuorum, replicaCount } = cluster;
    const stays = `Writes still wait for ${replicasToAcknowledge(cluster)} of ${replicaCount} replicas`;
    if (!usesWriteQuorum(cluster)) return `${stays}. The number is fixed in this replication mode.`;
    const next = writeQuorum + step;
    if (next < 1 || next > replicaCount) return `${stays}. That is the ${step < 0 ? "minimum" : "maximum"}.`;
    notice = `Writes now wait for ${next} of ${replicaCount} replicas instead of ${writeQuorum}.`;
    return { kind: "setQuorum", writeQuorum: next, readQuorum };
  });
  if (problem === undefined) turn.store.getState().notify(notice);
});

/** True if no more writes will occur: the write rate is zero and the script has none left. */
export function areClientsIdle({ config, scenario, virtualNow }: ViewState): boolean {
  const sends = ({ at, command: { kind } }: TimedCommand) =>
    kind === "reembed" || (at > virtualNow && (kind === "write" || kind === "setRates"));
  return config?.workload.writesPerSecond === 0 && scenario?.inputs.commands.some(sends) === false;
}

/** Makes the clients send ten writes a second. */
export async function startClientWrites(services: AppServices): Promise<void> {
  await changeConfig(services, ({ workload: { readsPerSecond, searchesPerSecond } }) => ({
    kind: "setRates",
    rates: { writesPerSecond: 10, readsPerSecond, searchesPerSecond },
  }));
}

export function getNextMode(mode: ReplicationMode): ReplicationMode {
  return MODE_DISPLAY_ORDER[(MODE_DISPLAY_ORDER.indexOf(mode) + 1) % MODE_DISPLAY_ORDER.length] ?? mode;
}

const cycleMode = intention(async (turn): Promise<void> => {
  const mode = turn.store.getState().config?.cluster.mode;
  if (mode !== undefined) await setReplicationMode(turn, getNextMode(mode));
});

/** The sandbox actions, by keyboard shortcut. */
export const SANDBOX_ACTIONS = {
  k: kill,
  d: toggleIsolation,
  "+": (services) => stepWriteQuorum(services, 1),
  "-": (services) => stepWriteQuorum(services, -1),
  c: cycleMode,
} satisfies Readonly<Record<string, (services: AppServices) => Promise<void>>>;

function isActionKey(key: string): key is keyof typeof SANDBOX_ACTIONS {
  return Object.hasOwn(SANDBOX_ACTIONS, key);
}

/** The global shortcuts that inject or heal faults. */
const FAULT_KEYS: ReadonlySet<string> = new Set(["k", "p", "h", "g"]);

/** An earlier X or Escape may still be waiting, so only the key's turn tells what the key means. */
const pressSandboxKey = intention(
  async (turn, key: string): Promise<void> => {
    const state = turn.store.getState();
    const isExploring = isExploringLesson(state);
    if (key === "x") return await (isExploring ? leaveSandbox(turn) : openSandbox(turn));
    if (isExploring && isActionKey(key)) return await SANDBOX_ACTIONS[key](turn);
    if (!isExploring && selectLessonProgress(state) !== undefined && FAULT_KEYS.has(key))
      return turn.refuse("This key is disabled during a lesson. Press X to experiment.");
    const action = ACTIONS.find((candidate) => candidate.key === key);
    if (action === undefined || (isEmbedded() && !action.keepsKeyWhenEmbedded)) return;
    if (!showsSlides(state) || action.whenPresenting === "keepsKey") await performAction(action, turn);
  },
  { isBlind: true },
);

/** Handles sandbox shortcuts, and blocks fault shortcuts during a lesson. Returns true if the key was consumed. */
export function handleSandboxKey(services: AppServices, key: string): boolean {
  const state = services.store.getState();
  const isExploring = isExploringLesson(state);
  if (!isExploring && !isLessonLoading(state) && selectLessonProgress(state) === undefined) return false;
  const { isBusy } = services.intentions;
  const isTaken = (isActionKey(key) && (isExploring || isBusy)) || (FAULT_KEYS.has(key) && (!isExploring || isBusy));
  if (key !== "x" && !isTaken) return false;
  void pressSandboxKey(services, key);
  return true;
}
