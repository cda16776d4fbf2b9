/** Effects of a step. A run has millions of steps with one effect or none, so all steps of a thread share a buffer. */
import type { Effect } from "../protocol/replication/step.ts";

const NOTHING: readonly Effect[] = [];
/** Fills the unused places of the buffer, so that it keeps no old effect in memory. */
const FREE: Effect = { kind: "report", event: { kind: "quarantineEnded" } };

/** A buffer for the effects (messages, disk writes, reports) that one step asks for. */
export class EffectBuffer {
  readonly #room: Effect[] = new Array<Effect>(64).fill(FREE);
  #count = 0;

  push(effect: Effect): void {
    this.#room[this.#count] = effect;
    this.#count += 1;
  }

  /** Returns all effects in order, and empties the buffer. */
  take(): readonly Effect[] {
    const count = this.#count;
    if (count === 0) return NOTHING;
    const asked = this.#room.slice(0, count);
    this.#count = 0;
    for (let at = 0; at < count; at += 1) this.#room[at] = FREE;
    return asked;
  }
}
