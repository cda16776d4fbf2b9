/** The actions that play, pause and seek. */

import { intention } from "../../../controllers/intentions/intention.ts";
import { takeStep } from "../../../controllers/steps/steps.ts";
import { pauseRun, playRun, setPlaybackRate } from "../../../controllers/timeline/playback.ts";
import {
  seekToLatest,
  seekToNextKeyEvent,
  seekToPreviousKeyEvent,
  skipCountdown,
  stepBack,
} from "../../../controllers/timeline/seek.ts";
import { REAL_RATE, SLOW_RATE } from "../../../layout/timeline/playbackSpeeds.ts";
import { findNextCountdown } from "../../../store/controller/countdowns.ts";
import { getLessonPauseReason } from "../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { hasRun, opensDialog } from "./actionParts.ts";
import type { ActionRecords } from "./actionTypes.ts";

const AFTER_FIRST_EVENT = {
  isAllowed: (state: ViewState): boolean => hasRun(state) && (state.counters?.eventsProcessed ?? 0) > 0,
  notAllowedReason: "The run is at its start.",
};

export const TIME_ACTIONS = {
  playPause: {
    name: "Play or pause",
    key: "Space",
    group: "Time",
    help: { description: "Start or stop simulated time", synonyms: ["resume"] },
    isAllowed: hasRun,
    blockedReason: getLessonPauseReason,
    keepsKeyWhenEmbedded: true,
    isIntention: true,
    perform: (services) => (services.store.getState().isPlaying ? pauseRun(services) : playRun(services)),
  },
  step: {
    name: "Step forward",
    key: ".",
    group: "Time",
    help: { description: "Go to the next change, and say what happened", synonyms: ["next"] },
    isAllowed: hasRun,
    blockedReason: getLessonPauseReason,
    isIntention: true,
    perform: (services) => takeStep(services, "next"),
  },
  stepBack: {
    name: "Step back",
    key: ",",
    group: "Time",
    help: { description: "Return to the previous change", synonyms: ["rewind"] },
    ...AFTER_FIRST_EVENT,
    isIntention: true,
    perform: (services) => takeStep(services, "back"),
  },
  nextEvent: {
    name: "Step forward one event",
    group: "Time",
    help: { description: "Process the next event, even an invisible one", synonyms: [] },
    isAllowed: hasRun,
    blockedReason: getLessonPauseReason,
    isIntention: true,
    perform: intention(({ run }) => run.step()),
  },
  previousEvent: {
    name: "Step back one event",
    group: "Time",
    help: { description: "Return to the previous event", synonyms: [] },
    ...AFTER_FIRST_EVENT,
    isIntention: true,
    perform: stepBack,
  },
  turnBefore: {
    name: "Previous key event",
    key: "b",
    group: "Time",
    help: { description: "Rewind to the last important moment", synonyms: ["back"] },
    isAllowed: (state) => hasRun(state) && state.virtualNow > 0,
    notAllowedReason: "The run is at its start.",
    isIntention: true,
    perform: seekToPreviousKeyEvent,
  },
  turnAfter: {
    name: "Next key event",
    key: "n",
    group: "Time",
    help: { description: "Skip to the next important moment", synonyms: ["forward"] },
    isAllowed: hasRun,
    blockedReason: getLessonPauseReason,
    isIntention: true,
    perform: seekToNextKeyEvent,
  },
  skipAhead: {
    name: "Skip ahead",
    group: "Time",
    help: { description: "Go to the end of the next countdown", synonyms: ["wait"] },
    feature: "controller",
    isAllowed: (state) => hasRun(state) && findNextCountdown(state) !== undefined,
    notAllowedReason: "No countdown is running.",
    blockedReason: getLessonPauseReason,
    isIntention: true,
    perform: (services) => skipCountdown(services, findNextCountdown(services.store.getState())),
  },
  jump: {
    name: "Go to time…",
    key: "j",
    group: "Time",
    help: { description: "Enter a time on the timeline", synonyms: ["seek", "jump"] },
    isAllowed: hasRun,
    whenPresenting: "unavailable",
    perform: ({ store }) => store.getState().askForTime(),
  },
  branches: {
    name: "Branches of this run…",
    group: "Time",
    help: { description: "Switch between alternative histories", synonyms: ["fork"] },
    isAllowed: hasRun,
    ...opensDialog({ kind: "branches" }),
  },
  backToNow: {
    name: "Back to now",
    key: "e",
    group: "Time",
    help: { description: "Return to the latest point in the run", synonyms: ["live"] },
    isAllowed: (state) => hasRun(state) && state.virtualNow < state.extent.end,
    notAllowedReason: "You are already there.",
    isIntention: true,
    perform: seekToLatest,
  },
  slowReal: {
    name: "Switch between slow motion and real time",
    key: "w",
    group: "Time",
    help: { description: "Slow motion is 20 times slower", synonyms: ["speed"] },
    isAllowed: hasRun,
    isIntention: true,
    perform: (services) =>
      setPlaybackRate(services, services.store.getState().playbackRate === SLOW_RATE ? REAL_RATE : SLOW_RATE),
  },
} satisfies ActionRecords;
