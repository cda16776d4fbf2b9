/**
 * The context needed to describe an event in a sentence. It depends on the product catalogue, which is not in the
 * initial bundle, so only lazily loaded code may import this file.
 */
import { useMemo } from "react";
import { itemNames } from "../../../../data/datasets/itemNames.ts";
import type { NarrationContext } from "../../../narration/events/eventText.ts";
import { getWrittenName } from "../../../narration/itemNames.ts";
import { getEventContext, selectClusterKind, selectHasController } from "../../../store/clusterKind.ts";
import { selectEventsAtRisk } from "../../../store/timeline/timelineMarks.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { useServices, useViewState } from "./appContext.ts";

/** Looks in the dataset first, and then in the user's own writes. */
function findItemName({ config, receipts }: ViewState, id: string): string | undefined {
  const name = config === undefined ? undefined : itemNames(config.workload.dataset).get(id);
  if (name !== undefined) return name;
  return receipts.map(({ operation }) => (operation.id === id ? getWrittenName(operation) : undefined)).find(Boolean);
}

/** Collects the leadership history, the kind of cluster and the item names. */
export function createNarrationContext(state: () => ViewState): NarrationContext {
  return {
    ...getEventContext(state()),
    itemName: (id) => findItemName(state(), id),
  };
}

/** Re-renders when the leadership history, the writes at risk or the kind of cluster changes. */
export function useNarrationContext(): NarrationContext {
  const { store } = useServices();
  const leaderships = useViewState((state) => state.lanes.leaderships);
  const kind = useViewState(selectClusterKind);
  const hasController = useViewState(selectHasController);
  const hasMachines = useViewState(({ sharded }) => sharded !== undefined);
  const eventsAtRisk = useViewState(selectEventsAtRisk);
  return useMemo(
    () => ({ ...createNarrationContext(store.getState), leaderships, kind, hasController, hasMachines, eventsAtRisk }),
    [store, leaderships, kind, hasController, hasMachines, eventsAtRisk],
  );
}
