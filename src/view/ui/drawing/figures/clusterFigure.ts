/**
 * Renders the stage in three layers: SVG for links and partitions, HTML for labels, clients and replicas, and a canvas
 * for messages. `draw` updates only what changed, and `moveMessages` only the canvas. The layout is cached until its
 * inputs change.
 */

import { type Address, CONTROLLER, isClient, type ReplicaId } from "../../../../base/ids.ts";
import type { Frame, MessageFrame } from "../../../../model/protocol/frame.ts";
import type { Box, Point } from "../../../layout/geometry.ts";
import type { ReplicaDrag } from "../../../layout/network/latencySteps.ts";
import { type LinkLayout, labelBox, selectReadableRates } from "../../../layout/network/linkLabels.ts";
import { createSolidLinkTest, type LinkState, linkLabel, linkState } from "../../../layout/network/linkState.ts";
import { isInFlight } from "../../../layout/network/messagePositions.ts";
import { TrafficEstimator } from "../../../layout/network/trafficEstimator.ts";
import { SMALL_CLUSTER_SIZE } from "../../../layout/stage/layoutCandidates.ts";
import {
  buildStageInput,
  layoutKey,
  membersKey,
  type ReservedPlaces,
  type StageInput,
} from "../../../layout/stage/stageInput.ts";
import {
  type ClientLayout,
  computeStageLayout,
  type StageLayout,
  undirectedLinkKey,
} from "../../../layout/stage/stageLayout.ts";
import { convertToStageUnits, type StageScope, type StageSize } from "../../../layout/stage/stageSizes.ts";
import { displayName } from "../../../names/shownNames.ts";
import type { StageMarks } from "../../../narration/selectStory.ts";
import {
  holdsItems,
  isVotingMember,
  listReplicaIds,
  withCurrentMembers,
} from "../../../store/membership/membershipView.ts";
import type { HiddenSpoiler } from "../../../store/search/indexState.ts";
import { createClientFigure, summariseClient } from "./clientFigure.ts";
import type { createControllerFigure } from "./controllerFigure.ts";
import type { ControllerAlias } from "./controllerText.ts";
import { appendHtml, appendSvg, writeAttribute } from "./domUpdates.ts";
import { FigureSet } from "./figureSet.ts";
import type { FollowingLayer } from "./followingFeature.ts";
import { createLinkFigure } from "./linkFigure.ts";
import { listMachineFaults } from "./machineFaults.ts";
import { MessageFigure, type MessageUiState } from "./messageFigure.ts";
import type { Palette } from "./palette.ts";
import type { createPartitionFigure } from "./partitionFigure.ts";
import type { createQuorumArcFigure } from "./quorumArcFigure.ts";
import type { createRegionFigure } from "./regionFigure.ts";
import { ReplicaFigures } from "./replicaFigures.ts";
import { findLiveLeader } from "./replicaViewModel.ts";
import type { LAZY_STAGE_FEATURES } from "./ringTransition.ts";

/** UI state that affects the stage but is not part of the run. */
export interface StageUiState extends MessageUiState {
  readonly hovered: ReplicaId | undefined;
  readonly focusStops: TabStops;
  /** Keys of the links that the partition line being drawn would block. */
  readonly linksToSever: ReadonlySet<string>;
  readonly scope: StageScope;
  /** True while the narration refers to the logs, whose cells then show their terms. */
  readonly readsLogs: boolean;
  /** Past events that the narration still mentions, such as a healed partition. */
  readonly trace?: StageMarks | undefined;
  /** The sides of a partition that the user is about to create. */
  readonly plannedGroups?: StageMarks["healedGroups"];
  readonly reservedPlaces?: ReservedPlaces | undefined;
  readonly controllerAlias?: ControllerAlias | undefined;
  readonly drag?: ReplicaDrag | undefined;
  /** What the index indicators must not reveal. */
  readonly withheld?: HiddenSpoiler;
}

/** The roving tab stop of each group: a replica id, a link key and a client id. */
export interface TabStops {
  readonly replica: number;
  readonly link: string;
  readonly client: number;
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
  readonly #nodes: HTMLElement;
  readonly #regions: ReturnType<typeof createRegionFigure> | undefined;
  readonly #wait: ReturnType<typeof createQuorumArcFigure> | undefined;
  readonly #controller: ReturnType<typeof createControllerFigure> | undefined;
  readonly #partitionFigure: ReturnType<typeof createPartitionFigure> | undefined;
  readonly #faintFigure: ReturnType<typeof createPartitionFigure> | undefined;
  readonly #messages: MessageFigure;
  readonly #traffic = new TrafficEstimator();
  readonly #links: FigureSet<LinkLayout, ReturnType<typeof createLinkFigure>>;
  readonly #clients: FigureSet<ClientLayout, ReturnType<typeof createClientFigure>>;
  readonly #replicas: ReplicaFigures;
  readonly #lazyFeatures: typeof LAZY_STAGE_FEATURES | undefined;
  readonly #movement: InstanceType<typeof LAZY_STAGE_FEATURES.RingMovement> | undefined;
  #projector: { readonly key: string; readonly growth: number } | undefined;
  #followingLayer: FollowingLayer | undefined;
  #layoutKey = "";
  #layout: StageLayout | undefined;
  readonly #labelledLinks = new Set<string>();
  #linkLabels: readonly Box[] = [];
  #last: { runId: number; virtualNow: number; realNow: number } | undefined;

  /**
   * Replaces the content of `surface`. Without `lazyFeatures`, only a leader-based cluster can
   * be drawn, and without its controller, non-voters, regions, partitions and quorum arc.
   */
  constructor(surface: HTMLElement, canvas: HTMLCanvasElement, lazyFeatures?: typeof LAZY_STAGE_FEATURES) {
    surface.replaceChildren();
    const svg = appendSvg(surface, "svg", "stage-drawing");
    const nodes = appendHtml(surface, "div", "stage-nodes");
    const group = (label: string) => appendHtml(nodes, "div", "", { role: "group", "aria-label": label });
    // The SVG elements of links already have accessible names.
    const labels = appendHtml(nodes, "div", "", { "aria-hidden": "true" });
    this.#surface = surface;
    this.#svg = svg;
    this.#nodes = nodes;
    this.#regions = lazyFeatures?.createRegionFigure(svg, nodes);
    this.#controller = lazyFeatures?.createControllerFigure(svg, labels, nodes);
    this.#wait = lazyFeatures?.createQuorumArcFigure(svg);
    const links = appendSvg(svg, "g", "", { role: "group", "aria-label": "Links" });
    this.#links = new FigureSet(
      ({ from, to }) => undirectedLinkKey(from, to),
      ({ from, to }) => createLinkFigure(links, labels, from, to),
    );
    this.#faintFigure = lazyFeatures?.createPartitionFigure(svg, true);
    this.#partitionFigure = lazyFeatures?.createPartitionFigure(svg);
    const clients = group("Clients");
    this.#clients = new FigureSet(
      ({ clientId }) => clientId,
      ({ clientId }) => createClientFigure(clients, clientId),
    );
    const replicas = group("Replicas");
    this.#replicas = new ReplicaFigures(replicas, lazyFeatures);
    this.#lazyFeatures = lazyFeatures;
    this.#movement = lazyFeatures && new lazyFeatures.RingMovement(surface, replicas, [svg, labels, canvas]);
    this.#messages = new MessageFigure(svg, nodes, canvas);
  }

  /** The layout of the last frame that was drawn. */
  get layout(): StageLayout | undefined {
    return this.#layout;
  }

  /** Where links have shown a label in this layout. Rates come and go, so a badge keeps clear of past labels too. */
  get linkLabels(): readonly Box[] {
    return this.#linkLabels;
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
    this.#wait?.draw(layout, frame);
    this.#drawLinks(frame, inFlight, layout, uiState, isTooFast);
    this.#drawClients(frame, uiState, view.realNow, isSlowMotion);
    this.#drawReplicas(frame, layout, uiState, view, isSlowMotion);
    this.#followingLayer?.drawCopies(frame);
    this.#movement?.start();
    this.#messages.prepare(frame, layout, uiState);
    this.#messages.draw(frame, this.#listFixedLabels(), { ...view, isTooFast });
  }

  /** Draws the messages of a frame in the layout of the last `draw`, without touching any other element. */
  moveMessages(fullFrame: Frame, view: StageView): void {
    if (this.#layout === undefined) return;
    const frame = withCurrentMembers(fullFrame);
    // Key frames alone would miss most short messages, and make the links' rates noisy.
    this.#observe(frame, view.realNow);
    this.#messages.draw(frame, this.#listFixedLabels(), {
      ...view,
      isTooFast: frame.isPlaying && this.#traffic.isTooFast,
    });
  }

  /** The labels that a labelled message must not cover. */
  #listFixedLabels(): readonly Box[] {
    const arcLabel = this.#wait?.getLabelBox();
    return arcLabel === undefined ? this.#linkLabels : [...this.#linkLabels, arcLabel];
  }

  /** CSS pixels for each stage unit. Only a presented stage grows more than the rest of the page. */
  findGrowth(fullFrame: Frame, pixels: StageSize, pageGrowth: number, uiState: StageUiState): number {
    const lazy = this.#lazyFeatures;
    if (uiState.scope !== "presented" || lazy === undefined) return pageGrowth;
    // The units must not change under the pointer.
    if (uiState.drag !== undefined && this.#projector !== undefined) return this.#projector.growth;
    const frame = withCurrentMembers(fullFrame);
    const key = `${pageGrowth} ${uiState.reservedPlaces?.total} ${membersKey(pixels, this.#buildInput(frame, pixels, uiState))}`;
    if (this.#projector?.key !== key) {
      const computeLayout = (growth: number): StageLayout => {
        const size = convertToStageUnits(pixels, growth);
        return lazy.computeFullLayout(size, this.#buildInput(frame, size, uiState));
      };
      this.#projector = { key, growth: lazy.findProjectorGrowth(pageGrowth, computeLayout) };
    }
    return this.#projector.growth;
  }

  #buildInput(
    frame: Frame,
    size: StageSize,
    { scope, trace, plannedGroups, readsLogs, drag, reservedPlaces, following }: StageUiState,
  ): StageInput {
    const faultyIds = frame.replicas.flatMap((replica) =>
      listMachineFaults(replica).length > 0 ? [replica.replicaId] : [],
    );
    const storyInput = {
      faintGroups: plannedGroups ?? trace?.healedGroups,
      lossReplicaId: trace?.lostWrites?.from,
      showsLogTerms: readsLogs,
      faultyIds,
      reservedPlaces,
    };
    const baseInput = buildStageInput(frame, scope);
    const members = this.#lazyFeatures?.withDistances(baseInput, frame, drag) ?? baseInput;
    const controller = this.#controller?.buildInput(frame, size, reservedPlaces?.total ?? members.ring.length);
    return {
      ...members,
      ...controller,
      ...storyInput,
      variants: following?.listVariants(scope, frame.recentWrites === undefined),
      catchUpSource: members.nonVoters?.length ? findLiveLeader(frame) : undefined,
    };
  }

  #layoutFor(frame: Frame, view: StageView, uiState: StageUiState): StageLayout {
    const input = this.#buildInput(frame, view.size, uiState);
    const key = `${layoutKey(view.size, input)} ${view.isTouch}`;
    if (this.#layout !== undefined && key === this.#layoutKey) return this.#layout;
    const layout = (this.#lazyFeatures?.computeFullLayout ?? computeStageLayout)(view.size, input);
    const isSameRun = this.#last?.runId === frame.runId;
    this.#movement?.prepare(input, isSameRun && !view.reducesMotion);
    this.#layoutKey = key;
    this.#layout = layout;
    this.#labelledLinks.clear();
    this.#linkLabels = [];
    writeAttribute(this.#svg, "viewBox", `0 0 ${view.size.width} ${view.size.height}`);
    writeAttribute(this.#surface, "data-crowd", layout.hasClientColumns ? "" : undefined);
    writeAttribute(this.#surface, "data-dense", layout.replicas.length > SMALL_CLUSTER_SIZE ? "" : undefined);
    this.#links.placeAll(layout.links, (figure, link) => figure.applyLayout(link, view.isTouch));
    this.#clients.placeAll(layout.clients, (figure, client) => figure.applyLayout(client, layout));
    this.#followingLayer?.remove();
    this.#followingLayer = uiState.following?.createLayer(this.#nodes, layout);
    this.#regions?.draw(layout.regions);
    this.#partitionFigure?.draw(layout.partitionBoundary);
    this.#faintFigure?.draw(layout.faintBoundary, uiState.plannedGroups === undefined ? 0.3 : 0.9);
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
    for (const link of links) {
      const { key, from, to, state, perSecond } = link;
      const showsRate = readable?.has(link) === true;
      if (!this.#labelledLinks.has(key) && (showsRate || linkLabel(state) !== "")) {
        this.#labelledLinks.add(key);
        this.#linkLabels = [...this.#linkLabels, labelBox(link.labelCentre)];
      }
      this.#links.get(key)?.draw({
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
    }
  }

  #drawClients(
    frame: Frame,
    { selection, focusStops, following }: StageUiState,
    realNow: number,
    isSlowMotion: boolean,
  ): void {
    const selected = selection?.kind === "client" ? selection.clientId : 0;
    for (const client of frame.clients) {
      const { clientId } = client;
      this.#clients.get(clientId)?.draw({
        client,
        story:
          following?.summariseClient(frame, client) ??
          summariseClient(client, redirectorOf(frame.flights, clientId), frame.config.workload.clientTimeout),
        isSelected: clientId === selected,
        isFocusStop: clientId === focusStops.client,
        realNow,
        isSlowMotion,
      });
    }
  }

  #drawReplicas(
    frame: Frame,
    layout: StageLayout,
    { selection, hovered, focusStops, trace, withheld, following }: StageUiState,
    { reducesMotion, realNow }: StageView,
    isSlowMotion: boolean,
  ): void {
    const selected = selection?.kind === "replica" ? selection.replicaId : 0;
    const uiStateOf = (replicaId: ReplicaId) => ({
      isSelected: replicaId === selected,
      isOpen: replicaId === selected || hovered === replicaId,
      isFocusStop: replicaId === focusStops.replica,
      lostCount: trace?.lostWrites?.from === replicaId ? trace.lostWrites.count : 0,
      copyText: following?.describeReplica(frame, replicaId),
      isAnimated: isSlowMotion && !reducesMotion,
      realNow,
      isSlowMotion,
      isPaused: !frame.isPlaying,
    });
    this.#replicas.draw(frame, layout, uiStateOf, withheld);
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

/** Keeps each tab stop in `previous` that is still on the stage, and otherwise uses the first element of its group. */
export function resolveTabStops(frame: Frame, previous?: TabStops): TabStops {
  const voters = listReplicaIds(frame.replicas.filter((replica) => isVotingMember(replica) || !holdsItems(replica)));
  const clients = frame.clients.map(({ clientId }) => clientId);
  const linkedIds = frame.controller ? [...voters, CONTROLLER] : voters;
  const [a, b] = linkedIds;
  const first = { replica: a ?? 0, link: a && b ? undirectedLinkKey(a, b) : "", client: clients[0] ?? 0 };
  if (previous === undefined) return first;
  const existingIds = new Set<number>([
    ...voters,
    ...listReplicaIds(frame.replicas.filter(({ alive, membership }) => alive && membership !== "left")),
  ]);
  const drawnIds = new Set<number>([...linkedIds, ...clients]);
  return {
    replica: existingIds.has(previous.replica) ? previous.replica : first.replica,
    link: previous.link.split("-").every((end) => drawnIds.has(Number(end))) ? previous.link : first.link,
    client: clients.some((id) => id === previous.client) ? previous.client : first.client,
  };
}
