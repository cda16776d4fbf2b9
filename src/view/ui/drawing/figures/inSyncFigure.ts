/** A band that encloses and joins the replicas of the in-sync set. Screen readers get the set from their names. */

import type { ReplicaId } from "../../../../base/ids.ts";
import { cornersOf } from "../../../layout/geometry.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import { appendSvg, writeAttribute } from "./domUpdates.ts";
import { formatLinkPath, formatPolyline } from "./linkFigure.ts";

/** Returns a function that draws the set. The band follows the links from `leader` to the other members. */
export function createInSyncFigure(drawing: Element) {
  const paths = ["stage-in-sync-edge", "stage-in-sync"].map((name) => appendSvg(drawing, "path", name));
  return ({ replicas, pathBetween }: StageLayout, inSync: readonly ReplicaId[], leader?: ReplicaId): void => {
    const members = replicas.filter(({ replicaId }) => inSync.includes(replicaId));
    const hub = members.find(({ replicaId }) => replicaId === leader) ?? members[0];
    const links = members.flatMap(({ replicaId }) => (hub && pathBetween(hub.replicaId, replicaId)) ?? []);
    const d = [...members.map(({ box }) => `${formatPolyline(cornersOf(box))}Z`), ...links.map(formatLinkPath)];
    for (const path of paths) writeAttribute(path, "d", d.join(""));
  };
}
