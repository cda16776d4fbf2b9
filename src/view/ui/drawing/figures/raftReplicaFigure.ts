/** Fills the box of a replica in a leader-based cluster. */

import { plural } from "../../../../base/formatText.ts";
import { ZERO } from "../../../../base/units.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { buildLagSpan, describeLag } from "./backlogText.ts";
import { FlickerFilter } from "./flickerFilter.ts";
import { createLogFigure, type LogFigureView } from "./logFigure.ts";
import { buildQuorumIcons } from "./membershipIndicators.ts";
import { type BoxContent, buildLostSpan, type ReplicaBox, type ReplicaUiState } from "./replicaBox.ts";
import type { ReplicaViewModel } from "./replicaViewModel.ts";
import { repeatPath, type TextSpan } from "./textLine.ts";

/** The election is near when this share of the timeout is left. */
const URGENT_COUNTDOWN = 0.2;
/** More than this share of the timeout is always left while heartbeats arrive. */
const HEALTHY_COUNTDOWN = 0.5;

/** The plain drawing shows a countdown only after a heartbeat has been missed. A learner's strip fills as it catches up. */
export function describeTimer(
  { countdown, nonVoter, shape }: Pick<ReplicaViewModel, "countdown" | "nonVoter" | "shape">,
  isPlain: boolean,
): BoxContent["timer"] {
  if (nonVoter?.isRemoved === false && shape !== "dead") return { share: nonVoter.progress, isUrgent: false };
  if (countdown === undefined || (isPlain && countdown > HEALTHY_COUNTDOWN && shape !== "candidate")) return undefined;
  return { share: countdown, isUrgent: countdown < URGENT_COUNTDOWN };
}

function describeRole(model: ReplicaViewModel, { scope, name }: StageSizes): string {
  const { shape, nonVoter, roleText, voterTallies } = model;
  if (nonVoter && (nonVoter.isRemoved || shape === "follower")) return nonVoter.label;
  // After an unsafe membership change, an old leader may still have a majority.
  const hasMajority = voterTallies.length > 0 && voterTallies.every(({ responding, needed }) => responding >= needed);
  if (shape === "leader" && hasMajority) return "leader";
  const isSpelledOut = scope === "all" && name === "large" && !roleText.includes(",");
  return shape === "leader" || shape === "dead" || isSpelledOut ? roleText : shape;
}

/** One diamond for each vote that the candidate needs, filled once it has the vote. */
function listVoteSpans({ votes, hue }: ReplicaViewModel, { footerHeight, body }: StageSizes): readonly TextSpan[] {
  if (votes === undefined) return [];
  const count = Math.max(votes.needed, votes.held);
  const step = Math.min(footerHeight - 3, (body.width - 4) / count);
  const radius = step / 2 - 1.5;
  const diamond = (x: number) => `M${x + step / 2} 1.5l${radius} ${radius}l${-radius} ${radius}l${-radius} ${-radius}Z`;
  const filled = repeatPath(diamond, step, 0, votes.held);
  const hollow = repeatPath(diamond, step, votes.held, count - votes.held);
  const icons = { kind: "votes", width: step * count, height: step, filled, hollow, hue } as const;
  return [{ text: "", icons }, { text: `${votes.held} of ${votes.needed}` }, { text: "votes" }];
}

function listLeaderSpans(model: ReplicaViewModel, { footerHeight, body }: StageSizes): readonly TextSpan[] {
  const { voterTallies, writeWait, vectorCount } = model;
  if (voterTallies.length > 0)
    return [
      { text: "", icons: buildQuorumIcons(voterTallies, Math.min(84, body.width - 6), footerHeight - 3) },
      { text: voterTallies.length === 1 ? `needs ${voterTallies[0]?.needed}` : "", className: "muted" },
    ];
  return [{ text: writeWait === "" ? plural(vectorCount, "vector") : `writes wait ${writeWait}`, className: "muted" }];
}

/** `model` has no lag and no queue while they are too short-lived to show. */
function buildRaftContent(model: ReplicaViewModel, sizes: StageSizes, uiState: ReplicaUiState): BoxContent {
  const { shape, nonVoter, lag, lossText, note, isInSync, unappliedText } = model;
  const isLeader = shape === "leader";
  // No lag says "up to date", which only a running follower of a live leader can claim.
  const hasLag = lag !== undefined && (lag.duration > 0 || (shape === "follower" && !model.waitsForDeadLeader));
  const lagSpan = hasLag ? buildLagSpan(lag, sizes) : { text: unappliedText };
  const lostSpan = buildLostSpan(shape === "dead" || lossText.endsWith("lost") ? 0 : uiState.lostCount, sizes);
  return {
    ...model,
    look: shape,
    role: describeRole(model, sizes),
    timer: describeTimer(model, sizes.scope !== "all"),
    notes: [
      { text: lossText, className: model.isLossPending ? "warning bold" : "lost bold" },
      { text: uiState.hadLostWrites ? `only ${model.name} had them` : "", className: "lost" },
      { text: isInSync === false && nonVoter === undefined ? "not in sync" : "", className: "warning" },
      { text: shape === "dead" && nonVoter?.isRemoved === false ? nonVoter.label : "" },
      { text: sizes.scope === "all" && sizes.rows.note === 0 && !nonVoter && note.startsWith("snapshot") ? note : "" },
    ],
    details: note.split(" · ").map((text) => ({ text, className: "faint" })),
    footer: [
      ...listVoteSpans(model, sizes),
      ...(lag?.isLong ? [lagSpan, lostSpan] : [lostSpan, lagSpan]),
      ...(isLeader && (!hasLag || model.voterTallies.length > 0) ? listLeaderSpans(model, sizes) : []),
      { text: nonVoter?.received ?? "", className: "muted" },
      { text: isInSync && shape === "follower" ? "in sync" : "", className: "muted" },
    ],
    lag: hasLag ? lag : undefined,
    queue:
      isLeader && model.queueDepth === 0 ? undefined : { depth: model.queueDepth, isBlocked: model.waitsForDeadLeader },
  };
}

export function createRaftReplicaFigure(box: ReplicaBox) {
  const log = createLogFigure(box.slots.log);
  const lagFilter = new FlickerFilter();
  const queueFilter = new FlickerFilter();

  const draw = (model: ReplicaViewModel, strip: LogFigureView, sizes: StageSizes, uiState: ReplicaUiState): void => {
    const { realNow, isSlowMotion, isAnimated } = uiState;
    if (sizes.rows.log > 0) log.draw(strip, sizes, isAnimated);
    const hasLag = lagFilter.isSettled((model.lag?.duration ?? 0) > 0, realNow, isSlowMotion);
    const hasQueue = queueFilter.isSettled(model.queueDepth > 0, realNow, isSlowMotion);
    const lag = hasLag || model.lag?.isLong ? model.lag : model.lag && describeLag(ZERO, false);
    const queueDepth = hasQueue || lag?.isLong ? model.queueDepth : 0;
    box.draw(buildRaftContent({ ...model, lag, queueDepth }, sizes, uiState), uiState);
  };

  return { ...box, draw };
}
