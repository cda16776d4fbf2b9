/** What the user has entered in the cluster form. `resolveDraft.ts` turns it into a setup. */
import { PRESETS, type Preset, type PresetName } from "../../../data/databases/presets.ts";
import { configOfSetup } from "../../../data/drill/clusterSetup.ts";
import type { ClusterSetup } from "../../../data/drill/drillTypes.ts";
import { presetOfSetup } from "../../../data/drill/setupText.ts";
import { hasController } from "../../../model/protocol/clusterTraits.ts";
import type { ReplicationMode } from "../../../model/protocol/config.ts";
import type { Failover } from "../../controllers/failoverSettings.ts";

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
  "controllerZone",
] as const;

export type SizeField = (typeof SIZE_FIELDS)[number];
export type TimingField = (typeof TIMING_FIELDS)[number];
export type DraftField = SizeField | TimingField;
export type FieldTexts = Readonly<Partial<Record<DraftField, string>>>;

export type System = PresetName | ReplicationMode;

export interface ClusterDraft {
  readonly system: System;
  /** Applies only to a plain mode with a leader. */
  readonly failover: Failover;
  /** The fields that the user has edited. The others follow the initial cluster, the system and each other. */
  readonly typed: FieldTexts;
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
    typed: {},
  };
}
