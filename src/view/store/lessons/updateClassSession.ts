import { deepEqual } from "../../../base/equality.ts";
import type { ViewStore } from "../viewStore.ts";
import type { ClassSessionState } from "./lectureState.ts";

/** Updates the lecture's class session in the store. Does nothing if there is no session. */
export function updateClassSession(
  store: ViewStore,
  change: (classSession: ClassSessionState) => Partial<ClassSessionState>,
): void {
  const { lecture } = store.getState();
  if (lecture?.classSession === undefined) return;
  const classSession = { ...lecture.classSession, ...change(lecture.classSession) };
  if (!deepEqual(classSession, lecture.classSession)) store.setState({ lecture: { ...lecture, classSession } });
}
