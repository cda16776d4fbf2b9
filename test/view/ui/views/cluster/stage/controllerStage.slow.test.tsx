// Tests the controller's box, menus, countdowns and legend entries on the stage.

import { act, screen, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { CONTROLLER, term } from "../../../../../../src/base/ids.ts";
import { millis, seconds, ZERO } from "../../../../../../src/base/units.ts";
import { presetNamed } from "../../../../../../src/data/databases/presets.ts";
import { applyPreset } from "../../../../../../src/data/scenarios/databases/presetConfig.ts";
import {
  type ControllerFrame,
  DEFAULT_CONTROLLER,
} from "../../../../../../src/model/protocol/controller/controller.ts";
import type { Frame } from "../../../../../../src/model/protocol/frame.ts";
import { initialMembers } from "../../../../../../src/model/protocol/membership/membership.ts";
import {
  describeCountdown,
  formatReplicaRanges,
} from "../../../../../../src/view/ui/drawing/figures/controllerText.ts";
import { aConfig, aFlight, aReplica, healthyTrio, r1, r2, r3, r4, r6, r7 } from "../../../../../support/frames.ts";
import { chooseMenuItem } from "../../../../../support/menus.ts";
import { renderStage } from "../../../../../support/renderStage.tsx";

const NOW = seconds(13);

function withController(parts: Partial<ControllerFrame> = {}): Frame {
  const inSync = [r1, r2];
  const assignment = {
    version: 2,
    term: term(1),
    leader: r1,
    leaderStartedAt: ZERO,
    inSync,
    members: initialMembers(3),
  };
  return {
    ...healthyTrio,
    virtualNow: NOW,
    isPlaying: false,
    flights: [],
    config: aConfig(3, { controller: DEFAULT_CONTROLLER }),
    controller: { status: "up", assignment, down: [r3], connected: inSync, eligible: inSync, countdowns: [], ...parts },
  };
}

const figure = (name: RegExp) => screen.getByRole("button", { name });

describe("the controller on the stage", () => {
  it("shows what it believes, even about a replica that is running", async () => {
    await renderStage({ frame: withController() });
    const box = figure(/^controller, running, appointed r1 in term 1, in sync: r1 and r2, declared down: r3$/);
    for (const line of ["leader r1, term 1", "in sync: r1, r2", "declared down: r3"])
      expect(within(box).getByText(line)).toBeInTheDocument();
    expect(figure(/^replica r3, follower.*outside the in-sync set/)).toBeInTheDocument();
  });

  it("has the database's name for it while the settings match a preset", async () => {
    const config = applyPreset(aConfig(3), presetNamed("redis-sentinel"));
    const { emit } = await renderStage({ frame: { ...withController(), config } });
    expect(await screen.findByText(/: Sentinel$/)).toBeInTheDocument();
    await emit(withController());
    expect(figure(/^controller/)).not.toHaveTextContent("Sentinel");
  });

  it.each([
    ["up", "Kill", "crashController"],
    ["up", "Pause", "pauseController"],
    ["paused", "Resume", "resumeController"],
    ["down", "Restart", "restartController"],
  ] as const)("while %s, offers %s by keyboard", async (status, entry, kind) => {
    const { user, session } = await renderStage({ frame: withController({ status }) });
    act(() => figure(/^controller/).focus());
    await user.keyboard("{Enter}");
    await chooseMenuItem(user, entry);
    expect(session.commands).toEqual([{ kind }]);
  });

  it("is isolated without healing an earlier partition", async () => {
    const { user, session } = await renderStage({
      frame: { ...withController(), groups: [[r1], [r2, r3, CONTROLLER]] },
    });
    await user.click(figure(/^controller/));
    await chooseMenuItem(user, "Isolate");
    expect(session.commands).toEqual([{ kind: "partition", groups: [[CONTROLLER], [r1], [r2, r3]] }]);
  });

  it("has links that can be cut and restored", async () => {
    const { user, session } = await renderStage({
      frame: { ...withController(), disconnectedLinks: [{ from: r3, to: CONTROLLER }] },
    });
    await user.click(figure(/^link r3 to controller, blocked from r3/));
    await chooseMenuItem(user, "Reconnect r3 → controller");
    await user.click(figure(/^replica r2/));
    await chooseMenuItem(user, "More", "Network", "Disconnect from the controller");
    expect(session.commands).toEqual([
      { kind: "restore", from: r3, to: CONTROLLER },
      { kind: "cut", from: r2, to: CONTROLLER },
      { kind: "cut", from: CONTROLLER, to: r2 },
    ]);
  });

  it("has a bar that follows the clock, and leaves nothing behind in a run without a controller", async () => {
    const countdowns = [{ kind: "silence", replicaId: r2, since: seconds(1), endsAt: seconds(34) }] as const;
    const { emit, services } = await renderStage({ frame: withController({ countdowns }) });
    expect(screen.getByRole("timer")).toHaveTextContent("r2 silent for 12 of 33 s");
    await emit({ virtualNow: seconds(21) });
    expect(screen.getByRole("timer")).toHaveTextContent("r2 silent for 20 of 33 s");
    const band = document.querySelector(".stage .stage-in-sync");
    expect(band).toHaveAttribute("d", expect.stringMatching(/^M/));
    act(() => services.frames.publish({ ...healthyTrio, runId: 2 }));
    expect(document.querySelector(".stage-controller, .stage-timeout")).toBeNull();
    expect(band).toHaveAttribute("d", "");
  });

  it("explains pings and the in-sync set, and shows no election timer or vote", async () => {
    const replicas = [r1, r2, r3].map((id) => aReplica(id, { status: { votedFor: r1, leaderId: undefined } }));
    const flights = [aFlight(r1, CONTROLLER, 0.5, { shape: "ping" }, NOW)];
    await renderStage({ frame: { ...withController(), replicas, flights } });
    expect(screen.getByRole("list", { name: "Legend" })).toHaveTextContent(/ping.*in-sync set/);
    expect(screen.getByRole("region", { name: "Stage" })).not.toHaveTextContent(/vote/);
    expect(document.querySelector(".stage-timer[data-state]")).toBeNull();
  });
});

describe("the controller's text", () => {
  it.each([
    ["silence", 500, 120, "r1 silent for 120 of 500 ms", 0.24],
    ["silence", 500, 530, "r1 silent for 500 of 500 ms", 1],
    ["lag", 2_000, 1_000, "r1 stalled for 1.0 of 2.0 s", 0.5],
    ["lease", 20_000, 19_800, "r1’s lease ends in 1 s", 0.01],
    ["demotion", 10_000, 2_000, "r1 steps down in 8 s", 0.8],
  ] as const)("describes a %s timeout of %i ms after %i ms", (kind, total, now, text, filled) => {
    const { subject, time, fraction } = describeCountdown(
      { kind, replicaId: r1, since: ZERO, endsAt: millis(total) },
      millis(now),
    );
    expect(`${subject} ${time}`).toBe(text);
    expect(fraction).toBeCloseTo(filled);
  });

  it("shortens only long lists of replicas", () => {
    expect([[], [r1, r2, r3], [r7, r1, r2, r3, r4, r6]].map(formatReplicaRanges)).toEqual([
      "none",
      "r1, r2, r3",
      "r1–r4, r6, r7",
    ]);
  });
});
