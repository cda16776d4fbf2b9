// The three windows for which the page is arranged. Everything between them is fluid. Style sheets name them as
// `@media (--phone)`, which `src/build/namedWindows.ts` replaces by the queries below.

/** A phone, but no tablet: a menu is a sheet at the foot, and counters and legend have no room. */
export const NARROW_WINDOW = "(max-width: 600px)";
const UPRIGHT = "(max-width: 900px) and (orientation: portrait)";
// A zoomed window can be 600.5 pixels wide.
const WIDE = "(min-width: 900.02px)";
const SIDEWAYS = "(min-width: 600.02px) and (orientation: landscape)";
const HIGH = "(min-height: 560.02px)";

/** A phone, or a tablet that is held upright: the parts of the page stand below each other. */
export const PHONE = `${NARROW_WINDOW}, ${UPRIGHT}`;

/** A phone on its side, a frame in a slide, or a page that is zoomed: height is scarce. A window can be a phone as well. */
export const LOW = "(max-height: 560px)";

/** A window that is neither a phone nor low. */
export const LARGE = `${WIDE} and ${HIGH}, ${SIDEWAYS} and ${HIGH}`;

/** A window in which the stage cannot spare room for a second column, such as the side panel. */
export const CRAMPED = `${PHONE}, ${LOW}, (max-aspect-ratio: 3/2)`;

/** The names for style sheets. A comma joins names, as in `@media (--phone), (--low)`; `and` and `not` cannot. */
export const WINDOWS = {
  "--phone": PHONE,
  "--narrow": NARROW_WINDOW,
  "--low": LOW,
  "--large": LARGE,
  "--not-phone": `${WIDE}, ${SIDEWAYS}`,
  "--low-and-phone": `${NARROW_WINDOW} and ${LOW}, ${UPRIGHT} and ${LOW}`,
  "--low-not-phone": `${WIDE} and ${LOW}, ${SIDEWAYS} and ${LOW}`,
} as const;
