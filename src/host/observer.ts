/** Compares the answers of all replicas to one search with the right answer, and changes nothing in the run. */
import { enteredEmbedding, enteredProblem } from "../model/client/entered.ts";
import { modelInUse } from "../model/client/workload.ts";
import { remainingIn } from "../model/cluster/group.ts";
import type { ClusterState } from "../model/cluster/state.ts";
import type { Member } from "../model/cluster/world.ts";
import { compareVersions, type Item, type Neighbour } from "../model/protocol/item.ts";
import { LIMITS } from "../model/protocol/limits.ts";
import type { Behind, JudgedNeighbour, ReplicaAnswer, SearchComparison } from "../model/protocol/searchComparison.ts";
import { embeddingOf } from "../model/vector/embedding.ts";
import { inModel } from "../model/vector/models.ts";
import { heldNow, unconfirmedIn } from "../model/watch/ahead.ts";
import { type Acknowledged, isNewerThanTruth, nearestOfTruth, trueItems } from "../model/watch/itemTruth.ts";
import { distanceOf, leadingMember } from "../model/watch/metrics.ts";
import { trueMirrorOf } from "../model/watch/mirror.ts";
import { monitorOf } from "../model/watch/monitor.ts";
import type { AnyHostedRun } from "./hostedStore.ts";
import { neighbourOf, type ObservedAnswer } from "./replicaHost.ts";

/** An error for a question that makes no sense; its message is shown to people. */
export class QuestionError extends Error {
  override readonly name = "QuestionError";
}

/** All items in their newest acknowledged versions, sorted by id. */
export function itemsOfTruth(state: ClusterState): readonly Item[] {
  return [...trueItems(monitorOf(state).truth)].sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** The part of a run through which the store of a running replica is searched. */
export type Stores = Pick<AnyHostedRun, "look" | "isExact">;

function truthOf(state: ClusterState, query: Float32Array, k: number): readonly JudgedNeighbour[] {
  const model = modelInUse(state.workload, state.config.workload.clients);
  const asked = model === 1 ? embeddingOf(query) : { ...embeddingOf(query), model };
  return nearestOfTruth(monitorOf(state).truth, asked, k).map(neighbourOf);
}

/**
 * Ids of the nearest acknowledged items that an answer lacks: `unanswered`, though the replica has the item in its
 * newest version; `older`, because it has an older one; `unconfirmed`, because an unacknowledged write replaced the
 * item.
 */
function absentFrom(
  member: Member,
  { acknowledged, truth, k }: Asking,
  { neighbours }: ObservedAnswer,
): Pick<ReplicaAnswer, "unanswered" | "unconfirmed" | "older"> {
  const answered = new Set(neighbours.map(({ id }) => id));
  const absent = truth.filter(({ id }) => !answered.has(id));
  const mirror = absent.length === 0 ? undefined : trueMirrorOf(member);
  if (mirror === undefined) return {};
  const held = (item: Neighbour) => heldNow(acknowledged, mirror, member.disk, item);
  const isUnconfirmed = (neighbour: Neighbour) => isNewerThanTruth(acknowledged, neighbour);
  const unanswered = absent.filter((item) => held(item) === "held").map(({ id }) => id);
  const older = absent.filter((item) => held(item) === "lacking" && mirror.items.has(item.id)).map(({ id }) => id);
  const unconfirmed = unconfirmedIn({ best: truth, k, neighbours, isUnconfirmed, held }).map(({ id }) => id);
  return {
    ...(unanswered.length === 0 ? {} : { unanswered }),
    ...(unconfirmed.length === 0 ? {} : { unconfirmed }),
    ...(older.length === 0 ? {} : { older }),
  };
}

interface Asking {
  readonly acknowledged: Acknowledged;
  readonly query: Float32Array;
  readonly k: number;
  readonly truth: readonly JudgedNeighbour[];
}

/** Ids of answered items that a later write has replaced, although the answer's version looks newer. */
function replacedIn(acknowledged: Acknowledged, { neighbours }: ObservedAnswer): Pick<ReplicaAnswer, "replaced"> {
  const replaced = neighbours.filter((neighbour) => {
    const known = acknowledged.truth.get(neighbour.id);
    const isLater = known !== undefined && compareVersions(neighbour.version, known.version) > 0;
    return isLater && !isNewerThanTruth(acknowledged, neighbour);
  });
  return replaced.length === 0 ? {} : { replaced: replaced.map(({ id }) => id) };
}

/** Number of log entries that a replica is behind, as the page shows it beside the replica. */
function behindOf(state: ClusterState, member: Member): Pick<ReplicaAnswer, "behind"> {
  const { peers, lastLeader } = monitorOf(state);
  const leader = leadingMember(state, lastLeader);
  const { entries, queued } = distanceOf(peers, leader, member, state);
  const behind: Behind = { entries, queued: Math.min(entries, queued) };
  return entries === 0 ? {} : { behind };
}

async function answerOf(state: ClusterState, stores: Stores, member: Member, asking: Asking): Promise<ReplicaAnswer> {
  const { id: replicaId, alive } = member;
  const behind = behindOf(state, member);
  if (!alive) return { replicaId, alive, neighbours: [], vectorCount: 0, ...behind };
  const answer = await stores.look(replicaId, "answer", asking.query, asking.k, stores.isExact);
  return {
    replicaId,
    alive,
    ...answer,
    ...absentFrom(member, asking, answer),
    ...replacedIn(asking.acknowledged, answer),
    ...behind,
  };
}

/** `values` at unit length, in the embedding model of most clients. Throws {@link QuestionError} if they are wrong. */
export function checkedQuery(state: ClusterState, values: Float32Array, k: number): Float32Array {
  const { workload, config } = state;
  const problem = enteredProblem(state, values);
  if (problem !== undefined) throw new QuestionError(problem);
  const { min, max } = LIMITS.neighbours;
  if (!Number.isInteger(k) || k < min || k > max) {
    throw new QuestionError(`A search asks for ${min} to ${max} items, not ${k}.`);
  }
  return inModel(enteredEmbedding(state, values), modelInUse(workload, config.workload.clients)).values;
}

/** Asks every replica for the `k` items nearest to `values`, and compares the answers with the right one. */
export async function compareSearch(
  state: ClusterState,
  stores: Stores,
  values: Float32Array,
  k: number,
): Promise<SearchComparison> {
  const query = checkedQuery(state, values, k);
  const truth = truthOf(state, query, k);
  const { truth: acknowledged } = monitorOf(state);
  const asking = { acknowledged, query, k, truth };
  const answers = await Promise.all(remainingIn(state).map((member) => answerOf(state, stores, member, asking)));
  const ids = new Set([truth, ...answers.map((answer) => answer.neighbours)].flat().map(({ id }) => id));
  const standing = [...ids].flatMap((id) => {
    const known = acknowledged.truth.get(id);
    if (known === undefined) return [];
    const { version, item, write } = known;
    const standing = { id, version, deleted: item === undefined, lost: write?.lost ?? false };
    return [item === undefined ? standing : { ...standing, payload: item.payload }];
  });
  return { at: state.now, k, truth, answers, standing };
}
