/** The messages between the page of a phone and its worker. */
import type { FollowedRun, OpenShop, PhoneCheck } from "../../data/class/classMessages.ts";
import { hasShops } from "../../data/class/customers.ts";
import type { LinkFollower } from "./linkFollower.ts";
import type { PlayedTurn, TurnWish } from "./playedTurn.ts";
import { type ShopScreen, shopScreen } from "./shopScreen.ts";

/** All that the page knows. Each wish is a whole, so only the newest one has to be answered. */
export interface RunWish {
  readonly run: FollowedRun;
  readonly number: number;
  readonly shop: OpenShop | null;
  /** The search that this phone's owner has chosen; undefined for that of the shop. */
  readonly search: string | undefined;
  readonly turn?: TurnWish | undefined;
}

export interface Sight {
  /** Undefined while the lecturer's run plays. */
  readonly checked: PhoneCheck | undefined;
  /** Undefined while no shop is open. */
  readonly screen: ShopScreen | undefined;
  /** Undefined outside a turn. */
  readonly played?: PlayedTurn | undefined;
}

export async function sightOf(
  follower: LinkFollower,
  { run: followed, number, shop, search }: RunWish,
): Promise<Sight> {
  const { run, check } = follower.follow(followed);
  const checked = check && { check, hash: followed.mark.stand?.hash ?? null };
  if (shop === null || !hasShops(run.state.config.workload)) return { checked, screen: undefined };
  return { checked, screen: await shopScreen(run, number, { ...shop, search: search ?? shop.search }) };
}
