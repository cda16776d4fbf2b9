// A phone has the lecturer's run hash wherever the lecturer's run stands, however it got there.
import fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";
import { replicaId } from "../../src/base/ids.ts";
import { after, micros, millis, seconds } from "../../src/base/units.ts";
import { whyNotFollowed } from "../../src/data/class/followed.ts";
import { LONGEST_FOLLOWED_LINK, MOST_FOLLOWED_EVENTS } from "../../src/data/class/limits.ts";
import { datasetByName } from "../../src/data/dataset.ts";
import { commandsOfButton } from "../../src/data/scenarios/buttons.ts";
import { defaultInputs } from "../../src/host/firstRun.ts";
import { HostedSession } from "../../src/host/session.ts";
import { killOf } from "../../src/model/protocol/commands.ts";
import { LinkFollower } from "../../src/phone/run/linkFollower.ts";
import { allChapters } from "../../src/view/ui/course/chapters.ts";
import { cases, everyCase } from "../support/cases.ts";
import { followedRunOf } from "../support/followedRun.ts";
import { InlineHost } from "../support/inlineHost.ts";
import { lessonStops } from "../support/lessonStops.ts";

async function lecturer() {
  const session = new HostedSession({ host: new InlineHost(), datasetByName });
  onTestFinished(() => session.close());
  await session.pause();
  const inputs = defaultInputs();
  await session.open(inputs, seconds(1));
  const now = async () => (await session.ask("progress")).at;
  const deeds = {
    on: async () => session.runTo(after(await now(), millis(300))),
    back: async () => session.seek(micros(Math.floor((await now()) * 0.8))),
    step: () => session.step(),
    stepBack: () => session.stepBack(),
    cut: () =>
      Promise.all(
        commandsOfButton([{ do: "partition", groups: [["r3"]] }], inputs.config).map((cut) => session.command(cut)),
      ),
    heal: () => session.command({ kind: "heal" }),
    kill: () => session.command(killOf(replicaId(1))),
    killOther: () => session.command(killOf(replicaId(2))),
  };
  return { session, deeds };
}

it("goes on with its run while the link only grows, and computes any other past anew", async () => {
  const { session, deeds } = await lecturer();
  const follower = new LinkFollower();
  let { run } = follower.follow(await followedRunOf(session));
  const story = [
    ["cut", "goes on"],
    ["on", "goes on"],
    ["kill", "goes on"],
    ["on", "goes on"],
    ["back", "anew"],
    ["back", "anew"],
    ["killOther", "goes on"],
    ["step", "goes on"],
    ["step", "goes on"],
    ["stepBack", "anew"],
    ["heal", "goes on"],
    ["on", "goes on"],
  ] as const;
  for (const [deed, way] of story) {
    await deeds[deed]();
    const following = follower.follow(await followedRunOf(session));
    const found = [deed, following.check, following.run.hash(), following.run === run ? "goes on" : "anew"];
    expect(found).toEqual([deed, "same", (await session.pull()).runHash, way]);
    run = following.run;
  }
});

it("has the lecturer's hash after any deeds, whichever marks it has missed", async () => {
  const deed = fc.constantFrom(...(["on", "back", "step", "stepBack", "cut", "heal", "kill", "killOther"] as const));
  const steps = fc.array(fc.tuple(deed, fc.constantFrom("stands", "plays", "missed")), { minLength: 8, maxLength: 14 });
  const property = fc.asyncProperty(steps, async (story) => {
    const { session, deeds } = await lecturer();
    const follower = new LinkFollower();
    for (const [name, heard] of story) {
      await deeds[name]();
      if (heard === "missed") continue;
      const followed = await followedRunOf(session, heard === "plays");
      const { run, check } = follower.follow(followed);
      expect([run.at, check]).toEqual([followed.mark.at, heard === "plays" ? undefined : "same"]);
    }
  });
  await fc.assert(property, { numRuns: cases(100, 4) });
});

it("follows steps that only take a message to a dead replica", async () => {
  const { session, deeds } = await lecturer();
  const follower = new LinkFollower();
  for (const deed of ["step", "killOther", "kill", "cut", "step", "step", "step"] as const) {
    await deeds[deed]();
    expect(follower.follow(await followedRunOf(session)).check, deed).toBe("same");
  }
});

it("says so if it computes another history twice, and recovers from a run that is damaged once", async () => {
  const { session, deeds } = await lecturer();
  const follower = new LinkFollower();
  const { link, mark } = await followedRunOf(session);
  const stand = mark.stand && { ...mark.stand, hash: "0".repeat(16) };
  expect(follower.follow({ link, mark: { ...mark, stand } }).check).toBe("other");
  follower.follow({ link, mark }).run.state.hash.low ^= 1;
  await deeds.on();
  expect(follower.follow(await followedRunOf(session)).check).toBe("same");
  expect(() => follower.follow({ link: link.slice(0, -8), mark })).toThrow("cut short");
});

it("leaves shards, loaded vectors and dear runs to the laptop", () => {
  const { config } = defaultInputs();
  const store = allChapters().find(({ inputs }) => inputs.config.shards !== undefined);
  expect(whyNotFollowed(config, MOST_FOLLOWED_EVENTS)).toBeUndefined();
  expect(whyNotFollowed(config, MOST_FOLLOWED_EVENTS + 1)).toContain("too long");
  expect(store && whyNotFollowed(store.inputs.config, 0)).toContain("shards");
});

const chapters = allChapters().filter(({ name, inputs }) =>
  everyCase ? inputs.config.shards === undefined : name === "one-write",
);

it.each(chapters)("$name: has the lecturer's hash at each stop", async (lesson) => {
  const { session, stopAt } = await lessonStops(lesson);
  const follower = new LinkFollower();
  for (const [at, { ask }] of lesson.chapter.scenes.entries()) {
    for (const step of ask === undefined ? (["said"] as const) : (["asking", "answered"] as const)) {
      const { frame } = await stopAt(at, step);
      const followed = await followedRunOf(session);
      const { run, check } = follower.follow(followed);
      expect([check, run.hash()], `scene ${at + 1}, ${step}`).toEqual(["same", frame.runHash]);
      expect(followed.link.length).toBeLessThanOrEqual(LONGEST_FOLLOWED_LINK);
    }
  }
});
