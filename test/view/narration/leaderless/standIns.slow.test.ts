// What the page says about stand-ins: the story, the captions of a followed write, "Why?" and the message diagram.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import type { Reason } from "../../../../src/model/protocol/events/chronicle.ts";
import { describeClaim } from "../../../../src/view/narration/events/claimText.ts";
import { assembleDiagram } from "../../../../src/view/narration/messageDiagram/assembleDiagram.ts";
import { selectItemSteps } from "../../../../src/view/narration/messageDiagram/itemSelection.ts";
import { selectStory } from "../../../../src/view/narration/selectStory.ts";
import { describeReceiptReplication } from "../../../../src/view/narration/writes/writeReceiptText.ts";
import { type ItemWalk, PRODUCT, startWalk } from "../../../support/itemWalk.ts";
import { findStyleProblems } from "../../../support/narrationChecker.ts";
import { createSloppyScenario, SLOPPY_SCENARIOS } from "../../../support/sloppyQuorumScenarios.ts";

const CONTEXT = { itemName: () => undefined, leaderships: [] };

function readStory({ store }: ItemWalk): string {
  const story = selectStory(store.getState());
  expect(findStyleProblems(story)).toEqual([]);
  return `${story.headline} ${story.reason} [${story.button?.label}]`;
}

async function walkThrough(scenario: object): Promise<ItemWalk> {
  const walk = await startWalk(scenario);
  await walk.stepUntil();
  return walk;
}

describe("the story", () => {
  it("offers a sloppy quorum if that would let a blocked client write", async () => {
    expect(readStory(await startWalk(SLOPPY_SCENARIOS.strict))).toMatch(/cannot write.*\[Use a sloppy quorum\]/);
    const alone = createSloppyScenario([], { side: ["r1", "c1"], leaderless: { sloppyQuorum: false } });
    expect(readStory(await startWalk(alone))).toMatch(/r1 is isolated.*\[Heal the network\]/);
  });

  it("follows a partition up to the handover", async () => {
    const walk = await startWalk(SLOPPY_SCENARIOS.handover);
    expect(readStory(walk)).toMatch(/^r1 is separated from the other replicas\. Writes continue\. A stand-in keeps/);
    await walk.stepUntil(/healed the network/);
    expect(readStory(walk)).toMatch(/^r4 and r5 still hold writes for r2 and r3\./);
    await walk.wait(1_500);
    expect(readStory(walk)).toMatch(/^The handover is complete\./);
  });

  it.each([
    [{ kind: "crash" }, /^The stand-in r5 is down\..*\[Restart r5\]/],
    [{ kind: "pause" }, /^The stand-in r5 is paused\..*\[Resume r5\]/],
    [{ kind: "isolate" }, /^The stand-in r5 is separated from r1\..*\[Heal the network\]/],
  ] as const)("names a stand-in after %j", async (fault, story) => {
    const walk = await startWalk({ ...SLOPPY_SCENARIOS.sloppy, actions: [] });
    expect(readStory(walk)).toMatch(/^The stand-ins r4 and r5 are empty\..*\[Isolate r1, r4 and r5\]/);
    await walk.give({ ...fault, replicaId: replicaId(5) });
    await walk.wait(100);
    expect(readStory(walk)).toMatch(story);
  });
});

it("says why a quorum read has missed a write, and where the write is", async () => {
  const walk = await walkThrough(SLOPPY_SCENARIOS.staleRead);
  expect(walk.caption).toBe(
    "c2 read €129.90 through r2, which is stale. The write is only on r1 and the stand-ins r4 and r5. Sloppy quorums need not overlap, although W + R > N.",
  );
  const { receipts, replicas } = walk.store.getState();
  expect(receipts.map((receipt) => describeReceiptReplication(receipt, replicas))).toEqual([
    "on 1 of 3 replicas, r2 and r3 pending, as a hint on r4 and r5",
  ]);
});

it("does not blame the sloppy quorum for a write that a slow clock has discarded", async () => {
  const actions = [
    { at: "0s", do: "clock", replica: "r2", offset: "-1s" },
    { at: "1s", do: "crash", replica: "r3" },
  ];
  const walk = await startWalk({ ...SLOPPY_SCENARIOS.sloppy, actions });
  await walk.write(1, 10);
  await walk.wait(500);
  await walk.write(2, 99);
  await walk.wait(1_000);
  await walk.read(1);
  await walk.stepUntil(/^c1 read €10 .* stale/);
  expect(walk.caption).not.toMatch(/sloppy/i);
});

it("explains the label of a write that goes to stand-ins at once", async () => {
  const walk = await startWalk(SLOPPY_SCENARIOS.siblings);
  await walk.stepUntil(/^r1 sends €99 to r4/);
  expect(walk.caption).toContain("Its label r1:1 means write 1 through r1.");
});

it("runs out of steps in a partition, although the other traffic adds hints", async () => {
  const walk = await startWalk({ ...SLOPPY_SCENARIOS.sloppy, workload: { writesPerSecond: 20 } });
  const captions = await walk.stepUntil();
  expect(captions.filter((caption) => caption.startsWith("r4 offers"))).toHaveLength(1);
});

it.each([
  [
    "staleRead",
    "answered",
    ["r4 holds it as a hint until it is delivered to r2", "a strict quorum would have prevented it"],
  ],
  [
    "lost",
    "writeLost",
    ["and the stand-in r4 as a hint, when it was acknowledged", "r4 lost it when its disk was wiped"],
  ],
] as const)("counts the stand-ins' hints in the explanation of %s", async (name, kind, phrases) => {
  const { session, store } = await walkThrough(SLOPPY_SCENARIOS[name]);
  const { at, sequence } = assertDefined(
    store.getState().eventFeed.find(({ fact }) => fact.kind === kind),
    kind,
  );
  const explanation = assertDefined(await session.query("why", { kind: "fact", at, sequence }), "an explanation");
  const flatten = ({ claim, causes }: Reason): string[] => [describeClaim(claim, CONTEXT), ...causes.flatMap(flatten)];
  for (const phrase of phrases) expect(flatten(explanation.reason).join("\n")).toContain(phrase);
});

it("draws the stand-ins on r1's side of the partition, with their hints", async () => {
  const walk = await walkThrough(SLOPPY_SCENARIOS.handover);
  const steps = await walk.session.query("itemSteps", { id: PRODUCT, limit: 150 });
  const selection = assertDefined(selectItemSteps(steps, walk.item, CONTEXT), "a diagram");
  const diagram = assembleDiagram(selection, (await walk.session.inputs()).inputs.config);
  expect(diagram.columns.map(({ name }) => name)).toEqual(["c1", "r1", "r4", "r5", "r2", "r3", "c2"]);
  const boxes = diagram.steps.flatMap(({ marks }) => marks.filter(({ address }) => address === replicaId(4)));
  expect(boxes.map(({ text, note }) => [text, note].join(" ").trim())).toEqual(["no hint", "€99 for r2", "no hint"]);
  expect(diagram.arrows.map(({ label }) => label)).toContain("€99 for r2");
});
