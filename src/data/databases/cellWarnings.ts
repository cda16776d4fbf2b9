/** Where a real database does worse than the simulation. The drill shows each warning in the cells that it concerns. */
import type { FailureId } from "../drill/failures.ts";
import type { MappedConfig, SettingValues } from "./settings/settingTable.ts";

/** The part of a cell's result that can be too optimistic. */
export type WarnedError = "recovery" | "loss" | "time" | "searches";

export interface CellWarning {
  readonly failures: readonly FailureId[];
  readonly error: WarnedError;
  /** One short sentence that can stand alone. */
  readonly text: string;
  /** Such as "Patroni 3.0.2", if other versions do not have the problem. */
  readonly server?: string;
  /** A web address, or the path of a recording in the repository. */
  readonly source: string;
}

export interface WarningRule extends CellWarning {
  /** `settings` has only the database's settings that have an effect in this cluster. */
  readonly when: (settings: SettingValues, config: MappedConfig) => boolean;
}

const ERROR_TEXT: Readonly<Record<WarnedError, string>> = {
  recovery: "may not recover",
  loss: "may lose writes",
  time: "may take longer",
  searches: "may fail searches",
};

/** With several shards, a follower's machine may lead one of them. */
function withFrozenLeaders(warning: CellWarning, { shards }: MappedConfig): CellWarning {
  const { failures } = warning;
  return (shards?.count ?? 1) > 1 && failures.includes("leader-pause")
    ? { ...warning, failures: [...failures, "follower-pause"] }
    : warning;
}

/** The warnings of one cluster, as plain data. */
export function selectWarnings(
  rules: readonly WarningRule[],
  settings: SettingValues,
  config: MappedConfig,
): readonly CellWarning[] {
  return rules.flatMap(({ when, ...warning }) => (when(settings, config) ? [withFrozenLeaders(warning, config)] : []));
}

export function listCellWarnings(
  { cellWarnings }: { readonly cellWarnings: readonly CellWarning[] },
  failure: FailureId,
): readonly CellWarning[] {
  return cellWarnings.filter(({ failures }) => failures.includes(failure));
}

/** Such as "real servers may take longer". */
export function abbreviateWarning({ server = "real servers", error }: CellWarning): string {
  return `${server} ${ERROR_TEXT[error]}`;
}
