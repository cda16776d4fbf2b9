// Judges the stories of a cluster with a controller by the model's state, and by what the run does afterwards.

import { assertDefined } from "../../src/base/assert.ts";
import { formatDuration } from "../../src/base/formatTime.ts";
import { type Address, CONTROLLER, nameOf, type ReplicaId, replicaId } from "../../src/base/ids.ts";
import { type Micros, millis, seconds } from "../../src/base/units.ts";
import { validateUserCommand } from "../../src/model/cluster/commandTargets.ts";
import type { ClusterState } from "../../src/model/cluster/state.ts";
import { isDisconnected } from "../../src/model/network/network.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import { computeLosses } from "../../src/model/observers/writes/lostWrites.ts";
import { listStrandedWrites } from "../../src/model/observers/writes/strandedWrites.ts";
import { silenceTimeoutOf } from "../../src/model/protocol/config/effectiveConfig.ts";
import type { ClusterEvent } from "../../src/model/protocol/events/events.ts";
import type { Story } from "../../src/view/narration/storyTypes.ts";
import { findSkipTarget } from "../../src/view/store/controller/countdowns.ts";

const NAMES = "(r\\d+(?:(?:, | and )r\\d+)*)";
const parseNames = (text = ""): readonly ReplicaId[] =>
  [...text.matchAll(/r(\d+)/g)].map(([, id]) => replicaId(Number(id)));

export function formatStory({
  headline,
  reason,
  secondaryButton,
  question,
  button,
  note,
  alternativeButton,
}: Story): string {
  return [headline, reason, secondaryButton?.label, question, button?.label, note, alternativeButton?.label]
    .filter(Boolean)
    .join(" | ");
}

type Claim = readonly [pattern: string, holds: (named: readonly ReplicaId[], match: RegExpExecArray) => boolean];

function findFalseClaims(story: Story, claims: readonly Claim[]): readonly string[] {
  const text = formatStory(story);
  return claims.flatMap(([pattern, holds]) => {
    const match = new RegExp(pattern).exec(text);
    return match === null || holds(parseNames(match[0]), match) ? [] : [`“${match[0]}” in: ${text}`];
  });
}

function countWritesAtRisk(state: ClusterState): number {
  const monitor = monitorOf(state);
  const losses = computeLosses(state, monitor);
  return losses.pending.length + listStrandedWrites(state, monitor.truth, losses).length;
}

/** Checks the wording, the buttons and every statement about the present. */
export function findPresentProblems(story: Story, state: ClusterState): readonly string[] {
  const { assignment, status, contacts, placement } = assertDefined(state.controller, "the controller");
  const options = assertDefined(state.config.cluster.controller, "its options");
  const member = (id: ReplicaId) =>
    assertDefined(
      state.replicas.find((one) => one.id === id),
      "a member",
    );
  const isCut = (a: Address, b: Address) => isDisconnected(state.network, a, b) || isDisconnected(state.network, b, a);
  const isSet = (ids: readonly ReplicaId[]) => `${ids}` === `${assignment.inSync}`;
  const isAppointed = (ids: readonly ReplicaId[]) => ids.at(-1) === assignment.leader;
  const leads = (id: ReplicaId) => member(id).alive && member(id).status.role === "leader";
  const group = placement?.group;
  const voting = group?.members.filter((one) => one.status === "up").length ?? 0;
  const claims = findFalseClaims(story, [
    ["[Cc]andidate|[Qq]uorum|[Pp]rimary|undefined|NaN", () => false],
    ["[Vv]ot(e|ing)|[Mm]ajorit|(?<!unclean )\\b[Ee]lect", () => group !== undefined],
    ["majority|can vote|Rebuild the", () => group?.leader === undefined && group?.election === undefined],
    [
      "(\\d) of (\\d) controller members",
      (_, [, some, all]) =>
        Number(some) <= voting && 2 * Number(some) <= Number(all) && Number(all) === group?.members.length,
    ],
    ["works with (\\d) of", (_, [, some]) => Number(some) === voting && group?.leader !== undefined],
    ["holding an election|members (must|have) elect", () => group?.election !== undefined],
    ["cut off from the controller|controller is cut off", () => group === undefined || group.leader !== undefined],
    ["r\\d+ does not accept writes yet", (ids) => ids.every((id) => member(id).status.takeover !== undefined)],
    ["Writes continue|Every write waits|immediately", () => member(assignment.leader).status.takeover === undefined],
    [
      "Writes continue",
      () => 2 * state.clients.filter(({ id }) => !isCut(id, assignment.leader)).length > state.clients.length,
    ],
    [
      "Only (c\\d(?: and c\\d)?) can write",
      (_, [, who]) =>
        state.clients.flatMap(({ id }) => (isCut(id, assignment.leader) ? [] : nameOf(id))).join(" and ") === who,
    ],
    [
      "([\\d,]+) acknowledged writes are at risk",
      (_, [, count = ""]) => countWritesAtRisk(state) === Number(count.replaceAll(",", "")),
    ],
    [
      "(?<!acknowledged writes )are at risk",
      () => isCut(assignment.leader, CONTROLLER) || group?.election !== undefined,
    ],
    [
      `has stopped waiting for ${NAMES}`,
      (ids) => state.replicas.some((one) => ids.every((id) => one.status.dropped?.includes(id))),
    ],
    ["r\\d+ now leads", ([id]) => id === assignment.leader],
    ["clients stay with r\\d+", ([id]) => state.clients.some(({ believedLeader }) => believedLeader === id)],
    ["sticky|reconnect", () => options.client === "sticky"],
    ["failsafe", () => options.failsafe === true],
    ["too few followers", () => options.minFollowers !== undefined],
    [`(?:^|[.|] |leader )${NAMES} (is|are) down`, (ids) => ids.every((id) => !member(id).alive)],
    [`believes that ${NAMES}`, (ids) => ids.every((id) => contacts.get(id)?.isDown)],
    [`${NAMES} (is|are) paused`, (ids) => ids.every((id) => member(id).conditions.paused)],
    [`${NAMES} (is|are) cut off from the controller`, (ids) => ids.every((id) => isCut(id, CONTROLLER))],
    [`${NAMES} (is|are) cut off from r`, (ids) => ids.every((id) => isCut(id, assignment.leader))],
    ["(?:controller|and it) is (down|paused|back)", (_, [, said]) => status === (said === "back" ? "up" : said)],
    [
      `set has ${NAMES}|Only r\\d+ is in the|Every write waits for ${NAMES}|r\\d+ acknowledges writes imm|set is empty`,
      isSet,
    ],
    [
      `${NAMES} ((is|are) outside|would lose)`,
      (ids) => ids.every((id) => !assignment.inSync.includes(id) || member(id).disk.restoredAt !== undefined),
    ],
    [`waiting for ${NAMES}(?=.*still in the)`, (ids) => ids.every((id) => assignment.inSync.includes(id))],
    ["leader r\\d+|appointed r\\d+|r\\d+ is (the new|now the|the) leader", isAppointed],
    ["r\\d+ (was replaced|still acts)", (ids) => ids.every(leads) && !isAppointed(ids)],
    ["r\\d+('s lease has run out| no longer leads| has not taken over)", (ids) => !ids.some(leads)],
    ["lease", () => options.lease !== undefined],
    [
      "([\\d.,]+ \\w+) of (silence|lag)",
      (_, [, span, kind]) => span === formatDuration(kind === "lag" ? options.maxLag : silenceTimeoutOf(options)),
    ],
  ]);
  const { headline, reason, question = "", secondaryButton, button: step, alternativeButton, note } = story;
  const buttons = [secondaryButton, step, alternativeButton].flatMap((button) => button ?? []);
  const flaws = [
    ...buttons.map(
      ({ action }) => action.kind === "sendCommands" && validateUserCommand(state, action.commands[0])?.message,
    ),
    (headline.length > 60 ||
      reason.length > 110 ||
      question.length > 50 ||
      buttons.some(({ label }) => label.length > 28)) &&
      "Too long",
    step === undefined && note === undefined && "No next step",
  ];
  return [...claims, ...flaws.flatMap((flaw) => (flaw ? `${flaw}: ${formatStory(story)}` : []))];
}

export interface ToldStory {
  readonly story: Story;
  readonly at: Micros;
  /** The last sample up to which the story stayed the same. */
  readonly shownUntil: Micros;
}

/** Acknowledgements that were already on their way arrive within this time. */
const IN_FLIGHT = millis(100);

/** Checks a story against the `events` that followed it. No command was given between the story and `state.now`. */
export function findFutureProblems(
  { story, at, shownUntil }: ToldStory,
  events: readonly ClusterEvent[],
  state: ClusterState,
): readonly string[] {
  const { config, now } = state;
  const options = assertDefined(config.cluster.controller, "the controller's options");
  const happens = (kind: ClusterEvent["fact"]["kind"], from: number, to: number) =>
    events.some((event) => event.fact.kind === kind && event.at >= from && event.at <= to);
  const happensBy = (kind: ClusterEvent["fact"]["kind"], to: number) => to > now || happens(kind, at, to);
  const soon = at + 2 * options.pingInterval + seconds(0.5);
  const action = story.button?.action;
  const target = action?.kind === "skip" ? findSkipTarget(config, action.countdown) : now;
  // A client may have to time out on each replica in turn.
  const clientDelay = config.cluster.replicaCount * config.workload.clientTimeout;
  // A rolling restart can bring a replica back before its timeout ends.
  const isBackEarly =
    options.members !== undefined &&
    story.note?.includes("rolling restart") === true &&
    happens("commandDone", at, target);
  return findFalseClaims(story, [
    [
      "^Writes (have stopped|are waiting)|No client can write|but the clients stay|no client has reconnected",
      () => !happens("writeAcknowledged", at + IN_FLIGHT, shownUntil),
    ],
    // A leader that refuses new writes may still complete those that it accepted before.
    [
      "refuses writes.*How can writes resume",
      () => !events.some(({ at: end, fact }) => fact.kind === "writeAcknowledged" && end - fact.latency > at),
    ],
    ["^(?!.*refuses writes).*How can writes resume", () => !happens("writeAcknowledged", at + IN_FLIGHT, now)],
    [
      "Writes continue|Every write waits|immediately|can still acknowledge",
      () => shownUntil - at < clientDelay || happens("writeAcknowledged", at, shownUntil),
    ],
    ["Nothing was lost", () => !happens("writeLost", 0, now)],
    ["after the election", () => happensBy("controllerResumed", target)],
    ["does not accept writes yet", () => happensBy("takeoverEnded", target) || happensBy("steppedDown", target)],
    ["reviews the set only", () => happensBy("waitsFor", soon)],
    // In failsafe mode, a follower's next ping can still vouch for the leader.
    [
      "of silence",
      () => happensBy("declaredDown", target + (options.failsafe ? options.failoverAfter : 0)) || isBackEarly,
    ],
    ["restarted r\\d+'s timeout", () => happensBy("declaredDown", target) || isBackEarly],
    ["for a silent follower", () => shownUntil < soon + (options.dropFollowerAfter ?? -Infinity)],
    ["of lag", () => happensBy("waitsFor", target + (options.inSyncChanges === "nextLoop" ? options.pingInterval : 0))],
    ["cannot renew|to step down\\.", () => happensBy("steppedDown", target)],
    ["then appoints a leader|for its promotion", () => happensBy("leaderAppointed", soon)],
    ["does not know that yet", () => happensBy("becameLeader", soon)],
    ["needs the controller to change", () => happensBy("waitsFor", soon)],
    ["Watch the controller", () => shownUntil < soon + seconds(1)],
    [
      "That was luck|an unclean election",
      () => events.some(({ fact }) => fact.kind === "leaderAppointed" && fact.isUnclean),
    ],
  ]);
}
