// Breaks clusters with a controller, and judges each story by the model's state and by what the run does next.

import { beforeAll, describe, expect, it } from "vitest";
import { clientId, replicaId } from "../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import { createKillCommand as kill } from "../../../../src/model/protocol/commands.ts";
import { controllerStories } from "../../../../src/view/narration/lazyStories.ts";
import { describeMembershipImpact } from "../../../../src/view/narration/membership/membershipImpact.ts";
import { predictRead } from "../../../../src/view/store/search/readPrediction.ts";
import { formatStory } from "../../../support/controllerClaims.ts";
import { captureRunFrame } from "../../../support/narrationChecker.ts";
import { LIKE_OPENSEARCH, LIKE_PATRONI, type Options, r1, r2, separate, start } from "./controllerStoriesHelpers.ts";

beforeAll(controllerStories.load);

describe("stories with a controller", () => {
  it("explain a lost majority, and offer the machine that restores it", () => {
    const { give, press } = start({ ...LIKE_PATRONI, members: "shared" }, { mode: "asynchronous" });
    const stories = [give(kill(r2))];
    for (let step = 0; step < 2; step += 1) stories.push(press(stories.at(-1)?.button, millis(200)));
    expect(stories.map(formatStory)).toMatchInlineSnapshot(`
      [
        "The controller has lost its majority. Writes continue. | 1 of 2 controller members is not a majority. r1 cannot renew its lease (its permission to lead). | What happens when the lease runs out? | Skip ahead 17 s",
        "Writes have stopped: r1's lease has run out. | Only the controller can appoint a leader. 1 of 2 controller members is not a majority. | How can writes resume? | Restart r2",
        "r2 is back and has caught up. | Only r1 is in the in-sync set. | What if r1 is isolated? | Isolate r1 | r1's clients will be isolated with it.",
      ]
    `);
  });

  it("follow an election, the restarted timeout, the promotion and a sticky client", () => {
    const options: Options = { ...LIKE_OPENSEARCH, members: "shared", promotionTime: seconds(2), client: "sticky" };
    const { give, press } = start(options, { replicaCount: 3 });
    const stories = [give({ kind: "crash", replicaId: r1 })];
    for (let step = 0; step < 3; step += 1) stories.push(press(stories.at(-1)?.button));
    expect(stories.map(formatStory)).toMatchInlineSnapshot(`
      [
        "Writes have stopped: the leader r1 is down. | The controller can appoint nobody until its members have elected one of them to lead it. | What happens after the election? | Skip ahead 32 s",
        "Writes have stopped: the leader r1 is down. | The controller's election restarted r1's timeout of 33 s. | Can another replica take over? | Skip ahead 33 s",
        "The new leader r3 does not accept writes yet. | The controller has appointed r3, but its promotion takes 2 s. | What happens when the time is up? | Skip ahead 2 s",
        "r3 is the leader, but the clients stay with r1. | These clients are sticky: they look for a new leader only when r1 refuses them. Silence is not enough. | What makes them move? | Restart r1",
      ]
    `);
  });

  it("follow a leader that drops its follower, up to the loss and its remedy", () => {
    const { give, press } = start({ dropFollowerAfter: millis(500) });
    const alone = give(separate(r1, clientId(1)), seconds(5));
    expect([alone, press(alone.button)].map(formatStory)).toMatchInlineSnapshot(`
      [
        "r1 was replaced, but can still acknowledge writes. | r1 has stopped waiting for r2. That puts its writes at risk, because r2 now leads. | What becomes of those writes? | Heal the network",
        "15 acknowledged writes were lost. | r1 had stopped waiting for r2. Raise “Minimum in sync” (Qdrant: write_consistency_factor) and add a replica. | Show me | How could that happen? | Explain the loss | Without another replica, one failure would stop all writes.",
      ]
    `);
  });

  it("skip the wait for a paused follower", () => {
    const { give, press } = start(LIKE_OPENSEARCH);
    const waiting = give({ kind: "pause", replicaId: r2 }, seconds(12));
    expect(formatStory(waiting)).toMatchInlineSnapshot(
      `"Writes are waiting for r2. | r2 is paused, but still in the in-sync set. The controller gives up on r2 after 33 s of silence. | Can r1 continue alone? | Skip ahead 20 s"`,
    );
    expect(formatStory(press(waiting.button))).toMatchInlineSnapshot(
      `"r2 is paused. Writes continue. | Only r1 is in the in-sync set. A write is acknowledged with a single copy. | What has r2 missed? | Resume r2"`,
    );
  });

  it("do not blame a follower for writes that never reach the leader", () => {
    expect(start(LIKE_OPENSEARCH).give({ kind: "isolate", replicaId: r1 }).headline).toBe(
      "No client can reach the leader r1.",
    );
  });

  it("follow an isolated leader through its lease, the failover and the loss", () => {
    const { give, press } = start(LIKE_PATRONI, { mode: "asynchronous" });
    const stories = [give(separate(r1, clientId(1)))];
    for (let step = 0; step < 3; step += 1) stories.push(press(stories.at(-1)?.button));
    expect(stories.map(formatStory)).toMatchInlineSnapshot(`
      [
        "Only c1 can write, and its writes are at risk. | r1 is cut off from the controller. r1 cannot renew its lease (its permission to lead). | What happens when the lease runs out? | Skip ahead 17 s",
        "Writes have stopped: r1's lease has run out. | The controller gives up on r1 after 30 s of silence. | Can another replica take over? | Skip ahead 10 s",
        "The new leader r2 is missing 64 acknowledged writes. | r2 was appointed from outside the in-sync set (an unclean election). Only r1 has the missing data. | Can r1 bring them back? | Heal the network",
        "64 acknowledged writes were lost. | r2 was appointed from outside the in-sync set (an unclean election). | Show me | What if writes waited for every replica? | Switch to synchronous",
      ]
    `);
  });

  it.each([
    ["button", /^r1 is back and is the leader again/],
    ["secondaryButton", /is missing \d+ acknowledged writes.*promoted from outside the in-sync set/],
  ] as const)("offer two ways out when only a stale replica is left: %s", (button, outcome) => {
    const { give, press } = start({});
    give(kill(r2));
    give(kill(r1));
    const stuck = give({ kind: "restart", replicaId: r2 });
    expect(formatStory(stuck)).toContain("writes that it lacks. | Promote r2 | How can writes resume? | Restart r1");
    expect(formatStory(press(stuck[button]))).toMatch(outcome);
  });

  it("offer to promote the replica with the longest log", () => {
    const { give } = start({}, { replicaCount: 3 });
    for (const id of [r2, replicaId(3), r1]) give(kill(id));
    give({ kind: "restart", replicaId: r2 });
    expect(give({ kind: "restart", replicaId: replicaId(3) }).secondaryButton?.label).toBe("Promote r3");
  });

  it.each([
    [1, "Restart the controller"],
    [2, "Restart r2"],
  ])("pick the repair that restores writes when minInSync is %i", (minInSync, label) => {
    const { give, press } = start({ minInSync });
    give({ kind: "crashController" });
    const { button } = give(kill(r2));
    expect(button?.label).toBe(label);
    expect(press(button).headline).toContain("Writes continue.");
  });
});

it("predicts that a linearizable read waits for the in-sync set, and only for that set", () => {
  const { run, give, press } = start(LIKE_OPENSEARCH, { readPolicy: "linearizable" });
  const { button } = give({ kind: "pause", replicaId: r2 });
  expect(predictRead(captureRunFrame(run), clientId(1)).replicaId).toBeUndefined();
  press(button);
  expect(predictRead(captureRunFrame(run), clientId(1)).replicaId).toBe(r1);
});

it("predicts the effect of a membership change on the in-sync set", () => {
  const { run, store, give } = start({});
  const predict = () =>
    describeMembershipImpact(run.state.config.cluster, store.getState(), { joiningCount: 1, leavingIds: [] });
  expect(predict()).toBe("In-sync set: up to 3 of 3.");
  give({ kind: "crashController" });
  expect(predict()).toBe("Waits until a leader reaches the controller.");
});
