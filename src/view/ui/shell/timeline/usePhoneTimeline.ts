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
      if (state.clockFocus !== before.clockFocus) store.setState({ footOpen: true });
      if (before.footOpen && !state.footOpen && state.isFollowing) store.setState({ sheetOpen: true });
      if (!state.footOpen || !state.sheetOpen) return;
      if (before.footOpen && !before.sheetOpen) store.setState({ footOpen: false });
      else if (before.sheetOpen && !before.footOpen) {
        state.closePanel();
        store.setState({ isFollowing: state.isFollowing });
      }
    });
  }, [store, isPhone]);
}
