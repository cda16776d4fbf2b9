// A story that asks a question is followed by one that answers it, if the user takes the suggested action or waits.

import { readdirSync, readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "vitest";
import { millis } from "../../../src/base/units.ts";
import { DEFAULT_CONTROLLER } from "../../../src/model/protocol/controller/controller.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless/leaderless.ts";
import { DEFAULT_METADATA } from "../../../src/model/protocol/leaderless/metadata.ts";
import { DEFAULT_SHARDS } from "../../../src/model/protocol/shards/shards.ts";
import { controllerStories } from "../../../src/view/narration/lazyStories.ts";
import { MAX_REASON_CHARS } from "../../../src/view/narration/storyPhrases.ts";
import { caseCount } from "../../support/cases.ts";
import { findAnswer, readStory, SHOWN_BY_A_VIEW } from "../../support/questionAnswers.ts";
import { canFollow, type Exchange, type PlayedCluster, playQuestions } from "../../support/questionPlayer.ts";

const shards = { ...DEFAULT_SHARDS, count: 3, machines: 5 };
const controlled = { mode: "synchronous", controller: DEFAULT_CONTROLLER } as const;

const CLUSTERS: Readonly<Record<string, PlayedCluster>> = {
  "three Raft replicas": { cluster: { replicaCount: 3 } },
  "five Raft replicas": { cluster: { replicaCount: 5 } },
  "asynchronous replication": { cluster: { replicaCount: 3, mode: "asynchronous" } },
  "synchronous replication": { cluster: { replicaCount: 3, mode: "synchronous" } },
  "a controller": { cluster: { replicaCount: 3, ...controlled } },
  "no leader": { cluster: { replicaCount: 3, mode: "leaderless" } },
  "a controller on the replicas' machines": {
    cluster: {
      replicaCount: 3,
      ...controlled,
      controller: { ...DEFAULT_CONTROLLER, members: "shared", lease: millis(300) },
    },
  },
  "stand-ins": { cluster: { replicaCount: 3, mode: "leaderless", standIns: 2 } },
  "a sloppy quorum": {
    cluster: {
      replicaCount: 3,
      mode: "leaderless",
      standIns: 2,
      leaderless: { ...DEFAULT_LEADERLESS, sloppyQuorum: true },
    },
  },
  "no leader, but metadata": { cluster: { replicaCount: 3, mode: "leaderless", metadata: DEFAULT_METADATA } },
  shards: { cluster: { replicaCount: 3 }, shards },
  "shards and a controller": { cluster: { replicaCount: 2, ...controlled }, shards },
  "shards and no leader": { cluster: { replicaCount: 3, mode: "leaderless" }, shards },
};

const ROUNDS = 8;
/** An answer that flashes past in fewer looks cannot be read. */
const MIN_LOOKS = 2;

function isAnswered({ asked, question, followers }: Exchange): boolean {
  const answer = findAnswer(question);
  if (answer === undefined) return false;
  // The wait ends with the button that opens the view.
  if (answer === SHOWN_BY_A_VIEW) return followers.some((story) => !canFollow(story));
  const pattern = new RegExp(answer.source.replace("WHO", /r\d+/.exec(question)?.[0] ?? ""));
  const texts = followers.map(readStory).filter((text) => text !== readStory(asked));
  return texts.filter((text) => pattern.test(text)).length >= MIN_LOOKS;
}

beforeAll(() => controllerStories.load());

describe.each(Object.entries(CLUSTERS))("with %s", (_, cluster) => {
  const seeds = Array.from({ length: caseCount(40, 2) }, (_, index) => index + 1);
  it.each(seeds)("every question of seed %i is answered", (seed) => {
    const exchanges = playQuestions(cluster, seed, ROUNDS);
    expect(exchanges).not.toEqual([]);
    const outcomes = exchanges.flatMap(({ followers }) => followers.flatMap(({ outcome }) => outcome ?? []));
    expect(outcomes.filter(({ length }) => length > MAX_REASON_CHARS)).toEqual([]);
    const unanswered = exchanges
      .filter((exchange) => !isAnswered(exchange))
      .map(({ asked, question, followers }) =>
        [
          `${readStory(asked)} ${question} [${asked.button?.label ?? "wait"}]`,
          ...new Set(followers.map(readStory)),
        ].join("\n  then: "),
      );
    expect(unanswered.length, unanswered.join("\n")).toBe(0);
  });
});

/** These folders hold the texts of other views than the headline. */
const OTHER_VIEWS = /^(events|inspection|messageDiagram|following|backups.backupStories)/;

it("knows every question in the source, including those that no seed reaches", () => {
  const folder = "src/view/narration";
  const questions = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ts") && !OTHER_VIEWS.test(file))
    .flatMap((file) => {
      const code = readFileSync(`${folder}/${file}`, "utf8")
        .replace(/\/\*[\s\S]*?\*\//g, "")
        .replace(/\$\{(?:[^{}]|\{[^{}]*\})*\}/g, "r1");
      return [...code.matchAll(/["`]([A-Z][^"`\n]*\?)["`]/g)].map(([, question = ""]) => question);
    })
    // The label of a link to an explanation.
    .filter((question) => !/^Why( r1)?\?$/.test(question));
  expect(questions.length).toBeGreaterThan(100);
  expect(questions.filter((question) => findAnswer(question) === undefined)).toEqual([]);
});
