/** The display variants that reserve space for a followed item: a label on each card, and a caption for each client. */
import {
  BASE_VARIANT,
  type CopySpace,
  type DisplayVariant,
  LARGE_TEXT_SIZE,
  SMALL_TEXT_SIZE,
  type StageScope,
} from "../stage/stageSizes.ts";

const LARGE_COPY: CopySpace = { width: 232, height: 66, textSize: 24, isCompact: false };
const MEDIUM_COPY: CopySpace = { width: 176, height: 56, textSize: 20, isCompact: false };
const SMALL_COPY: CopySpace = { width: 132, height: 52, textSize: 17, isCompact: true };
const TINY_COPY: CopySpace = { width: 100, height: 44, textSize: 15, isCompact: true };
const NARROW_COPY: CopySpace = { ...TINY_COPY, width: 74 };

const PLAIN_VARIANT = { ...BASE_VARIANT, detail: "plain", clientLabel: { width: 108, height: 32 } } as const;
const ROOMY_VARIANT = { ...PLAIN_VARIANT, backlogLines: 1, clientLabel: { width: 124, height: 36 } } as const;
const TERSE_VARIANT = { ...PLAIN_VARIANT, isTerse: true, hidesLog: true, minScale: 0.3 } as const;
const LOG_ONLY_VARIANT = { ...TERSE_VARIANT, visibleParts: "log", copySpace: TINY_COPY } as const;

/** Ordered from most to least detailed. The log goes first, then the role, and then the space for the captions. */
const WITH_LEADER: readonly DisplayVariant[] = [
  { ...ROOMY_VARIANT, textSize: LARGE_TEXT_SIZE, copySpace: LARGE_COPY, minScale: 0.85, score: 1.6 },
  { ...ROOMY_VARIANT, textSize: 15, copySpace: MEDIUM_COPY, minScale: 0.7, score: 1.25 },
  { ...PLAIN_VARIANT, copySpace: MEDIUM_COPY, minScale: 0.65, score: 1.2 },
  { ...PLAIN_VARIANT, copySpace: SMALL_COPY, hidesLog: true, score: 0.85 },
  { ...TERSE_VARIANT, copySpace: SMALL_COPY, minScale: 0.5, score: 0.66 },
  { ...TERSE_VARIANT, copySpace: TINY_COPY, score: 0.55 },
  { ...LOG_ONLY_VARIANT, score: 0.4 },
  { ...LOG_ONLY_VARIANT, clientLabel: { width: 68, height: 46 }, score: 0.38 },
  { ...LOG_ONLY_VARIANT, copySpace: NARROW_COPY, clientLabel: { width: 68, height: 46 }, score: 0.25 },
  { ...LOG_ONLY_VARIANT, clientLabel: undefined, minScale: 0.24, score: 0.15 },
  { ...LOG_ONLY_VARIANT, copySpace: NARROW_COPY, clientLabel: undefined, minScale: 0.24, score: 0.1 },
  // Only the accessible names are left.
  {
    ...LOG_ONLY_VARIANT,
    visibleParts: "nothing",
    copySpace: undefined,
    clientLabel: undefined,
    minScale: 0.18,
    score: 0.0005,
  },
];

/** Two siblings fit, each with what it saw. */
const WIDE_VARIANT = { ...TERSE_VARIANT, copySpace: { ...SMALL_COPY, width: 156 }, minScale: 0.5, score: 0.9 };

/** Without a log, the label says more than the row of recent items. */
const LEADERLESS: readonly DisplayVariant[] = WITH_LEADER.toSpliced(3, 0, WIDE_VARIANT).map((variant) => ({
  ...variant,
  hidesLog: true,
  backlogLines: 0,
  textSize: Math.min(variant.textSize, 15),
  copySpace: variant.copySpace === LARGE_COPY ? { ...LARGE_COPY, width: MEDIUM_COPY.width } : variant.copySpace,
}));

const WITH_MARKS: readonly DisplayVariant[] = [
  { ...PLAIN_VARIANT, detail: "full", hasNote: true, copySpace: MEDIUM_COPY, minScale: 0.65, score: 6 },
  { ...PLAIN_VARIANT, detail: "short", hasNote: true, copySpace: SMALL_COPY, score: 3.5 },
];

export function listFollowingVariants(scope: StageScope, hasLeader: boolean): readonly DisplayVariant[] {
  const variants = hasLeader ? WITH_LEADER : LEADERLESS;
  if (scope === "presented") return variants.filter(({ textSize }) => textSize === SMALL_TEXT_SIZE);
  return scope === "all" ? [...WITH_MARKS, ...variants] : variants;
}
