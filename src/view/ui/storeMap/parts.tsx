import { part } from "../controls/part.tsx";

/** The map of all shards. Its code is loaded when the map is first opened, later than the other parts. */
export const StoreMap = part("The map", () => import("./StoreMap.tsx"));
