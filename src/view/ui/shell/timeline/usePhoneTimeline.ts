import { useEffect } from "react";
import { useServices } from "../../shared/hooks/appContext.ts";

/**
 * A phone has space for either a panel or the expanded timeline, so opening one closes the other. Jumping to a time
 * expands the timeline, because the clock is there. An item stays followed meanwhile, and its panel returns afterwards.
 */
export function usePhoneTimeline(isPhone: boolean): void {
  const { store } = useServices();
  useEffect(() => {
    if (!isPhone) return undefined;
    return store.subscribe((state, before) => {
      if (state.clockFocusRequests !== before.clockFocusRequests) store.setState({ isTimelineOpen: true });
      if (before.isTimelineOpen && !state.isTimelineOpen && state.isFollowing) store.setState({ isPanelOpen: true });
      if (!state.isTimelineOpen || !state.isPanelOpen) return;
      if (before.isTimelineOpen && !before.isPanelOpen) store.setState({ isTimelineOpen: false });
      else if (before.isPanelOpen && !before.isTimelineOpen) {
        state.closePanel();
        store.setState({ isFollowing: state.isFollowing });
      }
    });
  }, [store, isPhone]);
}
