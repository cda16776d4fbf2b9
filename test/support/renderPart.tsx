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
import { AppContext, type AppServices } from "../../src/view/ui/shared/hooks/appContext.ts";
import { connectRun } from "./connectRun.ts";
import { FakeSession, type FakeSessionOptions } from "./fakeSession.ts";

type WorkerServices = Omit<AppServices, "session" | "intentions" | "frames" | "store">;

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
    ...connectRun(session),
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
  const emit = (change: Partial<Frame> = {}) =>
    act(async () => {
      session.show(change);
      await services.feed.refresh();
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
