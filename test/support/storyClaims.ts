/**
 * Reads the stories of a run under random trouble as a person does: sentence by sentence, each a claim about the cluster,
 * and the button, which has to be allowed and to do what it says.
 */
import { assertNever, present } from "../../src/base/assert.ts";
import { clientId, clientIds, type ReplicaId, replicaIds } from "../../src/base/ids.ts";
import { nextBelow, nextChance, type RngState, rngStream, Stream } from "../../src/base/rng.ts";
import { after, type Micros, millis, seconds, ZERO } from "../../src/base/units.ts";
import { problemNow } from "../../src/model/cluster/aim.ts";
import { remainingIn } from "../../src/model/cluster/group.ts";
import { InlineRun } from "../../src/model/cluster/inline.ts";
import type { Command, PersonalCommand } from "../../src/model/protocol/commands.ts";
import {
  DEFAULT_NETWORK,
  DEFAULT_WORKLOAD,
  type LinkQuality,
  type RunConfig,
} from "../../src/model/protocol/config.ts";
import type { Frame } from "../../src/model/protocol/frame.ts";
import { partsOfRequest } from "../../src/model/protocol/log.ts";
import { buildFrame } from "../../src/model/watch/frame.ts";
import { frameApplier } from "../../src/view/store/applyFrame.ts";
import { createViewStore, type ViewState } from "../../src/view/store/viewStore.ts";
import { type Step, type Story, storyOf } from "../../src/view/words/story.ts";
import { cases } from "./cases.ts";
import { ClusterTruth, Holders, idIn, idsIn, Needs, numberIn, type Saved } from "./clusterTruth.ts";
import { monitored } from "./monitored.ts";
import { tinyDataset } from "./tinyDataset.ts";

/** What a sentence claims, and how it is looked up. Every sentence of a story has to match one. */
export type Claim = readonly [RegExp, (truth: ClusterTruth, match: RegExpExecArray) => unknown];

/** The longest of each part, and words that no story needs. */
const LENGTHS = { sentence: 60, reason: 110, question: 50, note: 110 } as const;
const LONGEST_LABEL = 28;
const FOREIGN = /\b(terms?|logs?|commit\w*|acknowledge\w*|replicas?|quorums?|entr(?:y|ies)|clients?|primary)\b/i;

/** What is wrong with how a story is written, whatever it says. */
export function styleFaults(story: Story): readonly string[] {
  const faults: string[] = [];
  for (const part of ["sentence", "reason", "question", "note"] as const) {
    const words = story[part] ?? "";
    if (words.length > LENGTHS[part]) faults.push(`${part} of ${words.length} letters: ${words}`);
    const foreign = FOREIGN.exec(words);
    if (foreign !== null) faults.push(`“${foreign[0]}” in: ${words}`);
  }
  for (const step of [story.more, story.step, story.otherStep]) {
    if (step !== undefined && step.label.length > LONGEST_LABEL) faults.push(`a long button: ${step.label}`);
  }
  if (story.step !== undefined && story.question === undefined) faults.push(`no question for: ${story.step.label}`);
  if (story.step === undefined && story.note === undefined)
    faults.push(`neither a button nor why not: ${story.sentence}`);
  return faults;
}

/** A question that speaks of a server, while the story says as data that it is about another one or none. */
function wrongAbout({ about, question = "" }: Story): readonly string[] {
  const named = idsIn(question);
  return named.length === 0 || named.some((id) => id === about) ? [] : [`about ${about}, and asks: ${question}`];
}

/** Each sentence of `words`, without what ends it. */
function sentencesIn(words: string): readonly string[] {
  return words
    .split(/(?<=[.?]|\.”)\s+/)
    .filter((sentence) => sentence !== "")
    .map((sentence) => sentence.replace(/[.?]$/, ""));
}

/** Sentences of `story` that do not hold, or that nobody knows how to look up. */
export function wrongClaims(claims: readonly Claim[], truth: ClusterTruth, story: Story): readonly string[] {
  const { sentence, reason, question = "", note = "" } = story;
  return [sentence, reason, question, note].flatMap(sentencesIn).filter((claim) => {
    for (const [pattern, holds] of claims) {
      const match = pattern.exec(claim);
      if (match !== null) return holds(truth, match) !== true;
    }
    return true;
  });
}

/** What each button has to order, by its label. */
const ORDERS: readonly (readonly [
  RegExp,
  (command: PersonalCommand, match: RegExpExecArray, truth: ClusterTruth) => boolean,
])[] = [
  [/^Kill the leader$/, (command, _, t) => command.kind === "crash" && t.leaders[0] === command.replicaId],
  [/^Kill (r\d)$/, (command, [, who = ""]) => command.kind === "crash" && command.replicaId === idIn(who)],
  [/^Start (r\d) again$/, (command, [, who = ""]) => command.kind === "restart" && command.replicaId === idIn(who)],
  [/^Let (r\d) go on$/, (command, [, who = ""]) => command.kind === "resume" && command.replicaId === idIn(who)],
  [
    /^Let (r\d) take copies again$/,
    (command, [, who = ""]) => command.kind === "acceptWrites" && command.replicaId === idIn(who),
  ],
  [/^Make (r\d) the leader$/, (command, [, who = ""]) => command.kind === "promote" && command.replicaId === idIn(who)],
  [/^Replace (r\d)$/, (command, [, who = ""]) => command.kind === "replaceReplica" && command.replicaId === idIn(who)],
  [/^Remove (r\d)$/, (command, [, who = ""]) => command.kind === "removeReplica" && command.replicaId === idIn(who)],
  [
    /^Go on with (r\d) alone$/,
    (command, [, who = ""]) => command.kind === "forceNewCluster" && command.replicaId === idIn(who),
  ],
  [/^Call off$/, (command) => command.kind === "cancelOrder"],
  [/^Let it learn first$/, (command) => command.kind === "setRule" && command.rule === "learnersFirst"],
  [/^Let the others ignore it$/, (command) => command.kind === "setRule" && command.on],
  [/^Heal the network$/, (command, _, t) => command.kind === "heal" && t.hasCut],
  [/^Cut (r\d) off$/, (command, [, who = ""]) => command.kind === "partition" && command.groups[0]?.[0] === idIn(who)],
  [
    /^Cut that region off$/,
    (command, _, t) =>
      command.kind === "partition" &&
      t.config.regions.some(({ replicas }) => replicas.every((id) => command.groups[0]?.includes(id))),
  ],
  [/^Say “saved” at once$/, (command) => command.kind === "setMode" && command.mode === "asynchronous"],
  [
    /^Wait for (\d) copies$/,
    (command, [, many]) =>
      (command.kind === "setMode" && command.mode === "quorum") ||
      (command.kind === "setQuorum" && command.writeQuorum === Number(many)),
  ],
  [/^Let searches wait$/, (command) => command.kind === "setPolicy" && command.readPolicy === "session"],
  [/^Give all shops the new one$/, (command) => command.kind === "reembed"],
  [/^End the faults$/, (command) => command.kind === "setGameDay" && command.plan === undefined],
  [/^Set the clock of (r\d)$/, (command, [, who = ""]) => command.kind === "clock" && command.replicaId === idIn(who)],
  [
    /^Make everything quick$/,
    (command) =>
      (command.kind === "slow" && command.factor === 1) ||
      (command.kind === "setLink" && command.quality === undefined),
  ],
  [
    /^Bring (r\d|them) back$/,
    (command, [, who = ""]) =>
      command.kind === "distance" && command.extra === 0 && (who === "them" || command.replicaId === idIn(who)),
  ],
  [/^Wait for all copies$/, (command) => command.kind === "setMode" && command.mode === "synchronous"],
  [/^Let the servers compare$/, (command) => command.kind === "setLeaderless" && command.settings.antiEntropy],
  [/^Ask before each change$/, (command) => command.kind === "setLeaderless" && command.settings.askBeforeWriting],
  [
    /^Let (\d) servers answer$/,
    (command, [, many]) => command.kind === "setQuorum" && command.readQuorum === Number(many),
  ],
];

/** What is wrong with a button: it is not allowed, changes nothing, or does something else than it says. */
export function wrongStep({ label, action }: Step, truth: ClusterTruth, state: ViewState): string | undefined {
  const { run } = truth;
  switch (action.kind) {
    case "give": {
      const [first] = action.commands;
      const problem = problemNow(run.state, first);
      if (problem !== undefined) return `“${label}”: ${problem.message}`;
      const known = ORDERS.find(([pattern]) => pattern.test(label));
      const match = known?.[0].exec(label);
      const isTrue = known !== undefined && match != null && known[1](first, match, truth);
      return isTrue ? undefined : `“${label}” orders ${JSON.stringify(first)}`;
    }
    case "writeTwice":
    case "compareRules":
      return truth.unled ? undefined : `“${label}”, and somebody leads`;
    case "choose":
      return truth.unled ? `“${label}”, and nobody leads` : undefined;
    case "again": {
      const done = run.state.commands.some(({ at, command }) => {
        const { kind } = command.kind === "aimed" ? command.verb : command;
        return at === action.at && ["crash", "partition", "isolate", "cut"].includes(kind);
      });
      return done && action.copies === truth.majority ? undefined : `“${label}”, and nothing was done then`;
    }
    case "search": {
      const saved = state.feed.find(({ sequence }) => sequence === action.sequence)?.fact;
      return saved?.kind === "writeAcknowledged" ? undefined : `“${label}” for nothing`;
    }
    case "ask":
      return action.server === undefined || truth.isAlive(action.server) ? undefined : `“${label}”, and it is down`;
    case "why":
      return state.feed.some(
        ({ at, fact }) =>
          at === action.question.at && fact.kind === (label.startsWith("Why ") ? "becameLeader" : "writeLost"),
      )
        ? undefined
        : `“${label}”, and nothing of the kind happened then`;
    case "showBreak":
      return state.verdicts.some(({ name, at }) => name === action.verdict && at !== undefined)
        ? undefined
        : `“${label}”, and it never broke`;
    case "endScript":
      return state.travelled.scriptEnd === undefined ? `“${label}”, and there is none` : undefined;
    case "closeWindow":
      return state.watched === undefined ? `“${label}”, and no window is open` : undefined;
    case "showShard":
      return `“${label}”, and there are no shards`;
    case "open":
    case "restart":
    case "play":
      return undefined;
    default:
      return assertNever(action);
  }
}

/** The picture of `run` as it stands. */
export function pictureOf(run: InlineRun, scriptEnd?: Micros): Frame {
  const { now: end, facts } = run.state;
  const travelled = { end, fact: facts.last, branch: 0, scriptEnd };
  return buildFrame(run.state, {
    runId: 1,
    playing: true,
    playbackRate: 1,
    reachedRate: 1,
    failure: undefined,
    travelled,
  });
}

/** Something goes wrong or is mended; most of it again and again with one server, so that it has time to matter. */
function trouble(rng: RngState, ids: readonly ReplicaId[], setting: Reading["setting"]): Command {
  const total = ids.length;
  const id = present(ids[nextBelow(rng, total)], "a server");
  const other = present(ids[nextBelow(rng, total)], "a server");
  const near = [...ids, ...clientIds(3)].filter(() => nextChance(rng, 0.4));
  const client = present(clientIds(3)[nextBelow(rng, 3)], "a shop");
  const { id: item, drafts } = present(tinyDataset.items[nextBelow(rng, tinyDataset.items.length)], "an item");
  const { payload, embedding: values } = present(drafts[0], "a draft");
  const choices: readonly Command[] = [
    { kind: "crash", replicaId: id },
    { kind: "restart", replicaId: id },
    { kind: "restart", replicaId: other },
    { kind: "pause", replicaId: id, lasts: millis(700) },
    { kind: "partition", groups: [near] },
    { kind: "cut", from: id, to: other },
    { kind: "heal" },
    { kind: "heal" },
    { kind: "refuseWrites", replicaId: id },
    { kind: "acceptWrites", replicaId: id },
    setting(rng, ids),
    { kind: "corrupt", replicaId: id },
    { kind: "transfer", replicaId: other },
    { kind: "write", client, draft: { kind: "put", id: item, values, payload }, to: id },
    { kind: "search", client, values, k: 5 },
  ];
  return present(choices[nextBelow(rng, choices.length)], "a trouble");
}

const SLOWER: LinkQuality = { ...DEFAULT_NETWORK.quality, latency: { kind: "constant", value: millis(20) } };

/** A server or a link that gets slow, or quick again. */
export function slowing(rng: RngState): Command {
  const ids = replicaIds(3);
  const one = present(ids[nextBelow(rng, 3)], "a server");
  const other = present([...ids, clientId(one)].filter((id) => id !== one)[nextBelow(rng, 3)], "another end");
  return nextChance(rng, 0.5)
    ? { kind: "slow", replicaId: one, factor: nextChance(rng, 0.7) ? 5 : 1 }
    : { kind: "setLink", from: one, to: other, quality: nextChance(rng, 0.6) ? SLOWER : undefined };
}

interface Wrong {
  readonly at: Micros;
  readonly claims: readonly string[];
  readonly story: Story;
}

/** What a run is read by: how it begins, what is set while it runs, and how claims are looked up. */
export interface Reading {
  readonly run: Pick<RunConfig, "cluster"> & Partial<Omit<RunConfig, "cluster" | "seed">>;
  readonly setting: (rng: RngState, present: readonly ReplicaId[]) => Command;
  /** True if the button that replaces a server is pressed. Otherwise the one beside it is, which starts it again. */
  readonly replaces?: boolean;
  /** What is done before anything goes wrong. */
  readonly opening?: Command;
  readonly claims: readonly Claim[];
  /** The only kinds of trouble, where that are not all. */
  readonly only?: readonly Command["kind"][];
  /** How often the next deed is what the story's button says. */
  readonly obeys?: number;
  /** A script is still to come until then. */
  readonly scriptEnd?: Micros;
  /** True if the situation that it is read for comes late. Of other runs every commit reads only the beginning. */
  readonly isLate?: boolean;
}

/** A situation: a sentence without its names and numbers. */
export function situationIn(sentence: string): string {
  return sentence
    .replace(/r\d('s)?(, r\d('s)?)*( and r\d('s)?)?/g, "r#")
    .replace(/\b(\d[\d.]*|one|two|three|four|five)\b/gi, "#");
}

/** The next commands: those of the button, or something at random. */
function nextCommands(rng: RngState, story: Story, reading: Reading, { state }: InlineRun): readonly PersonalCommand[] {
  const { setting, only, obeys = 0.3, replaces = false } = reading;
  const ids = remainingIn(state).map(({ id }) => id);
  const action = (story.step?.label.startsWith("Replace") === true && !replaces ? story.more : story.step)?.action;
  if (action?.kind === "give" && nextChance(rng, obeys)) return action.commands;
  let drawn = trouble(rng, ids, setting);
  while (only !== undefined && !only.includes(drawn.kind)) drawn = trouble(rng, ids, setting);
  return [drawn];
}

/** A kind of run, and the seeds that are read: together they meet every situation. */
export type Read = readonly [reading: Reading, ...seeds: readonly number[]];

/**
 * Seeds of which a run is read besides while a situation was not met: another story makes other runs. Each of them takes as long as all
 * that are named, so name the seed that meets it. The long run always reads the first three.
 */
const MORE_SEEDS = 8;

/** Reads these runs. Returns what was said that is false, and which of `situations` none has come to. */
export function readAll(
  reads: readonly Read[],
  situations: readonly RegExp[],
): { readonly wrong: readonly unknown[]; readonly missed: readonly RegExp[] } {
  const wrong: unknown[] = [];
  let missed = situations;
  const read = (place: number, reading: Reading, seed: number) => {
    const found = readStories(seed, reading);
    wrong.push(...found.wrong.slice(0, 2).map((said) => ({ place, seed, ...said })));
    missed = missed.filter((situation) => ![...found.met].some((met) => situation.test(met)));
  };
  for (const [place, [reading, ...seeds]] of reads.entries()) for (const seed of seeds) read(place, reading, seed);
  for (let seed = 1; seed <= MORE_SEEDS && (missed.length > 0 || seed <= cases(3, 0)); seed += 1) {
    for (const [place, [reading, ...seeds]] of reads.entries())
      if (!seeds.includes(seed)) read(place, { ...reading, isLate: true }, seed);
  }
  return { wrong, missed };
}

/** Stories that said something false in the run of `seed`, and all situations that were met. */
export function readStories(
  seed: number,
  reading: Reading,
): { readonly wrong: readonly Wrong[]; readonly met: ReadonlySet<string> } {
  const { run: config, opening, claims, scriptEnd } = reading;
  const rng = rngStream(seed, Stream.faults, 21);
  const workload = { ...DEFAULT_WORKLOAD, dataset: "colours", writesPerSecond: 30, searchesPerSecond: 10 } as const;
  const run = monitored(new InlineRun({ seed, network: DEFAULT_NETWORK, workload, ...config }, tinyDataset));
  if (opening !== undefined) run.command(opening);
  const store = createViewStore();
  const apply = frameApplier(store);
  const wrong: Wrong[] = [];
  const sentences = new Set<string>();
  const [holders, needs] = [new Holders(), new Needs()];
  const saved: Saved[] = [];
  let troubleAt = seconds(1);
  let story: Story = storyOf(store.getState());
  const end = seconds(reading.isLate === true ? 15 : cases(15, 8));
  for (let at = millis(100); at <= end; at = after(at, millis(80))) {
    run.runUntil(at);
    needs.look(run);
    if (at >= troubleAt) {
      for (const command of nextCommands(rng, story, reading, run)) {
        if (command.kind !== "nextMessage" && problemNow(run.state, command) === undefined) run.command(command);
        needs.look(run);
      }
      // What is over soon is seen as well.
      run.runFor(millis(10));
      troubleAt = after(at, millis(nextChance(rng, 0.5) ? 80 : 1_500));
    }
    // The claims know names of one digit.
    if (run.state.members.length > 9) break;
    const frame = pictureOf(run, at < (scriptEnd ?? ZERO) ? scriptEnd : undefined);
    apply({ ...frame, frame, cut: undefined });
    const state = store.getState();
    story = storyOf(state);
    sentences.add(story.sentence).add(story.reason);
    holders.look(run);
    const told = state.feed.flatMap(({ fact }) => (fact.kind === "writeLost" ? [fact.version] : []));
    for (const { at: savedAt, fact } of frame.events) {
      if (fact.kind !== "writeAcknowledged") continue;
      const { version, latency, requestId } = fact;
      saved.push({ at: savedAt, version, latency, client: partsOfRequest(requestId).client });
    }
    const truth = new ClusterTruth(run, { holders, needs, told, saved });
    const steps = [story.more, story.step, story.otherStep].flatMap((step) =>
      step === undefined ? [] : [wrongStep(step, truth, state)],
    );
    const said = [
      ...styleFaults(story),
      ...wrongAbout(story),
      ...wrongClaims(claims, truth, story),
      ...steps.filter((fault) => fault !== undefined),
    ];
    if (said.length > 0) wrong.push({ at, claims: said, story });
  }
  return { wrong, met: new Set([...sentences].map(situationIn)) };
}

/** Whether a number that is written in a story is the one that is true. */
export function isNumber(word: string | undefined, value: number): boolean {
  return word !== undefined && numberIn(word) === value;
}
