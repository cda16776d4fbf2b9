/** Chooses the product whose history is shown outside a lesson's scene. */

import { useEffect, useState } from "react";
import { errorMessage } from "../../../../base/formatText.ts";
import { compareVersions, type Item, isInitialVersion } from "../../../../model/protocol/item.ts";
import { findLossTimes } from "../../../narration/writes/lossTimes.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { getShownShard } from "../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { pollOnRunChange } from "../../shared/hooks/pollOnRunChange.ts";

/** The answer holds every item, so it is not asked for often. */
const POLL_INTERVAL_MS = 1_000;

/** The item of the current scene, or else of the next scene with a history, or else of the last one. */
function selectLessonItem(state: ViewState): string | undefined {
  const scenario = selectLessonProgress(state) ?? state.scenario?.suspendedLesson?.progress;
  const items = scenario?.lesson.scenes.map(({ picture, item }) => (picture === "history" ? item : undefined)) ?? [];
  return items.slice(scenario?.sceneIndex).find(Boolean) ?? items.findLast(Boolean);
}

const selectChosenItem = (state: ViewState): string | undefined => state.chosenItem ?? selectLessonItem(state);

/** The item with the oldest write keeps its history for longest when the user seeks back. */
function findWrittenItem(items: readonly Item[]): Item | undefined {
  return items
    .filter(({ version }) => !isInitialVersion(version))
    .sort((a, b) => compareVersions(a.version, b.version))[0];
}

interface HistoryItem {
  readonly id: string | undefined;
  readonly isLoading: boolean;
  readonly problem: string | undefined;
}

/** Without a choice, stores a product that has lost a write or, failing that, has been written. Until there is one, the first product stands in. */
export function useHistoryItem(): HistoryItem {
  const services = useServices();
  const chosenId = useViewState(selectChosenItem);
  const [items, setItems] = useState<readonly Item[]>();
  const [problem, setProblem] = useState<string>();
  const isSettled = chosenId !== undefined;
  const isFollowing = useViewState((state) => state.layout.isFollowing);
  useEffect(() => {
    // The Write panel would otherwise replace a lesson's product with its own default.
    const state = services.store.getState();
    if (isFollowing) state.chooseItem(selectChosenItem(state));
  }, [services, isFollowing]);
  useEffect(() => {
    if (isSettled) return undefined;
    const { session, store } = services;
    const shard = getShownShard(store.getState());
    return pollOnRunChange(services, {
      interval: POLL_INTERVAL_MS,
      runQuery: () => session.query("items"),
      onAnswer: (answer) => {
        setItems(answer);
        const state = store.getState();
        if (selectChosenItem(state) !== undefined || (state.shard ?? 0) !== shard) return;
        const lossTimes = findLossTimes(state);
        state.chooseItem((answer.find(({ id }) => lossTimes.has(id)) ?? findWrittenItem(answer))?.id);
      },
      onProblem: (error) => setProblem(errorMessage(error)),
    });
  }, [services, isSettled]);
  return { id: chosenId ?? items?.[0]?.id, isLoading: !isSettled && items === undefined, problem };
}
