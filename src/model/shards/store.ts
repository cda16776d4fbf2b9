/**
 * A store of shards: several complete clusters with one clock and one workload, which do not know of each other. This
 * class does what concerns several of them; the code that uses it processes the events of the clusters.
 */
import { present } from "../../base/assert.ts";
import { feedHash, feedInteger, type HashText, hashText } from "../../base/hash.ts";
import { isClient, OPERATOR } from "../../base/ids.ts";
import { after, earlier, type Micros, NEVER, ZERO } from "../../base/units.ts";
import { enteredEmbedding } from "../client/entered.ts";
import { nextAskAt, setRates, takeNextOperation } from "../client/workload.ts";
import { memberOf, tellClient } from "../cluster/absorb.ts";
import { problemNow } from "../cluster/aim.ts";
import { commandProblem } from "../cluster/checkCommand.ts";
import { applyCommand, carryOut, lastSetting } from "../cluster/command.ts";
import { configAfter } from "../cluster/configAfter.ts";
import { reportWorld } from "../cluster/facts.ts";
import { feedCommand } from "../cluster/feed.ts";
import { impossibleProblem } from "../cluster/impossible.ts";
import { findEnd, noteRefused } from "../cluster/lasting.ts";
import { type ClusterState, comesBefore } from "../cluster/state.ts";
import { type Flight, writeToRepeat } from "../cluster/world.ts";
import { hasCut } from "../network/network.ts";
import type { AimedCommand, Command, CommandProblem, NextCommand, PersonalCommand } from "../protocol/commands.ts";
import { type ClusterKind, kindOfCluster } from "../protocol/config.ts";
import type { RebuildNews } from "../protocol/healing.ts";
import { searchesTakeTime } from "../protocol/searchTime.ts";
import { isSetting, partsOf, restOfStep, settingNames } from "../protocol/settings.ts";
import type { MergedAnswer, MoveNews } from "../protocol/shards.ts";
import { aimedAtMachine } from "./aims.ts";
import { askedBy, searchedShards, settleItem, surveyShards } from "./asking.ts";
import { lookAtShards } from "./healing.ts";
import type { Homes } from "./items.ts";
import { machineProblem } from "./machines.ts";
import { applyToMachines, continueMoves, nextMoveAt, settleMachines } from "./moves.ts";
import { checkWaitingSoon } from "./moving.ts";
import { commandForShard, commandsByShard, storeRefusal } from "./orders.ts";
import { forgetLoad } from "./processors.ts";
import { continueRestarts, orderRestarts, restartsProblem } from "./restarts.ts";
import { answerTo, countAnswer, feedAnswer, feedQuestion, openElsewhere, openQuestion, takeEnded } from "./router.ts";
import { chooseCopies } from "./routing.ts";
import type { ShardLifecycle, StoreState, WholeStore } from "./state.ts";
import { surroundingsOf } from "./surroundings.ts";

/** Number of answers to searches that are kept for the page. */
const ANSWERS_KEPT = 32;

/** Reasons why a command that is aimed at the leader has found no machine. */
const NO_LEADER: Readonly<Record<ClusterKind, string>> = {
  led: "No machine leads a shard.",
  leaderless: "No machine has taken a write yet.",
};

/** Reasons why a command with another aim has found no machine. */
const NO_MACHINE = { random: "It applies to no machine now.", same: "No earlier action has found a machine." };

/** The parts of a store of shards that concern several shards: its workload, merged answers, machines and run hash. */
export class ShardedStore implements WholeStore {
  readonly state: StoreState;
  /** The clusters, one for each shard. */
  readonly clusters: readonly ClusterState[];
  readonly homes: Homes;
  /** Called with the answer to every search that has ended. */
  onAnswer: ((answer: MergedAnswer) => void) | undefined;
  onMove: ((news: MoveNews) => void) | undefined;
  onRebuild: ((news: RebuildNews) => void) | undefined;
  /** Called with every command for the store that had no effect, and the reason. */
  onIgnored: ((command: Command | AimedCommand, problem: CommandProblem) => void) | undefined;

  constructor(state: StoreState, clusters: readonly ClusterState[], homes: Homes) {
    this.state = state;
    this.homes = homes;
    this.clusters = clusters;
    for (const [shard, cluster] of clusters.entries()) {
      // The store's workload asks all questions, so the workload of each shard is switched off.
      cluster.workload.series.length = 0;
      cluster.surroundings = surroundingsOf(this, shard);
      // A client may send a read to a second copy too if the first takes long. The limit on such reads counts for all
      // shards together.
      for (const [slot, client] of cluster.clients.entries()) {
        client.inHand = present(clusters[0]?.clients[slot], "the same client in the first shard").inHand;
      }
    }
  }

  get nextAskAt(): Micros {
    return nextAskAt(this.state.workload);
  }

  /**
   * Instant at which a client may next send a read to a second copy too, because the first takes long. The limit on
   * such reads counts for all shards together, so at this instant the shards must be computed one after the other.
   */
  get nextSecondAt(): Micros {
    const { config, now, table } = this.state;
    const { askAgainAfter } = config.workload;
    if (table.length === 1) return NEVER;
    // Clients may not have sent the questions of this instant yet. Open ones keep their time if the setting changes.
    let next = askAgainAfter === ZERO ? NEVER : after(now, askAgainAfter);
    for (const { clients } of this.clusters) {
      for (const { open } of clients) for (const { againAt } of open) next = earlier(next, againAt);
    }
    return next;
  }

  /** Instant at which a copy's move or a restart of all machines continues, or a store that heals looks at its shards. */
  get nextMoveAt(): Micros {
    const { moves, healing, restarts } = this.state;
    const next = restarts === undefined ? healing.nextAt : earlier(restarts.nextAt, healing.nextAt);
    return moves.length === 0 ? next : earlier(nextMoveAt(this), next);
  }

  /** Does one piece of the work that is due at {@link nextMoveAt}. Every shard must have computed all events before it. */
  moveOn(): readonly ShardLifecycle[] {
    this.settle();
    const { healing, restarts, now } = this.state;
    if (restarts !== undefined && restarts.nextAt <= now) return this.#give(continueRestarts(this, restarts));
    return healing.nextAt <= now ? lookAtShards(this) : continueMoves(this);
  }

  /** Carries out the store's own command for a machine, if that is possible. A replay computes it again. */
  #give(command: Command | undefined): readonly ShardLifecycle[] {
    if (command === undefined || this.#problem(command) !== undefined) return [];
    const given = this.clusters.map((_, shard) => commandForShard(this, command, shard));
    const moved = applyToMachines(this, command, {});
    const orders = given.flatMap((own, shard) =>
      own === undefined ? [] : [{ shard, orders: carryOut(this.#cluster(shard), own, { by: "order" }) }],
    );
    checkWaitingSoon(this.state);
    settleMachines(this);
    return [...moved, ...orders];
  }

  /**
   * Sends the workload's next question or write to its shards, and returns their numbers. Every shard must have
   * computed all events before that instant, and none at it.
   */
  deal(): readonly number[] {
    this.settle();
    const { workload, config, router, hash } = this.state;
    const { at, client, ask } = takeNextOperation(workload, config.workload);
    const shards = askedBy(this, ask);
    if (ask.kind === "write" && ask.operation.kind === "put") {
      settleItem(this, { id: ask.operation.id, values: ask.operation.embedding.values });
    }
    if (ask.kind === "read") chooseCopies(this, client, shards);
    const elsewhere = shards.map((shard) => openElsewhere(router, client, shard));
    const search = ask.kind === "read" && ask.question.kind === "search" ? ask.question : undefined;
    const near = search && surveyShards(this, shards, search.query, search.k);
    feedQuestion(hash, openQuestion(router, { client, askedAt: at, k: search?.k, near }, shards));
    for (const [place, shard] of shards.entries()) {
      tellClient(this.#cluster(shard), client, { kind: "ask", ask, elsewhere: elsewhere[place] ?? 0 }, at);
    }
    return shards;
  }

  /**
   * Decides when each message that arrives before `end` is processed on its machine, in the order of arrival over all
   * shards. Then the shards can be computed side by side, unless a message is both sent and received before `end`.
   */
  lineUp(end: Micros): void {
    const arriving = this.clusters.flatMap((cluster, shard) =>
      cluster.queue
        .unordered()
        .filter((queued): queued is Flight => {
          if (queued.kind !== "message" || queued.deliverAt >= end || isClient(queued.to)) return false;
          return queued.arrivedAt === undefined && memberOf(cluster, queued.to).alive;
        })
        .map((flight) => ({ shard, cluster, flight })),
    );
    arriving.sort(
      (a, b) =>
        a.flight.deliverAt - b.flight.deliverAt || a.shard - b.shard || (comesBefore(a.flight, b.flight) ? -1 : 1),
    );
    for (const { cluster, flight } of arriving) {
      const deliverAt = cluster.surroundings?.reached(flight) ?? flight.deliverAt;
      cluster.queue.retain((queued) => queued !== flight);
      cluster.queue.push({ ...flight, deliverAt, arrivedAt: flight.deliverAt });
    }
  }

  /** True if work costs time on machines that several shards share. */
  get hasWork(): boolean {
    if (this.clusters.length === 1) return false;
    return this.clusters.some(
      ({ config, members }) =>
        config.cluster.processingCost > 0 ||
        searchesTakeTime(config.cluster) ||
        members.some(({ conditions }) => conditions.slowFactor !== 1),
    );
  }

  /** Merges the answers to ended questions. Everything before the store's present instant must have happened. */
  settle(): void {
    const { router, hash, machines, now, answers, config } = this.state;
    for (const { processor } of machines) forgetLoad(processor, now);
    for (const question of takeEnded(router)) {
      const answer = answerTo(question, config.shards.partialAnswers);
      feedAnswer(hash, question, answer.neighbours);
      if (question.k === undefined) continue;
      answers.push(answer);
      if (answer.outcome === "partial" || answer.outcome === "none") this.state.lastLacking = answer;
      this.state.served = countAnswer(this.state.served, answer);
      if (answers.length > ANSWERS_KEPT) answers.shift();
      this.onAnswer?.(answer);
    }
  }

  /** The run hash: the hash of the store's own events and those of every shard. */
  hash(): HashText {
    this.settle();
    const all = { ...this.state.hash };
    for (const { hash } of this.clusters) feedHash(all, hash);
    return hashText(all);
  }

  /** The reason why a person's command cannot be carried out now; undefined if it can. */
  problemOf(command: PersonalCommand, shard?: number): CommandProblem | undefined {
    const message = storeRefusal(command, shard);
    if (message !== undefined) return { field: "shard", message };
    if (shard !== undefined) return problemNow(this.#cluster(shard), command);
    if (command.kind === "nextMessage") return undefined;
    const problem = this.#problem(command);
    if (problem !== undefined || !("from" in command) || this.#problems(command).length > 0) return problem;
    const isOnTheWay = ({ from, to }: Pick<MoveNews, "from" | "to">) =>
      [from, to].every((machine) => machine === command.from || machine === command.to);
    if (this.state.moves.some(isOnTheWay)) return undefined;
    return { field: "from", message: "No shard has copies on both of them: nothing would change." };
  }

  /** The reason why `command` would have no effect now; undefined if it would have one. */
  #problem(command: Command): CommandProblem | undefined {
    if (command.kind === "setNprobe" || command.kind === "setRouting")
      return impossibleProblem(this.state.config, command);
    if (command.kind === "restartAll" || command.kind === "cancelOrder")
      return impossibleProblem(this.state.config, command) ?? restartsProblem(this.state, command);
    // The machine's problem comes first, since messages to people name machines, not the copies on them.
    return machineProblem(this.state, command) ?? this.#problems(command).find((problem) => problem !== undefined);
  }

  /** For each shard that `command` concerns, the reason why it cannot carry the command out now, if there is one. */
  #problems(command: Command): readonly (CommandProblem | undefined)[] {
    return this.clusters.flatMap((cluster, at) => {
      const own = commandForShard(this, command, at);
      return own === undefined ? [] : [commandProblem(cluster, own)];
    });
  }

  /** Carries out a command now. Everything before this instant must have happened in every shard. */
  apply(next: NextCommand): readonly ShardLifecycle[] {
    this.settle();
    const { state } = this;
    const { script, original: _, ...taken } = next;
    const { command, shard, starts, ends } = taken;
    state.commands.push({ at: state.now, ...taken });
    const ended = ends === undefined || shard !== undefined ? undefined : findEnd(state, ends, command);
    if (ended !== undefined && "problem" in ended) return this.#ignore(command, ended.problem);
    const isOpen = (one: Command) => this.problemOf(one) === undefined;
    const found = ended?.command ?? (shard === undefined ? aimedAtMachine(this, command, isOpen) : command);
    const endsCut = ends !== undefined && (found.kind === "heal" || found.kind === "restore");
    // The shards whose copies a cut has never separated have nothing to end.
    const isEnded = (at: number) => endsCut && !hasCut(this.#cluster(at).network, ends);
    const given = commandsByShard(this, found, shard).map((own, at) => (isEnded(at) ? undefined : own));
    const isHeard = given.some((own) => own !== undefined);
    const moved = shard === undefined ? this.#takeOver(found, isHeard, next) : [];
    if (found.kind === "search") chooseCopies(this, found.client, searchedShards(this, found.values));
    const asked: number[] = [];
    const orders = given.flatMap((own, at): readonly ShardLifecycle[] => {
      if (own === undefined) return [];
      const cluster = this.#cluster(at);
      const before = cluster.madeBy[OPERATOR] ?? 0;
      const lifecycles = applyCommand(cluster, {
        command: own,
        ...(script && { script }),
        starts,
        ends: endsCut || shard !== undefined ? ends : undefined,
      });
      if ((cluster.madeBy[OPERATOR] ?? 0) > before) asked.push(at);
      return [{ shard: at, orders: lifecycles }];
    });
    if (asked.length > 0) this.#noteAsked(found, asked);
    checkWaitingSoon(state);
    settleMachines(this);
    return [...moved, ...orders];
  }

  /** Does the store's own part of a command. `isHeard`: a shard gets the command too, and reports its outcome. */
  #takeOver(command: Command | AimedCommand, isHeard: boolean, next: NextCommand): readonly ShardLifecycle[] {
    this.#set(command);
    if (command.kind === "aimed") {
      const { aim } = command;
      const message = aim === "leader" ? NO_LEADER[kindOfCluster(this.state.config.cluster)] : NO_MACHINE[aim];
      this.onIgnored?.(command, { field: "machine", message });
    }
    if (command.kind === "aimed" || command.kind === "nextMessage") return [];
    const { hash, now, commands } = this.state;
    if (!isHeard) {
      feedInteger(hash, now);
      feedCommand(hash, command);
    }
    const tell = (fact: Parameters<typeof reportWorld>[2]) => {
      if (!isHeard) for (const cluster of this.clusters) reportWorld(cluster, now, fact);
    };
    if (command.kind === "leftOut") {
      const { step } = command;
      if (partsOf(step).length === 0) {
        tell({ kind: "stepLeftOut", command, holds: lastSetting(commands, settingNames(step)) });
      }
      return [];
    }
    const problem = this.#problem(command);
    if (problem === undefined) {
      orderRestarts(this.state, command);
      return applyToMachines(this, command, next);
    }
    if ("replicaId" in command) noteRefused(this.state, command, next.starts);
    this.onIgnored?.(command, problem);
    tell({ kind: "commandIgnored", command, problem });
    return [];
  }

  /** Reports that a command has nothing to end. */
  #ignore(command: Command | AimedCommand, problem: CommandProblem): readonly ShardLifecycle[] {
    const { hash, now } = this.state;
    feedInteger(hash, now);
    feedCommand(hash, command);
    this.onIgnored?.(command, problem);
    for (const cluster of this.clusters) reportWorld(cluster, now, { kind: "commandIgnored", command, problem });
    return [];
  }

  /** Applies a setting to the store's configuration, unless the shards are going to refuse it. */
  #set(command: Command | AimedCommand): void {
    const { state } = this;
    const step = command.kind === "leftOut" ? restOfStep(command.step, state.config, command.parts) : command;
    if (step === undefined || !isSetting(step)) return;
    if ([impossibleProblem(state.config, step), ...this.#problems(step)].some((one) => one !== undefined)) return;
    const changed = configAfter(state.config, step);
    if (changed.workload !== state.config.workload) setRates(state.workload, changed.workload, state.now);
    state.config = { ...changed, shards: changed.shards ?? state.config.shards };
  }

  #noteAsked(command: Command | AimedCommand, shards: readonly number[]): void {
    const { router, hash, now: askedAt } = this.state;
    if (command.kind === "write") settleItem(this, command.draft);
    if (command.kind === "write" || command.kind === "search") {
      const search = command.kind === "search" ? command : undefined;
      const query = search && enteredEmbedding(this.state, search.values);
      const near = search && query && surveyShards(this, shards, query, search.k);
      feedQuestion(hash, openQuestion(router, { client: command.client, askedAt, k: search?.k, near }, shards));
    } else if (command.kind === "retry") {
      const write = writeToRepeat(this.#cluster(shards[0] ?? 0), command.requestId);
      if (write === undefined) return;
      const question = { client: write.clientId, askedAt, k: undefined };
      feedQuestion(hash, openQuestion(router, question, shards, command.requestId));
    }
  }

  #cluster(shard: number): ClusterState {
    return present(this.clusters[shard], "a shard");
  }
}
