// The options for retries and queues: their fields, and what happens in clusters that do not support them.
import { screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { millis, seconds } from "../../../../../src/base/units.ts";
import lesson from "../../../../../src/data/lessons/retry-storm.json" with { type: "json" };
import { linkFragment, readLink } from "../../../../../src/data/link/link.ts";
import { createPausedRunContent } from "../../../../../src/data/link/runContent.ts";
import { roundTripsExactly } from "../../../../../src/data/link/runDocument.ts";
import { checkScenario, compileScenario } from "../../../../../src/data/scenarios/scenario.ts";
import type { Frame } from "../../../../../src/model/protocol/frame.ts";
import type { RunInputs } from "../../../../../src/model/protocol/session.ts";
import { describeDroppedOptions } from "../../../../../src/view/store/leaderless/droppedOptions.ts";
import { convertRunToMode, describeModeConversion } from "../../../../../src/view/store/leaderless/modeConversion.ts";
import { aConfig, healthyTrio } from "../../../../support/frames.ts";
import { leaderlessTrouble } from "../../../../support/leaderlessFrames.ts";
import { renderPanel } from "../../../../support/renderPanel.tsx";
import { openSettings } from "../../../../support/settings.ts";

async function renderSettings(frame: Frame) {
  const app = await renderPanel({ frame });
  await openSettings(app, "Retries and queues");
  await screen.findByRole("heading", { name: "Retries and queues" });
  return app;
}

function compileStorm(): RunInputs {
  const checked = checkScenario(lesson);
  const made = checked.ok ? compileScenario(checked.value, {}) : checked;
  if (!made.ok) throw new Error(made.problem);
  return { config: made.value.config, commands: made.value.commands };
}

it("changes one option and keeps the others", async () => {
  const { config } = healthyTrio;
  const retryOptions = { retries: 2, retryBackoff: seconds(1) };
  const { user, session, emit } = await renderSettings({
    ...healthyTrio,
    config: { ...config, workload: { ...config.workload, ...retryOptions } },
  });
  await user.click(screen.getByRole("switch", { name: "Retry budget" }));
  await user.selectOptions(screen.getByRole("combobox", { name: "Load balancing" }), "Round robin");
  await user.selectOptions(screen.getByRole("combobox", { name: "Queue priority" }), "Reads and searches last");
  // The next change waits for two frames.
  await emit({});
  await emit({});
  await user.type(screen.getByRole("textbox", { name: "Queue timeout" }), "5");
  await waitFor(() =>
    expect(session.commands).toEqual([
      { kind: "setRetries", ...retryOptions, retryBudget: 0.1 },
      { kind: "setLoadBalancing", loadBalancing: "roundRobin" },
      { kind: "setQueueOrder", queueOrder: "readsLast" },
      { kind: "setQueueTimeout", queueTimeout: millis(5) },
    ]),
  );
});

it("says why a leaderless cluster has no such fields", async () => {
  await renderSettings(leaderlessTrouble);
  expect(screen.getByText(/A leaderless cluster does not support retries/)).toBeVisible();
  expect(screen.queryByRole("textbox", { name: "Retries" })).toBeNull();
});

it("mentions dropped options only if a leaderless run drops some", () => {
  const storm = compileStorm();
  const plain = { ...storm, config: aConfig(3), commands: [] };
  for (const inputs of [
    { ...plain, config: storm.config },
    { ...plain, commands: storm.commands },
  ])
    expect(describeModeConversion("leaderless", "Main", inputs)).toContain("leaves them out");
  expect(describeDroppedOptions(plain, ["leaderless"])).toBeUndefined();
  expect(describeDroppedOptions(storm, ["quorum"])).toBeUndefined();
});

it("saves and reopens a storm that was converted to leaderless", () => {
  const at = seconds(40);
  const content = createPausedRunContent(convertRunToMode("leaderless", compileStorm(), at, []), at);
  expect(roundTripsExactly(content)).toBe(true);
  expect(readLink(linkFragment(content))).toMatchObject({ ok: true });
});

it.each([
  ["leaderless", { cluster: { mode: "leaderless" } }],
  ["sharded", { shards: { count: 2, machines: 3 } }],
])("refuses the load picture in a %s lesson", (kind, options) => {
  const scenes = [{ at: "1s", say: "Watch the queues.", picture: "load" }];
  expect(
    checkScenario({ format: lesson.format, version: 1, until: "2s", lesson: lesson.lesson, scenes, ...options }),
  ).toMatchObject({
    problem: expect.stringContaining(`scenes[0].picture: A ${kind} cluster does not support retries`),
  });
});
