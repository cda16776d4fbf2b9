/** Connects the drawn stage with the page: focus, selection, gestures and zoom. */

import { useCallback, useEffect, useRef, useState } from "react";
import { assertDefined } from "../../../../../base/assert.ts";
import { lazyModule } from "../../../../../base/lazyModules.ts";
import type { Preset } from "../../../../../data/databases/presets.ts";
import { hasIndexOrRefresh } from "../../../../../model/protocol/config/effectiveConfig.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import type { InspectionTarget } from "../../../../../model/protocol/inspection/inspection.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { openInspector } from "../../../../controllers/inspection/inspector.ts";
import { withUndrawnClients } from "../../../../layout/faults/partitionFromLine.ts";
import { type StageLayout, undirectedLinkKey } from "../../../../layout/stage/stageLayout.ts";
import { selectStory } from "../../../../narration/selectStory.ts";
import { identifyMessage, selectInspected } from "../../../../store/inspection/inspectorPanel.ts";
import { canAdvanceScene, hasOpenQuestion, selectLessonProgress } from "../../../../store/lessons/lessonProgress.ts";
import { hidesVerdict } from "../../../../store/lessons/lessonText.ts";
import { selectWithheld } from "../../../../store/search/indexState.ts";
import type { Selection } from "../../../../store/selection/selectionState.ts";
import { countLossFigures, selectLossFigures } from "../../../../store/writes/lostWrites.ts";
import type { ClusterFigure, StageUiState } from "../../../drawing/figures/clusterFigure.ts";
import type { FollowingFeature } from "../../../drawing/figures/followingFeature.ts";
import { LAZY_STAGE_FEATURES } from "../../../drawing/figures/lazyStageFeatures.ts";
import { createPartitionPreview } from "../../../drawing/figures/partitionPreview.ts";
import { resolveTabStops, type TabStops } from "../../../drawing/figures/tabStops.ts";
import type { StageVectors } from "../../../drawing/vectors/vectorLayer.ts";
import { isEmbedded } from "../../../shared/browser/embedUrl.ts";
import { retryWithBackoff } from "../../../shared/browser/retry.ts";
import { type AppServices, useServices } from "../../../shared/hooks/appContext.ts";
import { useMatchingPreset } from "../../../shared/hooks/useMatchingPreset.ts";
import { attachFigureInput, type FigureTarget } from "../gestures/figureInput.ts";
import { attachPartitionDrag } from "../gestures/partitionDrag.ts";
import { replayEarlyDrag } from "../gestures/replayEarlyDrag.ts";
import { attachLatencyDrag } from "./latencyControls.ts";
import { isLessonAboutLogs, reserveLessonPlaces } from "./lessonPlaces.ts";
import { offerPressToLesson } from "./lessonPress.ts";
import { type StageElements, StagePainter } from "./stagePainter.ts";

/** Largest distance in CSS pixels from the centre of a message at which a click selects it. */
const MESSAGE_HIT_RADIUS_PX = { mouse: 16, touch: 22 };

/** State that must trigger a redraw even while paused. */
const OBSERVED_STATE_KEYS = [
  "hoveredMessage",
  "selection",
  "showsProtocolMarks",
  "isPresenting",
  "lessonProgress",
  "layout",
  "panelCover",
  "plannedGroups",
] as const;

/** The code for zooming, which is not part of the page's first load. */
const zoomModule = lazyModule(() => import("../gestures/stageZoom.ts"));
const labelModule = lazyModule(() => import("../../../drawing/following/messageLabelLayer.ts"));
const vectorModule = lazyModule(() => import("../../../drawing/vectors/vectorLayer.ts"));
const followModule = lazyModule(() => import("../../../drawing/following/followedItemLayer.ts"));

/** Draws the stage into the elements of `refs`, and handles focus and gestures. */
export function useStageFigure(onOpen: (target: FigureTarget) => void) {
  const services = useServices();
  const viewport = useRef<HTMLDivElement>(null);
  const container = useRef<HTMLDivElement>(null);
  const surface = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const controllerRef = useRef<StageController>(undefined);
  const preset = useMatchingPreset();
  const [layout, setLayout] = useState<StageLayout>();
  useEffect(() => {
    const elements = {
      viewport: assertDefined(viewport.current, "the stage"),
      container: assertDefined(container.current, "its plane"),
      surface: assertDefined(surface.current, "its surface"),
      canvas: assertDefined(canvas.current, "its canvas"),
    };
    const stage = new StageController(services, elements, setLayout, onOpen);
    controllerRef.current = stage;
    replayEarlyDrag(elements.surface);
    return () => stage.destroy();
  }, [services, onOpen]);
  useEffect(() => controllerRef.current?.showPreset(preset));
  const isTooFast = useCallback(() => controllerRef.current?.figure.isTooFast ?? false, []);
  const listItemMarks = useCallback(() => controllerRef.current?.vectors?.listLegendEntries() ?? [], []);
  return { refs: { viewport, container, surface, canvas }, layout, legendSources: { isTooFast, listItemMarks } };
}

class StageController {
  readonly #services: AppServices;
  readonly #elements: StageElements;
  readonly #lifetime = new AbortController();
  #preset: Preset | undefined;
  #vectors: StageVectors | undefined;
  readonly #requestedModules = new Set<object>();
  #stops: TabStops | undefined;
  #threatened: ReadonlySet<string> = new Set();
  readonly #painter: StagePainter;
  #pullIn: ReturnType<typeof attachLatencyDrag> | undefined;

  constructor(
    services: AppServices,
    elements: StageElements,
    onLayout: (layout: StageLayout) => void,
    onOpen: (target: FigureTarget) => void,
  ) {
    this.#services = services;
    this.#elements = elements;
    const { frames, store } = services;
    const getUiState = (frame: Frame) => this.#interestIn(frame);
    this.#painter = new StagePainter({ elements, frames, getUiState, onLayout, lazyFeatures: LAZY_STAGE_FEATURES });
    this.#startBehaviours(onOpen);
    this.#startZoomWhenNear();
    this.#pointAtMessages();
    const leave = store.subscribe((next, before) => {
      if (OBSERVED_STATE_KEYS.some((part) => next[part] !== before[part])) this.#painter.draw();
    });
    this.#lifetime.signal.addEventListener("abort", leave);
  }

  get figure(): ClusterFigure {
    return this.#painter.figure;
  }

  /** Undefined until the code for the vectors has loaded, which the first call starts. */
  get vectors(): StageVectors | undefined {
    const module = this.#request(vectorModule);
    this.#vectors ??=
      module &&
      new module.StageVectors((question) => this.#services.session.query("points", question), this.#lifetime.signal);
    return this.#vectors;
  }

  /** Labels the controller with the name that the preset's database has for it. */
  showPreset(preset: Preset | undefined): void {
    if (preset === this.#preset) return;
    this.#preset = preset;
    this.#painter.draw();
  }

  destroy(): void {
    this.#lifetime.abort();
    this.#painter.destroy();
  }

  #startBehaviours(onOpen: (target: FigureTarget) => void): void {
    const { surface, container } = this.#elements;
    const { signal } = this.#lifetime;
    const stage = { surface, container, layout: () => this.figure.layout, signal };
    const drawDraft = createPartitionPreview(surface);
    this.#pullIn = attachLatencyDrag(this.#services, stage, () => this.#painter.draw());
    attachFigureInput(surface, {
      onOpen,
      onInspect: (message) => this.#inspect(message),
      onFocus: (selection) => this.#onFocus(selection),
      onHover: (replica) => this.#services.store.getState().hover(replica),
      messageAt: (x, y) => (isEmbedded() ? undefined : this.#messageAt(x, y)),
      signal,
    });
    attachPartitionDrag(stage, {
      onDraft: (line) => {
        drawDraft(line, this.#painter.size);
        this.#threatened = line?.partition?.crossedLinkKeys ?? new Set();
        this.#painter.draw();
      },
      onPartition: ({ groups }) => {
        const { store } = this.#services;
        const { clients } = store.getState();
        store.getState().uncoverPanel("partitionForm");
        void dispatchCommand(this.#services, { kind: "partition", groups: withUndrawnClients(groups, clients) });
      },
    });
  }

  /** Highlights the message under the pointer on the stage and in the message diagram. */
  #pointAtMessages(): void {
    const { viewport } = this.#elements;
    const { signal } = this.#lifetime;
    const hover = (selection: Selection | undefined) => {
      const { hoveredMessage, hoverMessage } = this.#services.store.getState();
      const flight = selection?.kind === "message" ? selection.messageId : undefined;
      if (flight !== hoveredMessage) hoverMessage(flight);
    };
    const onMove = ({ clientX, clientY, pointerType, buttons }: PointerEvent) => {
      if (pointerType !== "touch" && buttons === 0) hover(this.#messageAt(clientX, clientY));
    };
    viewport.addEventListener("pointermove", onMove, { signal });
    viewport.addEventListener("pointerleave", () => hover(undefined), { signal });
  }

  /** Loads the code for zooming when a pointer first reaches the stage. */
  #startZoomWhenNear(): void {
    const { viewport, container } = this.#elements;
    const { signal } = this.#lifetime;
    const start = async () => {
      const { attachStageZoom } = await retryWithBackoff(zoomModule.load, { isStillNeeded: () => !signal.aborted });
      if (signal.aborted) return;
      attachStageZoom(viewport, {
        size: () => {
          const { size, scale } = this.#painter;
          return { width: size.width * scale, height: size.height * scale };
        },
        onZoom: ({ x, y, k }) => {
          container.style.setProperty("transform", k === 1 ? "none" : `translate(${x}px, ${y}px) scale(${k})`);
          this.#painter.zoomTo(k);
        },
        signal,
      });
    };
    // Loading can fail only when the stage was removed in the meantime.
    viewport.addEventListener("pointerover", () => void start().catch(() => undefined), { once: true, signal });
  }

  /** The message at a position on the page. A finger may be further away from it than a mouse. */
  #messageAt(x: number, y: number): InspectionTarget | undefined {
    const frame = this.#services.frames.latest;
    if (frame === undefined) return undefined;
    const box = this.#elements.surface.getBoundingClientRect();
    const scale = box.width > 0 ? this.#painter.size.width / box.width : 1;
    const reach = this.#painter.isTouch ? MESSAGE_HIT_RADIUS_PX.touch : MESSAGE_HIT_RADIUS_PX.mouse;
    const point = { x: (x - box.left) * scale, y: (y - box.top) * scale };
    const flight = this.figure.findMessageAt(frame, point, reach);
    return flight && identifyMessage(flight);
  }

  #inspect(message: InspectionTarget): void {
    const services = this.#services;
    if (offerPressToLesson(services, this.#elements.surface, undefined)) return;
    // A preview's messages do not exist in the real run.
    if (services.store.getState().preview === undefined) openInspector(services, message);
    else services.store.getState().resetWhatIf();
  }

  #onFocus(selection: Selection | undefined): void {
    const { store } = this.#services;
    store.getState().hover(selection?.kind === "replica" ? selection.replicaId : undefined);
    if (selection === undefined || this.#stops === undefined) return;
    if (selection.kind === "replica") this.#stops = { ...this.#stops, replica: selection.replicaId };
    else if (selection.kind === "client") this.#stops = { ...this.#stops, client: selection.clientId };
    else if (selection.kind === "link")
      this.#stops = { ...this.#stops, link: undirectedLinkKey(selection.from, selection.to) };
    this.#painter.draw();
  }

  /** The code that draws the followed item, if the item is in the shown shard. */
  #getFollowing({ followedItem, sharded }: Frame): FollowingFeature | undefined {
    if (followedItem === undefined || (sharded !== undefined && followedItem.shard !== sharded.selectedShard))
      return undefined;
    return this.#request(followModule)?.FOLLOWING_FEATURE;
  }

  /** The first call starts loading the module, and the stage is drawn again once it has loaded. */
  #request<Module>(module: ReturnType<typeof lazyModule<Module>>): Module | undefined {
    if (this.#requestedModules.has(module)) return module.loaded;
    this.#requestedModules.add(module);
    const isStillNeeded = (): boolean => !this.#lifetime.signal.aborted;
    retryWithBackoff(module.load, { isStillNeeded }).then(
      () => (isStillNeeded() ? this.#painter.draw() : undefined),
      () => undefined,
    );
    return module.loaded;
  }

  #interestIn(frame: Frame): StageUiState {
    const state = this.#services.store.getState();
    const { selection, hoveredMessage: message, showsProtocolMarks } = state;
    this.#stops = resolveTabStops(frame, this.#stops);
    const progress = selectLessonProgress(state);
    const story = selectStory(state);
    // While a question is open, nothing may hint at its answer.
    const isRevealed = progress === undefined || canAdvanceScene(progress);
    const preset = this.#preset;
    const feature = this.#getFollowing(frame);
    const inspected = selectInspected(state);
    const labelsTraffic = !frame.isPlaying && frame.preview === undefined && !hidesVerdict(state) && !isEmbedded();
    const hasLabels = frame.followedItem !== undefined || (labelsTraffic && frame.flights.length > 0);
    return {
      selection: selection ?? inspected,
      inspected,
      labelsTraffic,
      createLabelLayer: hasLabels ? this.#request(labelModule)?.createMessageLabelLayer : undefined,
      message,
      focusStops: this.#stops,
      linksToSever: this.#threatened,
      reservedPlaces: reserveLessonPlaces(state, frame),
      controllerAlias: preset?.controllerName
        ? { database: preset.shortTitle, name: preset.controllerName }
        : undefined,
      drag: this.#pullIn?.(frame),
      scope: showsProtocolMarks ? "all" : state.isPresenting ? "presented" : "plain",
      following: feature,
      showsLogTerms: !showsProtocolMarks && progress === undefined && story?.showsLogTerms === true,
      withheld: hasIndexOrRefresh(frame.config.cluster) ? selectWithheld(state) : undefined,
      plannedGroups: state.plannedGroups,
      isAboutLogs: isLessonAboutLogs(state),
      vectors: this.vectors,
      // Writes that only stopped replicas have are marked from the start, which would answer a later question too.
      hidesLosses:
        !isRevealed || (progress?.step === "said" && hasOpenQuestion(state) && Boolean(frame.stranded?.count)),
      lostCount: Math.max(0, countLossFigures(frame).lost - (frame.preview ? 0 : selectLossFigures(state).omittedLate)),
      lossHolder: story?.lossHolder,
    };
  }
}
