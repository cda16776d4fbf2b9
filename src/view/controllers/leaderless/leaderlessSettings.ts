import { leaderlessConfigOf } from "../../../model/protocol/config/effectiveConfig.ts";
import type { LeaderlessConfig } from "../../../model/protocol/leaderless/leaderless.ts";
import { changeConfig } from "../config/changeConfig.ts";
import type { AppServices } from "../services.ts";

/** Changes some settings of a leaderless cluster from now on. */
export function changeLeaderlessSettings(services: AppServices, change: Partial<LeaderlessConfig>): void {
  void changeConfig(services, ({ cluster }) => ({
    kind: "setLeaderless",
    settings: { ...leaderlessConfigOf(cluster), ...change },
  }));
}
