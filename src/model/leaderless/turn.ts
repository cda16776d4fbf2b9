/** One step of a replica in progress: the state that it changes, its instant, and its effects so far. */
import type { Address } from "../../base/ids.ts";
import { earlier, type Micros, NEVER } from "../../base/units.ts";
import type { ReplicaEvent } from "../protocol/events.ts";
import { leaderlessOf } from "../protocol/inForce.ts";
import type { Hint, StoredVersion } from "../protocol/leaderless.ts";
import type { ClientAnswer, Message } from "../protocol/messages.ts";
import type { Effect } from "../protocol/step.ts";
import { ownClock } from "../replica/state.ts";
import { heldOf, setVersions } from "./holding.ts";
import type { OpenOperation, PeerState } from "./state.ts";
import { MOST_VERSIONS, mergedVersions } from "./versions.ts";

/** One step of a replica in progress. */
export interface Turn {
  readonly state: PeerState;
  readonly at: Micros;
  readonly effects: { push(effect: Effect): void };
}

/** Adds a message to the effects of the step. */
export function send({ effects }: Turn, to: Address, message: Message): void {
  effects.push({ kind: "send", to, message });
}

/** Adds a fact for the observers to the effects of the step. */
export function report({ effects }: Turn, event: ReplicaEvent): void {
  effects.push({ kind: "report", event });
}

/** Sends a client the answer to the request of an operation. */
export function reply(turn: Turn, { client: to, requestId }: OpenOperation, answer: ClientAnswer): void {
  const configuration = turn.state.config.peers?.configuration;
  send(turn, to, { kind: "clientReply", requestId, answer, ...(configuration && { configuration }) });
}

/** True for a delete that is so old that replicas have forgotten it: they no longer compare or send it. */
export function isForgotten({ state, at }: Turn, { item, version }: StoredVersion): boolean {
  if (item !== undefined || version.stamp === undefined) return false;
  return version.stamp.at + leaderlessOf(state.config).tombstoneGrace <= ownClock(state, at);
}

/** Stores those of `versions` that are new, in memory and on disk, unless this replica refuses writes. */
export function storeVersions(turn: Turn, versions: readonly StoredVersion[]): void {
  const { state, effects } = turn;
  if (state.conditions.refusesWrites) return;
  const { conflictRule } = leaderlessOf(state.config);
  for (const version of versions) {
    if (isForgotten(turn, version)) continue;
    const { id } = version;
    const before = heldOf(state, id);
    const held = mergedVersions(before, version, conflictRule);
    if (held === before) continue;
    if (before.length === MOST_VERSIONS && held.length === MOST_VERSIONS) report(turn, { kind: "versionDropped", id });
    setVersions(state, id, held);
    effects.push({ kind: "persist", change: { kind: "versions", id, held } });
  }
}

/** Adds writes that this replica keeps for other replicas, and removes the kept writes `gone`, also on disk. */
export function changeHints({ state, effects }: Turn, added: readonly Hint[], gone: readonly Hint[]): void {
  if (added.length === 0 && gone.length === 0) return;
  const removed = new Set(gone);
  state.hints = [...state.hints.filter((hint) => !removed.has(hint)), ...added];
  effects.push({ kind: "persist", change: { kind: "letters", added, gone: gone.map(({ number }) => number) } });
}

/** Instant at which the replica next has to act by itself. The maps `open` and `unconfirmed` are sorted by time. */
export function upkeepAt({ open, unconfirmed, compareAt }: PeerState): Micros {
  const deadline = open.values().next().value?.deadline ?? NEVER;
  const hintAt = unconfirmed.values().next().value ?? NEVER;
  return earlier(compareAt, earlier(deadline, hintAt));
}
