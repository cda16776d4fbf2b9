// Tests that latency and rate labels on links do not overlap.
import { describe, expect, it } from "vitest";
import { clientIds, isClient, replicaIds } from "../../../../src/base/ids.ts";
import { inflateBox, overlapArea, segmentIntersectsBox } from "../../../../src/view/layout/geometry.ts";
import { type LinkLayout, labelBox, selectReadableRates } from "../../../../src/view/layout/network/linkLabels.ts";
import { flattenPath } from "../../../../src/view/layout/network/linkPaths.ts";
import { layOutStage } from "../../../support/layoutChecks.ts";

/** Returns all links, and as `busy` the leader's links followed by the clients'. */
function busyLinks(width: number, height: number, replicaCount: number, leader: number) {
  const ids = replicaIds(replicaCount);
  const clients = clientIds(3).flatMap((clientId, at) =>
    ids.slice(at, at + 1).map((homeReplica) => ({ clientId, homeReplica })),
  );
  const layout = layOutStage({ width, height }, { ring: ids, clients, groups: [], scope: "plain", hasLog: true });
  // The lines of clients in columns are not drawn.
  const links = layout.links.filter(({ from }) => !(layout.hasClientColumns && isClient(from)));
  const led = links.filter(({ from, to }) => !isClient(from) && (from === leader || to === leader));
  return { links, busy: [...led, ...links.filter(({ from }) => isClient(from))] };
}

/** The box of a rate such as "71/s", which is narrower than a latency label. */
function textOf({ labelCentre }: LinkLayout) {
  const { x, width, ...box } = inflateBox(labelBox(labelCentre), -2);
  return { ...box, x: x + 9, width: width - 18 };
}

it("keeps the latency labels of one replica's four links apart on a phone", () => {
  const labels = busyLinks(390, 390, 5, 1).busy.flatMap(({ from, labelCentre }) =>
    from === 1 ? [labelBox(labelCentre)] : [],
  );
  expect(labels).toHaveLength(4);
  for (const [at, label] of labels.entries())
    for (const other of labels.slice(at + 1)) expect(overlapArea(label, other)).toBe(0);
});

describe("the rates on links", () => {
  it.each([
    ["a phone", 390, 433],
    ["a small phone", 360, 206],
    ["a phone on its side", 537, 284],
  ])("cover no other rate and no other link on %s", (_, width, height) => {
    for (const count of [5, 7, 9]) {
      for (const leader of replicaIds(count)) {
        const { links, busy } = busyLinks(width, height, count, leader);
        const readable = [...selectReadableRates(busy, [])];
        for (const [at, link] of readable.entries()) {
          const text = textOf(link);
          const under = [
            ...readable.slice(at + 1).filter((other) => overlapArea(text, textOf(other)) > 0),
            ...links.filter(
              (other) => other !== link && flattenPath(other.path).some((p) => segmentIntersectsBox(p, text)),
            ),
          ];
          const names = under.map(({ from, to }) => `${from}-${to}`);
          expect(names, `${link.from}-${link.to} of ${count}, r${leader} leads`).toEqual([]);
        }
      }
    }
  });

  it("are all shown for five replicas on a desktop", () => {
    const { busy } = busyLinks(1230, 756, 5, 3);
    expect(selectReadableRates(busy, []).size).toBe(7);
  });

  it("give way to the labels of faults, and to those of earlier links", () => {
    const { busy } = busyLinks(1230, 756, 5, 3);
    const [first, second, ...rest] = busy;
    if (first === undefined || second === undefined) throw new Error("no links");
    const beside = { ...second, labelCentre: first.labelCentre };
    expect([...selectReadableRates([first, beside, ...rest], [])]).toEqual([first, ...rest]);
    expect([...selectReadableRates([first, ...rest], [beside])]).toEqual(rest);
  });
});
