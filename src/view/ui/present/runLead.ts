/** Leads the phones through the lecturer's run: it sends link, mark and shop, takes orders, and counts the customers. */
import { errorWords } from "../../../base/wording.ts";
import type { LeadOrder, RosterPhone } from "../../../data/class/classMessages.ts";
import { PRODUCTS_ON_PHONE } from "../../../data/class/customers.ts";
import { linkToFollow, runMarkOf, whyNotFollowed } from "../../../data/class/followed.ts";
import { LONGEST_FOLLOWED_LINK, MARK_EVERY } from "../../../data/class/limits.ts";
import { embedQuery } from "../../../data/query.ts";
import { inputsDigest } from "../../../data/scenarios/scenarioOf.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import type { RunInputs, RunProgress } from "../../../model/protocol/session.ts";
import { changeRoom } from "../../store/changeRoom.ts";
import { playOf } from "../../store/course.ts";
import type { ClassCustomers } from "../../store/presenting.ts";
import type { AppServices } from "../appContext.ts";
import { crowdsAt, orderFates } from "./classCustomers.ts";
import { giveOrders } from "./phoneOrders.ts";
import { type PhoneShop, SENT_SHOP, shopOnPhones } from "./phoneShop.ts";

/** Real milliseconds between two lists of orders, since each sends the whole link to every phone. */
const ORDERS_EVERY = 1_000;

export class RunLead {
  readonly #services: AppServices;
  readonly #say: (order: LeadOrder) => void;
  /** The products that phones want to order, by the number of the phone. */
  readonly #waiting = new Map<number, number>();
  /** The numbers of the phones that can show a shop now; undefined before the first roster. */
  #numbers: readonly number[] | undefined;
  #link: { readonly digest: string; readonly link: string } | undefined;
  /** All facts that the last look depended on, so that a run that stands costs nothing. */
  #seen = "";
  #orderedAt = 0;
  #isClosed = false;

  constructor(services: AppServices, say: (order: LeadOrder) => void) {
    this.#services = services;
    this.#say = say;
  }

  /** The lead begins with the first roster, so a page without a room does nothing. */
  takePhones(phones: readonly RosterPhone[]): void {
    const isFirst = this.#numbers === undefined;
    const able = phones.filter(({ isConnected, check }) => isConnected && (check === null || check === "same"));
    this.#numbers = able.map(({ number }) => number);
    if (isFirst) void this.#lead();
  }

  takeOrders(orders: readonly { readonly number: number; readonly product: number }[]): void {
    for (const { number, product } of orders) this.#waiting.set(number, product);
  }

  close(): void {
    this.#say({ kind: "shop", shop: null });
    this.#say({ kind: "run", run: null });
    this.#isClosed = true;
  }

  async #lead(): Promise<void> {
    while (!this.#isClosed) {
      const pause = new Promise((resolve) => setTimeout(resolve, MARK_EVERY));
      try {
        await this.#look();
      } catch (error) {
        this.#votesOnly(`the run did not answer (${errorWords(error)})`);
        this.#seen = "";
      }
      await pause;
    }
  }

  async #look(): Promise<void> {
    const { frames, store, session } = this.#services;
    const frame = frames.latest;
    // A shop that was sent from a free run does not come back after a lesson.
    if (playOf(store.getState()) !== undefined) changeRoom(store, () => ({ sentSearch: undefined }));
    if (frame === undefined || frame.opening !== undefined || frame.preview !== undefined) return;
    await this.#giveOrders(frame);
    const { runId, virtualNow, runHash, playing } = frame;
    const toldIn = store.getState().presenting?.room?.toldIn;
    const facts = [runId, virtualNow, runHash, playing, shopOnPhones(store.getState()), toldIn, this.#numbers];
    if (JSON.stringify(facts) === this.#seen) return;
    this.#seen = JSON.stringify(facts);
    const progress = await session.ask("progress");
    const why = whyNotFollowed(progress.inputs.config, progress.events);
    if (why !== undefined) return this.#votesOnly(why);
    const link = this.#linkTo(progress.inputs);
    if (link.length > LONGEST_FOLLOWED_LINK) return this.#votesOnly("the link of this run is too long");
    changeRoom(store, () => ({ whyVotesOnly: undefined }));
    const shop = shopOnPhones(store.getState());
    this.#tell({ kind: "run", run: { link, mark: runMarkOf(progress, playing) } });
    const open = shop && { search: shop.search, takesOrders: shop.takesOrders, isTold: toldIn === shop.key };
    this.#tell({ kind: "shop", shop: open ?? null });
    const customers = shop && (await this.#customersOf(shop, frame, progress));
    changeRoom(store, () => ({ customers }));
  }

  async #giveOrders(frame: Frame): Promise<void> {
    if (shopOnPhones(this.#services.store.getState())?.takesOrders !== true) this.#waiting.clear();
    if (this.#waiting.size === 0 || Date.now() - this.#orderedAt < ORDERS_EVERY) return;
    await giveOrders(this.#services, this.#waiting, frame);
    this.#orderedAt = Date.now();
  }

  #linkTo(inputs: RunInputs): string {
    const digest = inputsDigest(inputs);
    if (this.#link?.digest !== digest) this.#link = { digest, link: linkToFollow(inputs) };
    return this.#link.link;
  }

  async #customersOf(
    { key, search, takesOrders }: PhoneShop,
    frame: Frame,
    progress: RunProgress,
  ): Promise<ClassCustomers> {
    const { dataset, embedding } = frame.config.workload;
    const query = embedQuery(dataset, search, embedding);
    if (!query.ok) throw new Error(query.message);
    const comparison = await this.#services.session.ask("search", query.vector, PRODUCTS_ON_PHONE);
    const orders = orderFates(progress);
    const isAboutOrders = orders.given > 0 || (takesOrders && key !== SENT_SHOP);
    return { search, ...crowdsAt(frame, comparison, this.#numbers ?? []), orders: isAboutOrders ? orders : undefined };
  }

  #votesOnly(whyVotesOnly: string): void {
    this.#tell({ kind: "shop", shop: null });
    this.#tell({ kind: "run", run: null });
    changeRoom(this.#services.store, () => ({ whyVotesOnly, customers: undefined }));
  }

  /** A look that ends after the lecture must not open the shop again. */
  #tell(order: LeadOrder): void {
    if (!this.#isClosed) this.#say(order);
  }
}
