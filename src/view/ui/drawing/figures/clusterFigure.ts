/**
 * Renders the stage in three layers: SVG for links and partitions, HTML for labels, clients and replicas, and a canvas
 * for messages. `draw` updates only what changed, and `moveMessages` only the canvas. The layout is cached until its
 * inputs change.
 */

import { type Address, CONTROLLER, isClient, type ReplicaId } from "../../../../base/ids.ts";
import type { Frame, MessageFrame } from "../../../../model/protocol/frame.ts";
import type { Box, Point } from "../../../layout/geometry.ts";
import { type LinkLayout, labelBox, selectReadableRates } from "../../../layout/network/linkLabels.ts";
import { createSolidLinkTest, type LinkState, linkLabel, linkState } from "../../../layout/network/linkState.ts";
import { isInFlight } from "../../../layout/network/messagePositions.ts";
import type { ReplicaDrag } from "../../../layout/network/replicaDistances.ts";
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
import { shownName } from "../../../names/shownNames.ts";
import type { StoryTrace } from "../../../narration/selectStory.ts";
import { filterVoters, isVotingMember, withCurrentMembers } from "../../../store/membership/membershipView.ts";
import type { Withheld } from "../../../store/search/indexState.ts";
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
  readonly threatened: ReadonlySet<string>;
  readonly scope: StageScope;
  /** True while the narration refers to the logs, whose cells then show their terms. */
  readonly readsLogs: boolean;
  /** Past events that the narration still mentions, such as a healed partition. */
  readonly trace?: StoryTrace | undefined;
  readonly reserved?: ReservedPlaces | undefined;
  readonly controllerAlias?: ControllerAlias | undefined;
  readonly pull?: ReplicaDrag | undefined;
  /** What the index indicators must not reveal. */
  readonly withheld?: Withheld;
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
  readonly isStill: boolean;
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
  readonly #wall: ReturnType<typeof createPartitionFigure> | undefined;
  readonly #healed: ReturnType<typeof createPartitionFigure> | undefined;
  readonly #messages: MessageFigure;
  readonly #traffic = new TrafficEstimator();
  readonly #links: FigureSet<LinkLayout, ReturnType<typeof createLinkFigure>>;
  readonly #clients: FigureSet<ClientLayout, ReturnType<typeof createClientFigure>>;
  readonly #replicas: ReplicaFigures;
  readonly #changing: typeof LAZY_STAGE_FEATURES | undefined;
  readonly #movement: InstanceType<typeof LAZY_STAGE_FEATURES.RingMovement> | undefined;
  #projector: { readonly key: string; readonly growth: number } | undefined;
  #followed: FollowingLayer | undefined;
  #layoutKey = "";
  #layout: StageLayout | undefined;
  readonly #labelledLinks = new Set<string>();
  #linkLabels: readonly Box[] = [];
  #last: { runId: number; virtualNow: number; realNow: number } | undefined;

  /**
   * Replaces the content of `surface`. Without the lazily loaded `changing`, only a leader-based cluster can
   * be drawn, and without its controller, non-voters, regions, partitions and quorum arc.
   */
  constructor(surface: HTMLElement, canvas: HTMLCanvasElement, changing?: typeof LAZY_STAGE_FEATURES) {
    surface.replaceChildren();
    const svg = appendSvg(surface, "svg", "stage-drawing");
    const nodes = appendHtml(surface, "div", "stage-nodes");
    const group = (label: string) => appendHtml(nodes, "div", "", { role: "group", "aria-label": label });
    // The SVG elements of links already have accessible names.
    const labels = appendHtml(nodes, "div", "", { "aria-hidden": "true" });
    this.#surface = surface;
    this.#svg = svg;
    this.#nodes = nodes;
    this.#regions = changing?.createRegionFigure(svg, nodes);
    this.#controller = changing?.createControllerFigure(svg, labels, nodes);
    this.#wait = changing?.createQuorumArcFigure(svg);
    const links = appendSvg(svg, "g", "", { role: "group", "aria-label": "Links" });
    this.#links = new FigureSet(
      ({ from, to }) => undirectedLinkKey(from, to),
      ({ from, to }) => createLinkFigure(links, labels, from, to),
    );
    this.#healed = changing?.createPartitionFigure(svg, true);
    this.#wall = changing?.createPartitionFigure(svg);
    const clients = group("Clients");
    this.#clients = new FigureSet(
      ({ clientId }) => clientId,
      ({ clientId }) => createClientFigure(clients, clientId),
    );
    const replicas = group("Replicas");
    this.#replicas = new ReplicaFigures(replicas, changing);
    this.#changing = changing;
    this.#movement = changing && new changing.RingMovement(surface, replicas, [svg, labels, canvas]);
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
  get tooQuick(): boolean {
    return this.#last !== undefined && this.#traffic.tooQuick;
  }

  /** The message nearest to `at`, within `reach` CSS pixels. Undefined while links show numbers instead of messages. */
  flightAt(frame: Frame, at: Point, reach: number): MessageFrame | undefined {
    return frame.playing && this.#traffic.tooQuick ? undefined : this.#messages.findAt(frame, at, reach);
  }

  draw(whole: Frame, view: StageView, interest: StageUiState): void {
    const frame = withCurrentMembers(whole);
    const layout = this.#layoutFor(frame, view, interest);
    const underWay = this.#observe(frame, view.realNow);
    const isUnhurried = !frame.playing || frame.playbackRate <= MAX_SLOW_RATE;
    const tooQuick = frame.playing && this.#traffic.tooQuick;
    this.#controller?.draw(frame, layout, interest.selection?.kind === "controller", interest.controllerAlias);
    this.#wait?.draw(layout, frame);
    this.#drawLinks(frame, underWay, layout, interest, tooQuick);
    this.#drawClients(frame, interest, view.realNow, isUnhurried);
    this.#drawReplicas(frame, layout, interest, view, isUnhurried);
    this.#followed?.drawCopies(frame);
    this.#movement?.start();
    this.#messages.prepare(frame, layout, interest);
    this.#messages.draw(frame, this.#linkLabels, { ...view, tooQuick });
  }

  /** Draws the messages of a frame in the layout of the last `draw`, without touching any other element. */
  moveMessages(whole: Frame, view: StageView): void {
    if (this.#layout === undefined) return;
    const frame = withCurrentMembers(whole);
    // Key frames alone would miss most short messages, and make the links' rates noisy.
    this.#observe(frame, view.realNow);
    this.#messages.draw(frame, this.#linkLabels, { ...view, tooQuick: frame.playing && this.#traffic.tooQuick });
  }

  /** CSS pixels for each stage unit. Only a presented stage grows more than the rest of the page. */
  findGrowth(whole: Frame, pixels: StageSize, pageGrowth: number, interest: StageUiState): number {
    const lazy = this.#changing;
    if (interest.scope !== "presented" || lazy === undefined) return pageGrowth;
    // The units must not change under the pointer.
    if (interest.pull !== undefined && this.#projector !== undefined) return this.#projector.growth;
    const frame = withCurrentMembers(whole);
    const key = `${pageGrowth} ${interest.reserved?.total} ${membersKey(pixels, this.#buildInput(frame, pixels, interest))}`;
    if (this.#projector?.key !== key) {
      const computeLayout = (growth: number): StageLayout => {
        const size = convertToStageUnits(pixels, growth);
        return lazy.wholeLayout(size, this.#buildInput(frame, size, interest));
      };
      this.#projector = { key, growth: lazy.findProjectorGrowth(pageGrowth, computeLayout) };
    }
    return this.#projector.growth;
  }

  #buildInput(
    frame: Frame,
    size: StageSize,
    { scope, trace, readsLogs, pull, reserved, following }: StageUiState,
  ): StageInput {
    const faulty = frame.replicas.flatMap((replica) =>
      listMachineFaults(replica).length > 0 ? [replica.replicaId] : [],
    );
    const told = { healed: trace?.cut, loser: trace?.gone?.from, readsLogs, faulty, reserved };
    const shown = buildStageInput(frame, scope);
    const members = this.#changing?.withDistances(shown, frame, pull) ?? shown;
    const controller = this.#controller?.buildInput(frame, size, reserved?.total ?? members.ring.length);
    return {
      ...members,
      ...controller,
      ...told,
      forms: following?.listVariants(scope, frame.written === undefined),
      feeder: members.outside?.length ? findLiveLeader(frame) : undefined,
    };
  }

  #layoutFor(frame: Frame, view: StageView, interest: StageUiState): StageLayout {
    const cast = this.#buildInput(frame, view.size, interest);
    const key = `${layoutKey(view.size, cast)} ${view.isTouch}`;
    if (this.#layout !== undefined && key === this.#layoutKey) return this.#layout;
    const layout = (this.#changing?.wholeLayout ?? computeStageLayout)(view.size, cast);
    const isSameRun = this.#last?.runId === frame.runId;
    this.#movement?.prepare(cast, isSameRun && !view.isStill);
    this.#layoutKey = key;
    this.#layout = layout;
    this.#labelledLinks.clear();
    this.#linkLabels = [];
    writeAttribute(this.#svg, "viewBox", `0 0 ${view.size.width} ${view.size.height}`);
    writeAttribute(this.#surface, "data-crowd", layout.isCrowd ? "" : undefined);
    writeAttribute(this.#surface, "data-dense", layout.replicas.length > SMALL_CLUSTER_SIZE ? "" : undefined);
    this.#links.placeAll(layout.links, (figure, link) => figure.place(link, view.isTouch));
    this.#clients.placeAll(layout.clients, (figure, client) => figure.place(client, layout));
    this.#followed?.remove();
    this.#followed = interest.following?.createLayer(this.#nodes, layout);
    this.#regions?.draw(layout.regions);
    this.#wall?.draw(layout.wall);
    this.#healed?.draw(layout.healed);
    return layout;
  }

  /** Adds the frame's messages in flight to the estimate of the traffic, and returns them. */
  #observe(frame: Frame, realNow: number): readonly MessageFrame[] {
    const underWay = frame.flights.filter((flight) => isInFlight(flight, frame.virtualNow));
    const last = this.#last;
    if (last === undefined || last.runId !== frame.runId || frame.virtualNow < last.virtualNow) this.#traffic.forget();
    const elapsed = last === undefined ? 0 : (realNow - last.realNow) / 1000;
    this.#traffic.observe(underWay, elapsed, frame.playbackRate, frame.playing);
    this.#last = { runId: frame.runId, virtualNow: frame.virtualNow, realNow };
    return underWay;
  }

  #drawLinks(
    frame: Frame,
    underWay: readonly MessageFrame[],
    layout: StageLayout,
    { selection, focusStops, threatened }: StageUiState,
    tooQuick: boolean,
  ): void {
    const busy = new Set(underWay.map(({ from, to }) => undirectedLinkKey(from, to)));
    const cuts = new Set(frame.cuts.map(({ from, to }) => `${from}-${to}`));
    const isCut = (from: Address, to: Address) => cuts.has(`${from}-${to}`);
    const selected = selection?.kind === "link" ? undirectedLinkKey(selection.from, selection.to) : "";
    const links = layout.links.map((link) => {
      const { from, to, gap, extra } = link;
      const key = undirectedLinkKey(from, to);
      const perSecond = tooQuick ? this.#traffic.rateOf(key) : 0;
      return { ...link, key, perSecond, state: linkState(frame, isCut, from, to, gap, extra) };
    });
    const readable = tooQuick ? linksShowingRate(links, findLiveLeader(frame)) : undefined;
    const isWhole = createSolidLinkTest(links);
    const leads = new Map<Address, boolean>();
    for (const { replicaId, alive, status } of frame.replicas)
      if (alive) leads.set(replicaId, status.role === "leader");
    for (const link of links) {
      const { key, from, to, state, perSecond } = link;
      const tellsRate = readable?.has(link) === true;
      if (!this.#labelledLinks.has(key) && (tellsRate || linkLabel(state) !== "")) {
        this.#labelledLinks.add(key);
        this.#linkLabels = [...this.#linkLabels, labelBox(link.labelAt)];
      }
      this.#links.of(key)?.draw({
        state,
        isWhole: isWhole(link),
        isOfLeader: leads.get(from) ? leads.has(to) : leads.has(from) && leads.get(to) === true,
        carries: tooQuick ? perSecond > 0 : busy.has(key),
        perSecond,
        tellsRate,
        isSelected: key === selected,
        isFocusStop: key === focusStops.link,
        isThreatened: threatened.has(key),
      });
    }
  }

  #drawClients(
    frame: Frame,
    { selection, focusStops, following }: StageUiState,
    realNow: number,
    isUnhurried: boolean,
  ): void {
    const selected = selection?.kind === "client" ? selection.clientId : 0;
    for (const client of frame.clients) {
      const { clientId } = client;
      this.#clients.of(clientId)?.draw({
        client,
        story:
          following?.summariseClient(frame, client) ??
          summariseClient(client, redirectorOf(frame.flights, clientId), frame.config.workload.clientTimeout),
        isSelected: clientId === selected,
        isFocusStop: clientId === focusStops.client,
        realNow,
        isUnhurried,
      });
    }
  }

  #drawReplicas(
    frame: Frame,
    layout: StageLayout,
    { selection, hovered, focusStops, trace, withheld, following }: StageUiState,
    { isStill, realNow }: StageView,
    isUnhurried: boolean,
  ): void {
    const selected = selection?.kind === "replica" ? selection.replicaId : 0;
    const attentionOf = (replicaId: ReplicaId) => ({
      isSelected: replicaId === selected,
      isOpen: replicaId === selected || hovered === replicaId,
      isFocusStop: replicaId === focusStops.replica,
      gone: trace?.gone?.from === replicaId ? trace.gone.count : 0,
      copyText: following?.describeReplica(frame, replicaId),
      glides: isUnhurried && !isStill,
      realNow,
      isUnhurried,
      isStill: !frame.playing,
    });
    this.#replicas.draw(frame, layout, attentionOf, withheld);
  }
}

/** A link with its state and its messages per virtual second. */
interface DrawnLink extends LinkLayout {
  readonly state: LinkState;
  readonly perSecond: number;
}

/** Selects the links whose rate label fits, the leader's first. Fault and distance labels take priority. */
function linksShowingRate(links: readonly DrawnLink[], leader: ReplicaId | undefined): ReadonlySet<DrawnLink> {
  const isOfLeader = ({ from, to }: DrawnLink) => !isClient(from) && (from === leader || to === leader);
  const isTold = ({ state, tellsGap }: DrawnLink) => tellsGap === true || linkLabel(state) !== "";
  // Pings can be seconds apart, which is too rare to estimate a rate.
  const busy = links.filter((link) => link.perSecond > 0 && link.to !== CONTROLLER && !isTold(link));
  const inTurn = [...busy.filter(isOfLeader), ...busy.filter((link) => !isOfLeader(link))];
  return selectReadableRates(inTurn, links.filter(isTold));
}

function redirectorOf(flights: readonly MessageFrame[], client: Address): string | undefined {
  const redirect = flights.find((flight) => flight.shape === "redirect" && flight.to === client);
  return redirect === undefined || isClient(redirect.from) ? undefined : shownName(redirect.from);
}

/** Keeps each tab stop in `known` that is still on the stage, and otherwise uses the first element of its group. */
export function resolveTabStops(frame: Frame, known?: TabStops): TabStops {
  const voters = filterVoters(frame.replicas).map(({ replicaId }) => replicaId);
  const clients = frame.clients.map(({ clientId }) => clientId);
  const linked = frame.controller ? [...voters, CONTROLLER] : voters;
  const [a, b] = linked;
  const first = { replica: a ?? 0, link: a && b ? undirectedLinkKey(a, b) : "", client: clients[0] ?? 0 };
  if (known === undefined) return first;
  const there = new Set<number>(
    frame.replicas.flatMap((one) =>
      isVotingMember(one) || (one.alive && one.membership !== "left") ? [one.replicaId] : [],
    ),
  );
  const drawn = new Set<number>([...linked, ...clients]);
  return {
    replica: there.has(known.replica) ? known.replica : first.replica,
    link: known.link.split("-").every((end) => drawn.has(Number(end))) ? known.link : first.link,
    client: clients.some((id) => id === known.client) ? known.client : first.client,
  };
}
