/** The sections whose fields declare their options, by path. Range checks, warnings and the reference read them. */

import { controllerShape } from "../controller/controllerOptions.ts";
import { metadataShape } from "../leaderless/metadataOptions.ts";
import type { CodecShape } from "../parsing/codecs.ts";
import { shardsShape } from "../shards/shardsSchema.ts";
import { indexShape, leaderlessShape } from "./clusterOptions.ts";
import { clusterShape } from "./clusterSchema.ts";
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
