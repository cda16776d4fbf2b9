// Tests the accessible names, boxes and legend of a leaderless cluster's stage.
import { act, screen, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { buildLegendContent } from "../../../../../../src/view/ui/views/cluster/stage/legendContent.ts";
import { aClient, anOperation, c2, healthyTrio, r1, r2, r3 } from "../../../../../support/frames.ts";
import {
  aLeaderlessReplica,
  aWrittenItem,
  leaderlessCrowd,
  leaderlessFive,
  leaderlessTrouble,
} from "../../../../../support/leaderlessFrames.ts";
import { renderStage } from "../../../../../support/renderStage.tsx";
import { figure, inside, isShown, listShownTexts, readPart } from "../../../../../support/replicaBoxes.ts";

const looks = (name: RegExp) =>
  [...figure(name).querySelectorAll(".stage-item")].map((cell) => cell.getAttribute("data-look"));

describe("a leaderless replica", () => {
  it("is named by its stale items, coordinated writes and hints, with no role or term", async () => {
    await renderStage({ frame: leaderlessFive });
    expect(
      figure(/^replica r2, up to date, coordinated the write of p-240, now on 3 of 5 replicas$/),
    ).toBeInTheDocument();
    expect(
      figure(
        /^replica r4, isolated, missing the newest version of 3 items, differs in 3 of 16 hash ranges, coordinated the write of p-237, now on 4 of 5 replicas, holds 1 hint for r3$/,
      ),
    ).toBeInTheDocument();
    expect(screen.queryByRole("button", { name: /replica r\d.*(term|leader|follower)/ })).not.toBeInTheDocument();
  });

  it("shares the colour of a write with the others that have it, until it is fully replicated", async () => {
    const { emit } = await renderStage({ frame: leaderlessFive });
    const hue = (name: RegExp) => figure(name).getAttribute("data-hue");
    expect(hue(/replica r2/)).toBe("2");
    expect(
      [/replica r1/, /replica r3/, /replica r4/, /replica r5/].map(hue).filter((other) => other === "2"),
    ).toHaveLength(2);
    await emit({
      recentWrites: leaderlessFive.recentWrites?.map((item) => ({ ...item, replicaCount: 5 })),
      replicas: leaderlessFive.replicas.map(({ leaderless, ...replica }) => ({
        ...replica,
        leaderless: leaderless && { ...leaderless, itemStatuses: leaderless.itemStatuses.map(() => "everywhere") },
      })),
    });
    expect(hue(/replica r2/)).toBe("settled");
  });

  it("counts stale items in the small boxes of a large cluster", async () => {
    await renderStage({ frame: leaderlessCrowd(9) });
    for (const stale of screen.getAllByRole("button", { name: /^replica r\d, (?!down).*missing the newest/ }))
      expect(readPart(stale, "footer")).toContainEqual(expect.stringMatching(/^lacks \d/));
  });

  it("shows its stale item count, also when down", async () => {
    await renderStage({ frame: leaderlessTrouble });
    expect(readPart(figure(/replica r3/), "header")).toContain("r3");
    expect(readPart(figure(/replica r3/), "footer")).toEqual(["lacks 1"]);
    expect(readPart(figure(/replica r3/), "pile-count")).toEqual(["1"]);
    const dead = figure(/^replica r1, down, missing the newest version of 3 items/);
    expect(readPart(dead, "details")).toEqual(["3 missing on disk"]);
  });

  it("shows a write's replication progress and its hint count", async () => {
    await renderStage({ frame: leaderlessTrouble });
    const r2Figure = figure(/replica r2/);
    expect(within(r2Figure).getByText("1 of 3 replicas")).toBeInTheDocument();
    expect(inside(r2Figure, ".stage-replicas .filled").getAttribute("d")?.match(/M/g)).toHaveLength(1);
    expect(within(r2Figure).getByText("3 hints for r1")).toBeInTheDocument();
    expect(within(r2Figure).getByText("241 vectors")).toBeInTheDocument();
  });

  it("names the client that is waiting for it", async () => {
    const last = anOperation(r3, { operation: "search", id: "", outcome: "open", endedAt: undefined });
    await renderStage({ frame: { ...leaderlessFive, clients: [aClient(c2, r3, { openRequestCount: 1, last })] } });
    expect(within(figure(/replica r3/)).getByText("serving c2")).toBeInTheDocument();
  });

  it("does not flicker with short-lived states at real-time speed", async () => {
    await renderStage({ frame: { ...leaderlessFive, isPlaying: true, playbackRate: 1 } });
    expect(readPart(figure(/replica r4/), "footer")).toEqual(["lag 0 ms"]);
    expect(readPart(figure(/replica r4/), "pile-count")).toEqual([]);
    expect(figure(/replica r2/)).toHaveAttribute("data-hue", "settled");
    expect(isShown(inside(figure(/replica r2/), ".stage-item-frame"))).toBe(false);
  });

  it("is replaced when a leader-based run opens", async () => {
    const { emit } = await renderStage({ frame: leaderlessCrowd(3) });
    await emit({ ...healthyTrio, runId: 2, recentWrites: undefined });
    expect(screen.getAllByRole("button", { name: /^replica / })).toHaveLength(3);
    expect(figure(/^replica r1, leader, term/)).toBeInTheDocument();
  });
});

describe("the row of items", () => {
  it("shows the same items on every replica, with a distinct style per state", async () => {
    await renderStage({ frame: leaderlessTrouble });
    expect(looks(/replica r1/)).toEqual(["everywhere", "outdated", "everywhere", "missing", "missing"]);
    expect(looks(/replica r2/)).toEqual(["everywhere", "newest", "everywhere", "newest", "taken"]);
    expect(looks(/replica r3/)).toEqual(["everywhere", "newest", "everywhere", "conflict", "missing"]);
    const titles = [...figure(/replica r3/).querySelectorAll(".stage-item title")].map((title) => title.textContent);
    expect(titles[1]).toBe("Product 2 (p-232), deleted: r3 has the newest version, but some replicas do not");
    expect(titles[4]).toBe("Product 5 (p-235): r3 does not have it");
  });

  it("outlines the latest write on every replica until all have it", async () => {
    const { emit } = await renderStage({ frame: leaderlessTrouble });
    const frames = () => [...document.querySelectorAll(".stage-item-frame")].filter(isShown);
    expect(new Set(frames().map((frame) => frame.getAttribute("transform"))).size).toBe(1);
    expect(frames()).toHaveLength(3);
    await emit({
      recentWrites: [aWrittenItem(r1, 1, 3)],
      replicas: [aLeaderlessReplica(r1, "="), aLeaderlessReplica(r2, "="), aLeaderlessReplica(r3, "=")],
    });
    expect(frames()).toHaveLength(0);
  });
});

describe("the legend of a leaderless cluster", () => {
  it("explains the signs in use, and no others", async () => {
    const { emit } = await renderStage({ frame: leaderlessTrouble });
    const legend = within(screen.getByRole("list", { name: "Legend" }));
    for (const name of ["acknowledged write lost", "conflicting versions", "stale version", "deleted"])
      expect(legend.getByText(name)).toBeInTheDocument();
    expect(legend.queryByText("committed")).not.toBeInTheDocument();
    await emit({
      recentWrites: [aWrittenItem(r1, 1, 3)],
      replicas: [aLeaderlessReplica(r1, "="), aLeaderlessReplica(r2, "="), aLeaderlessReplica(r3, "=")],
    });
    expect(legend.getAllByRole("listitem").map((item) => item.textContent)).toEqual([
      "on every replica",
      "colour: a write’s coordinator",
    ]);
  });
});

describe("a leaderless cluster without protocol marks", () => {
  it("has no cells or hash ranges, and says what the colour of a header means", async () => {
    const { services } = await renderStage({ frame: leaderlessTrouble });
    const ranges = () => [...document.querySelectorAll('.stage-figure .stage-range:not([data-differs], [d=""])')];
    expect(ranges()).toHaveLength(2);
    act(() => services.store.getState().toggleProtocolMarks());
    expect(ranges()).toEqual([]);
    expect([...document.querySelectorAll(".stage-item")].filter(isShown)).toEqual([]);
    expect(figure(/replica r2/)).toHaveAttribute("data-hue", "2");
    expect(within(figure(/replica r2/)).getByText("new write via r2")).toBeInTheDocument();
    expect(figure(/replica r1/)).not.toHaveTextContent("new write");
    expect(listShownTexts(figure(/replica r1/))).toContain("lacks 3");
  });

  it("lists none of those marks in a presentation's legend", () => {
    expect(buildLegendContent(leaderlessTrouble, new Map(), false, false).marks).toEqual([]);
  });
});
