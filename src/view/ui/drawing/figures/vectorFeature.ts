/** What the stage needs in order to draw each replica's vectors. `../vectors` implements it, and is loaded lazily. */
import type { ReplicaId } from "../../../../base/ids.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { StageSize } from "../../../layout/stage/stageSizes.ts";
import type { Palette } from "./palette.ts";

/** The canvas in a replica's box. The stage sets its size on the page, and the layer sets its number of pixels. */
export interface VectorField {
  readonly replicaId: ReplicaId;
  readonly canvas: HTMLCanvasElement;
}

export interface VectorView {
  /** The size of every field, in stage units. */
  readonly size: StageSize;
  readonly palette: Palette;
  /** Pixels of the screen for each stage unit, including the zoom. */
  readonly resolution: number;
  readonly reducesMotion: boolean;
  /** Real time in milliseconds. */
  readonly realNow: number;
  /** True while a lesson's question is open, which marks for lost or endangered writes could answer. */
  readonly hidesLosses: boolean;
}

export interface VectorLayer {
  /** Called in every key frame. It repaints only the fields that have changed. */
  readonly draw: (frame: Frame, fields: readonly VectorField[], view: VectorView) => void;
  /** The marks in a replica's field, for its accessible name: "12 stale items, 3 missing". Empty without marks. */
  readonly describe: (replicaId: ReplicaId) => string;
}
