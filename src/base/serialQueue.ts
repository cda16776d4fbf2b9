/** A FIFO queue that runs async tasks one at a time, like a mutex. */
export class SerialQueue {
  #last: Promise<void> = Promise.resolve();
  #pendingCount = 0;

  /** True while another task is waiting in the queue. */
  get isContended(): boolean {
    return this.#pendingCount > 0;
  }

  /** Runs `work` after all work that was given earlier, and returns its result. */
  enqueue<Result>(work: () => Promise<Result>): Promise<Result> {
    this.#pendingCount += 1;
    const result = this.#last.then(() => {
      this.#pendingCount -= 1;
      return work();
    });
    this.#last = result.then(
      () => undefined,
      () => undefined,
    );
    return result;
  }
}
