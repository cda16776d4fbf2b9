/** The sections whose fields declare their options, by path. Range checks, warnings and the reference read them. */
import { indexShape, leaderlessShape } from "./clusterOptions.ts";
import { clusterShape } from "./clusterSchema.ts";
import type { CodecShape } from "./codecs.ts";
import { controllerShape } from "./controllerOptions.ts";
import { metadataShape } from "./metadataOptions.ts";
import { shardsShape } from "./shardsSchema.ts";
import { workloadShape } from "./workloadSchema.ts";

export const OPTION_SECTIONS: Readonly<Record<string, CodecShape>> = {
  cluster: clusterShape,
  "cluster.controller": controllerShape,
  "cluster.leaderless": leaderlessShape,
  "cluster.metadata": metadataShape,
  "cluster.searchIndex": indexShape,
  workload: workloadShape,
  shards: shardsShape,
};
