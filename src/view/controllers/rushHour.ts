/** Opens the load diagram, with a run that is close to its capacity. */

import rushHour from "../../data/scenarios/prepared/rush-hour.json" with { type: "json" };
import { findOverloadOption } from "../../model/protocol/overload.ts";
import { selectSupports } from "../store/featureSupport.ts";
import { openPreparedRun } from "./preparedRun.ts";
import type { AppServices } from "./services.ts";

export function startRushHour(services: AppServices): Promise<void> {
  return openPreparedRun(services, rushHour, "load");
}

/** Keeps the open run if it has overload options, unless its diagram is already showing. */
export async function openRushHour(services: AppServices): Promise<void> {
  const { config, sharded, picture, showPicture } = services.store.getState();
  const hasOptions = config !== undefined && findOverloadOption(config) !== undefined;
  if (hasOptions && picture !== "load" && selectSupports({ config, sharded }, "overload")) showPicture("load");
  else await startRushHour(services);
}
