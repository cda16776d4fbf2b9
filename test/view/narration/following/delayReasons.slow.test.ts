// The captions name what holds up a write or a read, and Next step stops only where something matters.
import { expect, it } from "vitest";
import { clientId, type ReplicaId, replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { type ItemWalk, PRODUCT, startWalk } from "../../../support/itemWalk.ts";

const [r1, r2, r3, c1] = [replicaId(1), replicaId(2), replicaId(3), clientId(1)];
const start = (cluster: object) => startWalk({ cluster: { replicas: 3, leader: "r1", ...cluster } });

async function readFrom(walk: ItemWalk, to: ReplicaId): Promise<string> {
  await walk.give({ kind: "read", client: c1, id: PRODUCT, to });
  return (await walk.stepUntil(/^c1 read /)).join("\n");
}

it("the session policy is why another replica answers", async () => {
  const walk = await start({ mode: "async", readPolicy: "session" });
  await walk.give({ kind: "cut", from: r1, to: r2 });
  await walk.write(1, 10);
  await walk.stepUntil(/^c1 learns/);
  const captions = await readFrom(walk, r2);
  const rule = "The session policy makes r2 wait until it has c1's own writes.";
  expect(captions).toContain(`r2 receives c1's read. ${rule}`);
  expect(captions).toContain(`c1 has no answer from r2, and asks r3. ${rule}`);
  expect(captions).toContain(`c1 read €10 from r3. r2 was asked first. ${rule}`);
  await walk.give({ kind: "setPolicy", readPolicy: "monotonic", stalenessBound: seconds(1) });
  expect(walk.caption).toContain(`r2 was asked first. ${rule}`);
});

it("a slow replica is called slow", async () => {
  const walk = await start({ mode: "async" });
  await walk.give({ kind: "slow", replicaId: r3, factor: 90 });
  await walk.write(1, 10);
  await walk.wait(50);
  const captions = await readFrom(walk, r3);
  expect(captions).toContain("r3 is slow, so any reply has to wait.");
  expect(captions).toContain("c1 has no answer from r3, and asks r1. r3 is slow.");
  expect(captions).toContain("c1 read €10 from r1. r3 was asked first. r3 is slow.");
});

it("a lag is why a read is stale", async () => {
  const walk = await start({ mode: "quorum" });
  await walk.give({ kind: "lag", replicaId: r2, delay: seconds(1) });
  await walk.write(1, 10);
  await walk.stepUntil(/^r2 hears of the commit, but does not apply €10 yet. r2 lags 1\ss behind/);
  expect(await readFrom(walk, r2)).toMatch(/c1 read €129.90 from r2.* r2 lags 1\ss behind/);
  expect(await walk.stepUntil()).toContainEqual(expect.stringMatching(/^r2 applies €10. r2 lags/));
});

it("without a leader, a lag is why a copy is late and a hint is kept", async () => {
  const walk = await startWalk({ cluster: { replicas: 3, mode: "leaderless" } });
  await walk.give({ kind: "lag", replicaId: r2, delay: seconds(1) });
  await walk.write(1, 10);
  const captions = await walk.stepUntil();
  for (const opening of ["r1 stores €10 and sends it", "r1 keeps €10 as a hint for r2", "r2 has stored €10"])
    expect(captions.find((caption) => caption.startsWith(opening))).toMatch(/r2 lags 1\ss behind/);
});

it("Sync names the copy that it still waits for after the commit", async () => {
  const walk = await start({ mode: "sync" });
  await walk.write(1, 10);
  expect(await walk.stepUntil()).toContain(
    "r1 commits €10. A majority is enough for a commit. Sync needs all 3 copies, so r1 still waits for r2.",
  );
});

it("the captions name their subjects while a replica is down", async () => {
  const walk = await start({ mode: "quorum" });
  await walk.give({ kind: "crash", replicaId: r1 });
  await walk.wait(2_000);
  await walk.write(2, 10);
  const captions = await walk.stepUntil();
  expect(captions).toContain("r3 sends €10 to r1. r1 is down. r3 keeps trying until it gets a confirmation.");
  expect(captions.at(-1)).toContain("€10 is missing on r1. r1 is down.");
});

it.each([
  ["is killed", {}, [{ kind: "crash", replicaId: r1 }]],
  ["steps down", { rules: { checkQuorum: true } }, []],
] as const)("Next step reaches the loss of a write whose isolated leader %s", async (_, cluster, commands) => {
  const walk = await start({ mode: "async", ...cluster });
  await walk.give({ kind: "partition", groups: [[r1, c1]] });
  await walk.write(1, 10);
  await walk.stepUntil(/at once/);
  await walk.give(...commands);
  await walk.stepUntil();
  expect(walk.item.operations).toMatchObject([{ fate: "lost" }]);
});

it("Next step passes a reply that nobody waits for, and the diagram still has it", async () => {
  const walk = await start({ mode: "quorum" });
  await walk.write(1, 10);
  expect((await walk.stepUntil()).join()).not.toContain("learns that r2 has received");
  const { messages } = await walk.session.query("itemSteps", { id: PRODUCT, limit: 100 });
  expect(messages.filter(({ message }) => message.role === "stored")).toMatchObject([
    { hasArrived: true },
    { hasArrived: true },
  ]);
});

it("a coordinator's refusal is why a read fails", async () => {
  const walk = await startWalk({ cluster: { mode: "leaderless", leaderless: { declareDownAfter: "10ms" } } });
  for (const id of [r2, r3]) await walk.give({ kind: "crash", replicaId: id });
  await walk.wait(50);
  await walk.give({ kind: "read", client: c1, id: PRODUCT, to: r1 });
  expect(await walk.stepUntil()).toContain("c1's read has failed. r1 knew that too few replicas were up.");
});
