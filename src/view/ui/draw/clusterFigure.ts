/**
 * The whole stage: links and walls as SVG, above them labels, clients and replicas as elements of the page, and messages
 * on a canvas above all. `draw` is called for every frame, and changes only what is different. The layout is computed
 * again only when the size, the replicas, the clients or the groups change.
 */

import { type Address, type ClientId, isClient, type ReplicaId } from "../../../base/ids.ts";
import type { FlightFrame, Frame } from "../../../model/protocol/frame.ts";
import type { Pull } from "../../layout/distances.ts";
import { flightPlace, isUnderWay } from "../../layout/flights.ts";
import type { Point } from "../../layout/geometry.ts";
import { type LinkPlace, readableRates } from "../../layout/linkLabels.ts";
import { type LinkState, linkLabel, linkState, withoutDots } from "../../layout/linkQuality.ts";
import { layoutKey, shownMembers } from "../../layout/stageCast.ts";
import { type ClientPlace, linkName, type StageLayout, stageLayout } from "../../layout/stageLayout.ts";
import type { StageScope, StageSize } from "../../layout/stageSizes.ts";
import { Traffic } from "../../layout/traffic.ts";
import { frameNow, hasVote, votersAmong } from "../../store/roster.ts";
import type { Selection } from "../../store/viewStore.ts";
import type { Trace } from "../../words/story.ts";
import { clientFigure, clientStory } from "./clientFigure.ts";
import { FigureSet } from "./figureSet.ts";
import { FlightCanvas } from "./flightCanvas.ts";
import { stageHues } from "./hues.ts";
import { linkFigure } from "./linkFigure.ts";
import { machineFaultsOf } from "./machineFaults.ts";
import type { Palette } from "./palette.ts";
import { regionFigure } from "./regionFigure.ts";
import { ReplicaFigures } from "./replicaFigures.ts";
import { leaderIn } from "./replicaStory.ts";
import type { CHANGING_RING } from "./ringMovement.ts";
import { append, appendNode, write } from "./svg.ts";
import { waitFigure } from "./waitFigure.ts";
import { wallFigure } from "./wallFigure.ts";

/** The choices of a person that change the picture. They belong to the page, not to the run. */
export interface StageInterest {
  readonly selection: Selection | undefined;
  readonly hovered: ReplicaId | undefined;
  /** Id of the message under the pointer, in this or another picture. */
  readonly message: number | undefined;
  readonly focusStops: FocusStops;
  /** Keys of the links that would be cut by the line that a person is drawing. */
  readonly threatened: ReadonlySet<string>;
  readonly scope: StageScope;
  /** True when the logs show what the story says. The plain picture then draws them larger. */
  readonly readsLogs: boolean;
  /** Past events that the story still mentions, such as a cut that has ended. */
  readonly trace?: Trace | undefined;
  /** The client whose shop window is open. */
  readonly watched?: ClientId | undefined;
  readonly pull?: Pull | undefined;
}

/** The figure of each kind that the Tab key reaches: ids, and the key of a link. Arrow keys reach the other figures. */
export interface FocusStops {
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
const UNHURRIED_RATE = 0.12;

/** Draws the whole stage, frame by frame. */
export class ClusterFigure {
  readonly #surface: HTMLElement;
  readonly #svg: SVGSVGElement;
  readonly #regions: ReturnType<typeof regionFigure>;
  readonly #wait: ReturnType<typeof waitFigure>;
  readonly #wall: ReturnType<typeof wallFigure>;
  readonly #healed: ReturnType<typeof wallFigure>;
  readonly #flights: FlightCanvas;
  readonly #traffic = new Traffic();
  readonly #links: FigureSet<LinkPlace, ReturnType<typeof linkFigure>>;
  readonly #clients: FigureSet<ClientPlace, ReturnType<typeof clientFigure>>;
  readonly #replicas: ReplicaFigures;
  readonly #changing: typeof CHANGING_RING | undefined;
  readonly #movement: InstanceType<typeof CHANGING_RING.RingMovement> | undefined;
  #layoutKey = "";
  #layout: StageLayout | undefined;
  #last: { runId: number; virtualNow: number; realNow: number } | undefined;

  /** Replaces the content of `surface`. Without `changing` only voters are drawn, and no wall. */
  constructor(surface: HTMLElement, canvas: HTMLCanvasElement, changing?: typeof CHANGING_RING) {
    surface.replaceChildren();
    const svg = append(surface, "svg", "stage-drawing");
    const nodes = appendNode(surface, "div", "stage-nodes");
    const group = (label: string) => appendNode(nodes, "div", "", { role: "group", "aria-label": label });
    // Screen readers get the words of links and regions with their drawings.
    const labels = appendNode(nodes, "div", "", { "aria-hidden": "true" });
    this.#surface = surface;
    this.#svg = svg;
    this.#regions = regionFigure(svg, labels);
    this.#wait = waitFigure(svg);
    const links = append(svg, "g", "", { role: "group", "aria-label": "Links" });
    this.#links = new FigureSet(
      ({ from, to }) => linkName(from, to),
      ({ from, to }) => linkFigure(links, labels, from, to),
    );
    this.#healed = wallFigure(svg, true);
    this.#wall = wallFigure(svg);
    const clients = group("Shops");
    this.#clients = new FigureSet(
      ({ clientId }) => clientId,
      ({ clientId }) => clientFigure(clients, clientId),
    );
    const servers = group("Servers");
    this.#replicas = new ReplicaFigures(servers);
    this.#changing = changing;
    this.#movement = changing && new changing.RingMovement(surface, servers, [svg, labels, canvas]);
    this.#flights = new FlightCanvas(canvas);
  }

  /** The layout of the last frame that was drawn. */
  get layout(): StageLayout | undefined {
    return this.#layout;
  }

  /** True while links show numbers instead of single messages. */
  get tooQuick(): boolean {
    return this.#last !== undefined && this.#traffic.tooQuick;
  }

  /** The message nearest to `at`, within `reach` CSS pixels. Undefined while links show numbers instead of messages. */
  flightAt(frame: Frame, at: Point, reach: number): FlightFrame | undefined {
    const layout = this.#layout;
    if (layout === undefined || (frame.playing && this.#traffic.tooQuick)) return undefined;
    let nearest: FlightFrame | undefined;
    let least = reach;
    for (const flight of frame.flights) {
      const path = isUnderWay(flight, frame.virtualNow) ? layout.pathBetween(flight.from, flight.to) : undefined;
      if (path === undefined) continue;
      const place = flightPlace(path, flight, frame.virtualNow);
      const distance = Math.hypot(place.x - at.x, place.y - at.y);
      if (distance <= least) [nearest, least] = [flight, distance];
    }
    return nearest;
  }

  draw(whole: Frame, view: StageView, interest: StageInterest): void {
    const frame = frameNow(whole);
    const layout = this.#layoutFor(frame, view, interest);
    const underWay = frame.flights.filter((flight) => isUnderWay(flight, frame.virtualNow));
    this.#observe(frame, underWay, view.realNow);
    const isUnhurried = !frame.playing || frame.playbackRate <= UNHURRIED_RATE;
    const tooQuick = frame.playing && this.#traffic.tooQuick;
    this.#wait.draw(layout, frame);
    this.#drawLinks(frame, underWay, layout, interest, tooQuick);
    this.#drawClients(frame, interest, view.realNow, isUnhurried);
    this.#drawReplicas(frame, layout, interest, view, isUnhurried);
    this.#movement?.start();
    const selected = interest.selection?.kind === "message" ? interest.selection.flight : undefined;
    this.#flights.draw(frame, layout, {
      ...view,
      tooQuick,
      hues: stageHues(frame),
      chosen: interest.message ?? selected,
    });
  }

  #layoutFor(frame: Frame, view: StageView, { scope, watched, trace, readsLogs, pull }: StageInterest): StageLayout {
    const faulty = frame.replicas.flatMap((replica) =>
      machineFaultsOf(replica).length > 0 ? [replica.replicaId] : [],
    );
    const told = { healed: trace?.cut, loser: trace?.gone?.from, readsLogs, faulty };
    const shown = shownMembers(frame, scope, watched);
    const members = this.#changing?.withDistances(shown, frame, pull) ?? shown;
    const cast = { ...members, ...told, feeder: members.outside?.length ? leaderIn(frame) : undefined };
    const key = `${layoutKey(view.size, cast)} ${view.isTouch}`;
    if (this.#layout !== undefined && key === this.#layoutKey) return this.#layout;
    const layout = (this.#changing?.wholeLayout ?? stageLayout)(view.size, cast);
    const isSameRun = this.#last?.runId === frame.runId;
    this.#movement?.prepare(cast, isSameRun && !view.isStill);
    this.#layoutKey = key;
    this.#layout = layout;
    write(this.#svg, "viewBox", `0 0 ${view.size.width} ${view.size.height}`);
    write(this.#surface, "data-crowd", layout.isCrowd ? "" : undefined);
    this.#links.placeAll(layout.links, (figure, link) => figure.place(link, view.isTouch));
    this.#clients.placeAll(layout.clients, (figure, client) => figure.place(client, layout.sizes));
    this.#regions.draw(layout.regions);
    this.#wall.draw(layout.wall);
    this.#healed.draw(layout.healed);
    return layout;
  }

  #observe(frame: Frame, underWay: readonly FlightFrame[], realNow: number): void {
    const last = this.#last;
    if (last === undefined || last.runId !== frame.runId || frame.virtualNow < last.virtualNow) this.#traffic.forget();
    const elapsed = last === undefined ? 0 : (realNow - last.realNow) / 1000;
    this.#traffic.observe(underWay, elapsed, frame.playbackRate, frame.playing);
    this.#last = { runId: frame.runId, virtualNow: frame.virtualNow, realNow };
  }

  #drawLinks(
    frame: Frame,
    underWay: readonly FlightFrame[],
    layout: StageLayout,
    { selection, focusStops, threatened }: StageInterest,
    tooQuick: boolean,
  ): void {
    const busy = new Set(underWay.map(({ from, to }) => linkName(from, to)));
    const cuts = new Set(frame.cuts.map(({ from, to }) => `${from}-${to}`));
    const isCut = (from: Address, to: Address) => cuts.has(`${from}-${to}`);
    const selected = selection?.kind === "link" ? linkName(selection.from, selection.to) : "";
    const links = layout.links.map((link) => {
      const { from, to, gap, extra } = link;
      const key = linkName(from, to);
      const perSecond = tooQuick ? this.#traffic.rateOf(key) : 0;
      return { ...link, key, perSecond, state: linkState(frame, isCut, from, to, gap, extra) };
    });
    const readable = tooQuick ? ratesIn(links, leaderIn(frame)) : undefined;
    const isWhole = withoutDots(links);
    for (const link of links) {
      const { key, state, perSecond } = link;
      this.#links.of(key)?.draw({
        state,
        isWhole: isWhole(link),
        carries: tooQuick ? perSecond > 0 : busy.has(key),
        perSecond,
        tellsRate: readable?.has(link) === true,
        isSelected: key === selected,
        isFocusStop: key === focusStops.link,
        isThreatened: threatened.has(key),
      });
    }
  }

  #drawClients(frame: Frame, { selection, focusStops }: StageInterest, realNow: number, isUnhurried: boolean): void {
    const selected = selection?.kind === "client" ? selection.clientId : 0;
    for (const client of frame.clients) {
      const { clientId } = client;
      this.#clients.of(clientId)?.draw({
        client,
        story: clientStory(client, redirectorOf(frame.flights, clientId), frame.config.workload.clientTimeout),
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
    { selection, hovered, focusStops, trace }: StageInterest,
    { isStill, realNow }: StageView,
    isUnhurried: boolean,
  ): void {
    const selected = selection?.kind === "replica" ? selection.replicaId : 0;
    this.#replicas.draw(frame, layout, (replicaId) => ({
      isSelected: replicaId === selected,
      isOpen: replicaId === selected || hovered === replicaId,
      isFocusStop: replicaId === focusStops.replica,
      gone: trace?.gone?.from === replicaId ? trace.gone.count : 0,
      glides: isUnhurried && !isStill,
      realNow,
      isUnhurried,
      isStill: !frame.playing,
    }));
  }
}

/** A link with its state and its messages per virtual second. */
interface DrawnLink extends LinkPlace {
  readonly state: LinkState;
  readonly perSecond: number;
}

/** The links whose rates have room, first those of the leader. Faults and distances keep their places. */
function ratesIn(links: readonly DrawnLink[], leader: ReplicaId | undefined): ReadonlySet<DrawnLink> {
  const isOfLeader = ({ from, to }: DrawnLink) => !isClient(from) && (from === leader || to === leader);
  const isTold = ({ state, tellsGap }: DrawnLink) => tellsGap === true || linkLabel(state) !== "";
  const busy = links.filter((link) => link.perSecond > 0 && !isTold(link));
  const inTurn = [...busy.filter(isOfLeader), ...busy.filter((link) => !isOfLeader(link))];
  return readableRates(inTurn, links.filter(isTold));
}

function redirectorOf(flights: readonly FlightFrame[], client: Address): string | undefined {
  const redirect = flights.find((flight) => flight.shape === "redirect" && flight.to === client);
  return redirect === undefined || isClient(redirect.from) ? undefined : `r${redirect.from}`;
}

/**
 * The figures that the Tab key reaches: those of `known` while they have a place on the stage, and else the first of
 * each kind.
 */
export function focusStopsIn(frame: Frame, known?: FocusStops): FocusStops {
  const voters = votersAmong(frame.replicas).map(({ replicaId }) => replicaId);
  const clients = frame.clients.map(({ clientId }) => clientId);
  const [a, b] = voters;
  const first = { replica: a ?? 0, link: a && b ? linkName(a, b) : "", client: clients[0] ?? 0 };
  if (known === undefined) return first;
  const there = new Set<number>(
    frame.replicas.flatMap((one) => (hasVote(one) || (one.alive && one.membership !== "left") ? [one.replicaId] : [])),
  );
  const drawn = new Set<number>([...voters, ...clients]);
  return {
    replica: there.has(known.replica) ? known.replica : first.replica,
    link: known.link.split("-").every((end) => drawn.has(Number(end))) ? known.link : first.link,
    client: clients.some((id) => id === known.client) ? known.client : first.client,
  };
}
