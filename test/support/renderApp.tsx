/**
 * The whole page on a fake session: do what a person does, read what they see, look at the commands that left. Frames come
 * when the test emits them; there is no animation loop and no clock.
 */
import { act, render } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import type { ReactNode } from "react";
import { compareApi } from "../../src/host/compare.ts";
import type { OpenComparison } from "../../src/model/protocol/comparison.ts";
import type { Frame } from "../../src/model/protocol/frame.ts";
import { frameApplier } from "../../src/view/store/applyFrame.ts";
import { FrameCollector } from "../../src/view/store/frameCollector.ts";
import { FrameSource } from "../../src/view/store/frameSource.ts";
import { createViewStore } from "../../src/view/store/viewStore.ts";
import { App } from "../../src/view/ui/App.tsx";
import { AppContext, type AppServices } from "../../src/view/ui/appContext.ts";
// What the page loads when it is opened is there at once, so that a test waits for what it is about.
import "../../src/view/ui/bar/KindPopup.tsx";
import "../../src/view/ui/bar/MenuPopup.tsx";
import "../../src/view/ui/compare/CompareDialog.tsx";
import "../../src/view/ui/customer/AnswerArrow.tsx";
import "../../src/view/ui/customer/CustomerWindow.tsx";
import "../../src/view/ui/customer/CustomerWords.tsx";
import "../../src/view/ui/dialogs/Dialogs.tsx";
import "../../src/view/ui/map/MapPicture.tsx";
import "../../src/view/ui/panels/events/EventsPanel.tsx";
import "../../src/view/ui/panels/settings/SettingsPanel.tsx";
import "../../src/view/ui/panels/search/Answers.tsx";
import "../../src/view/ui/panels/search/AnswersDialog.tsx";
import "../../src/view/ui/panels/search/AskAsClient.tsx";
import "../../src/view/ui/panels/shop/ShopPanel.tsx";
import "../../src/view/ui/panels/write/WritePanel.tsx";
import "../../src/view/ui/stage/FigureMenu.tsx";
import "../../src/view/ui/stage/LegendPopup.tsx";
import "../../src/view/ui/notices/tellTurns.ts";
import "../../src/view/ui/time/BranchPopup.tsx";
import "../../src/view/ui/time/BreakMenu.tsx";
import "../../src/view/ui/time/LaneMenu.tsx";
import "../../src/view/ui/time/RunToMenu.tsx";
import "../../src/view/ui/time/ValuesDialog.tsx";
import { SidePanel } from "../../src/view/ui/panels/SidePanel.tsx";
import { Stage } from "../../src/view/ui/stage/Stage.tsx";
import { type FakeParts, FakeSession } from "./fakeSession.ts";
import { servicesHere } from "./planHere.ts";

/** The comparisons whose columns nobody has changed, by their order: most tests ask for the same one. */
const comparisons = new Map<string, ReturnType<typeof compareApi>>();

/** Runs are compared by the model itself, in this thread, which does something else between two slices. */
const compareHere: OpenComparison = (order) => {
  const key = JSON.stringify(order);
  const api = comparisons.get(key) ?? compareApi(order);
  comparisons.set(key, api);
  const { advance, pictures } = api;
  const choose: typeof api.choose = (columns) => {
    comparisons.delete(key);
    return api.choose(columns);
  };
  const pause = () => new Promise((resolve) => setTimeout(resolve));
  return { advance: () => pause().then(advance), choose, pictures, close: () => undefined };
};

interface AppParts
  extends FakeParts,
    Partial<Pick<AppServices, "openComparison" | "planScenes" | "measureStores" | "readElsewhere">> {
  /** Whether the page shows everything, as after the key I, or begins as at a first visit. */
  readonly shows?: "all" | "plain";
  /** The one part that a test is about, in the place of the page: the stage alone costs a fifth. */
  readonly only?: ReactNode;
}

/** Renders the stage alone, for tests of its picture and its menus, which open in the main part of the page. */
export const renderStage = (parts: AppParts = {}) =>
  renderApp({
    ...parts,
    only: (
      <main>
        <Stage />
      </main>
    ),
  });

/** Renders the side panel alone, for tests of one of its tabs. */
export const renderPanel = (parts: AppParts = {}) =>
  renderApp({ ...parts, only: <SidePanel isTall={false} onTall={() => undefined} /> });

/** Renders the page and shows it the fake's frame. */
export async function renderApp(parts: AppParts = {}) {
  const session = new FakeSession(parts);
  const services = {
    session,
    frames: new FrameSource(),
    store: createViewStore(),
    openComparison: parts.openComparison ?? compareHere,
    ...servicesHere,
    planScenes: parts.planScenes ?? servicesHere.planScenes,
    measureStores: parts.measureStores ?? servicesHere.measureStores,
    readElsewhere: parts.readElsewhere ?? servicesHere.readElsewhere,
  };
  const collector = new FrameCollector();
  const apply = frameApplier(services.store);
  const emit = (change: Partial<Frame> = {}) =>
    act(async () => {
      session.show(change);
      const frame = await session.pull();
      collector.add(frame);
      services.frames.publish(frame);
      const batch = collector.take();
      if (batch !== undefined) apply(batch);
    });
  const user = userEvent.setup();
  localStorage.clear();
  render(
    parts.only === undefined ? <App services={services} /> : <AppContext value={services}>{parts.only}</AppContext>,
  );
  if (parts.shows !== "plain") act(() => services.store.getState().showAll(true));
  await emit();
  return { user, session, store: services.store, services, emit };
}
