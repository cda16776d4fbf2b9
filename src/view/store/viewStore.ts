/**
 * The Zustand store: run state, which mirrors the simulation, plus UI state and its actions. It is independent of React,
 * so tests and the frame loop can use it directly.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import { setShownNames } from "../names/shownNames.ts";
import { followingActions } from "./following/followingActions.ts";
import { decideLayout } from "./layout/decideLayout.ts";
import { layoutActions } from "./layout/layoutActions.ts";
import { viewActions } from "./layout/viewActions.ts";
import { lessonActions } from "./lessons/lessonActions.ts";
import { noticeActions } from "./notices/noticeActions.ts";
import { preferenceActions } from "./preferences/preferenceActions.ts";
import { presentingActions } from "./presenting/presentingActions.ts";
import { runActions } from "./runActions.ts";
import { createEmptyRunState } from "./runState.ts";
import { searchActions } from "./search/searchActions.ts";
import { selectionActions } from "./selection/selectionActions.ts";
import { selectShownNames } from "./shards/shardSelection.ts";
import { pendingActions } from "./timeline/pendingActions.ts";
import { undoActions } from "./timeline/undoActions.ts";
import { INITIAL_UI_STATE, type PageState, type StateChange, type Transitions } from "./uiState.ts";

const TRANSITIONS = {
  ...runActions,
  ...layoutActions,
  ...viewActions,
  ...selectionActions,
  ...searchActions,
  ...followingActions,
  ...lessonActions,
  ...presentingActions,
  ...undoActions,
  ...pendingActions,
  ...noticeActions,
  ...preferenceActions,
};

/** Each transition without its first parameter, which the store supplies. */
type Actions<Table extends Transitions> = {
  readonly [Name in keyof Table]: Table[Name] extends (state: PageState, ...args: infer Args) => StateChange
    ? (...args: Args) => void
    : never;
};

export interface ViewState extends PageState, Actions<typeof TRANSITIONS> {}

export interface ViewStore extends Omit<StoreApi<ViewState>, "setState"> {
  /** Applies a change that has no action. Only `view/store` and tests may call this. */
  readonly patchState: (change: StateChange | ((state: PageState) => StateChange)) => void;
}

function bindActions<Table extends Transitions>(
  transitions: Table,
  patchState: ViewStore["patchState"],
): Actions<Table>;
function bindActions(transitions: Transitions, patchState: ViewStore["patchState"]): Actions<Transitions> {
  return Object.fromEntries(
    Object.entries(transitions).map(([name, transition]) => [
      name,
      (...args: never[]) => patchState((state) => transition(state, ...args)),
    ]),
  );
}

export function createViewStore(): ViewStore {
  const patchState: ViewStore["patchState"] = (update) => {
    const before = store.getState();
    const change = typeof update === "function" ? update(before) : update;
    if (change !== before) setState(decideLayout(before, { ...before, ...change }));
  };
  const { setState, ...store } = createStore<ViewState>()(() => ({
    ...createEmptyRunState(),
    ...INITIAL_UI_STATE,
    ...bindActions(TRANSITIONS, patchState),
  }));
  setShownNames(selectShownNames(store.getState()));
  store.subscribe(() => setShownNames(selectShownNames(store.getState())));
  return { ...store, patchState };
}
