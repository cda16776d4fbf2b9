// Enters real requests into the simulator's own account of requests, so that the drill's code can judge them.

import { assertDefined } from "../../../src/base/assert.ts";
import type { ClientId } from "../../../src/base/ids.ts";
import { type Micros, timeBetween } from "../../../src/base/units.ts";
import {
  createRequestAccount,
  type RequestAccount,
  recordRequestEvent,
} from "../../../src/model/observers/requests/requestAccount.ts";
import { buildClientsReport } from "../../../src/model/observers/requests/requestFigures.ts";
import type { RequestsSoFar } from "../../../src/model/observers/writes/writeStalls.ts";
import type { WorkloadConfig } from "../../../src/model/protocol/config/config.ts";
import type { RequestStep } from "../../../src/model/protocol/requests/requests.ts";
import type { ClientReport } from "../../../src/model/report/clientMeter.ts";
import { type Items, WRITTEN_VERSION } from "../adapters/adapter.ts";

export interface MeteredRequest {
  readonly client: ClientId;
  readonly kind: "writes" | "searches";
  readonly shard: number;
  /** The item of a write. */
  readonly key: string;
  readonly deletes?: boolean;
  readonly startedAt: Micros;
  endedAt?: Micros;
  acknowledgedAt?: Micros;
  problem?: string;
}

/** What the servers stored at the end of a run. */
export interface FinalItems {
  readonly copies: readonly Items[];
  readonly readAt: Micros;
}

/** True if the write had been acknowledged, but no copy reflects it. */
export function isLost(
  { kind, key, deletes, acknowledgedAt }: MeteredRequest,
  { copies, readAt }: FinalItems,
): boolean {
  if (kind !== "writes" || acknowledgedAt === undefined || acknowledgedAt >= readAt) return false;
  return copies.every((items) => items[key] !== (deletes ? undefined : WRITTEN_VERSION));
}

/** It has no clock: every call brings its time, and times must not go back. */
export class RequestMeter {
  readonly requests: MeteredRequest[] = [];
  readonly #workload: WorkloadConfig;
  readonly #accounts: readonly RequestAccount[];

  constructor(workload: WorkloadConfig, shardCount: number) {
    this.#workload = workload;
    this.#accounts = Array.from({ length: shardCount }, () => createRequestAccount(workload));
  }

  #record({ client, kind, shard, startedAt }: MeteredRequest, step: RequestStep, at: Micros): void {
    const account = assertDefined(this.#accounts[shard], "the shard's account");
    recordRequestEvent(account, { at, step, client, kind, startedAt }, this.#workload);
  }

  #isLate({ startedAt }: MeteredRequest, at: Micros): boolean {
    return timeBetween(startedAt, at) > this.#workload.clientTimeout;
  }

  start(request: MeteredRequest): void {
    this.requests.push(request);
    this.#record(request, "started", request.startedAt);
  }

  /** An error, or the client's timeout. It changes nothing once the request has ended. */
  fail(request: MeteredRequest, at: Micros, problem: string): void {
    if (request.endedAt !== undefined) return;
    request.endedAt = at;
    request.problem = problem;
    this.#record(request, request.kind === "writes" ? "unknown" : "failed", at);
  }

  /** Drivers keep retrying beyond their own timeouts, so the rig's clock decides whether an answer is late. */
  succeed(request: MeteredRequest, at: Micros): void {
    if (this.#isLate(request, at)) this.fail(request, at, "timeout");
    request.acknowledgedAt = at;
    if (request.endedAt === undefined) this.#record(request, "succeeded", at);
    else if (request.kind === "writes") this.#record(request, "succeededLate", at);
    request.endedAt ??= at;
  }

  soFar(now: Micros): RequestsSoFar {
    return { accounts: this.#accounts, now };
  }

  reportClients(now: Micros): ClientReport["clients"] {
    const collect = (kind: "writes" | "reads" | "searches") => this.#accounts.flatMap((account) => account[kind]);
    return buildClientsReport(
      { writes: collect("writes"), reads: collect("reads"), searches: collect("searches") },
      now,
    );
  }

  countLosses(final: FinalItems): ClientReport["writes"] {
    const lost = this.requests.filter((request) => isLost(request, final));
    return { lost: lost.length, lostAfterTimeout: lost.filter(({ problem }) => problem !== undefined).length };
  }
}
