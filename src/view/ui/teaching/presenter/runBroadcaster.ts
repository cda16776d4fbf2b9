/**
 * Broadcasts the lecturer's run, its position and the shop to the phones. Also submits their orders and works out what
 * they see.
 */
import { errorMessage } from "../../../../base/formatText.ts";
import type { LecturerRequest, RosterPhone } from "../../../../data/classroom/classMessages.ts";
import { COMMIT_MARK_INTERVAL_MS, MAX_FOLLOWED_LINK_LENGTH } from "../../../../data/classroom/limits.ts";
import { PHONE_SEARCH_RESULT_COUNT } from "../../../../data/classroom/phoneOrders.ts";
import { embedQuery } from "../../../../data/datasets/embedQuery.ts";
import { createPhoneRunLink, toCommitMark, whyPhonesCannotFollow } from "../../../../data/link/followedRun.ts";
import { inputsDigest } from "../../../../data/scenarios/exportScenario.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import type { RunInputs, RunProgress } from "../../../../model/protocol/session.ts";
import type { ClassCustomers } from "../../../store/lessons/lectureState.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { countOrderOutcomes, groupPhonesByClient } from "./customerStats.ts";
import { submitPhoneOrders } from "./phoneOrders.ts";
import { getPhoneShop, MANUAL_SHOP_KEY, type PhoneShop } from "./phoneShop.ts";

/** Orders are batched, because each batch resends the whole share link to every phone. */
const ORDER_BATCH_INTERVAL_MS = 1_000;

export class RunBroadcaster {
  readonly #services: AppServices;
  readonly #send: (message: LecturerRequest) => void;
  /** The products that phones want to order, by the number of the phone. */
  readonly #pendingOrders = new Map<number, number>();
  /** The numbers of the phones that can show a shop now; undefined before the first roster. */
  #numbers: readonly number[] | undefined;
  #link: { readonly digest: string; readonly link: string } | undefined;
  /** The inputs of the last broadcast, so that a paused run costs nothing. */
  #lastStateKey = "";
  #orderedAt = 0;
  #isClosed = false;

  constructor(services: AppServices, send: (message: LecturerRequest) => void) {
    this.#services = services;
    this.#send = send;
  }

  /** Broadcasting starts with the first roster, so nothing happens without a class session. */
  takePhones(phones: readonly RosterPhone[]): void {
    const isFirst = this.#numbers === undefined;
    const capable = phones.filter(({ isConnected, check }) => isConnected && (check === null || check === "same"));
    this.#numbers = capable.map(({ number }) => number);
    if (isFirst) void this.#runLoop();
  }

  takeOrders(orders: readonly { readonly number: number; readonly product: number }[]): void {
    for (const { number, product } of orders) this.#pendingOrders.set(number, product);
  }

  close(): void {
    this.#send({ kind: "shop", shop: null });
    this.#send({ kind: "run", run: null });
    this.#isClosed = true;
  }

  async #runLoop(): Promise<void> {
    while (!this.#isClosed) {
      const pause = new Promise((resolve) => setTimeout(resolve, COMMIT_MARK_INTERVAL_MS));
      try {
        await this.#broadcast();
      } catch (error) {
        this.#fallBackToVoting(`the simulation did not respond (${errorMessage(error)})`);
        this.#lastStateKey = "";
      }
      await pause;
    }
  }

  async #broadcast(): Promise<void> {
    const { frames, store, session } = this.#services;
    const frame = frames.latest;
    // A manually opened shop does not reappear after a lesson.
    if (selectLessonProgress(store.getState()) !== undefined) store.getState().withdrawSearchFromPhones();
    if (frame === undefined || frame.loadProgress !== undefined || frame.preview !== undefined) return;
    await this.#submitOrders();
    const { runId, virtualNow, runHash, isPlaying } = frame;
    const markedShopId = store.getState().lecture?.classSession?.markedShopId;
    const facts = [runId, virtualNow, runHash, isPlaying, getPhoneShop(store.getState()), markedShopId, this.#numbers];
    if (JSON.stringify(facts) === this.#lastStateKey) return;
    this.#lastStateKey = JSON.stringify(facts);
    const progress = await session.query("progress");
    const reason = whyPhonesCannotFollow(progress.inputs.config, progress.eventCount);
    if (reason !== undefined) return this.#fallBackToVoting(reason);
    const link = this.#linkTo(progress.inputs);
    if (link.length > MAX_FOLLOWED_LINK_LENGTH) return this.#fallBackToVoting("this run’s link is too long");
    store.getState().phonesFollowRun();
    const shop = getPhoneShop(store.getState());
    this.#sendIfOpen({ kind: "run", run: { link, mark: toCommitMark(progress, isPlaying) } });
    const offer = shop && { search: shop.search, takesOrders: shop.takesOrders, isTold: markedShopId === shop.key };
    this.#sendIfOpen({ kind: "shop", shop: offer ?? null });
    const customers = shop && (await this.#computeCustomers(shop, frame, progress));
    store.getState().customersComputed(customers);
  }

  async #submitOrders(): Promise<void> {
    if (getPhoneShop(this.#services.store.getState())?.takesOrders !== true) this.#pendingOrders.clear();
    if (this.#pendingOrders.size === 0 || Date.now() - this.#orderedAt < ORDER_BATCH_INTERVAL_MS) return;
    await submitPhoneOrders(this.#services, this.#pendingOrders);
    this.#orderedAt = Date.now();
  }

  #linkTo(inputs: RunInputs): string {
    const digest = inputsDigest(inputs);
    if (this.#link?.digest !== digest) this.#link = { digest, link: createPhoneRunLink(inputs) };
    return this.#link.link;
  }

  async #computeCustomers(
    { key, search, takesOrders }: PhoneShop,
    frame: Frame,
    progress: RunProgress,
  ): Promise<ClassCustomers> {
    const { dataset, embedding } = frame.config.workload;
    const query = embedQuery(dataset, search, embedding);
    if (!query.ok) throw new Error(query.message);
    const comparison = await this.#services.session.query("search", query.vector, PHONE_SEARCH_RESULT_COUNT);
    const orders = countOrderOutcomes(progress);
    const isAboutOrders = orders.given > 0 || (takesOrders && key !== MANUAL_SHOP_KEY);
    return {
      search,
      ...groupPhonesByClient(frame, comparison, this.#numbers ?? []),
      orders: isAboutOrders ? orders : undefined,
    };
  }

  #fallBackToVoting(whyVotesOnly: string): void {
    this.#sendIfOpen({ kind: "shop", shop: null });
    this.#sendIfOpen({ kind: "run", run: null });
    this.#services.store.getState().phonesCannotFollowRun(whyVotesOnly);
  }

  /** A broadcast that finishes after the lecture has ended must not reopen the shop. */
  #sendIfOpen(message: LecturerRequest): void {
    if (!this.#isClosed) this.#send(message);
  }
}
