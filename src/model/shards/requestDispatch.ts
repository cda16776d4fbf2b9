/** Opens a request to several shards, for the workload or for a command. */

import { assertDefined } from "../../base/assert.ts";
import { embedUserVector } from "../client/userVectors.ts";
import { takeNextOperation } from "../client/workload.ts";
import { enqueueClientInput } from "../cluster/applyEffects.ts";
import type { ClusterState } from "../cluster/state.ts";
import { findRetryableWrite } from "../cluster/world.ts";
import { RunMonitor } from "../observers/monitor.ts";
import type { Command, SelectorCommand } from "../protocol/commands.ts";
import type { Embedding } from "../protocol/item.ts";
import { beginAnswerCheck, findBestItems } from "./answerQuality.ts";
import { listOmittedShards } from "./omittedShards.ts";
import { chooseReplicas } from "./replicaSelection.ts";
import {
  countOpenInOtherShards,
  findPart,
  hashRequest,
  openScatterRequest,
  type ScatterRequest,
} from "./scatterGather.ts";
import { recordSearchStart } from "./shardedRequests.ts";
import { pinItemToShard, shardsForRequest, surveyShards } from "./shardSelection.ts";
import type { ShardedWorld } from "./state.ts";

export interface DispatchWorld extends ShardedWorld {
  readonly checksAnswers: boolean;
}

/** Sends the workload's next request to its shards. It enters the run hash only when it is passed to `settle` or `recordRequestStart`. */
export function dispatchNextRequest(world: DispatchWorld): ScatterRequest {
  const { workload, config, router } = world.state;
  const { at, client, request: ask } = takeNextOperation(workload, config.workload);
  const shards = shardsForRequest(world, ask);
  if (ask.kind === "write" && ask.operation.kind === "put") {
    pinItemToShard(world, { id: ask.operation.id, values: ask.operation.embedding.values });
  }
  if (ask.kind === "read") chooseReplicas(world, client, shards);
  const openElsewhere = countOpenInOtherShards(router, client, shards);
  const search = ask.kind === "read" && ask.question.kind === "search" ? ask.question : undefined;
  const survey = search && surveyShards(world, shards, search.query, search.k);
  const omittedShards = search && listOmittedShards(world.state, client, at, shards);
  for (const [index, shard] of shards.entries()) {
    if (omittedShards?.includes(shard)) continue;
    const openInOtherShards = openElsewhere[index] ?? 0;
    enqueueClientInput(clusterOfShard(world, shard), client, { kind: "ask", request: ask, openInOtherShards }, at);
  }
  const question = { client, startedAt: at, isRead: ask.kind === "read", k: search?.k, near: survey };
  const request = openScatterRequest(router, question, shards);
  if (search && omittedShards) omitParts(world, request, omittedShards, search.query, search.k);
  return request;
}

/** Ends a search's parts in `omittedShards`, and notes what they should have found. */
function omitParts(
  world: DispatchWorld,
  request: ScatterRequest,
  omittedShards: readonly number[],
  query: Embedding,
  k: number,
): void {
  for (const shard of omittedShards) {
    const part = assertDefined(findPart(request, shard), "the part of an omitted shard");
    const { monitor } = clusterOfShard(world, shard);
    part.outcome = "omitted";
    part.endedAt = request.startedAt;
    if (world.checksAnswers && monitor instanceof RunMonitor)
      part.answerCheck = beginAnswerCheck(monitor.truth, query, k);
  }
}

export function recordCommandedRequest(
  world: DispatchWorld,
  command: Command | SelectorCommand,
  queriedShards: readonly number[],
  omittedShards: readonly number[],
): void {
  const shards = [...queriedShards, ...omittedShards].sort((a, b) => a - b);
  const { router, now: startedAt } = world.state;
  if (command.kind === "write") pinItemToShard(world, command.draft);
  if (command.kind === "write" || command.kind === "search" || command.kind === "read") {
    const search = command.kind === "search" ? command : undefined;
    const query = search && embedUserVector(world.state, search.values);
    const survey = search && query && surveyShards(world, shards, query, search.k);
    const question = {
      client: command.client,
      startedAt,
      isRead: command.kind !== "write",
      k: search?.k,
      near: survey,
    };
    const request = openScatterRequest(router, { ...question, isCommanded: true }, shards);
    if (search && query) {
      omitParts(world, request, omittedShards, query, search.k);
      world.state.commandedTruth = {
        number: request.searchNumber,
        trueNearest: findBestItems(world.clusters, query, search.k),
      };
    }
    recordRequestStart(world, request);
  } else if (command.kind === "retry") {
    const write = findRetryableWrite(clusterOfShard(world, shards[0] ?? 0), command.requestId);
    if (write === undefined) return;
    const question = { client: write.clientId, startedAt, isRead: false, k: undefined };
    recordRequestStart(world, openScatterRequest(router, question, shards, command.requestId));
  }
}

export function recordRequestStart(world: ShardedWorld, request: ScatterRequest): void {
  hashRequest(world.state.hash, request);
  if (request.k !== undefined) recordSearchStart(world.state, request);
}

export function clusterOfShard(world: ShardedWorld, shard: number): ClusterState {
  return assertDefined(world.clusters[shard], "a shard");
}
