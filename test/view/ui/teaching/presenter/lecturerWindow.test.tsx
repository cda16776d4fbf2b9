// Browsers allow a popup only during the user gesture that requests it.
import { afterEach, expect, it, vi } from "vitest";
import { isLectureId } from "../../../../../src/view/store/lessons/lectureState.ts";
import { openLecturerWindow } from "../../../../../src/view/ui/teaching/presenter/presentationLifecycle.ts";

afterEach(() => {
  vi.restoreAllMocks();
  for (const name of ["fullscreenElement", "exitFullscreen"]) Reflect.deleteProperty(document, name);
});

it("opens the lecturer's window synchronously, then leaves full screen", () => {
  const open = vi.spyOn(window, "open").mockReturnValue(null);
  const exitFullscreen = vi.fn(() => new Promise<void>(() => undefined));
  Object.assign(document, { fullscreenElement: document.body, exitFullscreen });
  const lecture = "1a-2b-3c-4d";
  if (!isLectureId(lecture)) throw new Error("This is the id of no lecture.");
  void openLecturerWindow(lecture);
  expect(open).toHaveBeenCalledOnce();
  expect(exitFullscreen).toHaveBeenCalledOnce();
});
