/** What the user has entered in the cluster form. `resolveDraft.ts` turns it into a setup. */

import { PRESETS, type Preset, type PresetName, selectVariant } from "../../../../data/databases/presets.ts";
import type { OptionPath } from "../../../../data/databases/settings/settingTable.ts";
import { configOfSetup } from "../../../../drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../../drill/drillTypes.ts";
import { presetOfSetup } from "../../../../drill/setupChanges.ts";
import { hasController } from "../../../../model/protocol/config/clusterTraits.ts";
import type { ReplicationMode } from "../../../../model/protocol/config/config.ts";
import type { Failover } from "../../../controllers/controller/failoverSettings.ts";

export const SIZE_FIELDS = ["shards", "replicas", "zones", "machines", "writeQuorum"] as const;
export const TIMING_FIELDS = [
  "pingInterval",
  "failoverAfter",
  "lease",
  "electionTimeout",
  "heartbeatInterval",
  "clientTimeout",
  "latency",
  "healAfter",
  "restartTime",
] as const;

export type SizeField = (typeof SIZE_FIELDS)[number];
export type TimingField = (typeof TIMING_FIELDS)[number];
export type GeneralField = SizeField | TimingField;
export type DraftField = GeneralField | "placement" | "readPolicy" | `settings.${string}`;
export type FieldTexts = Readonly<Partial<Record<DraftField, string>>>;

/** The options of the general fields for which a database can have a setting of its own. */
export const OPTION_OF_FIELD: Readonly<Partial<Record<DraftField, OptionPath>>> = {
  shards: "shards.count",
  replicas: "cluster.replicas",
  writeQuorum: "cluster.writeQuorum",
  pingInterval: "cluster.controller.pingInterval",
  failoverAfter: "cluster.controller.failoverAfter",
  lease: "cluster.controller.lease",
  electionTimeout: "cluster.electionTimeout",
  heartbeatInterval: "cluster.heartbeatInterval",
  clientTimeout: "workload.clientTimeout",
  healAfter: "shards.healAfter",
};

export function fieldOfSetting(name: string): DraftField {
  return `settings.${name}`;
}

export type System = PresetName | ReplicationMode;

export interface ClusterDraft {
  readonly system: System;
  /** Applies only to a plain mode with a leader. */
  readonly failover: Failover;
  /** The fields that the user has edited. The others follow the initial cluster, the system and each other. */
  readonly editedTexts: FieldTexts;
}

export function presetOfSystem(system: System): Preset | undefined {
  return PRESETS.find(({ name }) => name === system);
}

export function isPlainMode(system: System): system is ReplicationMode {
  return presetOfSystem(system) === undefined;
}

/** The draft of a form that has just opened. The setup must be valid. */
export function draftOfSetup(setup: ClusterSetup): ClusterDraft {
  const config = configOfSetup(setup);
  const system = presetOfSetup(setup)?.name ?? config.cluster.mode;
  return {
    system,
    failover: isPlainMode(system) && hasController(config.cluster) ? "controller" : "election",
    editedTexts: {},
  };
}

/** True for two presets of one database, between which all other settings carry over. */
export function isSameDatabase(a: System, b: System): boolean {
  return !isPlainMode(a) && presetOfSystem(a)?.database === presetOfSystem(b)?.database;
}

/** Editing the setting that tells two presets apart selects the other preset, so that the two controls always agree. */
export function withText(draft: ClusterDraft, field: DraftField, text: string): ClusterDraft {
  const preset = presetOfSystem(draft.system);
  const name = Object.keys(preset?.selectedBy ?? {}).find((candidate) => fieldOfSetting(candidate) === field);
  if (preset && name) return { ...draft, system: selectVariant(preset, { ...preset.selectedBy, [name]: text }).name };
  return { ...draft, editedTexts: { ...draft.editedTexts, [field]: text } };
}
