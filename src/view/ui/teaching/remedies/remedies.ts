/** The three remedies that the user can try against a retry storm. */
import { micros, seconds, ZERO } from "../../../../base/units.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";
import { listRemedies, type OverloadCommand } from "../../../../model/protocol/overload/overload.ts";
import { changeRetries } from "../../../controllers/overload/changeRetries.ts";

const BACKOFF = seconds(2);
const RETRY_BUDGET = 0.1;

interface OverloadRemedy {
  readonly label: string;
  /** The name of the setting, for places with little space. */
  readonly term: string;
  readonly isOn: (config: RunConfig) => boolean;
  readonly createCommand: (config: RunConfig, on: boolean) => OverloadCommand;
}

export const OVERLOAD_REMEDIES: readonly OverloadRemedy[] = [
  {
    label: "Wait longer before a retry",
    term: "Backoff",
    isOn: (config) => listRemedies(config).includes("backoff"),
    createCommand: (config, on) => changeRetries(config, { retryBackoff: on ? BACKOFF : undefined }),
  },
  {
    label: "Limit retries with a budget",
    term: "Retry budget",
    isOn: (config) => listRemedies(config).includes("retry budget"),
    createCommand: (config, on) => changeRetries(config, { retryBudget: on ? RETRY_BUDGET : undefined }),
  },
  {
    label: "Drop searches that wait too long",
    term: "Queue timeout",
    isOn: (config) => listRemedies(config).includes("queue timeout"),
    // The other half of the client's timeout is left for the search and the network.
    createCommand: ({ workload }, on) => ({
      kind: "setQueueTimeout",
      queueTimeout: on ? micros(Math.round(workload.clientTimeout / 2)) : ZERO,
    }),
  },
];
