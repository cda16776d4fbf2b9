// The responsive breakpoints: phone, short and large. Style sheets refer to them by name, as in `@media (--phone)`, and
// the build substitutes the queries below. Sizes are in em, so a larger font counts as a smaller viewport. At the
// default font size, 37.5em is 600px.

/** A phone but not a tablet. Menus become bottom sheets, and the counters and legend do not fit. */
export const NARROW_VIEWPORT = "(max-width: 37.5em)";
const PORTRAIT = "(max-width: 56.25em) and (orientation: portrait)";
// The fraction leaves no gap for a zoomed viewport, which can be 600.5px wide.
const WIDE_QUERY = "(min-width: 56.251em)";
const LANDSCAPE = "(min-width: 37.501em) and (orientation: landscape)";
const TALL_QUERY = "(min-height: 35.001em)";

/** A phone, or a tablet in portrait. The page's sections are stacked. */
export const PHONE_VIEWPORT = `${NARROW_VIEWPORT}, ${PORTRAIT}`;

/** A phone in landscape, an iframe in a slide, or a zoomed page. This can match together with `PHONE_VIEWPORT`. */
export const SHORT_VIEWPORT = "(max-height: 35em)";

/** Neither a phone nor short. */
export const LARGE_VIEWPORT = `${WIDE_QUERY} and ${TALL_QUERY}, ${LANDSCAPE} and ${TALL_QUERY}`;

/** The footer's buttons form one row. This is the opposite of `--spacious`, where they form a block beside the axis. */
export const SINGLE_ROW_VIEWPORT = `(max-width: 56.25em), ${SHORT_VIEWPORT}`;

/** Wide enough for a small time axis in the footer's single row. */
export const INLINE_AXIS_VIEWPORT = "(min-width: 50em)";

/** Wide enough for the drill's details beside a table of two clusters. */
export const WIDE_TABLE_VIEWPORT = "(min-width: 80em)";

/** The stage cannot spare the width for a second column, such as the side panel. */
export const CRAMPED_VIEWPORT = `${PHONE_VIEWPORT}, ${SHORT_VIEWPORT}, (max-aspect-ratio: 3/2)`;

/** The names used in style sheets. Combine them with a comma, because `and` and `not` make the build repeat the rules. */
export const CUSTOM_MEDIA_QUERIES = {
  "--phone": PHONE_VIEWPORT,
  "--narrow": NARROW_VIEWPORT,
  "--small-phone": `${NARROW_VIEWPORT} and (max-height: 50em)`,
  "--low": SHORT_VIEWPORT,
  "--large": LARGE_VIEWPORT,
  "--spacious": `${WIDE_QUERY} and ${TALL_QUERY}`,
  "--not-phone": `${WIDE_QUERY}, ${LANDSCAPE}`,
  "--low-and-phone": `${NARROW_VIEWPORT} and ${SHORT_VIEWPORT}, ${PORTRAIT} and ${SHORT_VIEWPORT}`,
  "--low-not-phone": `${WIDE_QUERY} and ${SHORT_VIEWPORT}, ${LANDSCAPE} and ${SHORT_VIEWPORT}`,
} as const;
