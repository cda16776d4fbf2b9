/** Matches if the user has asked the system for less animation. */
export const REDUCED_MOTION_QUERY = "(prefers-reduced-motion: reduce)";
