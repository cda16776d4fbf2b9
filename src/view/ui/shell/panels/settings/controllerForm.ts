/** The fields of the Controller section, and the conversion between their texts and the controller's options. */

import { formatDuration } from "../../../../../base/formatTime.ts";
import { type Micros, NEVER, seconds, toSeconds } from "../../../../../base/units.ts";
import { type ClusterConfig, MAX_UI_REPLICAS } from "../../../../../model/protocol/config/config.ts";
import { LIMITS } from "../../../../../model/protocol/config/limits.ts";
import type { ControllerConfig } from "../../../../../model/protocol/controller/controller.ts";
import { type NamedRange, parseNumber } from "../../../shared/controls/parseNumber.ts";

export const CONTROLLER_OPTIONS = [
  "pingInterval",
  "failoverAfter",
  "maxLag",
  "dropFollowerAfter",
  "lease",
  "demoteAfter",
  "minInSync",
  "maxFailoverLag",
] as const;

export type NumericOption = (typeof CONTROLLER_OPTIONS)[number];

interface ControllerField extends NamedRange {
  readonly note: string;
  /** What an empty field means. A field without it is required. */
  readonly placeholder?: string;
}

function inSeconds({ min, max }: { readonly min: Micros; readonly max: Micros }): Omit<NamedRange, "label"> {
  return { unit: "s", min: toSeconds(min), max: toSeconds(max) };
}

const TIMEOUT_RANGE = inSeconds(LIMITS.controllerTimeout);

export const CONTROLLER_FIELDS: Readonly<Record<NumericOption, ControllerField>> = {
  pingInterval: {
    label: "Ping interval",
    note: "How often each replica contacts the controller.",
    ...inSeconds(LIMITS.timing),
  },
  failoverAfter: {
    label: "Failover timeout",
    note: "The silence after which the controller declares a replica down.",
    ...TIMEOUT_RANGE,
  },
  maxLag: {
    label: "Lag limit",
    note: "The lag after which the leader asks to remove a follower from the in-sync set.",
    ...TIMEOUT_RANGE,
  },
  dropFollowerAfter: {
    label: "Wait for a silent follower",
    note: "After this time, the leader skips the follower without the controller’s consent. This can lose acknowledged writes.",
    placeholder: "no limit",
    ...TIMEOUT_RANGE,
  },
  lease: {
    label: "Lease",
    note: "How long a leader continues without the controller. Keep it below the failover timeout.",
    placeholder: "none",
    ...TIMEOUT_RANGE,
  },
  demoteAfter: {
    label: "Demotion delay",
    note: "How long a deposed leader ignores its successor.",
    ...inSeconds(LIMITS.delay),
  },
  minInSync: {
    label: "Minimum in sync",
    note: "The in-sync set never shrinks below this size, unless the mode waits for fewer replicas.",
    unit: "",
    min: 1,
    max: MAX_UI_REPLICAS,
  },
  maxFailoverLag: {
    label: "Missing entries allowed",
    note: "An unclean election skips a replica that lacks more entries than this.",
    placeholder: "any",
    unit: "",
    ...LIMITS.maxFailoverLag,
  },
};

export const PLACEMENT_FIELD = {
  label: "Location of controller",
  note: "On the data machines, the controller normally works only while a majority of its members is up and connected.",
};

export const DISCONNECT_FIELD = {
  label: "Detect closed connections",
  note: "The controller notices a killed replica at once, unless that replica holds a lease.",
};

export const UNCLEAN_FIELD = {
  label: "Unclean elections",
  note: "If the whole in-sync set is down, appoint another replica. This can lose acknowledged writes.",
};

/** The fields that the user has typed in. */
export type FieldTexts = Readonly<Partial<Record<NumericOption, string>>>;

export interface FormProblem {
  readonly option: NumericOption;
  readonly message: string;
}

function isCount(option: NumericOption): option is "minInSync" | "maxFailoverLag" {
  return option === "minInSync" || option === "maxFailoverLag";
}

export function formatOption(controller: ControllerConfig, option: NumericOption): string {
  if (isCount(option)) return String(controller[option] ?? "");
  const duration = controller[option];
  return duration === undefined ? "" : String(toSeconds(duration));
}

/** Returns the value, undefined for an empty optional field, or an error message. */
function parseOption(
  option: NumericOption,
  text: string,
  { replicaCount }: ClusterConfig,
): number | string | undefined {
  const field = CONTROLLER_FIELDS[option];
  if (field.placeholder !== undefined && text.trim() === "") return undefined;
  const parsed = parseNumber(text, option === "minInSync" ? { ...field, max: replicaCount } : field);
  if (!parsed.ok) return parsed.message;
  if (!isCount(option)) return seconds(parsed.value);
  return Number.isInteger(parsed.value) ? parsed.value : `${field.label} must be a whole number.`;
}

/** Applies the typed texts to `options`, or returns the first problem. */
export function parseControllerForm(
  options: ControllerConfig,
  texts: FieldTexts,
  cluster: ClusterConfig,
): ControllerConfig | FormProblem {
  let controller = options;
  for (const option of CONTROLLER_OPTIONS) {
    const text = texts[option];
    if (text === undefined) continue;
    const value = parseOption(option, text, cluster);
    if (typeof value === "string") return { option, message: value };
    controller = { ...controller, [option]: value };
  }
  for (const option of ["failoverAfter", "lease"] as const) {
    if ((controller[option] ?? NEVER) <= controller.pingInterval)
      return { option, message: `${CONTROLLER_FIELDS[option].label} must be longer than the ping interval.` };
  }
  const option = (["maxLag", "dropFollowerAfter"] as const).find(
    (field) => (controller[field] ?? NEVER) <= cluster.heartbeatInterval,
  );
  if (option === undefined) return controller;
  return {
    option,
    message: `${CONTROLLER_FIELDS[option].label} must be longer than the heartbeat interval, ${formatDuration(cluster.heartbeatInterval)}.`,
  };
}
