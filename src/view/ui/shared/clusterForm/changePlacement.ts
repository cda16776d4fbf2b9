/** Reads from the form where the controller runs. The field exists only in a cluster with a controller. */
import { listZoneNames } from "../../../../drill/faultTargets.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";
import {
  findPlacement,
  listPlacements,
  moveController,
  replaceController,
} from "../../../store/controller/controllerPlacements.ts";
import type { FieldReader } from "./fieldReader.ts";

/** Members that were spread over the zones of `previous` are spread over the new zones. */
export function readPlacement(reader: FieldReader, previous: RunConfig, config: RunConfig): RunConfig {
  const { controller } = config.cluster;
  if (controller === undefined) return config;
  const zones = listZoneNames(config);
  const choices = listPlacements(controller, zones);
  const former = previous.cluster.controller && findPlacement(previous.cluster.controller, listZoneNames(previous));
  const defaultPlacement = choices.find(({ value }) => value === former?.value) ?? findPlacement(controller, zones);
  const { options } = reader.choose("placement", defaultPlacement, choices);
  return replaceController(config, moveController(controller, options));
}
