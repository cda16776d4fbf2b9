/** The messages between the phone page and its worker, and the worker's request handler. */
import type { FollowedRun, PhoneCheck, PhoneShopState } from "../../data/classroom/classMessages.ts";
import { hasProductClients } from "../../data/classroom/phoneOrders.ts";
import type { RunFollower } from "./runFollower.ts";
import { buildShopScreen, type ShopScreen } from "./shopScreen.ts";
import type { ExerciseRequest, SimulatedExercise } from "./simulateExercise.ts";

/** Each request carries the complete state, so only the newest needs a response. */
export interface PhoneWorkerRequest {
  readonly run: FollowedRun;
  readonly number: number;
  readonly shop: PhoneShopState | null;
  /** The search chosen on this phone, or undefined to use the lecturer's search. */
  readonly search: string | undefined;
  readonly turn?: ExerciseRequest | undefined;
}

export interface PhoneWorkerResponse {
  /** The result of comparing run hashes. Undefined while the lecturer's run is playing. */
  readonly hashCheck: PhoneCheck | undefined;
  /** Undefined while no shop is open. */
  readonly screen: ShopScreen | undefined;
  /** Undefined outside an exercise. */
  readonly simulation?: SimulatedExercise | undefined;
}

export async function handlePhoneRequest(
  follower: RunFollower,
  { run: followedRun, number, shop, search }: PhoneWorkerRequest,
): Promise<PhoneWorkerResponse> {
  const { run, check } = follower.follow(followedRun);
  const hashCheck = check && { check, hash: followedRun.mark.stand?.hash ?? null };
  if (shop === null || !hasProductClients(run.state.config.workload)) return { hashCheck, screen: undefined };
  return { hashCheck, screen: await buildShopScreen(run, number, { ...shop, search: search ?? shop.search }) };
}
