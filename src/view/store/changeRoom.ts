import { isSame } from "../../base/equality.ts";
import type { ClassRoom } from "./presenting.ts";
import type { ViewStore } from "./viewStore.ts";

/** Changes the room of the lecture, if it has one. */
export function changeRoom(store: ViewStore, change: (room: ClassRoom) => Partial<ClassRoom>): void {
  const { presenting } = store.getState();
  if (presenting?.room === undefined) return;
  const room = { ...presenting.room, ...change(presenting.room) };
  if (!isSame(room, presenting.room)) store.setState({ presenting: { ...presenting, room } });
}
