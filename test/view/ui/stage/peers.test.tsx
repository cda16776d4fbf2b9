// The stage of a cluster without a leader: what a replica is called, what its disc, ring, row and card show.
import { screen, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { present } from "../../../../src/base/assert.ts";

import { aClient, anOperation, c2, healthyTrio, r1, r2, r3 } from "../../../support/frames.ts";
import {
  aPeer,
  aWrittenItem,
  leaderlessCrowd,
  leaderlessFive,
  leaderlessTrouble,
} from "../../../support/peerFrames.ts";
import { renderStage } from "../../../support/renderApp.tsx";

const figure = (name: RegExp) => screen.getByRole("button", { name });
const inside = (element: Element, selector: string) => present(element.querySelector(selector), selector);
const looks = (name: RegExp) =>
  [...figure(name).querySelectorAll(".stage-item")].map((cell) => cell.getAttribute("data-look"));
const isShown = (element: Element) => element.getAttribute("display") !== "none";

describe("a replica that nobody leads", () => {
  it("is named by what it lacks, what it took and what it keeps, without a role or a term", async () => {
    await renderStage({ frame: leaderlessFive });
    expect(figure(/^server r2, lacks nothing, took p-240, which 3 of 5 have$/)).toBeInTheDocument();
    expect(
      figure(
        /^server r4, cut off, lacks the newest version of 3 items, differs in 3 of 16 hash ranges, took p-237, which 4 of 5 have, keeps 1 write for r3$/,
      ),
    ).toBeInTheDocument();
    expect(screen.queryByRole("button", { name: /server r\d.*(term|leader|follower)/ })).not.toBeInTheDocument();
  });

  it("has its own hue only while a write that it took is not everywhere", async () => {
    const { emit } = await renderStage({ frame: leaderlessFive });
    const hue = (name: RegExp) => inside(figure(name), ".stage-glyph").getAttribute("data-hue");
    expect(hue(/server r2/)).toBe("2");
    expect(hue(/server r3/)).toBe("settled");
    await emit({ written: leaderlessFive.written?.map((item) => ({ ...item, copies: 5 })) });
    expect(hue(/server r2/)).toBe("settled");
  });

  it("counts what it lacks in its disc, and is down like any other", async () => {
    await renderStage({ frame: leaderlessTrouble });
    expect(inside(figure(/server r3/), ".stage-term")).toHaveTextContent("1");
    expect(inside(figure(/server r3/), ".stage-glyph-name")).toHaveTextContent("r3");
    const dead = figure(/^server r1, down, lacks the newest version of 3 items/);
    expect(isShown(inside(dead, ".stage-term"))).toBe(false);
    expect(within(dead).getByText("disk lacks 3")).toBeInTheDocument();
  });

  it("shows the copies of what it took, and an envelope with a number for what it keeps", async () => {
    await renderStage({ frame: leaderlessTrouble });
    const r2Figure = figure(/server r2/);
    expect(within(r2Figure).getByText("1 of 3 copies")).toBeInTheDocument();
    expect(inside(r2Figure, ".stage-copies .filled").getAttribute("d")?.match(/M/g)).toHaveLength(1);
    expect(within(r2Figure).getByText("3 for r1")).toBeInTheDocument();
    expect(within(r2Figure).getByText("241 vectors")).toBeInTheDocument();
  });

  it("says who asked it, which is true of one that is paused too", async () => {
    const last = anOperation(r3, { what: "search", id: "", outcome: "open", endedAt: undefined });
    await renderStage({ frame: { ...leaderlessFive, clients: [aClient(c2, r3, { open: 1, last })] } });
    expect(within(figure(/server r3/)).getByText("asked by c2")).toBeInTheDocument();
  });

  it("does not flash what passes in a moment at live speed", async () => {
    await renderStage({ frame: { ...leaderlessFive, playing: true, playbackRate: 1 } });
    expect(inside(figure(/server r4/), ".stage-term")).toHaveTextContent("0");
    expect(inside(figure(/server r2/), ".stage-glyph")).toHaveAttribute("data-hue", "settled");
    expect(isShown(inside(figure(/server r2/), ".stage-item-frame"))).toBe(false);
  });

  it("is drawn anew when a run with a leader takes its place", async () => {
    const { emit } = await renderStage({ frame: leaderlessCrowd(3) });
    await emit({ ...healthyTrio, runId: 2, written: undefined });
    expect(screen.getAllByRole("button", { name: /^server / })).toHaveLength(3);
    expect(figure(/^server r1, leader, term/)).toBeInTheDocument();
  });
});

describe("the row of items", () => {
  it("has the same items at the same places, each trouble with a look of its own", async () => {
    await renderStage({ frame: leaderlessTrouble });
    expect(looks(/server r1/)).toEqual(["everywhere", "outdated", "everywhere", "missing", "missing"]);
    expect(looks(/server r2/)).toEqual(["everywhere", "newest", "everywhere", "newest", "taken"]);
    expect(looks(/server r3/)).toEqual(["everywhere", "newest", "everywhere", "conflict", "missing"]);
    const titles = [...figure(/server r3/).querySelectorAll(".stage-item title")].map((title) => title.textContent);
    expect(titles[1]).toBe("Product 2 (p-232), deleted: r3 has the newest version, another replica has not");
    expect(titles[4]).toBe("Product 5 (p-235): r3 does not have it");
  });

  it("frames the write that was taken last on every replica, until all have it", async () => {
    const { emit } = await renderStage({ frame: leaderlessTrouble });
    const frames = () => [...document.querySelectorAll(".stage-item-frame")].filter(isShown);
    expect(new Set(frames().map((frame) => frame.getAttribute("transform"))).size).toBe(1);
    expect(frames()).toHaveLength(3);
    await emit({
      written: [aWrittenItem(r1, 1, 3)],
      replicas: [aPeer(r1, "="), aPeer(r2, "="), aPeer(r3, "=")],
    });
    expect(frames()).toHaveLength(0);
  });
});

describe("the legend of a cluster without a leader", () => {
  it("explains the signs in use, and no others", async () => {
    const { emit } = await renderStage({ frame: leaderlessTrouble });
    const legend = within(screen.getByRole("list", { name: "Legend" }));
    for (const name of ["acknowledged write undone", "conflicting versions", "older version", "deleted"])
      expect(legend.getByText(name)).toBeInTheDocument();
    expect(legend.queryByText("committed")).not.toBeInTheDocument();
    await emit({
      written: [aWrittenItem(r1, 1, 3)],
      replicas: [aPeer(r1, "="), aPeer(r2, "="), aPeer(r3, "=")],
    });
    expect(legend.getAllByRole("listitem").map((item) => item.textContent)).toEqual(["every replica has it"]);
  });
});
