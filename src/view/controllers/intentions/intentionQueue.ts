/**
 * The one queue for everything that changes or moves the run. Intentions are applied one at a time, in the order of
 * their inputs, and each is decided from the run as the earlier ones have left it.
 */

import { errorMessage } from "../../../base/formatText.ts";
import type { ClusterSession } from "../../../model/protocol/session.ts";
import type { FrameFeed } from "../../store/frameFeed.ts";
import type { Notice } from "../../store/notices/noticeState.ts";
import type { ViewStore } from "../../store/viewStore.ts";
import type { AppServices, IntentionOptions, Intentions, Turn } from "../services.ts";
import { RunTransaction } from "./runTransaction.ts";

/** Further inputs are refused, so that a stuck key or script cannot keep the page busy for minutes. */
export const MAX_WAITING_INTENTIONS = 200;

/** A seek that has taken this many wall-clock milliseconds gives way to a newer one. A quicker one is shown first. */
const SEEK_TIMEOUT_MS = 200;

interface Entry {
  readonly options: IntentionOptions;
  readonly perform: () => Promise<void>;
  /** Ends the intention without performing it. */
  readonly skip: () => void;
}

export class IntentionQueue implements Intentions {
  readonly #session: ClusterSession;
  readonly #store: ViewStore;
  readonly #feed: Pick<FrameFeed, "refresh">;
  readonly #waiting: Entry[] = [];
  #current: { readonly entry: Entry; readonly beganMs: number } | undefined;
  #turn: Turn | undefined;
  #isFrozen = false;
  #afterEach: (() => Promise<void>) | undefined;
  #last: Promise<unknown> = Promise.resolve();
  /** The reasons for the refusals since the queue was last empty, and the notice that shows them. */
  #refusals: { readonly reasons: ReadonlySet<string>; readonly notice: Notice | undefined } | undefined;

  constructor(session: ClusterSession, store: ViewStore, feed: Pick<FrameFeed, "refresh">) {
    this.#session = session;
    this.#store = store;
    this.#feed = feed;
  }

  get isBusy(): boolean {
    return this.#current !== undefined;
  }

  append<Result>(
    services: AppServices,
    apply: (turn: Turn) => Promise<Result>,
    options: IntentionOptions,
  ): Promise<Result | undefined> {
    if (services === this.#turn) return this.#apply(this.#turn, apply, options);
    if (options.isSeek) this.#dropEarlierSeek();
    if (this.#waiting.length >= MAX_WAITING_INTENTIONS) {
      this.#refuse("Too many actions are waiting.");
      return Promise.resolve(undefined);
    }
    const result = new Promise<Result | undefined>((resolve) => {
      const perform = async (): Promise<void> => resolve(await this.#transact(services, apply, options));
      this.#waiting.push({ options, perform, skip: () => resolve(undefined) });
    });
    this.#last = result;
    if (this.isBusy) this.#store.getState().countWaiting(this.#waiting.length);
    else void this.#drain();
    return result;
  }

  track(input: () => void): Promise<void> | undefined {
    const before = this.#last;
    input();
    if (this.#last === before) return undefined;
    return this.#last.then(() => this.#guard(() => this.#feed.refresh()));
  }

  afterEach(listener: () => Promise<void>): void {
    this.#afterEach = listener;
  }

  cancel(): void {
    void this.#guard(() => this.#session.cancelOpening());
  }

  #dropEarlierSeek(): void {
    if (this.#waiting.at(-1)?.options.isSeek) this.#waiting.pop()?.skip();
    if (this.#waiting.length > 0 || !this.#current?.entry.options.isSeek) return;
    if (performance.now() - this.#current.beganMs >= SEEK_TIMEOUT_MS) this.cancel();
  }

  async #drain(): Promise<void> {
    for (let entry = this.#waiting.shift(); entry !== undefined; entry = this.#waiting.shift()) {
      this.#current = { entry, beganMs: performance.now() };
      this.#store.getState().countWaiting(this.#waiting.length);
      await entry.perform();
      this.#keepRefusalsShown();
      if (this.#afterEach !== undefined) await this.#afterEach();
    }
    this.#current = undefined;
    this.#refusals = undefined;
    this.#store.getState().queueEmptied();
  }

  async #transact<Result>(
    services: AppServices,
    apply: (turn: Turn) => Promise<Result>,
    options: IntentionOptions,
  ): Promise<Result | undefined> {
    const run = new RunTransaction(this.#session, this.#store, this.#feed);
    const turn: Turn = { ...services, run, refuse: (reason) => this.#refuse(reason) };
    this.#turn = turn;
    const result = await this.#apply(turn, apply, options);
    this.#turn = undefined;
    run.close();
    // Time stays frozen for the intentions that wait, because the user gave them while it stood still.
    if (this.#isFrozen && this.#waiting.length === 0) {
      this.#isFrozen = false;
      void this.#guard(() => this.#session.setFrozen(false));
    }
    return result;
  }

  #apply<Result>(
    turn: Turn,
    apply: (turn: Turn) => Promise<Result>,
    { isBlind = false }: IntentionOptions,
  ): Promise<Result | undefined> {
    return this.#guard(async () => {
      if (!isBlind) {
        this.#isFrozen = true;
        await turn.run.begin();
      }
      return await apply(turn);
    });
  }

  async #guard<Result>(work: () => Promise<Result>): Promise<Result | undefined> {
    try {
      return await work();
    } catch (error) {
      this.#refuse(`That did not work: ${errorMessage(error)}`);
      return undefined;
    }
  }

  #refuse(reason: string): void {
    const reasons = new Set([...(this.#refusals?.reasons ?? []), reason]);
    this.#store.getState().notify([...reasons].join(" "));
    if (this.isBusy) this.#refusals = { reasons, notice: this.#store.getState().notice };
  }

  /** The notice of the next intention would replace a refusal before anyone could read it. */
  #keepRefusalsShown(): void {
    const { notice, notifyInFull } = this.#store.getState();
    if (this.#refusals === undefined || notice === this.#refusals.notice) return;
    const { reasons } = this.#refusals;
    notifyInFull([...reasons, notice?.text ?? ""].join(" ").trim(), notice?.action);
    this.#refusals = { reasons, notice: this.#store.getState().notice };
  }
}
