import { deepEqual } from "../../../base/equality.ts";
import type { ViewStore } from "../viewStore.ts";
import type { ClassSessionState } from "./lectureState.ts";

/** Updates the lecture's class session in the store. Does nothing if there is no session. */
export function updateClassSession(
  store: ViewStore,
  change: (classSession: ClassSessionState) => Partial<ClassSessionState>,
): void {
  const { presenting } = store.getState();
  if (presenting?.classSession === undefined) return;
  const classSession = { ...presenting.classSession, ...change(presenting.classSession) };
  if (!deepEqual(classSession, presenting.classSession))
    store.setState({ presenting: { ...presenting, classSession } });
}
