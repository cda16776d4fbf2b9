/** The actions that play, pause and seek. */

import { getLatestState } from "../../../controllers/dispatchCommand.ts";
import {
  seekToLatest,
  seekToNextKeyEvent,
  seekToPreviousKeyEvent,
  skipCountdown,
  stepBack,
} from "../../../controllers/seek.ts";
import { REAL_RATE, SLOW_RATE } from "../../../layout/timeline/playbackSpeeds.ts";
import { findNextCountdown } from "../../../store/controller/countdowns.ts";
import { getLessonPauseReason } from "../../../store/lessons/lessonProgress.ts";
import { hasRun, opensDialog } from "./actionParts.ts";
import type { ActionRecords } from "./actionTypes.ts";

export const TIME_ACTIONS = {
  playPause: {
    name: "Play or pause",
    key: "Space",
    group: "Time",
    help: { description: "Start or stop simulated time", synonyms: ["resume"] },
    isAllowed: hasRun,
    whyBlocked: getLessonPauseReason,
    keepsKeyWhenEmbedded: true,
    perform: (services) => (getLatestState(services).playing ? services.session.pause() : services.session.play()),
  },
  step: {
    name: "Step forward one event",
    key: ".",
    group: "Time",
    help: { description: "Process the next event", synonyms: [] },
    isAllowed: hasRun,
    whyBlocked: getLessonPauseReason,
    perform: ({ session }) => session.step(),
  },
  stepBack: {
    name: "Step back one event",
    key: ",",
    group: "Time",
    help: { description: "Return to the previous event", synonyms: ["rewind"] },
    isAllowed: (state) => hasRun(state) && (state.counters?.eventsProcessed ?? 0) > 0,
    notAllowedReason: "The run is at its start.",
    perform: stepBack,
  },
  turnBefore: {
    name: "Previous key event",
    key: "b",
    group: "Time",
    help: { description: "Rewind to the last important moment", synonyms: ["back"] },
    isAllowed: (state) => hasRun(state) && state.virtualNow > 0,
    notAllowedReason: "The run is at its start.",
    perform: seekToPreviousKeyEvent,
  },
  turnAfter: {
    name: "Next key event",
    key: "n",
    group: "Time",
    help: { description: "Skip to the next important moment", synonyms: ["forward"] },
    isAllowed: hasRun,
    whyBlocked: getLessonPauseReason,
    perform: seekToNextKeyEvent,
  },
  skipAhead: {
    name: "Skip ahead",
    group: "Time",
    help: { description: "Go to the end of the next countdown", synonyms: ["wait"] },
    feature: "controller",
    isAllowed: (state) => hasRun(state) && findNextCountdown(state) !== undefined,
    notAllowedReason: "No countdown is running.",
    whyBlocked: getLessonPauseReason,
    perform: (services) => skipCountdown(services, findNextCountdown(getLatestState(services))),
  },
  jump: {
    name: "Go to time…",
    key: "j",
    group: "Time",
    help: { description: "Enter a time on the timeline", synonyms: ["seek", "jump"] },
    isAllowed: hasRun,
    whenPresenting: "unavailable",
    perform: ({ store }) => store.setState(({ clockFocus }) => ({ clockFocus: clockFocus + 1 })),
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
    isAllowed: (state) => hasRun(state) && state.virtualNow < state.travelled.end,
    notAllowedReason: "You are already there.",
    perform: seekToLatest,
  },
  slowReal: {
    name: "Switch between slow motion and real time",
    key: "w",
    group: "Time",
    help: { description: "Slow motion is 20 times slower", synonyms: ["speed"] },
    isAllowed: hasRun,
    perform: (services) =>
      services.session.setPlaybackRate(getLatestState(services).playbackRate === SLOW_RATE ? REAL_RATE : SLOW_RATE),
  },
} satisfies ActionRecords;
