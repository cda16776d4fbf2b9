/** Describes the settings for retries, load balancing and queues. */

import { formatDuration } from "../../../base/formatTime.ts";
import { ZERO } from "../../../base/units.ts";
import type { OverloadCommand, RetryOptions } from "../../../model/protocol/overload/overload.ts";

function describeBudget(tokensPerAnswer: number): string {
  if (tokensPerAnswer === 0) return "a few retries in total";
  const answers = Number((1 / tokensPerAnswer).toFixed(1));
  return answers === 1 ? "one retry per answer" : `one retry per ${answers} answers`;
}

function describeRetries({ retries = 0, retryBackoff = ZERO, retryBudget }: RetryOptions): string {
  if (retries === 0) return "no retries";
  const backoff = retryBackoff === 0 ? "" : ` with a backoff of ${formatDuration(retryBackoff)}`;
  const budget = retryBudget === undefined ? "" : `, within a budget of ${describeBudget(retryBudget)}`;
  return `${retries} ${retries === 1 ? "retry" : "retries"}${backoff}${budget}`;
}

export function describeOverloadSetting(command: OverloadCommand): {
  readonly settingName: string;
  readonly value: string;
} {
  switch (command.kind) {
    case "setRetries":
      return { settingName: "the retry policy", value: describeRetries(command) };
    case "setLoadBalancing":
      return {
        settingName: "load balancing",
        value: { nearest: "nearest replica", roundRobin: "round robin", random: "random replica" }[
          command.loadBalancing
        ],
      };
    case "setQueueTimeout":
      return {
        settingName: "the queue timeout",
        value: command.queueTimeout === 0 ? "off" : formatDuration(command.queueTimeout),
      };
    case "setQueueOrder":
      return {
        settingName: "queue priority",
        value: command.queueOrder === "fifo" ? "first in, first out" : "reads last",
      };
  }
}

export function describeOverloadCommand(command: OverloadCommand): string {
  const { settingName, value } = describeOverloadSetting(command);
  return `Changed ${settingName}: ${value}`;
}
