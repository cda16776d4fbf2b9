/** Shows the failover drill for a link in the address bar, or after a reload. The drill's view reads the link. */
import { loadShownDrill } from "../../storage/shownDrill.ts";
import { isLayerEntry } from "../browser/backButton.ts";
import { isEmbedded } from "../browser/embedUrl.ts";
import type { AppServices } from "../hooks/appContext.ts";

export function isDrillLink(hash: string): boolean {
  return hash.startsWith("#drill=");
}

/** Removes the link from the address, because its history entry becomes the stage's, to which Back returns. */
export function openDrillLink({ store }: AppServices): void {
  const drillLink = location.hash.slice(1);
  history.replaceState(history.state, "", `${location.pathname}${location.search}`);
  store.setState({ picture: "drill", drillLink });
}

/** Must run before the page mounts, which would otherwise leave the table's history entry after a reload. */
export function openInitialDrill(services: AppServices): void {
  const { store } = services;
  if (isEmbedded()) {
    if (!isDrillLink(location.hash)) return;
    store.getState().notifyToStay("The failover drill does not fit in this frame. Choose “Open full page” to see it.");
  } else if (isDrillLink(location.hash)) openDrillLink(services);
  else {
    const drillLink = isLayerEntry() ? loadShownDrill() : undefined;
    if (drillLink !== undefined) store.setState({ picture: "drill", drillLink });
  }
}
