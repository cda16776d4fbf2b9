/** Reads from the form which zone holds the controller. The field exists only with a controller and zones. */
import { formatList } from "../../../base/formatText.ts";
import { listZoneNames } from "../../../data/drill/drillPlan.ts";
import type { RunConfig } from "../../../model/protocol/config.ts";
import type { FieldFormat, FieldReader } from "./fieldReader.ts";

const NO_ZONE = "none";

function createZoneFormat(zones: readonly string[]): FieldFormat<string | undefined> {
  return {
    format: (zone) => zone ?? NO_ZONE,
    parse: (text) => {
      if (zones.includes(text)) return { value: text };
      if (text === "" || text.toLowerCase() === NO_ZONE) return { value: undefined };
      return {
        problem: `Enter ${formatList(
          [...zones, NO_ZONE].map((name) => `“${name}”`),
          "or",
        )}.`,
      };
    },
  };
}

export function readControllerZone(reader: FieldReader, config: RunConfig): RunConfig {
  const { controller } = config.cluster;
  const zones = listZoneNames(config);
  if (controller === undefined || zones.length === 0) return config;
  const region = reader.read("controllerZone", controller.region, createZoneFormat(zones));
  return region === controller.region
    ? config
    : { ...config, cluster: { ...config.cluster, controller: { ...controller, region } } };
}
