// Preload the lazy modules, so that tests do not have to wait for them.
import "../../src/view/ui/shell/panels/search/SearchPanel.tsx";
import "../../src/view/ui/shell/panels/events/EventsPanel.tsx";
import "../../src/view/ui/shell/panels/settings/SettingsPanel.tsx";
import "../../src/view/ui/shell/panels/search/RanksAndOptions.tsx";
import "../../src/view/ui/shell/panels/PanelMenu.tsx";
import "../../src/view/ui/shell/panels/search/ResultPage.tsx";
import "../../src/view/ui/shell/panels/following/WritePanel.tsx";
import { SidePanel } from "../../src/view/ui/shell/panels/SidePanel.tsx";
import { useSearchPolling } from "../../src/view/ui/shell/panels/search/useSearchPolling.ts";
import { type RenderOptions, renderPart } from "./renderPart.tsx";

export function PollingPanel() {
  useSearchPolling();
  return <SidePanel />;
}

/** Renders only the side panel. */
export const renderPanel = (options: RenderOptions = {}) => renderPart(<PollingPanel />, options);
