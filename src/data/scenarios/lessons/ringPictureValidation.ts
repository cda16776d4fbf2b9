/** Checks that a scene shows the hash ring only if the ring explains the cluster's placement and can be read. */
import { MAX_LABELLED_RING_POINTS, MAX_RING_SHARDS } from "../../../model/protocol/shards/ringLimits.ts";
import { buildShardsConfig, type ShardsFile } from "../shards/shardsSchema.ts";
import { type JsonPath, problemAt, type ScenarioProblem } from "../validation/scenarioProblem.ts";

export function validateRingPicture(path: JsonPath, shards: ShardsFile | undefined): ScenarioProblem | undefined {
  const refuse = (reason: string) => problemAt(path, `"ring" ${reason}`);
  if (shards?.placement !== "ring") return refuse('requires consistent hashing. Set shards.placement to "ring".');
  const { count, machines, virtualNodes, zones, room } = buildShardsConfig(shards);
  if (zones !== undefined || room !== undefined) {
    return refuse("cannot show shards.zones or shards.maxReplicasPerMachine, which override the ring. Remove them.");
  }
  if (count > MAX_RING_SHARDS) return refuse(`can show at most ${MAX_RING_SHARDS} shards. Lower shards.count.`);
  const points = machines * virtualNodes;
  if (points <= MAX_LABELLED_RING_POINTS) return undefined;
  return refuse(
    `can show at most ${MAX_LABELLED_RING_POINTS} points, but the machines have ${points}. Lower shards.virtualNodes or shards.machines.`,
  );
}
