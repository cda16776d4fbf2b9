/**
 * Renders the stage in three layers: SVG for links and partitions, HTML for labels, clients and replicas, and a canvas
 * for messages. `draw` updates only what changed, and `moveMessages` only the canvas. The layout is cached until its
 * inputs change.
 */

import { type Address, CONTROLLER, isClient, type ReplicaId } from "../../../../base/ids.ts";
import type { Frame, MessageFrame } from "../../../../model/protocol/frame.ts";
import type { Box, Point } from "../../../layout/geometry.ts";
import type { ReservedPlaces } from "../../../layout/membership/reservedPlaces.ts";
import type { ReplicaDrag } from "../../../layout/network/latencySteps.ts";
import { type LinkLayout, labelBox, selectReadableRates } from "../../../layout/network/linkLabels.ts";
import { createSolidLinkTest, type LinkState, linkLabel, linkState } from "../../../layout/network/linkState.ts";
import { isInFlight } from "../../../layout/network/messagePositions.ts";
import { TrafficEstimator } from "../../../layout/network/trafficEstimator.ts";
import { arrangeBoxes } from "../../../layout/stage/arrangeBoxes.ts";
import type { ClientLayout } from "../../../layout/stage/clientSlots.ts";
import { buildStageInput, type StageInput } from "../../../layout/stage/stageInput.ts";
import { computeStageLayout, type StageLayout, undirectedLinkKey } from "../../../layout/stage/stageLayout.ts";
import {
  convertToStageUnits,
  SMALL_CLUSTER_SIZE,
  type StageScope,
  type StageSize,
} from "../../../layout/stage/stageSizes.ts";
import { displayName } from "../../../names/shownNames.ts";
import { withCurrentMembers } from "../../../store/membership/membershipView.ts";
import type { HiddenSpoiler } from "../../../store/search/indexState.ts";
import { createClientFigure, summariseClient } from "./clientFigure.ts";
import type { createControllerFigure } from "./controllerFigure.ts";
import type { ControllerAlias } from "./controllerText.ts";
import { appendHtml, appendSvg, writeAttribute } from "./domUpdates.ts";
import { createKeyedJoin, type KeyedJoin } from "./keyedJoin.ts";
import type { LazyStageFeatures } from "./lazyStageFeatures.ts";
import { createLinkFigure } from "./linkFigure.ts";
import { MessageFigure, type MessageUiState } from "./messageFigure.ts";
import type { Palette } from "./palette.ts";
import type { createPartitionFigure } from "./partitionFigure.ts";
import type { createRegionFigure } from "./regionFigure.ts";
import { ReplicaFigures } from "./replicaFigures.ts";
import { findLiveLeader } from "./replicaViewModel.ts";
import type { RingTransition } from "./ringTransition.ts";
import type { TabStops } from "./tabStops.ts";
import type { VectorLayer } from "./vectorFeature.ts";

/** UI state that affects the stage but is not part of the run. */
export interface StageUiState extends MessageUiState {
  readonly focusStops: TabStops;
  /** Keys of the links that the partition line being drawn would block. */
  readonly linksToSever: ReadonlySet<string>;
  readonly scope: StageScope;
  /** True while the narration refers to the logs, whose cells then show their terms. */
  readonly showsLogTerms: boolean;
  /** True in a lesson about logs, which then stay when the vectors no longer fit. */
  readonly isAboutLogs?: boolean;
  /** Loaded lazily. The boxes are empty until then. */
  readonly vectors?: VectorLayer | undefined;
  /** True while a lesson's question is open, which a count or a mark of lost writes could answer. */
  readonly hidesLosses?: boolean;
  /** The toolbar's count of lost writes. */
  readonly lostCount?: number;
  /** The only replica that had the lost writes, while the narration says so. */
  readonly lossHolder?: ReplicaId | undefined;
  /** The sides of a partition that the user is about to create. */
  readonly plannedGroups?: StageInput["plannedGroups"];
  readonly reservedPlaces?: ReservedPlaces | undefined;
  readonly controllerAlias?: ControllerAlias | undefined;
  readonly drag?: ReplicaDrag | undefined;
  /** What the index indicators must not reveal. */
  readonly withheld?: HiddenSpoiler;
}

/** Size, colours and other conditions with which the stage is drawn. */
interface StageView {
  readonly size: StageSize;
  readonly palette: Palette;
  readonly resolution: number;
  readonly reducesMotion: boolean;
  readonly isTouch: boolean;
  readonly realNow: number;
}

/** Playback speed up to which even very short states are shown. At higher speeds they must last for some time. */
const MAX_SLOW_RATE = 0.12;

/** Draws the whole stage, frame by frame. */
export class ClusterFigure {
  readonly #surface: HTMLElement;
  readonly #svg: SVGSVGElement;
  readonly #regions: ReturnType<typeof createRegionFigure> | undefined;
  readonly #controller: ReturnType<typeof createControllerFigure> | undefined;
  readonly #partitionFigure: ReturnType<typeof createPartitionFigure> | undefined;
  readonly #faintFigure: ReturnType<typeof createPartitionFigure> | undefined;
  readonly #messages: MessageFigure;
  readonly #traffic = new TrafficEstimator();
  readonly #links: KeyedJoin<LinkLayout, ReturnType<typeof createLinkFigure>>;
  readonly #clients: KeyedJoin<ClientLayout, ReturnType<typeof createClientFigure>>;
  readonly #replicas: ReplicaFigures;
  readonly #lazyFeatures: LazyStageFeatures | undefined;
  readonly #movement: RingTransition | undefined;
  #projector: { readonly key: string; readonly growth: number } | undefined;
  #layoutKey = "";
  #layout: StageLayout | undefined;
  readonly #labelledLinks = new Set<string>();
  /** Where links have shown a label in this layout. Rates come and go, so messages keep clear of past labels too. */
  #linkLabels: readonly Box[] = [];
  #last: { runId: number; virtualNow: number; realNow: number } | undefined;

  /**
   * Replaces the content of `surface`. Without `lazyFeatures`, only a leader-based cluster can
   * be drawn, and without its controller, distances, regions and partitions.
   */
  constructor(surface: HTMLElement, canvas: HTMLCanvasElement, lazyFeatures?: LazyStageFeatures) {
    surface.replaceChildren();
    const svg = appendSvg(surface, "svg", "stage-drawing");
    const nodes = appendHtml(surface, "div", "stage-nodes");
    const group = (label: string) => appendHtml(nodes, "div", "", { role: "group", "aria-label": label });
    // The SVG elements of links already have accessible names.
    const labels = appendHtml(nodes, "div", "", { "aria-hidden": "true" });
    this.#surface = surface;
    this.#svg = svg;
    this.#regions = lazyFeatures?.createRegionFigure(svg, nodes);
    this.#controller = lazyFeatures?.createControllerFigure(svg, nodes);
    const links = appendSvg(svg, "g", "", { role: "group", "aria-label": "Links" });
    this.#links = createKeyedJoin(
      links,
      ({ from, to }) => undirectedLinkKey(from, to),
      ({ from, to }) => createLinkFigure(links, labels, from, to),
    );
    this.#faintFigure = lazyFeatures?.createPartitionFigure(svg, true);
    this.#partitionFigure = lazyFeatures?.createPartitionFigure(svg);
    const clients = group("Clients");
    this.#clients = createKeyedJoin(
      clients,
      ({ clientId }) => clientId,
      ({ clientId }) => createClientFigure(clients, clientId),
    );
    const replicas = group("Replicas");
    this.#replicas = new ReplicaFigures(replicas, lazyFeatures);
    this.#lazyFeatures = lazyFeatures;
    this.#movement = lazyFeatures && new lazyFeatures.RingTransition(surface, replicas, [svg, labels, canvas]);
    this.#messages = new MessageFigure(svg, nodes, canvas);
  }

  /** The layout of the last frame that was drawn. */
  get layout(): StageLayout | undefined {
    return this.#layout;
  }

  /** True while links show numbers instead of single messages. */
  get isTooFast(): boolean {
    return this.#last !== undefined && this.#traffic.isTooFast;
  }

  /** The message nearest to `point`, within `radius` CSS pixels. Undefined while links show numbers instead of messages. */
  findMessageAt(frame: Frame, point: Point, radius: number): MessageFrame | undefined {
    return frame.isPlaying && this.#traffic.isTooFast ? undefined : this.#messages.findMessageAt(frame, point, radius);
  }

  draw(fullFrame: Frame, view: StageView, uiState: StageUiState): void {
    const frame = withCurrentMembers(fullFrame);
    const layout = this.#layoutFor(frame, view, uiState);
    const inFlight = this.#observe(frame, view.realNow);
    const isSlowMotion = !frame.isPlaying || frame.playbackRate <= MAX_SLOW_RATE;
    const isTooFast = frame.isPlaying && this.#traffic.isTooFast;
    this.#controller?.draw(frame, layout, uiState.selection?.kind === "controller", uiState.controllerAlias);
    this.#drawLinks(frame, inFlight, layout, uiState, isTooFast);
    this.#drawClients(frame, uiState, view.realNow, isSlowMotion);
    this.#drawReplicas(frame, layout, uiState, view, isSlowMotion);
    this.#movement?.start();
    this.#messages.prepare(frame, layout, uiState);
    this.#messages.draw(frame, this.#linkLabels, { ...view, isTooFast });
  }

  /** Draws the messages of a frame in the layout of the last `draw`, without touching any other element. */
  moveMessages(fullFrame: Frame, view: StageView): void {
    if (this.#layout === undefined) return;
    const frame = withCurrentMembers(fullFrame);
    // Key frames alone would miss most short messages, and make the links' rates noisy.
    this.#observe(frame, view.realNow);
    this.#messages.draw(frame, this.#linkLabels, {
      ...view,
      isTooFast: frame.isPlaying && this.#traffic.isTooFast,
    });
  }

  /** CSS pixels for each stage unit. Only a presented stage grows more than the rest of the page. */
  findGrowth(fullFrame: Frame, pixels: StageSize, pageGrowth: number, uiState: StageUiState): number {
    const lazy = this.#lazyFeatures;
    if (uiState.scope !== "presented" || lazy === undefined) return pageGrowth;
    // The units must not change under the pointer.
    if (uiState.drag !== undefined && this.#projector !== undefined) return this.#projector.growth;
    const frame = withCurrentMembers(fullFrame);
    const key = JSON.stringify([pageGrowth, pixels, this.#buildInput(frame, pixels, uiState)]);
    if (this.#projector?.key !== key) {
      const arrange = (growth: number) => {
        const size = convertToStageUnits(pixels, growth);
        return arrangeBoxes(size, this.#buildInput(frame, size, uiState));
      };
      this.#projector = { key, growth: lazy.findProjectorGrowth(pageGrowth, arrange) };
    }
    return this.#projector.growth;
  }

  #buildInput(frame: Frame, size: StageSize, uiState: StageUiState): StageInput {
    const { scope, plannedGroups, showsLogTerms, isAboutLogs, drag, reservedPlaces, following } = uiState;
    const lazy = this.#lazyFeatures;
    const members = buildStageInput(frame, scope);
    const input = lazy?.withExtraLatencies(lazy.withReservedPlaces(members, reservedPlaces), frame, drag) ?? members;
    return {
      ...input,
      controller:
        frame.controller && lazy?.placeController(size, input.ring.length, frame.controller.group !== undefined),
      plannedGroups,
      showsLogTerms,
      isAboutLogs: isAboutLogs === true || input.isAboutLogs === true,
      isFollowing: following !== undefined,
    };
  }

  #layoutFor(frame: Frame, view: StageView, uiState: StageUiState): StageLayout {
    const input = this.#buildInput(frame, view.size, uiState);
    const key = JSON.stringify([view.size, view.isTouch, input]);
    if (this.#layout !== undefined && key === this.#layoutKey) return this.#layout;
    const layout = computeStageLayout(view.size, input, this.#lazyFeatures?.computePartitionBoundary);
    const isSameRun = this.#last?.runId === frame.runId;
    this.#movement?.prepare(input, isSameRun && !view.reducesMotion);
    this.#layoutKey = key;
    this.#layout = layout;
    this.#labelledLinks.clear();
    this.#linkLabels = [];
    writeAttribute(this.#svg, "viewBox", `0 0 ${view.size.width} ${view.size.height}`);
    writeAttribute(this.#surface, "data-crowd", layout.hasClientColumns ? "" : undefined);
    writeAttribute(this.#surface, "data-dense", layout.replicas.length > SMALL_CLUSTER_SIZE ? "" : undefined);
    this.#links.update(layout.links).each((figure, link) => figure.applyLayout(link, view.isTouch));
    this.#clients.update(layout.clients).each((figure, client) => figure.applyLayout(client, layout));
    this.#regions?.draw(layout.regions);
    this.#partitionFigure?.draw(layout.partitionBoundary);
    this.#faintFigure?.draw(layout.plannedBoundary);
    return layout;
  }

  /** Adds the frame's messages in flight to the estimate of the traffic, and returns them. */
  #observe(frame: Frame, realNow: number): readonly MessageFrame[] {
    const inFlight = frame.flights.filter((flight) => isInFlight(flight, frame.virtualNow));
    const last = this.#last;
    if (last === undefined || last.runId !== frame.runId || frame.virtualNow < last.virtualNow) this.#traffic.reset();
    const elapsed = last === undefined ? 0 : (realNow - last.realNow) / 1000;
    this.#traffic.observe(inFlight, elapsed, frame.playbackRate, frame.isPlaying);
    this.#last = { runId: frame.runId, virtualNow: frame.virtualNow, realNow };
    return inFlight;
  }

  #drawLinks(
    frame: Frame,
    inFlight: readonly MessageFrame[],
    layout: StageLayout,
    { selection, focusStops, linksToSever }: StageUiState,
    isTooFast: boolean,
  ): void {
    const busyLinks = new Set(inFlight.map(({ from, to }) => undirectedLinkKey(from, to)));
    const blockedKeys = new Set(frame.disconnectedLinks.map(({ from, to }) => `${from}-${to}`));
    const isBlocked = (from: Address, to: Address) => blockedKeys.has(`${from}-${to}`);
    const selected = selection?.kind === "link" ? undirectedLinkKey(selection.from, selection.to) : "";
    const links = layout.links.map((link) => {
      const { from, to, regionRoundTrip, extraLatency } = link;
      const key = undirectedLinkKey(from, to);
      const perSecond = isTooFast ? this.#traffic.rateOf(key) : 0;
      return { ...link, key, perSecond, state: linkState(frame, isBlocked, from, to, regionRoundTrip, extraLatency) };
    });
    const readable = isTooFast ? linksShowingRate(links, findLiveLeader(frame)) : undefined;
    const isSolid = createSolidLinkTest(links);
    const isLeaderByAddress = new Map<Address, boolean>();
    for (const { replicaId, alive, status } of frame.replicas)
      if (alive) isLeaderByAddress.set(replicaId, status.role === "leader");
    const linkByKey = new Map(links.map((link) => [link.key, link]));
    this.#links.each((figure, { from, to }) => {
      const link = linkByKey.get(undirectedLinkKey(from, to));
      if (link === undefined) return;
      const { key, state, perSecond } = link;
      const showsRate = readable?.has(link) === true;
      if (!this.#labelledLinks.has(key) && (showsRate || linkLabel(state) !== "")) {
        this.#labelledLinks.add(key);
        this.#linkLabels = [...this.#linkLabels, labelBox(link.labelCentre)];
      }
      figure.draw({
        state,
        isSolid: isSolid(link),
        isLeaderLink: isLeaderByAddress.get(from)
          ? isLeaderByAddress.has(to)
          : isLeaderByAddress.has(from) && isLeaderByAddress.get(to) === true,
        hasTraffic: isTooFast ? perSecond > 0 : busyLinks.has(key),
        perSecond,
        showsRate,
        isSelected: key === selected,
        isFocusStop: key === focusStops.link,
        isThreatened: linksToSever.has(key),
      });
    });
  }

  #drawClients(
    frame: Frame,
    { selection, focusStops, following }: StageUiState,
    realNow: number,
    isSlowMotion: boolean,
  ): void {
    const selected = selection?.kind === "client" ? selection.clientId : 0;
    this.#clients.each((figure, { clientId }) => {
      const client = frame.clients.find((candidate) => candidate.clientId === clientId);
      if (client === undefined) return;
      figure.draw({
        client,
        story:
          following?.summariseClient(frame, client) ??
          summariseClient(client, redirectorOf(frame.flights, clientId), frame.config.workload.clientTimeout),
        isSelected: clientId === selected,
        isFocusStop: clientId === focusStops.client,
        realNow,
        isSlowMotion,
      });
    });
  }

  #drawReplicas(
    frame: Frame,
    layout: StageLayout,
    uiState: StageUiState,
    view: StageView,
    isSlowMotion: boolean,
  ): void {
    const { selection, focusStops, withheld, following, vectors, lostCount = 0, hidesLosses = false } = uiState;
    const [lazy, { sizes }] = [this.#lazyFeatures, layout];
    this.#replicas.draw(frame, layout, (replica, slots) => {
      const { replicaId } = replica;
      return {
        isSelected: selection?.kind === "replica" && selection.replicaId === replicaId,
        isFocusStop: replicaId === focusStops.replica,
        lostCount: hidesLosses ? 0 : lostCount,
        hadLostWrites: !hidesLosses && uiState.lossHolder === replicaId,
        extraTexts: [
          lazy?.drawIndexRow(slots.index, replica, frame, sizes, withheld),
          following?.drawCopy(slots.copy, frame, replicaId, sizes),
          lazy?.drawMemberMark(slots.mark, frame, replicaId),
          vectors?.describe(replicaId),
        ],
        isAnimated: isSlowMotion && !view.reducesMotion,
        realNow: view.realNow,
        isSlowMotion,
        isPaused: !frame.isPlaying,
      };
    });
    const size = { width: sizes.body.width, height: sizes.rows.vectors };
    vectors?.draw(frame, this.#replicas.fields, { ...view, size, hidesLosses });
  }
}

/** A link with its state and its messages per virtual second. */
interface DrawnLink extends LinkLayout {
  readonly state: LinkState;
  readonly perSecond: number;
}

/** Selects the links whose rate label fits, the leader's first. Fault and distance labels take priority. */
function linksShowingRate(links: readonly DrawnLink[], leader: ReplicaId | undefined): ReadonlySet<DrawnLink> {
  const isLeaderLink = ({ from, to }: DrawnLink) => !isClient(from) && (from === leader || to === leader);
  const hasLabel = ({ state, showsRegionRoundTrip }: DrawnLink) =>
    showsRegionRoundTrip === true || linkLabel(state) !== "";
  // Pings can be seconds apart, which is too rare to estimate a rate.
  const busyLinks = links.filter((link) => link.perSecond > 0 && link.to !== CONTROLLER && !hasLabel(link));
  const byPriority = [...busyLinks.filter(isLeaderLink), ...busyLinks.filter((link) => !isLeaderLink(link))];
  return selectReadableRates(byPriority, links.filter(hasLabel));
}

function redirectorOf(flights: readonly MessageFrame[], client: Address): string | undefined {
  const redirect = flights.find((flight) => flight.shape === "redirect" && flight.to === client);
  return redirect === undefined || isClient(redirect.from) ? undefined : displayName(redirect.from);
}
