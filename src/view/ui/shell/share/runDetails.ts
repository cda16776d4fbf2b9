/** Says what a stored run is, and whether the user has made it their own. */

import { plural } from "../../../../base/formatText.ts";
import { formatClock } from "../../../../base/formatTime.ts";
import { createHash, feedText, hashText } from "../../../../base/hash.ts";
import type { RunContent } from "../../../../data/link/runContent.ts";
import { parseRunDocument } from "../../../../data/link/runDocument.ts";
import { inputsDigest } from "../../../../data/scenarios/exportScenario.ts";
import type { TimedCommand, UserCommand } from "../../../../model/protocol/commands.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";
import { FIRST_SEED, firstPageRun } from "../../../../model/protocol/config/defaults.ts";
import { isImportedDataset } from "../../../../model/protocol/dataset.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import { nameAsMachines, withListedNames } from "../../../names/shownNames.ts";
import { formatBranchName } from "../../../narration/events/commandText.ts";
import type { DetailedRun, RunDetails, StoredRun } from "../../../storage/storedWork.ts";
import { MODE_TITLES } from "../../../store/clusterKind.ts";
import { createRunInputs } from "../../../store/runInputs.ts";
import type { ViewStore } from "../../../store/viewStore.ts";

/** Undefined for a step that the user cannot have given. */
function toUserCommand({ command, script }: TimedCommand): UserCommand | undefined {
  if (script === true || command.kind === "leftOut") return undefined;
  return command.kind === "aimed" ? command.was && { ...command.verb, replicaId: command.was } : command;
}

function describeLastAction({ config, commands }: RunInputs): string {
  const last = commands.findLast(toUserCommand);
  const command = last && toUserCommand(last);
  if (last === undefined || command === undefined) return "";
  // The mode is in the description already, and the sentence about it is long.
  if (command.kind === "setMode") return `Switched the mode, at ${formatClock(last.at)}.`;
  const isSharded = config.shards !== undefined;
  const describe = (): string => `${formatBranchName(command, last.at, { leaderships: [], isSharded })}.`;
  // The names on the screen belong to the open run, which may be another.
  return isSharded && last.shard === undefined ? nameAsMachines(describe) : withListedNames([], describe);
}

function describeSize({ cluster, shards }: RunConfig): string {
  return shards === undefined
    ? plural(cluster.replicaCount, "replica")
    : `${plural(shards.count, "shard")} on ${plural(shards.machines, "machine")}`;
}

/** Such as "3 replicas, Quorum, faq.csv. Killed r1, at 7.000 s." */
function describeInputs(inputs: RunInputs): string {
  const { config, commands } = inputs;
  const { dataset } = config.workload;
  const chosenModes = commands.flatMap(({ command }) => (command.kind === "setMode" ? [command.mode] : []));
  const mode = MODE_TITLES[chosenModes.at(-1) ?? config.cluster.mode];
  const data = isImportedDataset(dataset) ? dataset.file : dataset;
  return `${describeSize(config)}, ${mode}, ${data}. ${describeLastAction(inputs)}`.trimEnd();
}

/** The run of the link or shared file that a page has opened last. */
export const sharedInputs = new WeakMap<ViewStore, RunInputs>();

/** A run is unchanged if it is the default run, or one of the `given` runs of a lesson, file or link. */
export function deriveRunDetails(
  { inputs, branches }: RunContent,
  given: readonly (RunInputs | undefined)[] = [],
): RunDetails {
  const openDigest = inputsDigest(inputs);
  const hash = createHash();
  feedText(hash, openDigest);
  for (const branch of branches) feedText(hash, inputsDigest(branch.inputs));
  const isUnchanged = [createRunInputs(firstPageRun(FIRST_SEED)), ...given].some(
    (other) => other?.commands.length === inputs.commands.length && inputsDigest(other) === openDigest,
  );
  return { digest: hashText(hash), isOwn: branches.length > 0 || !isUnchanged, description: describeInputs(inputs) };
}

/** Adds the details to a run that an earlier release has stored, as far as they can be read. */
export function withDetails(run: StoredRun): DetailedRun {
  if (run.details !== undefined) return { ...run, details: run.details };
  const parsed = parseRunDocument(run.text);
  if (parsed.ok) return { ...run, details: deriveRunDetails(parsed.content) };
  const description = parsed.missingDataset === undefined ? run.name : `A run with ${parsed.missingDataset.file}.`;
  return { ...run, details: { digest: run.id, isOwn: true, description } };
}

/** True unless the run is an autosave that has no other name than its seed. */
export function hasName({ kind, name, seed }: StoredRun): boolean {
  return kind === "named" || name !== `Seed ${seed}`;
}

/** The run's name if it has one, and otherwise its description. */
export function titleRun(run: DetailedRun): string {
  if (!hasName(run)) return run.details.description;
  return run.kind === "named" ? run.name : `Your run of “${run.name}”`;
}
