/** Restarts the user's cluster close to its capacity. The time that a search takes cannot change during a run. */

import { replicaId } from "../../../base/ids.ts";
import { maxTime, millis, seconds, ZERO } from "../../../base/units.ts";
import type { ClusterConfig, RunConfig } from "../../../model/protocol/config/config.ts";
import { onlyLeaderAnswers } from "../../../model/protocol/config/effectiveConfig.ts";
import { REAL_RATE } from "../../layout/timeline/playbackSpeeds.ts";
import { configForNewRun } from "../../store/membership/membershipView.ts";
import { createRunInputs } from "../../store/runInputs.ts";
import { intention } from "../intentions/intention.ts";
import { replaceRun, withCurrentPause } from "../runLifecycle.ts";

const SEARCH_TIME_MS = 100;
/** The spare capacity is less than one replica's, so that one failure overloads a cluster of any size. */
const SPARE_REPLICAS = 0.6;
const MIN_UTILISATION = 0.8;
/** A quorum search occupies several replicas in turn, so it times out at a much lower load. */
const QUORUM_UTILISATION = 0.4;
/** Late enough for the chart to have samples. */
const OPENS_AT = seconds(4);

function chooseSearchRate({ readPolicy, replicaCount }: ClusterConfig): number {
  const readerCount = onlyLeaderAnswers(readPolicy) ? 1 : replicaCount;
  const utilisation =
    readPolicy === "quorum"
      ? QUORUM_UTILISATION
      : Math.max(readerCount * MIN_UTILISATION, readerCount - SPARE_REPLICAS);
  return Math.round((utilisation * 1_000) / SEARCH_TIME_MS);
}

function withHeavyLoad({ cluster, workload, ...config }: RunConfig): RunConfig {
  const { min, max } = cluster.electionTimeout;
  return {
    ...config,
    cluster: {
      ...cluster,
      // The backlog from a first election would already start a retry storm.
      initialLeader: cluster.initialLeader ?? replicaId(1),
      scanTime: millis(SEARCH_TIME_MS),
      // An index search never takes longer than a scan, so this makes both take the same time.
      visitTime: millis(SEARCH_TIME_MS),
      // A busy replica must not look like a failed replica.
      queueOrder: "readsLast",
      ...(cluster.controller === undefined && {
        electionTimeout: { min: maxTime(min, seconds(1)), max: maxTime(max, seconds(2)) },
      }),
    },
    workload: {
      ...workload,
      searchesPerSecond: chooseSearchRate(cluster),
      clientTimeout: seconds(1),
      retries: workload.retries ?? 1,
      loadBalancing: "roundRobin",
      askAgainAfter: ZERO,
      maxOpen: 1_000,
    },
  };
}

export const restartUnderHeavyLoad = intention(async (turn) => {
  const current = configForNewRun(turn.store.getState());
  if (current === undefined) return;
  const config = withHeavyLoad(current);
  await replaceRun(
    turn,
    withCurrentPause(turn, {
      inputs: createRunInputs(config),
      at: OPENS_AT,
      view: "load",
      playback: { rate: REAL_RATE, playing: true },
    }),
    `Restarted with ${config.workload.searchesPerSecond} searches a second, of ${SEARCH_TIME_MS} ms each. Your run is kept.`,
  );
});
