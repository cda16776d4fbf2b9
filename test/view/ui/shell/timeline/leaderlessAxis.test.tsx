// Tests the timeline's labels for a leaderless cluster.
import { screen } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { millis } from "../../../../../src/base/units.ts";
import type { WriteSample } from "../../../../../src/model/protocol/samples.ts";
import { TimePanel } from "../../../../../src/view/ui/shell/timeline/TimePanel.tsx";
import { aConfig, r1, r2, r4 } from "../../../../support/frames.ts";
import { leaderlessFive } from "../../../../support/leaderlessFrames.ts";
import { renderPart } from "../../../../support/renderPart.tsx";

beforeEach(() => {
  vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(1_064);
});

afterEach(() => vi.restoreAllMocks());

const row = (name: RegExp) =>
  screen.getByText(name, { selector: "dt" }).parentElement?.querySelector("dd")?.textContent;

const writes: readonly WriteSample[] = [
  { at: millis(1_000), latency: millis(26), outcome: "acknowledged", writer: r1 },
  { at: millis(2_000), latency: millis(30), outcome: "acknowledged", writer: r2 },
];

describe("the axis without a leader", () => {
  it("shows the last coordinator and stale item count instead of term and queue", async () => {
    const replicas = leaderlessFive.replicas.map((replica) =>
      replica.replicaId === r4 ? { ...replica, lag: millis(700), queueDepth: 3 } : replica,
    );
    await renderPart(<TimePanel />, { frame: { ...leaderlessFive, replicas, writes } });
    expect(row(/^Writes/)).toBe("via r2");
    expect(row(/^Stale/)).toBe("3");
    expect(screen.queryByText(/^(Term|Queue)/, { selector: "dt" })).not.toBeInTheDocument();
    const spoken = screen.getByRole("slider", { name: "Playhead" }).getAttribute("aria-valuetext");
    expect(spoken).toContain("last write coordinated by r2; lag 700 ms on r4; missing or stale items 3 on r4");
  });

  it("shows the term again in a leader-based run", async () => {
    const { emit } = await renderPart(<TimePanel />, { frame: { ...leaderlessFive, writes } });
    await emit({ runId: 2, config: aConfig(5), recentWrites: undefined });
    expect(screen.getByText("Term", { selector: "dt" })).toBeInTheDocument();
  });
});
