/**
 * The main embedding map, with panning, zooming, hovering and a draggable query marker. Repaints on change, without
 * React.
 */

import { type D3ZoomEvent, select, type ZoomBehavior, type ZoomTransform, zoom, zoomIdentity } from "d3";
import { type Box, clampBetween, distance, type Point } from "../../../layout/geometry.ts";
import { applyZoom, type MapTransform } from "../../../layout/search/mapLayout.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { CanvasSurface } from "../../drawing/figures/canvasSurface.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";
import { dismissOnEscape } from "../../shared/browser/dismissTooltips.ts";
import { AreaLabels } from "./areaLabels.ts";
import { fitMapToWindow } from "./homeFit.ts";
import { MAP_RESOLUTION, MapCanvas } from "./mapCanvas.ts";
import type { MapRenderer } from "./mapRenderer.ts";
import type { MapScene } from "./mapScene.ts";
import { MarkerAnimation } from "./markerAnimation.ts";
import { paintOverlay } from "./paintOverlay.ts";
import type { MapPaintContext } from "./paintQuery.ts";
import { paintSpaces } from "./paintSpaces.ts";
import { HIGHLIGHT_COUNT, MAP_HINT_ID, nearestShownItems } from "./queryOverlay.ts";
import { searchFromMap } from "./searchFromMap.ts";
import { throttled } from "./throttle.ts";
import { listVisibleItems } from "./visibleItems.ts";

const MAX_ZOOM = 60;
/** Side in CSS pixels of a square with the area of the map on a typical desktop. On smaller maps, signs are smaller. */
const REFERENCE_SIZE_PX = 1_000;
const ICON_RADIUS_PX = 9;
const HIT_RADIUS_PX = 16;
/** Real time in milliseconds between two updates of the list of visible items. */
const LIST_UPDATE_INTERVAL_MS = 250;
/** Radius of the shading around a point, as a fraction of the mean point spacing, with bounds in CSS pixels. */
const SHADING_RADIUS = { share: 0.44, min: 4, max: 26 } as const;

function pixelAt({ x, y }: Point, { scaleX, scaleY, shiftX, shiftY }: MapTransform): Point {
  return { x: x * scaleX + shiftX, y: y * scaleY + shiftY };
}

/** The texts that lie over the map, which leaves their areas free if possible. */
function textsOver(surface: HTMLElement): readonly HTMLElement[] {
  return [...(surface.closest(".map")?.querySelectorAll<HTMLElement>("[data-over]") ?? [])];
}

/** The element where the line to the query marker starts. */
function hintElement(): HTMLElement | null {
  return document.querySelector<HTMLElement>(`#${MAP_HINT_ID} > span`);
}

/** Zoom factors and animation duration for a lesson's close-up. */
const CLOSE_UP = { zoom: 3.7, narrowZoom: 4, milliseconds: 1_200 } as const;

interface InteractiveMapOptions {
  readonly scene: MapScene;
  readonly renderer: MapRenderer;
  readonly surface: HTMLElement;
  readonly canvas: HTMLCanvasElement;
}

export class InteractiveMap {
  readonly #parts: InteractiveMapOptions;
  #canvas: MapCanvas;
  readonly #surface: CanvasSurface;
  readonly #zoom: ZoomBehavior<HTMLElement, unknown>;
  readonly #stops: (() => void)[] = [];
  readonly #names: AreaLabels;
  readonly #cross = new MarkerAnimation();
  readonly #lister = throttled(LIST_UPDATE_INTERVAL_MS, () => this.#list());
  #transform: ZoomTransform = zoomIdentity;
  #isAnimating = false;
  #home: { readonly key: string; readonly fit: MapTransform } | undefined;
  #occupiedBoxes: readonly Box[] = [];
  #wordsEnd: Point | undefined;
  /** The point that a lesson has zoomed in on, if any. */
  #focus: Point | undefined;

  constructor(parts: InteractiveMapOptions) {
    const { scene, surface } = parts;
    this.#parts = parts;
    this.#names = new AreaLabels(parts.renderer.names);
    this.#zoom = zoom<HTMLElement, unknown>()
      .scaleExtent([1, MAX_ZOOM])
      .clickDistance(4)
      // Dragging the cross does not move the map.
      .filter((event: MouseEvent) => !event.ctrlKey && event.button === 0 && !this.#isOnCross(event))
      .on("start", () => {
        this.#isAnimating = true;
      })
      .on("zoom", ({ transform }: D3ZoomEvent<HTMLElement, unknown>) => {
        this.#transform = transform;
        scene.repaint();
      })
      .on("end", () => {
        this.#isAnimating = false;
        scene.store.setState({ zoom: this.#transform.k });
        scene.repaint();
      });
    select(surface).call(this.#zoom);
    this.#stops.push(() => select(surface).on(".zoom", null));
    this.#listen();
    const overlays = [hintElement() ?? surface, ...textsOver(surface)];
    this.#surface = new CanvasSurface(surface, () => this.#resize(), {
      otherObserved: overlays,
      maxPixelRatio: MAP_RESOLUTION,
    });
    this.#canvas = this.#fittedCanvas();
    this.#stops.push(
      () => this.#surface.destroy(),
      this.#lister.cancel,
      scene.listen((model) => this.#paint(model)),
    );
    this.#resize();
  }

  get #model(): MapModel {
    return this.#parts.scene.model;
  }

  destroy(): void {
    for (const stop of this.#stops) stop();
  }

  /** Moves the map by shares of the window's size. */
  panBy(x: number, y: number): void {
    const { surface } = this.#parts;
    const { k } = this.#transform;
    select(surface).call(this.#zoom.translateBy, (-x * this.#canvas.width) / k, (-y * this.#canvas.height) / k);
  }

  zoomBy(factor: number): void {
    select(this.#parts.surface).call(this.#zoom.scaleBy, factor);
  }

  resetView(): void {
    select(this.#parts.surface).call(this.#zoom.transform, zoomIdentity);
  }

  /** Moves close to `target`, and stays there when the window changes. Without one, shows the whole map again. */
  lookAt(target: Point | undefined): void {
    if (target === undefined && this.#focus === undefined) return;
    this.#focus = target;
    const { width, height } = this.#canvas;
    const point = target && pixelAt(target, this.#homeFit(this.#model));
    const zoomed =
      point &&
      zoomIdentity
        .translate(width / 2, height / 2)
        .scale(width < 600 ? CLOSE_UP.narrowZoom : CLOSE_UP.zoom)
        .translate(-point.x, -point.y);
    select(this.#parts.surface)
      .transition()
      .duration(this.#surface.reducesMotion ? 0 : CLOSE_UP.milliseconds)
      .call(this.#zoom.transform, zoomed ?? zoomIdentity);
  }

  chooseMiddle(): void {
    this.#chooseAt({ x: this.#canvas.width / 2, y: this.#canvas.height / 2 }, Number.POSITIVE_INFINITY);
  }

  #listen(): void {
    const { surface } = this.#parts;
    const listen = <Name extends keyof HTMLElementEventMap>(
      name: Name,
      listener: (event: HTMLElementEventMap[Name]) => void,
    ) => {
      surface.addEventListener(name, listener);
      this.#stops.push(() => surface.removeEventListener(name, listener));
    };
    let isHeld = false;
    listen("pointerdown", (event) => {
      isHeld = event.button === 0 && this.#isOnCross(event);
      if (isHeld) surface.setPointerCapture(event.pointerId);
    });
    listen("pointermove", (event) => {
      const point = this.#offset(event);
      if (isHeld) this.#holdAt(point);
      else if (!this.#isAnimating) this.#point(this.#itemAt(point, HIT_RADIUS_PX));
      surface.setAttribute("data-cross", isHeld ? "held" : this.#isOnCross(event) ? "near" : "");
    });
    const release = () => {
      const { droppedMarker } = this.#parts.scene.store.getState();
      if (isHeld && droppedMarker?.vector === undefined && droppedMarker !== undefined)
        this.#choosePlace(droppedMarker);
      isHeld = false;
    };
    listen("pointerup", release);
    listen("pointercancel", release);
    listen("pointerleave", () => this.#point(undefined));
    this.#stops.push(dismissOnEscape(() => this.#point(undefined)));
    listen("click", (event) => {
      // A click on the cross, or the end of dragging it, does not select anything.
      if (!this.#isOnCross(event)) this.#chooseAt(this.#offset(event), HIT_RADIUS_PX);
    });
  }

  /** Returns true if the labelled item has changed. */
  #point(position: number | undefined): boolean {
    const { model, services } = this.#parts.scene;
    const pointedItem = position === undefined ? undefined : model.ids[position];
    if (services.store.getState().pointedItem === pointedItem) return false;
    services.store.getState().pointAtItem(pointedItem);
    return true;
  }

  #holdAt(point: Point): void {
    const { scene } = this.#parts;
    this.#point(undefined);
    scene.store.setState({ droppedMarker: { ...this.#placeAt(point), vector: undefined } });
  }

  #isOnCross(event: MouseEvent): boolean {
    const cross = this.#cross.lastPoint;
    if (cross === undefined || !this.#model.isLaidOut) return false;
    return distance(pixelAt(cross, this.#fit(this.#model)), this.#offset(event)) < HIT_RADIUS_PX;
  }

  #offset({ clientX, clientY }: MouseEvent): Point {
    const { left, top } = this.#parts.surface.getBoundingClientRect();
    return { x: clientX - left, y: clientY - top };
  }

  /** Scale of all sizes: 1 on a typical desktop, less on a phone, where points are closer together. */
  get #unit(): number {
    return this.#surface.palette.markScale * (this.#canvas.width < 600 ? 0.78 : 1);
  }

  /** Size of the points relative to a typical desktop. It increases with the zoom. */
  get #mark(): number {
    const { width, height } = this.#canvas;
    const { markScale } = this.#surface.palette;
    const size = Math.max(0.55, Math.sqrt(width * height) / (REFERENCE_SIZE_PX * markScale));
    return markScale * Math.min(1, size * Math.sqrt(this.#transform.k));
  }

  #fittedCanvas(): MapCanvas {
    const { size, palette } = this.#surface;
    const share = Math.sqrt(size.width * size.height) / (REFERENCE_SIZE_PX * palette.markScale);
    return new MapCanvas(this.#parts.canvas, this.#surface, ICON_RADIUS_PX * clampBetween(0.6, share, 1));
  }

  #resize(): void {
    const { surface, scene } = this.#parts;
    const { left, top } = surface.getBoundingClientRect();
    const { width, height } = this.#surface.size;
    this.#canvas = this.#fittedCanvas();
    const boxOf = (element: HTMLElement): Box => {
      const box = element.getBoundingClientRect();
      return { x: box.left - left, y: box.top - top, width: box.width, height: box.height };
    };
    this.#occupiedBoxes = textsOver(surface)
      .map(boxOf)
      .filter(
        (box) => box.width > 0 && box.x < width && box.x + box.width > 1 && box.y < height && box.y + box.height > 0,
      );
    const end = hintElement();
    const textBox = end === null ? undefined : boxOf(end);
    this.#wordsEnd =
      textBox && textBox.width > 0
        ? { x: Math.max(0, textBox.x + textBox.width + 8), y: textBox.y + textBox.height / 2 }
        : undefined;
    this.#home = undefined;
    const extent = [
      [0, 0],
      [width, height],
    ] satisfies [[number, number], [number, number]];
    this.#zoom.extent(extent).translateExtent(extent);
    this.lookAt(this.#focus);
    scene.repaint();
  }

  /** Radius in CSS pixels of the coloured area around each point, without zoom. */
  #reachOf({ size }: MapModel): number {
    const { width, height } = this.#canvas;
    const between = Math.sqrt((width * height) / Math.max(1, size));
    return Math.min(SHADING_RADIUS.max * this.#unit, Math.max(SHADING_RADIUS.min, between * SHADING_RADIUS.share));
  }

  #homeFit(model: MapModel): MapTransform {
    const home = this.#home;
    if (home !== undefined && home.key === model.frame.key) return home.fit;
    const fit = this.#newHome(model);
    // The key is read again, because on a map without an arrangement it changes with the rotation.
    this.#home = { key: model.frame.key, fit };
    return fit;
  }

  #newHome(model: MapModel): MapTransform {
    const { width, height } = this.#canvas;
    const { scene } = this.#parts;
    const { layoutVersion } = model;
    const isLesson = selectLessonProgress(scene.services.store.getState()) !== undefined;
    const [occupiedBoxes, regionRadius, textScale] = [this.#occupiedBoxes, this.#reachOf(model), this.#unit];
    const fit = fitMapToWindow(model, { width, height, occupiedBoxes, regionRadius, textScale, isInLesson: isLesson });
    // The small maps may already have been drawn with the former positions.
    if (model.layoutVersion !== layoutVersion) scene.repaint();
    return fit;
  }

  #fit(model: MapModel): MapTransform {
    return applyZoom(this.#homeFit(model), this.#transform);
  }

  #placeAt({ x, y }: Point): Point {
    const fit = this.#fit(this.#model);
    return { x: (x - fit.shiftX) / fit.scaleX, y: (y - fit.shiftY) / fit.scaleY };
  }

  /** The item that is nearest to a point of the window, of those that some replica has or should have. */
  #itemAt(point: Point, reach: number): number | undefined {
    const { model, store } = this.#parts.scene;
    if (!model.isLaidOut || model.size === 0) return undefined;
    const fit = this.#fit(model);
    const units = reach / Math.min(fit.scaleX, fit.scaleY);
    return nearestShownItems(model, store.getState().shownReplica, this.#placeAt(point), 1, units)[0];
  }

  #chooseAt(point: Point, reach: number): void {
    const position = this.#itemAt(point, reach);
    if (position !== undefined) searchFromMap(this.#parts.scene, { kind: "item", position });
    else if (this.#model.isLaidOut) this.#choosePlace(this.#placeAt(point));
  }

  #choosePlace(point: Point): void {
    const { scene } = this.#parts;
    const neighbours = nearestShownItems(scene.model, scene.store.getState().shownReplica, point, HIGHLIGHT_COUNT);
    if (neighbours.length > 0) searchFromMap(scene, { kind: "place", neighbours, point: { x: point.x, y: point.y } });
  }

  #paint(model: MapModel): boolean {
    const { scene, renderer } = this.#parts;
    const { shownReplica, listKind, droppedMarker } = scene.store.getState();
    const { context: canvas, width, height } = this.#canvas;
    if (!model.isLaidOut || canvas === null) return false;
    const transform = this.#fit(model);
    const baseTransform = this.#homeFit(model);
    const { k } = this.#transform;
    const uiScale = this.#unit;
    const context: MapPaintContext = {
      canvas,
      colours: this.#surface.palette,
      width,
      height,
      uiScale,
      markScale: this.#mark,
    };
    // The colour dataset has no shaded areas, unless they show shards.
    const isBare = model.isColourMap && model.shardByItem === undefined;
    const reach = isBare ? 0 : Math.min(this.#reachOf(model) * k, 90 * uiScale);
    const isUnfinished = this.#canvas.paint(renderer.points(model), transform, this.#isAnimating, reach);
    const titles = paintSpaces(context, model, transform);
    const overlay = renderer.getOverlay(model);
    const isHeld = droppedMarker !== undefined && droppedMarker.vector === undefined;
    const cross = this.#cross.moveTowards(overlay?.cross, isHeld || this.#surface.reducesMotion, model.layoutVersion);
    const crossAt = cross && pixelAt(cross, transform);
    const itemStates = model.itemStatesOf(shownReplica);
    const labelled = {
      baseTransform,
      regionRadius: this.#reachOf(model),
      occupiedBoxes: this.#occupiedBoxes,
      itemStates,
    };
    const names = this.#names.labelsAt(context, model, labelled, transform, isBare ? labelled.regionRadius : reach);
    paintOverlay(context, scene, renderer, {
      transform,
      cross: crossAt,
      highlights: overlay?.highlights ?? [],
      areas: names,
      occupiedBoxes: [...this.#occupiedBoxes, ...titles],
      queryTextEnd: overlay?.isTextQuery === true && k === 1 ? this.#wordsEnd : undefined,
    });
    // While the map moves, nobody reads the list. It is updated when the movement ends.
    if (listKind === "inSight" && !this.#isAnimating) this.#lister.request();
    return isUnfinished || this.#cross.isMoving;
  }

  #list(): void {
    const { store, model } = this.#parts.scene;
    if (!model.isLaidOut) return;
    const { width, height } = this.#canvas;
    store.setState({
      visibleItems: listVisibleItems(
        model,
        this.#fit(model),
        model.itemStatesOf(store.getState().shownReplica),
        width,
        height,
      ),
    });
  }
}
