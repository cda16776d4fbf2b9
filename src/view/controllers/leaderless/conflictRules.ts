/**
 * Replays the end of a partition with a different conflict resolution rule, or with a newer embedding model on one
 * side.
 */

import { formatClock } from "../../../base/formatTime.ts";
import type { ClientId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import { loadWordTable } from "../../../data/wordVectors/wordTable.ts";
import type { TimedCommand } from "../../../model/protocol/commands.ts";
import { leaderlessConfigOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { ConflictRule, LeaderlessConfig } from "../../../model/protocol/leaderless/leaderless.ts";
import type { RunInputs } from "../../../model/protocol/session.ts";
import { formatConflictRuleTitle } from "../../narration/leaderless/conflictRuleText.ts";
import { changeConfig } from "../config/changeConfig.ts";
import { intention } from "../intentions/intention.ts";
import { rewriteRun } from "../runLifecycle.ts";
import { describeDroppedSearches, withLexicalEmbeddings } from "../search/lexicalReplay.ts";
import type { AppServices } from "../services.ts";

function settingsIn({ command }: TimedCommand): readonly LeaderlessConfig[] {
  return command.kind === "setLeaderless" ? [command.settings] : [];
}

function ruleAt({ commands, config }: RunInputs, now: Micros): ConflictRule {
  const settings = commands.filter(({ at }) => at <= now).flatMap(settingsIn);
  return (settings.at(-1) ?? leaderlessConfigOf(config.cluster)).conflictRule;
}

/** Applies `conflictRule` from `at`, when the partition healed, and drops the user's later commands. */
export function withConflictRule(inputs: RunInputs, at: Micros, conflictRule: ConflictRule): RunInputs {
  const { commands, config } = inputs;
  const before = commands.filter((timed) => timed.at < at);
  const current = before.flatMap(settingsIn).at(-1) ?? leaderlessConfigOf(config.cluster);
  const remaining = commands.filter(
    (timed) => timed.at >= at && (timed.script === true || (timed.at === at && timed.command.kind !== "setLeaderless")),
  );
  const ruleChange: TimedCommand = { at, command: { kind: "setLeaderless", settings: { ...current, conflictRule } } };
  return { ...inputs, commands: [...before, ruleChange, ...remaining] };
}

/** Switches `clients` to the second embedding model at `since`, the start of the partition. */
export function withNewerModel(inputs: RunInputs, since: Micros, clients: readonly ClientId[]): RunInputs {
  const { commands } = inputs;
  const change: TimedCommand = { at: since, command: { kind: "reembed", clients, perSecond: 1 } };
  return {
    ...inputs,
    commands: [...commands.filter(({ at }) => at <= since), change, ...commands.filter(({ at }) => at > since)],
  };
}

/** Opens the run that `change` returns at time `at`. `addNote` returns a suffix for the notice. */
async function replayFrom(
  services: AppServices,
  at: Micros,
  name: string,
  change: (inputs: RunInputs, now: Micros) => RunInputs | undefined,
  addNote: (before: RunInputs, inputs: RunInputs) => string = () => "",
): Promise<void> {
  await rewriteRun(services, (before, now) => {
    const inputs = change(before, now);
    if (inputs === undefined) return undefined;
    const notice = `${name}: the run is back at ${formatClock(at)}. The earlier run is kept as`;
    return {
      inputs,
      at,
      name: `${name}, from ${formatClock(at)}`,
      isReplay: true,
      describe: (branch) => `${notice} “${branch}”.${addNote(before, inputs)}`,
    };
  });
}

/**
 * Sets the conflict rule retroactively, from when the last partition healed. During a partition, or if there was no
 * conflict, the rule applies from now on.
 */
export const setConflictRule = intention(async (turn, rule: ConflictRule) => {
  const { conflict, disconnectedLinks } = turn.store.getState();
  if (conflict !== undefined && disconnectedLinks.length === 0) {
    const { at, count } = conflict;
    return await replayFrom(turn, at, formatConflictRuleTitle(rule, count), (inputs, now) =>
      ruleAt(inputs, now) === rule ? undefined : withConflictRule(inputs, at, rule),
    );
  }
  await changeConfig(turn, ({ cluster }) => {
    const settings = leaderlessConfigOf(cluster);
    return settings.conflictRule === rule
      ? undefined
      : { kind: "setLeaderless", settings: { ...settings, conflictRule: rule } };
  });
});

/**
 * Gives `clients`, which are on one `side` of the last partition, a newer embedding model from the start of that
 * partition. If the run already uses semantic embeddings, the other side is downgraded to lexical embeddings instead.
 */
export const upgradeEmbeddingModel = intention(async (turn, clients: readonly ClientId[], side: string) => {
  const { conflict, config } = turn.store.getState();
  const since = conflict?.since;
  if (conflict === undefined || since === undefined) return;
  const isByMeaning = config?.workload.dataset === "products" && config.workload.embedding === "meaning";
  if (isByMeaning) await loadWordTable();
  const name = isByMeaning ? `${side} by meaning, the others by spelling` : `A newer model in ${side}`;
  const change = (inputs: RunInputs) =>
    withNewerModel(isByMeaning ? withLexicalEmbeddings(inputs) : inputs, since, clients);
  await replayFrom(turn, conflict.at, name, change, describeDroppedSearches);
});
