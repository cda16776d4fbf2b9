/** The answers to "Where does the controller run?", for the cluster form and the Settings panel. */
import { deepEqual } from "../../../base/equality.ts";
import { CONTROLLER } from "../../../base/ids.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import type { ControllerConfig } from "../../../model/protocol/controller/controller.ts";

export interface ControllerPlacement {
  /** Identifies the choice, even if the zones change. */
  readonly value: string;
  readonly label: string;
  readonly options: Pick<ControllerConfig, "region" | "members">;
}

const SPREAD_MEMBERS = 3;

const SEPARATE: ControllerPlacement = { value: "separate", label: "on separate machines", options: {} };
const SHARED_PLACEMENT: ControllerPlacement = {
  value: "shared",
  label: "on the data machines",
  options: { members: "shared" },
};

function placeInZone(region: string): ControllerPlacement {
  return { value: `zone:${region}`, label: `in zone “${region}”`, options: { region } };
}

function spreadOver(zones: readonly string[]): ControllerPlacement {
  const members = Array.from({ length: SPREAD_MEMBERS }, (_, index) => ({ zone: zones[index % zones.length] }));
  return { value: "spread", label: "spread over the zones", options: { members } };
}

/** The controller's own placement, which `listPlacements` always offers. */
export function findPlacement({ members, region }: ControllerConfig, zones: readonly string[]): ControllerPlacement {
  if (members === undefined) return region === undefined ? SEPARATE : placeInZone(region);
  if (members === "shared") return SHARED_PLACEMENT;
  const spread = spreadOver(zones);
  if (zones.length > 1 && deepEqual(members, spread.options.members)) return spread;
  return { value: "listed", label: "as the scenario lists", options: { members } };
}

export function listPlacements(controller: ControllerConfig, zones: readonly string[]): readonly ControllerPlacement[] {
  const usual = [
    SEPARATE,
    SHARED_PLACEMENT,
    ...zones.map(placeInZone),
    ...(zones.length > 1 ? [spreadOver(zones)] : []),
  ];
  const current = findPlacement(controller, zones);
  return usual.some(({ value }) => value === current.value) ? usual : [...usual, current];
}

/** `firstMember` belongs to the former members, so it stays only if they do. */
export function moveController(
  controller: ControllerConfig,
  options: ControllerPlacement["options"],
): ControllerConfig {
  const { region, members, firstMember: _, ...settings } = controller;
  return region === options.region && deepEqual(members, options.members) ? controller : { ...settings, ...options };
}

/** New members have the latencies of their machines and zones, which settings of the controller's links would override. */
export function replaceController(config: RunConfig, controller: ControllerConfig): RunConfig {
  const { cluster, network } = config;
  const keepsLinks = controller.members === undefined || deepEqual(controller.members, cluster.controller?.members);
  const overrides = network.overrides.filter(
    ({ from, to }) => keepsLinks || (from !== CONTROLLER && to !== CONTROLLER),
  );
  return { ...config, cluster: { ...cluster, controller }, network: { ...network, overrides } };
}
