/**
 * Renders the app on a fake session, so that a test can act as a user and inspect the commands sent. There is no
 * animation loop or clock: the test emits each frame.
 */

import { act, render } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import type { ReactNode } from "react";
import { createCompareApi } from "../../src/host/compareService.ts";
import type { OpenComparison } from "../../src/model/protocol/comparison.ts";
import type { Frame } from "../../src/model/protocol/frame.ts";
import { createFrameApplier } from "../../src/view/store/applyFrame.ts";
import { FrameCollector } from "../../src/view/store/frameCollector.ts";
import { FrameSource } from "../../src/view/store/frameSource.ts";
import { createViewStore } from "../../src/view/store/viewStore.ts";
import { AppContext, type AppServices } from "../../src/view/ui/shared/hooks/appContext.ts";
import { pullFrame } from "../../src/view/ui/shared/startup/frameLoop.ts";
import { App } from "../../src/view/ui/shell/App.tsx";
// Preload the lazy modules, so that tests do not have to wait for them.
import "../../src/view/ui/shell/toolbar/ClusterPopup.tsx";
import "../../src/view/ui/shell/toolbar/MenuPopup.tsx";
import "../../src/view/ui/shell/toolbar/ViewMenu.tsx";
import "../../src/view/ui/views/compare/CompareView.tsx";
import "../../src/view/ui/views/cluster/stage/AnswerBadge.tsx";
import "../../src/view/ui/shell/panels/search/SearchPanel.tsx";
import "../../src/view/ui/views/cluster/storyPanel/CustomerNarration.tsx";
import "../../src/view/ui/shell/dialogs/Dialogs.tsx";
import "../../src/view/ui/views/map/EmbeddingMap.tsx";
import "../../src/view/ui/shell/panels/events/EventsPanel.tsx";
import "../../src/view/ui/shell/panels/settings/SettingsPanel.tsx";
import "../../src/view/ui/shell/panels/search/RanksAndOptions.tsx";
import "../../src/view/ui/shell/panels/PanelMenu.tsx";
import "../../src/view/ui/shell/panels/shop/ShopPanel.tsx";
import "../../src/view/ui/shell/panels/write/WritePanel.tsx";
import "../../src/view/ui/views/cluster/stage/StageMenu.tsx";
import "../../src/view/ui/views/cluster/stage/LegendPopup.tsx";
import "../../src/view/ui/shell/notices/eventAnnouncements.ts";
import "../../src/view/ui/shell/timeline/BranchPopup.tsx";
import "../../src/view/ui/shell/timeline/LaneMenu.tsx";
import "../../src/view/ui/shell/timeline/RunToMenu.tsx";
import "../../src/view/ui/shell/timeline/MetricsDialog.tsx";
import { SidePanel } from "../../src/view/ui/shell/panels/SidePanel.tsx";
import { Stage } from "../../src/view/ui/views/cluster/stage/Stage.tsx";
import { FakeSession, type FakeSessionOptions } from "./fakeSession.ts";
import { inlineServices } from "./inlineServices.ts";

/** Caches unmodified comparisons by request, since most tests ask for the same one. */
const comparisons = new Map<string, ReturnType<typeof createCompareApi>>();

/** Runs a real comparison in this thread, yielding between slices. */
export const compareInline: OpenComparison = (order) => {
  const key = JSON.stringify(order);
  const api = comparisons.get(key) ?? createCompareApi(order);
  comparisons.set(key, api);
  const { advance, pictures } = api;
  const choose: typeof api.choose = (columns) => {
    comparisons.delete(key);
    return api.choose(columns);
  };
  const pause = () => new Promise((resolve) => setTimeout(resolve));
  return { advance: () => pause().then(advance), choose, pictures, close: () => undefined };
};

interface RenderAppOptions
  extends FakeSessionOptions,
    Partial<
      Pick<AppServices, "openComparison" | "openTrialPool" | "planScenes" | "measureStores" | "readFileInWorker">
    > {
  /** "all" opens what `?show=all` opens. "plain" shows the first-visit view. */
  readonly shows?: "all" | "plain";
  /** Renders only this component. The stage alone is five times faster than the whole page. */
  readonly only?: ReactNode;
}

/** Renders only the stage, inside the `<main>` element that its menus open in. */
export const renderStage = (parts: RenderAppOptions = {}) =>
  renderApp({
    ...parts,
    only: (
      <main>
        <Stage />
      </main>
    ),
  });

/** Renders the side panel alone, for tests of one panel. */
export const renderPanel = (parts: RenderAppOptions = {}) => renderApp({ ...parts, only: <SidePanel /> });

/** Renders the page and shows it the fake's frame. */
export async function renderApp(parts: RenderAppOptions = {}) {
  const session = new FakeSession(parts);
  const services = {
    session,
    frames: new FrameSource(),
    store: createViewStore(),
    openComparison: parts.openComparison ?? compareInline,
    ...inlineServices,
    openTrialPool: parts.openTrialPool ?? inlineServices.openTrialPool,
    planScenes: parts.planScenes ?? inlineServices.planScenes,
    measureStores: parts.measureStores ?? inlineServices.measureStores,
    readFileInWorker: parts.readFileInWorker ?? inlineServices.readFileInWorker,
  };
  const collector = new FrameCollector();
  const apply = createFrameApplier(services.store);
  const emit = (change: Partial<Frame> = {}) =>
    act(async () => {
      session.show(change);
      const frame = await pullFrame(session, services.store);
      collector.add(frame);
      services.frames.publish(frame);
      const batch = collector.take();
      if (batch !== undefined) apply(batch);
    });
  const user = userEvent.setup();
  localStorage.clear();
  sessionStorage.clear();
  render(
    parts.only === undefined ? <App services={services} /> : <AppContext value={services}>{parts.only}</AppContext>,
  );
  if (parts.shows !== "plain")
    act(() => services.store.setState({ showsMarks: true, sheetOpen: true, footOpen: true }));
  await emit();
  return { user, session, store: services.store, services, emit };
}
