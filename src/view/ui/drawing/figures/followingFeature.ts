/** What the stage needs in order to show a followed item. `../following` implements it, and is loaded lazily. */
import type { ReplicaId } from "../../../../base/ids.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { ClientFrame } from "../../../../model/protocol/requests/clientFrame.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import type { ClientSummary } from "./clientFigure.ts";

export interface FollowingFeature {
  /** Draws a replica's version into its row of the replica's box. Returns its words for the accessible name. */
  readonly drawCopy: (row: Element, frame: Frame, replicaId: ReplicaId, sizes: StageSizes) => string | undefined;
  readonly summariseClient: (frame: Frame, client: ClientFrame) => ClientSummary;
}
