import type { Layer } from "../layout/layoutState.ts";
import type { PageState, StateChange, Transitions } from "../uiState.ts";
import type { AppliedTheme, ThemeChoice } from "./preferenceState.ts";

/** The choices that the browser remembers between visits. */
interface StoredPreferences extends Pick<PageState, "showsProtocolMarks" | "isTimelineOpen" | "hasSingleKeyShortcuts"> {
  readonly isPanelOpen: boolean;
}

export const preferenceActions = {
  /** A link to a search or a followed item may have opened the panel already, and it then stays open. */
  restorePreferences: (state, { isPanelOpen, ...preferences }: StoredPreferences): StateChange => ({
    ...preferences,
    panelMode: isPanelOpen && state.panelMode === "closed" ? "open" : state.panelMode,
    // A panel that is open stays in front of the remembered timeline.
    layers: [...new Set<Layer>([...state.layers, "timeline"])],
  }),
  chooseTheme: (_, theme: ThemeChoice): StateChange => ({ theme }),
  toggleTheme: ({ appliedTheme }): StateChange => ({ theme: appliedTheme === "light" ? "dark" : "light" }),
  themeApplied: (_, appliedTheme: AppliedTheme): StateChange => ({ appliedTheme }),
  allowSingleKeyShortcuts: (_, hasSingleKeyShortcuts: boolean): StateChange => ({ hasSingleKeyShortcuts }),
  toggleProtocolMarks: ({ showsProtocolMarks }): StateChange => ({ showsProtocolMarks: !showsProtocolMarks }),
  showRoutineEvents: (_, showsRoutineEvents: boolean): StateChange => ({ showsRoutineEvents }),
} satisfies Transitions;
