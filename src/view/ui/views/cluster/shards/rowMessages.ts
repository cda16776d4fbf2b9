/**
 * Draws messages along the rows of shards. While the messages are too quick to follow, the thickness of a row's line
 * shows how many there are.
 */
import { isReplica } from "../../../../../base/ids.ts";
import type { Frame, ShardedClusterFrame } from "../../../../../model/protocol/frame.ts";
import { isInFlight } from "../../../../layout/network/messagePositions.ts";
import { TrafficEstimator, trafficWidth } from "../../../../layout/network/trafficEstimator.ts";
import { routeInShardRow, type ShardRowLayout, shardCellSize } from "../../../../layout/shards/shardRow.ts";
import type { StageSize } from "../../../../layout/stage/stageSizes.ts";
import type { FrameSource } from "../../../../store/frameSource.ts";
import { findPartitionSides } from "../../../../store/shards/shardedSelectors.ts";
import { CanvasSurface } from "../../../drawing/figures/canvasSurface.ts";
import { type MessageArea, MessageCanvas } from "../../../drawing/figures/messageCanvas.ts";

/** In cells at least this large, messages are drawn at the same size as on the stage. */
const FULL_SCALE_CELL_PX = 130;
const MIN_SCALE = 0.45;

const FALLBACK_SIZE: StageSize = { width: 560, height: 108 };

interface Row {
  readonly messageCanvas: MessageCanvas;
  readonly traffic: TrafficEstimator;
}

/** For each machine, the index of its side of the partition. */
function sidesOf(sharded: ShardedClusterFrame): readonly number[] {
  if (sharded.disconnectedLinks.length === 0) return sharded.machines.map(() => 0);
  const sides = findPartitionSides(sharded);
  return sharded.machines.map(({ id }) => sides.findIndex((side) => side.includes(id)));
}

/** Draws each shard's replication messages on a canvas that spans its row. */
export class RowMessageRenderer {
  readonly #container: HTMLElement;
  readonly #rows = new Map<HTMLCanvasElement, Row>();
  readonly #surface: CanvasSurface;
  readonly #unsubscribe: () => void;
  #size = FALLBACK_SIZE;
  /** The numbers of rows and columns for which the sizes were last measured. */
  #measured = "";
  #drawnAt: number | undefined;

  constructor(field: HTMLElement, frames: FrameSource) {
    this.#container = field;
    this.#surface = new CanvasSurface(field, () => {
      this.#measured = "";
      if (frames.latest !== undefined) this.#draw(frames.latest);
    });
    this.#unsubscribe = frames.subscribe((frame) => this.#draw(frame));
  }

  destroy(): void {
    this.#surface.destroy();
    this.#unsubscribe();
  }

  /** The stored data for the row with this canvas. Data for rows that are no longer on the page is deleted. */
  #rowOf(canvas: HTMLCanvasElement): Row {
    const existing = this.#rows.get(canvas);
    if (existing !== undefined) return existing;
    for (const oldCanvas of this.#rows.keys()) if (!oldCanvas.isConnected) this.#rows.delete(oldCanvas);
    const row = { messageCanvas: new MessageCanvas(canvas), traffic: new TrafficEstimator() };
    this.#rows.set(canvas, row);
    return row;
  }

  #measure(canvas: HTMLCanvasElement, grid: string): void {
    if (this.#measured === grid) return;
    this.#measured = grid;
    const { clientWidth: width, clientHeight: height } = canvas;
    this.#size = width > 0 && height > 0 ? { width, height } : FALLBACK_SIZE;
  }

  #draw(frame: Frame): void {
    const { sharded, shardFlights = [] } = frame;
    const canvases = [...this.#container.getElementsByTagName("canvas")];
    const [first] = canvases;
    if (sharded === undefined || first === undefined) return;
    // The "What if one joins?" preview adds a column.
    const columnCount = Number(this.#container.style.getPropertyValue("--columns")) || sharded.machines.length;
    this.#measure(first, `${canvases.length} ${columnCount}`);
    const realNow = performance.now();
    const elapsed = this.#drawnAt === undefined ? 0 : (realNow - this.#drawnAt) / 1000;
    this.#drawnAt = realNow;
    const grid = { size: this.#size, columnCount, sides: sidesOf(sharded) };
    for (const [shard, canvas] of canvases.entries()) {
      const columns = (sharded.shards[shard]?.replicas ?? []).map((replica) =>
        sharded.machines.findIndex(({ id }) => id === replica.machine),
      );
      this.#drawRow(canvas, { ...frame, flights: shardFlights[shard] ?? [] }, { ...grid, columns }, elapsed);
    }
  }

  #drawRow(canvas: HTMLCanvasElement, frame: Frame, row: ShardRowLayout, elapsed: number): void {
    const { messageCanvas, traffic } = this.#rowOf(canvas);
    const { virtualNow, playbackRate, isPlaying } = frame;
    const inFlight = frame.flights.filter((flight) => isInFlight(flight, virtualNow));
    traffic.observe(inFlight, elapsed, playbackRate, isPlaying);
    const isTooFast = isPlaying && traffic.isTooFast;
    const messageArea: MessageArea = {
      size: row.size,
      hasClientColumns: false,
      links: [],
      partitionBoundary: undefined,
      sizes: {
        isTerse: false,
        messageScale: Math.min(1, Math.max(MIN_SCALE, shardCellSize(row) / FULL_SCALE_CELL_PX)),
      },
      pathBetween: (from, to) => (!isReplica(from) || !isReplica(to) ? undefined : routeInShardRow(row, from, to)),
    };
    const { palette, resolution, reducesMotion } = this.#surface;
    // Omitting the replicas suppresses message captions, which would not fit in a row.
    messageCanvas.draw({ ...frame, replicas: [] }, messageArea, {
      palette,
      resolution,
      reducesMotion,
      isTooFast,
      selectedId: undefined,
    });
    const thickness = isTooFast ? `${Math.round(trafficWidth(traffic.maxRate))}px` : "";
    const line = canvas.parentElement?.style;
    if (line !== undefined && line.getPropertyValue("--traffic") !== thickness)
      line.setProperty("--traffic", thickness);
  }
}
