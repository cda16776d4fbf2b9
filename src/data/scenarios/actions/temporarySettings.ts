/**
 * Undoes the settings that a scenario changes with `for`. As with faults, the newest active action applies, and an
 * action without `for` replaces all earlier ones.
 */
import type { Setting } from "../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import type { EncodedAction } from "./actionSchema.ts";
import type { ScenarioStep } from "./requestActions.ts";

type Reversible = Extract<Setting, { kind: "setRule" | "setSearchIndex" }>;

export function isReversibleSetting(action: EncodedAction): boolean {
  return action.do === "setRule" || action.do === "setSearchIndex";
}

/** Pairs the start of a temporary setting with its end. */
export interface TemporaryMark {
  readonly id: number;
  readonly isEnd: boolean;
}

/** The value to which a setting returns, and the temporary values that cover it, the oldest first. */
interface Layers {
  readonly base: Reversible;
  readonly active: readonly { readonly id: number; readonly step: Reversible }[];
}

function readCurrent(step: Reversible, { cluster }: RunConfig): Reversible {
  return step.kind === "setRule" ? { ...step, on: cluster.rules[step.rule] } : { ...step, index: cluster.searchIndex };
}

export class TemporarySettings {
  readonly #layers = new Map<string, Layers>();

  /**
   * Call this for every step in order, with the configuration before it. Returns the step to execute, which at the end
   * of a temporary setting restores the earlier value. Returns undefined if a newer value stays in effect.
   */
  resolve(step: ScenarioStep, temporaryMark: TemporaryMark | undefined, config: RunConfig): ScenarioStep | undefined {
    if (step.kind !== "setRule" && step.kind !== "setSearchIndex") return step;
    const name = step.kind === "setRule" ? step.rule : step.kind;
    if (temporaryMark === undefined) {
      this.#layers.delete(name);
      return step;
    }
    const { base, active } = this.#layers.get(name) ?? { base: readCurrent(step, config), active: [] };
    const stillActive = temporaryMark.isEnd
      ? active.filter(({ id }) => id !== temporaryMark.id)
      : [...active, { id: temporaryMark.id, step }];
    this.#layers.set(name, { base, active: stillActive });
    if (!temporaryMark.isEnd) return step;
    return active.at(-1)?.id === temporaryMark.id ? (stillActive.at(-1)?.step ?? base) : undefined;
  }
}
