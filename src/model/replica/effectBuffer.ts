/** Effects of a step. A run has millions of steps with one effect or none, so all steps of a thread share a buffer. */
import type { Effect } from "../protocol/replication/step.ts";

const NO_EFFECTS: readonly Effect[] = [];
/** Fills the unused places of the buffer, so that it keeps no old effect in memory. */
const FILLER_EFFECT: Effect = { kind: "report", event: { kind: "quarantineEnded" } };

/** A buffer for the effects (messages, disk writes, reports) that one step asks for. */
export class EffectBuffer {
  readonly #slots: Effect[] = new Array<Effect>(64).fill(FILLER_EFFECT);
  #count = 0;

  push(effect: Effect): void {
    this.#slots[this.#count] = effect;
    this.#count += 1;
  }

  /** Returns all effects in order, and empties the buffer. */
  drain(): readonly Effect[] {
    const count = this.#count;
    if (count === 0) return NO_EFFECTS;
    const effects = this.#slots.slice(0, count);
    this.#count = 0;
    for (let index = 0; index < count; index += 1) this.#slots[index] = FILLER_EFFECT;
    return effects;
  }
}
