/** Keeps the content of the message diagram up to date with the playhead. */
import { useCallback, useState } from "react";
import { type Address, clientIds } from "../../../../base/ids.ts";
import { type Micros, minTime } from "../../../../base/units.ts";
import type { OutcomeCauses } from "../../../../model/protocol/events/outcomeCauses.ts";
import type { DiagramContent } from "../../../layout/messageDiagram/diagramContent.ts";
import { assembleDiagram, type DiagramSource } from "../../../narration/messageDiagram/assembleDiagram.ts";
import { selectChronicleSteps } from "../../../narration/messageDiagram/chronicleSelection.ts";
import { selectItemSteps, selectVictimSteps } from "../../../narration/messageDiagram/itemSelection.ts";
import type { EventsAndMessages } from "../../../narration/messageDiagram/routineFolding.ts";
import { hasTraffic } from "../../../store/traffic.ts";
import { type AppServices, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { createNarrationContext } from "../../shared/hooks/narrationContext.ts";
import { type RunQueryResult, useRunQuery } from "../../shared/hooks/useRunQuery.ts";
import { ChronicleWindow } from "./chronicleWindow.ts";

/** While the diagram grows during playback, only its end is visible, and it is laid out twice a second. */
const LIMITS = {
  paused: { rows: 150, events: 3_000, intervalMs: 50 },
  playing: { rows: 20, events: 400, intervalMs: 500 },
} as const;
/** The other traffic's clients keep their columns, unless there are more than this. */
const MAX_STANDING_CLIENTS = 4;

export interface DiagramRequest {
  /** The followed item, or undefined for everything. */
  readonly itemId: string | undefined;
  /** If set, these steps of the item are shown instead of the steps up to the playhead. */
  readonly victim: OutcomeCauses["victim"];
  /** The time at which the diagram ends, if that is before the playhead. */
  readonly until: Micros | undefined;
  readonly showsRoutine: boolean;
  readonly pinned: EventsAndMessages;
}

interface LoadedSteps {
  readonly selection: DiagramSource | undefined;
  readonly hasEarlier: boolean;
  readonly clients?: readonly Address[];
}

export interface LoadedDiagram {
  /** Undefined if the item has no step yet. */
  readonly content: DiagramContent | undefined;
  readonly hasEarlier: boolean;
  readonly request: DiagramRequest;
}

async function loadItem(
  { session, store, frames }: AppServices,
  id: string,
  { until, victim }: DiagramRequest,
  limit: number,
): Promise<LoadedSteps> {
  const context = createNarrationContext(store.getState);
  if (victim !== undefined) return { selection: selectVictimSteps(victim, context), hasEarlier: false };
  const steps = await session.query("itemSteps", { id, limit, until });
  return { selection: selectItemSteps(steps, frames.latest?.followedItem, context), hasEarlier: steps.hasEarlier };
}

async function loadEverything(
  { store, frames }: AppServices,
  recentEvents: ChronicleWindow,
  { until, showsRoutine, pinned }: DiagramRequest,
  limits: (typeof LIMITS)[keyof typeof LIMITS],
): Promise<LoadedSteps | undefined> {
  if (frames.latest === undefined) return undefined;
  const { extent, virtualNow, counters, config, clients } = frames.latest;
  const now = minTime(until ?? virtualNow, virtualNow);
  const part = await recentEvents.load(frames.latest, now, limits.events);
  // The playhead may stand between two events of one instant.
  const events = part.events.filter(
    ({ id, at }) => at <= now && (id > 0 ? id <= counters.eventsProcessed : -id <= extent.lastSequence),
  );
  const context = createNarrationContext(store.getState);
  const selection = selectChronicleSteps(
    { ...part, events },
    { now, limit: limits.rows, showsRoutine, pinned, context },
  );
  const hasStandingClients = hasTraffic(config.workload) && clients.length <= MAX_STANDING_CLIENTS;
  return {
    selection,
    hasEarlier: selection.initial.at > 0,
    clients: hasStandingClients ? clientIds(clients.length) : [],
  };
}

/** `request` must keep its identity between renders. */
export function useDiagramContent(request: DiagramRequest): RunQueryResult<LoadedDiagram | undefined> {
  const services = useServices();
  const [recentEvents] = useState(() => new ChronicleWindow(services.session));
  const limits = useViewState(
    ({ isPlaying }) => LIMITS[isPlaying && request.until === undefined ? "playing" : "paused"],
  );
  const query = useCallback(async (): Promise<LoadedDiagram | undefined> => {
    const { itemId } = request;
    const loaded = await (itemId === undefined
      ? loadEverything(services, recentEvents, request, limits)
      : loadItem(services, itemId, request, limits.rows));
    const { config } = services.store.getState();
    if (loaded === undefined || config === undefined) return undefined;
    const { selection, hasEarlier, clients = [] } = loaded;
    const content = selection && assembleDiagram(selection, { cluster: config.cluster, clients });
    return { content, hasEarlier, request };
  }, [services, recentEvents, request, limits]);
  return useRunQuery(query, { intervalMs: limits.intervalMs, keepsPrevious: true });
}
