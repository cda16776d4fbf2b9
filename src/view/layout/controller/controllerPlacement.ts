/** The controller stands at the top of the stage, and its countdowns in fixed slots on both sides of it. */

import { groupBy } from "../../../base/groupBy.ts";
import type { ReplicaId } from "../../../base/ids.ts";
import type { Countdown } from "../../../model/protocol/controller/controller.ts";
import type { Box } from "../geometry.ts";
import type { StageSize } from "../stage/stageSizes.ts";

export interface ControllerBox extends Box {
  /** How many lines of text fit, including the name. */
  readonly rowCount: number;
  readonly isLarge: boolean;
  readonly countdownSlots: readonly CountdownSlot[];
}

interface CountdownSlot extends Box {
  /** True for one line of large text, and false for two lines of small text. */
  readonly isLarge: boolean;
}

/** The bar of one timeout or, if there are more timeouts than slots, of all timeouts of one kind. */
export interface CountdownBox extends CountdownSlot {
  readonly kind: Countdown["kind"];
  readonly replicas: readonly ReplicaId[];
}

/**
 * `widths` fit the longest list of up to 3, up to 6, and more replicas. The row heights match `controller.css`. `margin`
 * is the space above the box.
 */
const LARGE_BOX = { widths: [224, 232, 280], rows: 5, rowHeight: 19, padding: 17, margin: 10 };
const SMALL_BOX = { widths: [144, 148, 170], rows: 4, rowHeight: 15, padding: 10, margin: 5 };
const NAME_ONLY = { widths: [80], rows: 1, rowHeight: 15, padding: 5, margin: 2 };
/** The row of members comes in addition to `rows`, with this space above it. */
const MEMBER_ROW_GAP = 3;

const MIN_LARGE_STAGE = { width: 620, height: 470 };
/** The smallest stage on which the box has more than a name. */
const MIN_LISTING_STAGE = { width: 270, height: 160, heightPerReplica: 10 };

/** `gap` is the distance from the controller. */
const BARS = [
  { width: 216, height: 34, gap: 16, isLarge: true },
  { width: 104, height: 37, gap: 3, isLarge: false },
];

/** Two rows beside a controller that lists replicas, and otherwise one. A very narrow stage has none. */
function listCountdownSlots(controller: Box, rowCount: number): readonly CountdownSlot[] {
  const bar = BARS.find(({ width, gap }) => width + gap + 2 <= controller.x);
  if (bar === undefined) return [];
  const { width, height, gap, isLarge } = bar;
  const rowStep = Math.max(height + 2, controller.height / 2 - 3);
  return (rowCount > 1 ? [0, rowStep] : [0]).flatMap((offsetY) =>
    [controller.x - gap - width, controller.x + controller.width + gap].map((x) => ({
      x,
      y: controller.y + offsetY,
      width,
      height,
      isLarge,
    })),
  );
}

/** The size depends on nothing that the controller decides, so that a failover moves no replica. */
export function placeController(stage: StageSize, replicaCount: number, hasMembers = false): ControllerBox {
  const isLarge = stage.width >= MIN_LARGE_STAGE.width && stage.height >= MIN_LARGE_STAGE.height;
  const showsReplicaLists =
    stage.width >= MIN_LISTING_STAGE.width &&
    stage.height >= MIN_LISTING_STAGE.height + replicaCount * MIN_LISTING_STAGE.heightPerReplica;
  const { widths, rows, rowHeight, padding, margin } = isLarge ? LARGE_BOX : showsReplicaLists ? SMALL_BOX : NAME_ONLY;
  const width = widths[Math.ceil(replicaCount / 3) - 1] ?? Math.max(...widths);
  const height = rows * rowHeight + padding + (hasMembers && showsReplicaLists ? rowHeight + MEMBER_ROW_GAP : 0);
  const box = { x: Math.round((stage.width - width) / 2), y: margin, width, height };
  return { ...box, rowCount: rows, isLarge, countdownSlots: listCountdownSlots(box, rows) };
}

export function placeCountdowns(
  { countdownSlots }: ControllerBox,
  countdowns: readonly Pick<Countdown, "kind" | "replicaId">[],
): readonly CountdownBox[] {
  const isMerged = countdowns.length > countdownSlots.length;
  const groups = groupBy(countdowns, ({ kind, replicaId }) => (isMerged ? kind : `${kind} ${replicaId}`));
  return groups.flatMap((group, index) => {
    const [slot, first] = [countdownSlots[index], group[0]];
    return slot && first ? { ...slot, kind: first.kind, replicas: group.map(({ replicaId }) => replicaId) } : [];
  });
}
