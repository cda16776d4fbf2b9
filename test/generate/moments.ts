/** Computes the small pictures on the cards of chapters: each cluster just before the chapter's first question. */
import { present } from "../../src/base/assert.ts";
import { isReplica, type ReplicaId, replicaIds } from "../../src/base/ids.ts";
import { seconds, toSeconds } from "../../src/base/units.ts";
import { chapterFile, chapterNames } from "../../src/data/course/course.ts";
import type { LessonMoment, MomentGrid, MomentLink, MomentReplica } from "../../src/data/course/moment.ts";
import { datasetByName } from "../../src/data/dataset.ts";
import { checkScenario, compileScenario } from "../../src/data/scenarios/scenario.ts";
import { HostedSession } from "../../src/host/session.ts";
import { Replay } from "../../src/model/history/replay.ts";
import { planScenes } from "../../src/model/history/scenePlan.ts";
import { MODEL_VERSION, ownQuality } from "../../src/model/protocol/config.ts";
import type { Frame, ReplicaFrame } from "../../src/model/protocol/frame.ts";
import { meanLatency } from "../../src/model/protocol/latency.ts";
import type { ShardedStore } from "../../src/model/shards/store.ts";
import { StoreRun } from "../../src/model/shards/storeRun.ts";
import { InlineHost } from "../support/inlineHost.ts";

/** Smallest latency of a link, in milliseconds, that a picture shows. */
const SLOW = 20;
/** Smallest lag of a replica that a picture shows. */
const BEHIND = seconds(1);

function replicaOf({ alive, status, lag }: ReplicaFrame): MomentReplica {
  return {
    is: alive ? status.role : "down",
    term: status.currentTerm,
    lag: alive && lag >= BEHIND ? `${Math.round(toSeconds(lag))} s` : "",
  };
}

function linkOf({ cuts, config }: Frame, from: ReplicaId, to: ReplicaId): readonly MomentLink[] {
  if (cuts.some((cut) => (cut.from === from && cut.to === to) || (cut.from === to && cut.to === from)))
    return [{ from, to, is: "cut" }];
  // In a cluster with regions all links between them are slow, and a small picture has no space for so many numbers.
  if (config.cluster.regions.length > 0) return [];
  const { network } = config;
  const own = ownQuality(network, from, to) ?? ownQuality(network, to, from);
  const latency = own === undefined ? 0 : Math.round(meanLatency(own.latency) / 1_000);
  return latency < SLOW ? [] : [{ from, to, is: `${latency} ms` }];
}

/** The picture of a cluster in one frame: its replicas, its slow and cut links, and its messages with log entries. */
export function momentOf(frame: Frame): LessonMoment {
  const all = replicaIds(frame.replicas.length);
  const carrying = frame.flights.filter(
    ({ from, to, entries, lostAt }) => isReplica(from) && isReplica(to) && entries > 0 && lostAt === undefined,
  );
  return {
    replicas: frame.replicas.map(replicaOf),
    links: all.flatMap((from) => all.filter((to) => to > from).flatMap((to) => linkOf(frame, from, to))),
    messages: carrying.map(({ from, to, term, writer, sentAt, deliverAt }) => ({
      ...{ from, to, term: writer ?? term },
      way: Number(((frame.virtualNow - sentAt) / (deliverAt - sentAt)).toFixed(2)),
    })),
  };
}

function gridOf({ clusters, state: { table, machines } }: ShardedStore): MomentGrid {
  return {
    machines: machines.length,
    shards: clusters.map(({ members }, shard) =>
      members.map(({ alive, status }, copy) => ({
        machine: present(table[shard]?.[copy], "a copy's machine"),
        is: alive ? status.role : "down",
        term: status.currentTerm,
      })),
    ),
  };
}

/** The picture of the chapter `name`, just before its first question. */
export async function momentIn(name: string): Promise<LessonMoment | MomentGrid> {
  const checked = checkScenario(chapterFile(name));
  const made = checked.ok ? compileScenario(checked.value) : checked;
  if (!made.ok) throw new Error(`The chapter “${name}” cannot be opened: ${made.problem}`);
  const { config, commands, scenes, until } = made.value;
  const inputs = { modelVersion: MODEL_VERSION, config, commands };
  // Only the instant of the first question is needed. Computing the answers would take most of the time.
  const first = scenes.findIndex(({ ask }) => ask !== undefined);
  const stops = scenes.slice(0, first + 1).map((scene) => ({ ...scene, ask: undefined }));
  const at = planScenes(inputs, datasetByName(config.workload.dataset), stops, until).at(-1)?.at;
  if (at === undefined) throw new Error(`The chapter “${name}” comes to no question.`);
  if (config.shards !== undefined) {
    const way = new Replay(inputs, datasetByName(config.workload.dataset), at);
    way.advance();
    if (way.run instanceof StoreRun) return gridOf(way.run.store);
  }
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  await session.pause();
  await session.open(inputs, at);
  const frame = await session.pull();
  session.close();
  return momentOf(frame);
}

/** The pictures of all chapters, by the name of the chapter. */
export async function allMoments(): Promise<Readonly<Record<string, LessonMoment | MomentGrid>>> {
  const found: Record<string, LessonMoment | MomentGrid> = {};
  for (const name of chapterNames) found[name] = await momentIn(name);
  return found;
}
