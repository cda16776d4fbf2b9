/**
 * Renders a part of the page on a fake session, so that a test can act as a user and inspect the commands sent. There
 * is no animation loop or clock: the test emits each frame.
 *
 * This file imports no component and no worker service, because a change to any import reruns all view tests.
 */

import { act, render } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import type { ReactNode } from "react";
import type { Frame } from "../../src/model/protocol/frame.ts";
import { createFrameApplier } from "../../src/view/store/applyFrame.ts";
import { FrameCollector } from "../../src/view/store/frameCollector.ts";
import { FrameSource } from "../../src/view/store/frameSource.ts";
import { createViewStore } from "../../src/view/store/viewStore.ts";
import { AppContext, type AppServices } from "../../src/view/ui/shared/hooks/appContext.ts";
import { pullFrame } from "../../src/view/ui/shared/startup/frameLoop.ts";
import { FakeSession, type FakeSessionOptions } from "./fakeSession.ts";

type WorkerServices = Omit<AppServices, "session" | "frames" | "store">;

export interface RenderOptions extends FakeSessionOptions, Partial<WorkerServices> {
  /** "all" opens what `?show=all` opens. "plain" shows the first-visit view. */
  readonly shows?: "all" | "plain";
  /** Further parts that the test needs. */
  readonly beside?: ReactNode;
}

export type RenderedPart = Awaited<ReturnType<typeof renderPart>>;

function refuseService(): never {
  throw new Error("This part needs a worker service. Pass it to renderPart, for example from inlineServices.ts.");
}

/** Renders `part` and shows it the fake's frame. */
export async function renderPart(part: ReactNode, options: RenderOptions = {}) {
  const session = new FakeSession(options);
  const services = {
    session,
    frames: new FrameSource(),
    store: createViewStore(),
    openComparison: options.openComparison ?? refuseService,
    openTrialPool: options.openTrialPool ?? refuseService,
    planScenes: options.planScenes ?? refuseService,
    planLessons: options.planLessons ?? refuseService,
    measureCapacities: options.measureCapacities ?? refuseService,
    measureExercises: options.measureExercises ?? refuseService,
    judgePuzzle: options.judgePuzzle ?? refuseService,
    computeHashAt: options.computeHashAt ?? refuseService,
    readFileInWorker: options.readFileInWorker ?? refuseService,
    embeddingService: options.embeddingService ?? {
      findModelProblem: refuseService,
      saveWithVectors: refuseService,
      embedFile: refuseService,
      embedWithModel: refuseService,
      recognize: refuseService,
      cancel: refuseService,
    },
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
    <AppContext value={services}>
      {part}
      {options.beside}
    </AppContext>,
  );
  if (options.shows !== "plain")
    act(() => services.store.patchState({ showsProtocolMarks: true, panelMode: "open", isTimelineOpen: true }));
  await emit();
  return { user, session, store: services.store, services, emit };
}
