/** Continues a run from the end of a cut with another rule for conflicts, or with a newer embedding model on a side. */
import type { ClientId } from "../../base/ids.ts";
import { formatClock } from "../../base/instants.ts";
import type { Micros } from "../../base/units.ts";
import { bringWords } from "../../data/words/wordTable.ts";
import type { TimedCommand } from "../../model/protocol/commands.ts";
import { leaderlessOf } from "../../model/protocol/inForce.ts";
import type { ConflictRule, LeaderlessConfig } from "../../model/protocol/leaderless.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { ruleTitle } from "../words/ruleOutcomes.ts";
import { attempt } from "./attempt.ts";
import { forgottenWords, fromLetters } from "./fromLetters.ts";
import { changeConfig, stateNow } from "./giveCommand.ts";
import { retellRun } from "./runChanges.ts";
import type { AppServices } from "./services.ts";

function settingsIn({ command }: TimedCommand): readonly LeaderlessConfig[] {
  return command.kind === "setLeaderless" ? [command.settings] : [];
}

function ruleAt({ commands, config }: RunInputs, now: Micros): ConflictRule {
  const settings = commands.filter(({ at }) => at <= now).flatMap(settingsIn);
  return (settings.at(-1) ?? leaderlessOf(config.cluster)).conflictRule;
}

/** The run with another rule for conflicts from `at` on, where a cut ended, and without a person's later commands. */
export function withRule(inputs: RunInputs, at: Micros, conflictRule: ConflictRule): RunInputs {
  const { commands, config } = inputs;
  const before = commands.filter((timed) => timed.at < at);
  const now = before.flatMap(settingsIn).at(-1) ?? leaderlessOf(config.cluster);
  const rest = commands.filter(
    (timed) => timed.at >= at && (timed.script === true || (timed.at === at && timed.command.kind !== "setLeaderless")),
  );
  const chosen: TimedCommand = { at, command: { kind: "setLeaderless", settings: { ...now, conflictRule } } };
  return { ...inputs, commands: [...before, chosen, ...rest] };
}

/** The run in which `clients` use the second embedding model from `since` on, where a cut began. */
export function withNewerModel(inputs: RunInputs, since: Micros, clients: readonly ClientId[]): RunInputs {
  const { commands } = inputs;
  const change: TimedCommand = { at: since, command: { kind: "reembed", clients, perSecond: 1 } };
  return {
    ...inputs,
    commands: [...commands.filter(({ at }) => at <= since), change, ...commands.filter(({ at }) => at > since)],
  };
}

/** Opens the run that `change` makes, at the instant `at`, and plays it. `more` returns the end of the notice. */
async function goOnFrom(
  services: AppServices,
  at: Micros,
  name: string,
  change: (inputs: RunInputs, now: Micros) => RunInputs | undefined,
  more: (before: RunInputs, inputs: RunInputs) => string = () => "",
): Promise<void> {
  await retellRun(services, (before, now) => {
    const inputs = change(before, now);
    if (inputs === undefined) return undefined;
    const told = `${name}: the run goes on from ${formatClock(at)}. The earlier one is kept as`;
    return {
      inputs,
      at,
      name: `${name}, from ${formatClock(at)}`,
      tellsAnew: true,
      says: (kept) => `${told} “${kept}”.${more(before, inputs)}`,
      afterwards: () => services.session.play(),
    };
  });
}

/** Sets the rule for conflicts as if chosen when the last cut ended; in a cut, or without a conflict, from now on. */
export async function chooseRule(services: AppServices, rule: ConflictRule): Promise<void> {
  const { conflict, cuts } = stateNow(services);
  // An earlier choice of a rule may still be in progress. The last choice counts.
  if (conflict !== undefined && cuts.length === 0) {
    const { at, count } = conflict;
    return await goOnFrom(services, at, ruleTitle(rule, count), (inputs, now) =>
      ruleAt(inputs, now) === rule ? undefined : withRule(inputs, at, rule),
    );
  }
  await changeConfig(services, ({ cluster }) => {
    const settings = leaderlessOf(cluster);
    return settings.conflictRule === rule
      ? undefined
      : { kind: "setLeaderless", settings: { ...settings, conflictRule: rule } };
  });
}

/**
 * Gives `clients`, the shops on one `side` of the last cut, a newer embedding model from the beginning of that cut. If
 * the run already uses the newest model, embeddings by meaning, the other side changes back to lexical embeddings
 * instead.
 */
export async function giveNewerModel(services: AppServices, clients: readonly ClientId[], side: string): Promise<void> {
  const { conflict, config } = stateNow(services);
  const since = conflict?.since;
  if (conflict === undefined || since === undefined) return;
  const isByMeaning = config?.workload.dataset === "products" && config.workload.embedding === "meaning";
  if (isByMeaning) await attempt(services, bringWords);
  const name = isByMeaning ? `${side} by meaning, the others by letters` : `A newer model in ${side}`;
  const change = (inputs: RunInputs) => withNewerModel(isByMeaning ? fromLetters(inputs) : inputs, since, clients);
  await goOnFrom(services, conflict.at, name, change, forgottenWords);
}
