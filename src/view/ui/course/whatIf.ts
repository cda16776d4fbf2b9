/** Free runs ("What if"), in which a person tries something in a lesson's run. Only there can keys cause faults. */

import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import { type Micros, seconds, toSeconds } from "../../../base/units.ts";
import { commandsOfButton, commandsOfPress } from "../../../data/scenarios/buttons.ts";
import { trialRun } from "../../../data/scenarios/trial.ts";
import { killOf, type PersonalCommand, type TimedCommand } from "../../../model/protocol/commands.ts";
import { electionTimeoutOf, requiredCopies, waitsForW } from "../../../model/protocol/inForce.ts";
import type { FileActions, GuessTrial } from "../../../model/protocol/scene.ts";
import { machineName } from "../../../model/protocol/shards.ts";
import { attempt } from "../../page/attempt.ts";
import { chooseMode } from "../../page/changeCluster.ts";
import { giveCommand, stateNow } from "../../page/giveCommand.ts";
import { changeNewest } from "../../page/newestConfig.ts";
import { onOwnRun, putNumbersBack } from "../../page/ownRun.ts";
import { showShard } from "../../page/shards.ts";
import { replicaToKill } from "../../store/clusterShape.ts";
import { type CoursePlay, isWhatIf, playOf, sceneOf } from "../../store/course.ts";
import type { Lesson, PanelName } from "../../store/interfaceState.ts";
import { isOpening } from "../../store/presenting.ts";
import { showsShards } from "../../store/shownShard.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { machineToKill, withClients } from "../../store/wholeStore.ts";
import { KINDS } from "../../words/kinds.ts";
import type { AppServices } from "../appContext.ts";
import { playAside, startChapter } from "./playing.ts";

/** The free run ("What if") that is open; undefined while a lesson or another run is open. */
export function freeRunOf(state: Pick<ViewState, "lesson">): Lesson | undefined {
  return isWhatIf(state) ? state.lesson : undefined;
}

/** Names of the panels that the text of a lesson can mention. */
const PANELS: readonly PanelName[] = ["search", "shop", "write", "events", "settings"];

/** The panel that `words` mention, as in "save an item under Write". */
export function panelNamedIn(words: string): PanelName | undefined {
  const named = /\bunder (\w+)/.exec(words)?.[1]?.toLowerCase();
  return PANELS.find((panel) => panel === named);
}

/** Real seconds from a question to its answer in a free run, and from a crash to the election of a new leader. */
const WAY = 6;
const SLOWEST = 0.05;
const FASTEST = 100;

/** The playback speed at which `span` virtual seconds take `WAY` real seconds. */
function speedFor(span: number): number {
  return Math.min(FASTEST, Math.max(SLOWEST, span / WAY));
}

/** Settings with which a free run starts. */
interface Beginning {
  /** The instant at which the free run starts; undefined for the present one. */
  readonly at?: Micros | undefined;
  readonly speed: number;
  /** The thing to try, in words. */
  readonly about: string;
  readonly actions?: FileActions | undefined;
}

/** Starts a free run inside the run of the open lesson, and carries out the first actions there. */
async function begin(services: AppServices, { at, speed, about, actions = [] }: Beginning): Promise<void> {
  const { session, store } = services;
  const { lesson } = store.getState();
  const play = playOf(store.getState());
  if (lesson === undefined || play === undefined) return;
  await attempt(services, async () => {
    // The names in a lesson are those of machines. If a single shard is open, the same names mean its copies, so all
    // shards are shown first.
    if (actions.length > 0 && store.getState().shard !== undefined) await showShard(services, undefined);
    await session.hold(undefined);
    await session.pause();
    if (at !== undefined) await session.seek(at);
    await session.setPlaybackRate(speed);
    const free = { ...lesson, at: at ?? lesson.at, speed, about, chapter: undefined, within: { lesson, left: play } };
    store.setState({ lesson: free, course: undefined, hidesLesson: false });
    store.getState().leaveNotice();
    // The page's own configuration may be from before the seek, and in a store it is that of one shard.
    const { inputs, at: now } = await session.inputs();
    const [first, ...more] = commandsOfPress(actions, inputs, now);
    if (first !== undefined && (await giveCommand(services, first, { more }))) await session.play();
  });
}

/** The instant of the question in the scene at position `at`, and the playback speed for the time until its answer. */
function questionAt({ plan }: CoursePlay, at: number) {
  const { at: stop = seconds(0), answer } = plan[at] ?? {};
  return { at: stop, speed: speedFor(toSeconds(answer?.reveal ?? stop) - toSeconds(stop)) };
}

/** Starts a free run at the present instant, without any change. */
export async function askWhatIf(services: AppServices): Promise<void> {
  const play = playOf(services.store.getState());
  if (play === undefined) return;
  const { speed } = questionAt(play, play.at);
  await begin(services, { speed, about: "" });
}

/**
 * Tries out a wrong guess from the instant of the question on. A trial with a sentence about its outcome is a short
 * lesson, which leads back to the answer. Any other is a free run.
 */
export async function tryGuess(services: AppServices, trial: GuessTrial): Promise<void> {
  const { lesson } = services.store.getState();
  const play = playOf(services.store.getState());
  const scene = play && sceneOf(play);
  if (lesson === undefined || play === undefined || scene === undefined) return;
  const { at, speed } = questionAt(play, play.at);
  const run = trialRun({ inputs: lesson.inputs, until: play.chapter.until }, scene, at, trial);
  if (run === undefined) await begin(services, { at, speed, about: trial.say, actions: trial.actions });
  else await playAside(services, run, at);
}

/** Starts a free run with the first action of the chapter's last suggestion, and with the panel or picture that it names. */
export async function tryInRun(services: AppServices): Promise<void> {
  const { store } = services;
  const play = playOf(store.getState());
  if (play === undefined) return;
  const last = play.plan.findLastIndex(({ answer }) => answer !== undefined);
  const { tryThis: about, firstStep, tryFrom } = play.chapter.facts;
  const { at, speed } = questionAt(play, Math.max(0, last));
  const end = play.plan.at(-1);
  const from = tryFrom === "end" ? (end?.answer?.reveal ?? end?.at) : at;
  await begin(services, { at: from, speed, about, actions: firstStep });
  const panel = panelNamedIn(about);
  if (panel !== undefined) store.getState().setPanel(panel);
  else if (firstStep === undefined && about.startsWith("Compare the rules")) store.getState().showPicture("rules");
}

/** Lets a paused free run play after the first change in it. The returned function ends this. */
export function goOnWithCommand({ session, store }: AppServices): () => void {
  const stop = store.subscribe((state, before) => {
    if (state.undoRuns.length <= before.undoRuns.length) return;
    stop();
    void session.play();
  });
  return stop;
}

/** Returns to the lesson and its original run, with the progress at which the person left it. */
export async function backToChapter(services: AppServices): Promise<void> {
  const within = freeRunOf(services.store.getState())?.within;
  if (within === undefined) return;
  const { lesson, left } = within;
  await startChapter(services, { ...lesson, chapter: { ...left.chapter } }, left);
}

/** Raises the playback speed if the election after a crash or a cut would take too long to watch. */
async function hurry({ session, store }: AppServices): Promise<void> {
  const { config, playbackRate } = store.getState();
  const timeout = config && electionTimeoutOf(config.cluster);
  if (timeout === undefined) return;
  const speed = speedFor(toSeconds(timeout.max));
  if (speed > playbackRate) await session.setPlaybackRate(speed);
}

/** The replica that a key would kill or cut off; while all shards of a store are shown, the machine. */
export function faultTarget(state: ViewState): { readonly id: ReplicaId; readonly name: string } | undefined {
  if (showsShards(state)) {
    const machine = machineToKill(state);
    return machine && { id: machine, name: machineName(machine) };
  }
  const id = replicaToKill(state)?.replicaId;
  return id && { id, name: nameOf(id) };
}

async function kill(services: AppServices): Promise<void> {
  const struck = faultTarget(stateNow(services));
  if (struck === undefined) return;
  await hurry(services);
  await giveCommand(services, killOf(struck.id));
}

/** The command that cuts off a replica or machine, together with the clients beside it. */
function cutAround(id: ReplicaId, state: ViewState): PersonalCommand | undefined {
  const { store, config, clients } = state;
  // The page's own configuration is that of one shard, which does not know all machines.
  if (store !== undefined && showsShards(state)) {
    const shops = clients.map(({ clientId }) => clientId);
    return { kind: "partition", groups: [withClients([id], shops, store)] };
  }
  return config && commandsOfButton([{ do: "partition", groups: [[nameOf(id)]] }], config)[0];
}

async function cutOff(services: AppServices): Promise<void> {
  const state = stateNow(services);
  if (state.cuts.length > 0) return void (await giveCommand(services, { kind: "heal" }));
  const struck = faultTarget(state);
  const cut = struck && cutAround(struck.id, state);
  if (cut === undefined) return;
  await hurry(services);
  await giveCommand(services, cut);
}

/** Changes the number of copies that a write waits for by `by`, and says the new number or why it stays. */
async function stepCopies(services: AppServices, by: number): Promise<void> {
  let said = "";
  putNumbersBack(services);
  const problem = await changeNewest(services, ({ cluster }) => {
    const { writeQuorum, readQuorum, replicaCount } = cluster;
    const stays = `“Saved” still comes after ${requiredCopies(cluster)} of ${replicaCount} copies`;
    if (!waitsForW(cluster)) return `${stays}: this kind of store has no other number.`;
    const next = writeQuorum + by;
    if (next < 1 || next > replicaCount) return `${stays}: it cannot be ${by < 0 ? "fewer" : "more"}.`;
    said = `“Saved” now comes after ${next} of ${replicaCount} copies, no longer after ${writeQuorum}.`;
    return { kind: "setQuorum", writeQuorum: next, readQuorum };
  });
  services.store.getState().notify(problem ?? said);
}

/** True when the shops of a free run make no change from now on: they have no rate, and the script has no more. */
export function areShopsIdle({ config, lesson, virtualNow }: ViewState): boolean {
  const sends = ({ at, command: { kind } }: TimedCommand) =>
    kind === "reembed" || (at > virtualNow && (kind === "write" || kind === "setRates"));
  return config?.workload.writesPerSecond === 0 && lesson?.inputs.commands.some(sends) === false;
}

/** Lets the shops of a free run save ten changes a second. */
export async function wakeShops(services: AppServices): Promise<void> {
  await changeNewest(services, ({ workload: { readsPerSecond, searchesPerSecond } }) => ({
    kind: "setRates",
    rates: { writesPerSecond: 10, readsPerSecond, searchesPerSecond },
  }));
}

/** Switches to the next mode of replication. */
async function nextKind(services: AppServices): Promise<void> {
  const mode = services.store.getState().config?.cluster.mode;
  const next = mode === undefined ? undefined : KINDS[(KINDS.indexOf(mode) + 1) % KINDS.length];
  if (next !== undefined) await chooseMode(services, next);
}

/** The actions that change a free run ("What if"), by their keys. */
export const WHAT_IF_ACTIONS = {
  k: (services) => onOwnRun(services, () => kill(services)),
  d: (services) => onOwnRun(services, () => cutOff(services)),
  "+": (services) => stepCopies(services, 1),
  "-": (services) => stepCopies(services, -1),
  c: (services) => onOwnRun(services, () => nextKind(services)),
} satisfies Readonly<Record<string, (services: AppServices) => Promise<void>>>;

function isActionKey(key: string): key is keyof typeof WHAT_IF_ACTIONS {
  return Object.hasOwn(WHAT_IF_ACTIONS, key);
}

/** Keys that cause or repair faults on the page without a lesson. */
const HARMFUL: ReadonlySet<string> = new Set(["k", "p", "h", "g"]);

/** Handles a key during a lesson, which changes the cluster only in a free run. Returns false for unknown keys. */
export function pressWhatIf(services: AppServices, key: string): boolean {
  const state = services.store.getState();
  // The run of a chapter is open before its step is shown, and has to stay whole.
  if (isOpening(state)) return key === "x" || HARMFUL.has(key) || isActionKey(key);
  if (isWhatIf(state)) {
    if (key === "x") void backToChapter(services);
    else if (isActionKey(key)) void WHAT_IF_ACTIONS[key](services);
    else return false;
    return true;
  }
  if (playOf(state) === undefined) return false;
  if (key === "x") void askWhatIf(services);
  else if (HARMFUL.has(key)) state.notify("X: what if. Only there does this key do anything.");
  else return false;
  return true;
}
