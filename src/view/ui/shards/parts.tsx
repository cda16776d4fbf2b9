/** The parts for a store of shards. Their code is loaded together, with the first such store. */
import { part } from "../controls/part.tsx";

const late = () => import("./late.ts");

export const ShardGrid = part("The picture of the shards", async () => ({ default: (await late()).ShardGrid }), {
  waiting: <p className="start rows gap-3">The shards are on their way …</p>,
});

/** Makes a part beside the picture of all shards. If their common code is missing, only the picture reports that. */
function beside(name: string, key: keyof Awaited<ReturnType<typeof late>>) {
  return part(name, async () => ({ default: (await late())[key] }), { isQuiet: true });
}

export const ShardCustomer = beside("The customer of all shards", "ShardCustomer");
export const ShardWords = beside("What happens to the shards", "ShardWords");
export const BackToShards = beside("The way back", "BackToShards");
export const ShardSearch = beside("The search in all shards", "ShardSearch");
export const ShardShop = beside("The customers of all shards", "ShardShop");
export const ShardHeadline = beside("What happens to the shards", "ShardHeadline");
