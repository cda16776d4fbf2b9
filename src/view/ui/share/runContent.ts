/** The open run as the content of links, files and autosaves, and such content opened again at its exact instant. */

import { formatClock } from "../../../base/instants.ts";
import type { RunContent, RunPlace } from "../../../data/link/content.ts";
import { builtIn } from "../../../data/scenarios/lessons.ts";
import { MODEL_VERSION } from "../../../model/protocol/config.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { inPlace, inTurn } from "../../page/runTurns.ts";
import { FIRST_BRANCH } from "../../store/branch.ts";
import type { FrameSource } from "../../store/frameSource.ts";
import type { Lesson, PanelName, PictureName } from "../../store/interfaceState.ts";
import type { AppServices } from "../appContext.ts";
import { lessonLeftIn } from "../course/keptPlace.ts";
import { resumeChapter } from "../course/playing.ts";
import { lessonOf } from "../lessons.ts";
import { puzzleInContent } from "./puzzleLessons.ts";

/** The first frame for which `isIt` returns true. */
function frameThat(frames: FrameSource, isIt: (frame: Frame) => boolean): Promise<Frame> {
  return new Promise((resolve) => {
    let isDone = false;
    let stop: (() => void) | undefined;
    stop = frames.subscribe((frame) => {
      // Interpolated frames do not count.
      if (isDone || frame !== frames.latest || !isIt(frame)) return;
      isDone = true;
      stop?.();
      resolve(frame);
    });
    if (isDone) stop();
  });
}

/** A frame that shows the present state. It is the second new one, because the first may have been requested before. */
function freshFrame(frames: FrameSource): Promise<Frame> {
  // Subscribing passes on the present frame first.
  let older = frames.latest === undefined ? 1 : 2;
  return frameThat(frames, () => {
    older -= 1;
    return older < 0;
  });
}

function placeIn({ virtualNow, counters, runHash }: Frame): RunPlace {
  return { at: virtualNow, events: counters.eventsProcessed, hash: runHash };
}

/** The open run as the content of a link, file or autosave. Only a paused run has an exact event and run hash. */
export async function contentNow({ session, frames, store }: AppServices): Promise<RunContent> {
  const { inputs, at } = await session.inputs();
  const frame = frames.own;
  const { playing, playbackRate, lesson, panel, picture, searchK, branches, currentBranch } = store.getState();
  const stands = frame !== undefined && !frame.playing && frame.opening === undefined;
  return {
    inputs,
    place: stands ? placeIn(frame) : { at, events: undefined, hash: undefined },
    speed: frame?.playbackRate ?? playbackRate,
    playing: frame?.playing ?? playing,
    lesson: lesson?.name,
    panel,
    picture: picture === "stage" ? undefined : picture,
    ...(searchK === undefined ? {} : { neighbours: searchK }),
    branch: currentBranch.name === FIRST_BRANCH.name ? undefined : currentBranch.name,
    branches: branches.map(({ name, inputs: kept, at: left }) => ({ name, inputs: kept, at: left })),
  };
}

/** Pauses the run, and returns its content at the displayed instant. A run that is being opened is waited for. */
export function contentAtRest(services: AppServices): Promise<{
  readonly content: RunContent;
  readonly wasPlaying: boolean;
}> {
  const { session, frames } = services;
  const seen = frames.latest;
  return inTurn(services, async () => {
    // A link or a file has the open run, so the picture shows that again.
    if (seen?.preview !== undefined) await session.showPreview(undefined).then(() => freshFrame(frames));
    // After a wait, only a new frame tells if the run plays.
    if (frames.latest !== seen) await freshFrame(frames);
    const { playing } = await frameThat(frames, ({ opening }) => opening === undefined);
    await session.pause();
    await freshFrame(frames);
    return { content: await contentNow(services), wasPlaying: playing };
  });
}

const panels: readonly PanelName[] = ["search", "shop", "write", "events", "settings"];
const pictures: readonly PictureName[] = ["stage", "spacetime", "both", "map", "rules"];

function lessonNamed(name: string | undefined): Lesson | undefined {
  const found = name === undefined ? undefined : builtIn(name);
  return found?.ok === true ? lessonOf(found.value) : undefined;
}

/** Moves the run to an exact event. If an older model has counted events differently, only the instant counts. */
async function goExactly({ session, frames }: AppServices, { at, events }: RunPlace): Promise<Frame> {
  const frame = await frameThat(frames, ({ opening }) => opening === undefined);
  if (events === undefined || frame.counters.eventsProcessed >= events) return frame;
  await session.seek({ event: events });
  const there = await frameThat(frames, ({ counters }) => counters.eventsProcessed >= events);
  if (there.virtualNow === at) return there;
  await session.seek(at);
  return frameThat(frames, ({ virtualNow }) => virtualNow === at);
}

/** The result of opening a run. `hash` tells if the run hash is the expected one. */
interface OpenedRun {
  readonly isOpen: boolean;
  readonly hash: "same" | "other" | "unknown";
}

/** Opens the run in `content` at its exact instant. With `isNew`, undo can restore the run that was open. */
export function openContent(services: AppServices, content: RunContent, isNew: boolean): Promise<OpenedRun> {
  return inPlace(services, () => openNow(services, content, isNew));
}

async function openNow(services: AppServices, content: RunContent, isNew: boolean): Promise<OpenedRun> {
  const { session, frames, store } = services;
  const { place, speed, reached = place.at } = content;
  const { lesson: leftLesson } = store.getState();
  const left = isNew ? await session.inputs() : undefined;
  const wasPlaying = frames.latest?.playing ?? true;
  await session.pause();
  if (!(await session.open(content.inputs, reached))) {
    if (wasPlaying) await session.play();
    return { isOpen: false, hash: "unknown" };
  }
  await freshFrame(frames);
  if (reached > place.at) {
    await session.seek(place.at);
    await freshFrame(frames);
  }
  const there = await goExactly(services, place);
  if (left !== undefined) store.getState().rememberRun({ ...left, lesson: leftLesson });
  takeView(services, content);
  await session.setPlaybackRate(speed);
  const kept = await lessonLeftIn(content);
  // A lesson decides itself up to which instant its run is computed.
  if (kept?.left !== undefined) await resumeChapter(services, kept.lesson, kept.left);
  else {
    if (kept !== undefined) store.setState({ lesson: kept.lesson });
    await (content.playing && content.puzzle === undefined ? session.play() : session.pause());
  }
  if (place.hash === undefined) return { isOpen: true, hash: "unknown" };
  return { isOpen: true, hash: there.runHash === place.hash ? "same" : "other" };
}

/** Restores what belongs to the page and not to the run: branches, lesson, panel and picture. */
function takeView({ store }: AppServices, content: RunContent): void {
  const { branchesMade, adoptBranches, leaveNotice } = store.getState();
  const id = branchesMade + 1;
  const branches = content.branches.map(({ name, inputs, at }, place) => ({ id: id + 1 + place, name, inputs, at }));
  adoptBranches(branches, { id, name: content.branch ?? FIRST_BRANCH.name });
  leaveNotice();
  const panel = panels.find((known) => known === content.panel);
  store.setState({
    lesson: puzzleInContent(content) ?? lessonNamed(content.lesson),
    hidesLesson: false,
    lookBack: undefined,
    ...(panel === undefined ? {} : { panel }),
    picture: pictures.find((known) => known === content.picture) ?? "stage",
    searchK: content.neighbours,
  });
}

/** The notice for a shared run. An older model is mentioned only if the run may be different now. */
export function openedWords({ inputs, place }: RunContent, { hash }: OpenedRun): string {
  const where = `The shared run, at ${formatClock(place.at)}.`;
  const { modelVersion } = inputs;
  if (hash === "same") return `${where} It is exactly as it was sent to you.`;
  if (modelVersion === MODEL_VERSION) {
    if (hash === "unknown") return where;
    return `${where} Something in it is not as it was sent to you.`;
  }
  const made = `It was made with an older model (${modelVersion}; this is ${MODEL_VERSION})`;
  if (hash === "unknown") {
    return `${where} ${made} and came without a run hash: whether it went the same way there cannot be compared.`;
  }
  return `${where} ${made}, in which it went another way: the run hash here is not the one of the link.`;
}
