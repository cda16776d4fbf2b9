/** What the stage needs in order to show a followed item. `../following` implements it, and is loaded lazily. */
import type { ReplicaId } from "../../../../base/ids.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { ClientFrame } from "../../../../model/protocol/requests/clientFrame.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import type { DisplayVariant, StageScope } from "../../../layout/stage/stageSizes.ts";
import type { ClientSummary } from "./clientFigure.ts";

/** The labels in one layout. */
export interface FollowingLayer {
  readonly drawCopies: (frame: Frame) => void;
  readonly remove: () => void;
}

export interface FollowingFeature {
  readonly listVariants: (scope: StageScope, hasLeader: boolean) => readonly DisplayVariant[];
  readonly createLayer: (nodes: Element, layout: StageLayout) => FollowingLayer;
  readonly describeReplica: (frame: Frame, replicaId: ReplicaId) => string | undefined;
  readonly summariseClient: (frame: Frame, client: ClientFrame) => ClientSummary;
}
