import { useServices } from "../../src/view/ui/shared/hooks/appContext.ts";
import { App } from "../../src/view/ui/shell/App.tsx";
// Preload the lazy modules, so that tests do not have to wait for them.
import "../../src/view/ui/shell/toolbar/ClusterPopup.tsx";
import "../../src/view/ui/shell/toolbar/MenuPopup.tsx";
import "../../src/view/ui/shell/toolbar/ViewMenu.tsx";
import "../../src/view/ui/views/compare/CompareView.tsx";
import "../../src/view/ui/views/cluster/stage/AnswerBadge.tsx";
import "../../src/view/ui/shell/panels/search/SearchPanel.tsx";
import "../../src/view/ui/views/cluster/storyPanel/SearchNarration.tsx";
import "../../src/view/ui/shell/dialogs/Dialogs.tsx";
import "../../src/view/ui/views/map/EmbeddingMap.tsx";
import "../../src/view/ui/shell/panels/events/EventsPanel.tsx";
import "../../src/view/ui/shell/panels/settings/SettingsPanel.tsx";
import "../../src/view/ui/shell/panels/search/RanksAndOptions.tsx";
import "../../src/view/ui/shell/panels/PanelMenu.tsx";
import "../../src/view/ui/shell/panels/search/ResultPage.tsx";
import "../../src/view/ui/shell/panels/following/WritePanel.tsx";
import "../../src/view/ui/views/cluster/stage/StageMenu.tsx";
import "../../src/view/ui/views/cluster/stage/LegendPopup.tsx";
import "../../src/view/ui/shell/notices/eventAnnouncements.ts";
import "../../src/view/ui/shell/timeline/BranchPopup.tsx";
import "../../src/view/ui/shell/timeline/LaneMenu.tsx";
import "../../src/view/ui/shell/timeline/RunToMenu.tsx";
import "../../src/view/ui/shell/timeline/MetricsDialog.tsx";
import { inlineServices } from "./inlineServices.ts";
import { type RenderOptions, renderPart } from "./renderPart.tsx";

function Page() {
  return <App services={useServices()} />;
}

/** Renders the whole page, which nearly every change affects. To test one part, use `renderPart`. */
export const renderApp = (options: RenderOptions = {}) => renderPart(<Page />, { ...inlineServices, ...options });
