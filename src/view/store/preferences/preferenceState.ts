/** The user's choices that apply to every run. */

/** The user's theme preference. "system" follows the operating system. */
export type ThemeChoice = "light" | "dark" | "system";
export type AppliedTheme = "light" | "dark";

export interface PreferenceState {
  readonly theme: ThemeChoice;
  readonly appliedTheme: AppliedTheme;
  /** True when single letters work as keyboard shortcuts. Otherwise only combinations with Ctrl or Cmd work. */
  readonly hasSingleKeyShortcuts: boolean;
  /** True if the drawing includes protocol marks, such as commit positions and election timers. */
  readonly showsProtocolMarks: boolean;
  /** True when the feed also shows routine events such as acknowledgements and answers. */
  readonly showsRoutineEvents: boolean;
}

export const INITIAL_PREFERENCE_STATE: PreferenceState = {
  theme: "system",
  appliedTheme: "light",
  hasSingleKeyShortcuts: true,
  showsProtocolMarks: false,
  showsRoutineEvents: false,
};
