// The three windows for which the page is arranged. Everything between them is fluid. Style sheets name them as
// `@media (--phone)`, which `src/build/namedWindows.ts` replaces by the queries below. The sizes are in em, so
// that a window with larger type counts as a smaller one: 37.5em are 600 pixels with the usual type.

/** A phone, but no tablet: a menu is a sheet at the foot, and counters and legend have no room. */
export const NARROW_WINDOW = "(max-width: 37.5em)";
const UPRIGHT = "(max-width: 56.25em) and (orientation: portrait)";
// A zoomed window can be 600.5 pixels wide.
const WIDE = "(min-width: 56.251em)";
const SIDEWAYS = "(min-width: 37.501em) and (orientation: landscape)";
const HIGH = "(min-height: 35.001em)";

/** A phone, or a tablet that is held upright: the parts of the page stand below each other. */
export const PHONE = `${NARROW_WINDOW}, ${UPRIGHT}`;

/** A phone on its side, a frame in a slide, or a page that is zoomed: height is scarce. A window can be a phone as well. */
export const LOW = "(max-height: 35em)";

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
