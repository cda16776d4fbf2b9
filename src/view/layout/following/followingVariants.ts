/** The display variants that reserve space for a followed item: a label on each card, and a caption for each client. */
import {
  type CopySpace,
  type DisplayVariant,
  LARGE_TEXT_SIZE,
  SMALL_TEXT_SIZE,
  type StageScope,
  WORDS,
} from "../stage/stageSizes.ts";

const LARGE: CopySpace = { width: 232, height: 66, textSize: 24, isCompact: false };
const MEDIUM: CopySpace = { width: 176, height: 56, textSize: 20, isCompact: false };
const SMALL: CopySpace = { width: 132, height: 52, textSize: 17, isCompact: true };
const TINY: CopySpace = { width: 100, height: 44, textSize: 15, isCompact: true };
const NARROW: CopySpace = { ...TINY, width: 74 };

const PLAIN = { ...WORDS, detail: "plain", clientLabel: { width: 108, height: 32 } } as const;
const ROOMY = { ...PLAIN, backlogLines: 1, clientLabel: { width: 124, height: 36 } } as const;
const TERSE = { ...PLAIN, isTerse: true, hidesLog: true, least: 0.3 } as const;
const BARE = { ...TERSE, shows: "log", copy: TINY } as const;

/** Ordered from most to least detailed. The log goes first, then the role, and then the space for the captions. */
const WITH_LEADER: readonly DisplayVariant[] = [
  { ...ROOMY, textSize: LARGE_TEXT_SIZE, copy: LARGE, least: 0.85, worth: 1.6 },
  { ...ROOMY, textSize: 15, copy: MEDIUM, least: 0.7, worth: 1.25 },
  { ...PLAIN, copy: MEDIUM, least: 0.65, worth: 1.2 },
  { ...PLAIN, copy: SMALL, hidesLog: true, worth: 0.85 },
  { ...TERSE, copy: SMALL, least: 0.5, worth: 0.66 },
  { ...TERSE, copy: TINY, worth: 0.55 },
  { ...BARE, worth: 0.4 },
  { ...BARE, clientLabel: { width: 68, height: 46 }, worth: 0.38 },
  { ...BARE, copy: NARROW, clientLabel: { width: 68, height: 46 }, worth: 0.25 },
  { ...BARE, clientLabel: undefined, least: 0.24, worth: 0.15 },
  { ...BARE, copy: NARROW, clientLabel: undefined, least: 0.24, worth: 0.1 },
  // Only the accessible names are left.
  { ...BARE, shows: "nothing", copy: undefined, clientLabel: undefined, least: 0.18, worth: 0.0005 },
];

/** Without a log, a second version is rare, and the label says more than the row of recent items. */
const LEADERLESS: readonly DisplayVariant[] = WITH_LEADER.map((form) => ({
  ...form,
  hidesLog: true,
  backlogLines: 0,
  textSize: Math.min(form.textSize, 15),
  copy: form.copy === LARGE ? { ...LARGE, width: MEDIUM.width } : form.copy,
}));

const WITH_MARKS: readonly DisplayVariant[] = [
  { ...PLAIN, detail: "full", hasNote: true, copy: MEDIUM, least: 0.65, worth: 6 },
  { ...PLAIN, detail: "short", hasNote: true, copy: SMALL, worth: 3.5 },
];

export function listFollowingVariants(scope: StageScope, hasLeader: boolean): readonly DisplayVariant[] {
  const plain = hasLeader ? WITH_LEADER : LEADERLESS;
  if (scope === "presented") return plain.filter(({ textSize }) => textSize === SMALL_TEXT_SIZE);
  return scope === "all" ? [...WITH_MARKS, ...plain] : plain;
}
