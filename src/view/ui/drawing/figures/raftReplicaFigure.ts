/** Fills the box of a replica in a leader-based cluster. */

import { plural } from "../../../../base/formatText.ts";
import { ZERO } from "../../../../base/units.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { describeLag } from "./backlogText.ts";
import type { BoxContent } from "./boxContent.ts";
import { FlickerFilter } from "./flickerFilter.ts";
import { createLogFigure, type LogFigureView } from "./logFigure.ts";
import { buildQuorumIcons } from "./membershipIndicators.ts";
import type { ReplicaBox, ReplicaUiState } from "./replicaBox.ts";
import type { ReplicaViewModel } from "./replicaViewModel.ts";
import { repeatPath } from "./textLine.ts";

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

/** One diamond for each vote that a candidate needs, filled once it has the vote, or one square for each voter. */
function buildTally({ votes, voterTallies, hue }: ReplicaViewModel, sizes: StageSizes): BoxContent["tally"] {
  const [width, height] = [sizes.body.width - 8, sizes.footerHeight - 3];
  if (voterTallies.length > 0) {
    const words = voterTallies.length === 1 ? [`needs ${voterTallies[0]?.needed}`] : [];
    return { icons: buildQuorumIcons(voterTallies, Math.min(84, width), height), words };
  }
  if (votes === undefined) return undefined;
  const count = Math.max(votes.needed, votes.held);
  const step = Math.min(height, width / count);
  const radius = step / 2 - 1.5;
  const diamond = (x: number) => `M${x + step / 2} 1.5l${radius} ${radius}l${-radius} ${radius}l${-radius} ${-radius}Z`;
  const filled = repeatPath(diamond, step, 0, votes.held);
  const hollow = repeatPath(diamond, step, votes.held, count - votes.held);
  const icons = { kind: "votes", width: step * count, height: step, filled, hollow, hue } as const;
  return { icons, words: [`${votes.held} of ${votes.needed}`, "votes"] };
}

/** `model` has no lag and no queue while they are too short-lived to show. */
function buildRaftContent(model: ReplicaViewModel, sizes: StageSizes, uiState: ReplicaUiState): BoxContent {
  const { shape, nonVoter, lag, lossText, note, isInSync, writeWait, queueDepth, waitsForDeadLeader } = model;
  const [isLeader, isDead, tally] = [shape === "leader", shape === "dead", buildTally(model, sizes)];
  // No lag says "up to date", which only a running follower of a live leader can claim.
  const hasLag = lag !== undefined && (lag.duration > 0 || (shape === "follower" && !waitsForDeadLeader));
  const leaderText = writeWait === "" ? plural(model.vectorCount, "vector") : `writes wait ${writeWait}`;
  const lacksNoteRow = sizes.scope === "all" && sizes.rows.note === 0;
  const queue = {
    depth: queueDepth,
    isBlocked: waitsForDeadLeader,
    meaning: "the entries that this replica has yet to confirm",
  };
  return {
    ...model,
    look: shape,
    role: describeRole(model, sizes),
    isRoleObvious: tally !== undefined || (nonVoter === undefined && !isLeader && (!isDead || lag?.isLong === true)),
    tally,
    // A replica that still has the lost writes counts them in a note.
    lostCount: isDead || (lossText !== "" && !model.isLossPending) ? 0 : uiState.lostCount,
    timer: describeTimer(model, sizes.scope !== "all"),
    notes: [
      { text: lossText, className: model.isLossPending ? "warning bold" : "lost bold" },
      { text: uiState.hadLostWrites ? `only ${model.name} had them` : "", className: "lost" },
      { text: isInSync === false && !nonVoter && !isDead ? "not in sync" : "", className: "warning" },
      { text: isDead && nonVoter?.isRemoved === false ? nonVoter.label : "" },
      { text: lacksNoteRow && !note.isRoutine && !nonVoter ? note.phrases.join(", ") : "" },
    ],
    details: note.phrases.map((text) => ({ text, className: "faint" })),
    footer: [
      { text: hasLag ? "" : model.unappliedText },
      {
        text: shape === "follower" && waitsForDeadLeader && !hasLag && !nonVoter ? "no leader" : "",
        className: "muted",
      },
      { text: isLeader && !hasLag && tally === undefined ? leaderText : "", className: "muted" },
      { text: nonVoter?.received ?? "", className: "muted" },
      { text: isInSync && shape === "follower" ? "in sync" : "", className: "muted" },
    ],
    lag: hasLag ? lag : undefined,
    queue: isLeader && queueDepth === 0 ? undefined : queue,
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
