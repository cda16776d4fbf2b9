import type { Guess } from "../../../model/protocol/lessons/lessonScenes.ts";
import { withoutFollowing } from "../layout/layoutState.ts";
import { clearTemporaryNotice } from "../notices/noticeActions.ts";
import { withViews } from "../openViews.ts";
import { resetSearch } from "../search/searchActions.ts";
import type { PageState, StateChange, Transitions } from "../uiState.ts";
import type { MainViewName } from "../views.ts";
import type { LessonDraft } from "./lessonDraft.ts";
import { arriveAtStop, getStopTime, type LessonProgress, saveSketch, selectLessonProgress } from "./lessonProgress.ts";
import type { LoadedScenario } from "./lessonState.ts";
import {
  answerWhatIf,
  applyWhatIfKey,
  resetWhatIf,
  selectActiveWhatIf,
  setWhatIfValue,
  type WhatIfKeyAction,
  type WhatIfOutcome,
  type WhatIfState,
} from "./whatIfState.ts";

/** Every change of the open scenario goes through here, because leaving a run from the drill restores the side panel. */
export function openScenario({ panelBeforeDrill }: PageState, scenario: LoadedScenario | undefined): StateChange {
  const leavesDrill = panelBeforeDrill !== undefined && scenario?.drillResult === undefined;
  return {
    scenario,
    isScenarioCardHidden: false,
    ...(leavesDrill && { ...panelBeforeDrill, panelBeforeDrill: undefined, comparison: undefined }),
  };
}

function changeWhatIf(state: PageState, change: (whatIf: WhatIfState) => WhatIfState): StateChange {
  return state.whatIf === undefined ? state : { whatIf: change(state.whatIf) };
}

/** What a lesson closes while it is open. */
type LayoutBeforeLesson = Pick<PageState, "showsProtocolMarks" | "panelMode" | "isTimelineOpen">;

export const lessonActions = {
  openScenario,
  hideScenarioCard: (): StateChange => ({ isScenarioCardHidden: true }),
  lessonLoadStarted: ({ panelMode }, loadingScenario: LoadedScenario): StateChange => ({
    loadingScenario,
    panelMode: withoutFollowing(panelMode),
  }),
  /** Does nothing if the user has asked for another lesson meanwhile. */
  lessonLoadEnded: (state, scenario: LoadedScenario): StateChange =>
    state.loadingScenario === scenario ? { loadingScenario: undefined } : state,
  clearLayoutForLesson: (): StateChange => ({
    ...resetSearch(),
    ...withViews([]),
    showsProtocolMarks: false,
    isTimelineOpen: false,
  }),
  /** Without `views`, the open views stay. */
  restoreLayoutAfterLesson: (
    _,
    saved: LayoutBeforeLesson,
    views: readonly MainViewName[] | undefined,
  ): StateChange => ({
    ...saved,
    panelMode: withoutFollowing(saved.panelMode),
    ...(views && withViews(views)),
  }),
  /** If the event for which a scene waits never happens in this run, only the text of the scene is shown. */
  showLessonStep: (_, progress: LessonProgress): StateChange => ({
    lessonProgress: getStopTime(progress) === undefined ? arriveAtStop(progress) : progress,
  }),
  lessonStopReached: ({ lessonProgress }): StateChange => ({
    lessonProgress: lessonProgress && arriveAtStop(lessonProgress),
  }),
  sketchCurve: (state, curve: Guess): StateChange => {
    const progress = selectLessonProgress(state);
    return progress === undefined ? state : { lessonProgress: saveSketch(progress, curve) };
  },
  /** The run stays open without the lesson's questions. */
  abandonQuestions: (): StateChange => ({ lessonProgress: undefined }),
  enterSandbox: (state, sandbox: LoadedScenario): StateChange => ({
    ...openScenario(state, sandbox),
    ...clearTemporaryNotice(state),
    lessonProgress: undefined,
    chosenItem: undefined,
  }),
  awaitSceneView: (): StateChange => ({ isAwaitingView: true }),
  sceneViewReady: (): StateChange => ({ isAwaitingView: false }),

  offerWhatIf: (_, whatIf: WhatIfState): StateChange => ({ whatIf }),
  withdrawWhatIf: (state, id: number): StateChange => (state.whatIf?.id === id ? { whatIf: undefined } : state),
  whatIfComputed: (state, key: string, outcome: WhatIfOutcome): StateChange =>
    changeWhatIf(state, (whatIf) => ({ ...whatIf, outcomes: { ...whatIf.outcomes, [key]: outcome } })),
  chooseWhatIfValue: (state, parameterIndex: number, valueIndex: number, isSameGesture?: boolean): StateChange =>
    changeWhatIf(state, (whatIf) => setWhatIfValue(whatIf, parameterIndex, valueIndex, isSameGesture)),
  pressWhatIfKey: (state, press: WhatIfKeyAction): StateChange =>
    changeWhatIf(state, (whatIf) => applyWhatIfKey(whatIf, press)),
  answerWhatIf: (state): StateChange => changeWhatIf(state, answerWhatIf),
  /** Restores the question's first values, which closes the preview. */
  resetWhatIf: (state): StateChange =>
    selectActiveWhatIf(state) === undefined ? state : changeWhatIf(state, resetWhatIf),

  editDraft: (_, lessonDraft: LessonDraft): StateChange => ({ lessonDraft }),
  closeDraft: (): StateChange => ({ lessonDraft: undefined }),
} satisfies Transitions;
