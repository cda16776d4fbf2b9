// Checks a followed item's labels and captions against a replay of its own, which reads the replicas' memory.

import { assertDefined } from "../../src/base/assert.ts";
import { deepEqual } from "../../src/base/equality.ts";
import { type Address, isReplica } from "../../src/base/ids.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import { countAwaitedReplicas } from "../../src/model/cluster/membership.ts";
import { getShard } from "../../src/model/cluster/run.ts";
import type { InFlightMessage } from "../../src/model/cluster/world.ts";
import { createRun, replay } from "../../src/model/history/replay.ts";
import { causallyFollows } from "../../src/model/leaderless/conflictResolution.ts";
import { itemIdOf } from "../../src/model/leaderless/versionStore.ts";
import { linkKey } from "../../src/model/network/network.ts";
import { addObserver } from "../../src/model/observers/combineObservers.ts";
import { monitorOf } from "../../src/model/observers/monitor.ts";
import { computeLosses } from "../../src/model/observers/writes/lostWrites.ts";
import { listStrandedWrites } from "../../src/model/observers/writes/strandedWrites.ts";
import type { FollowedItem } from "../../src/model/protocol/following/followedItem.ts";
import {
  compareVersions,
  type ItemPayload,
  type Operation,
  type Stamp,
  type Version,
} from "../../src/model/protocol/item.ts";
import type { StoredVersion } from "../../src/model/protocol/leaderless/leaderless.ts";
import { listStandIns } from "../../src/model/protocol/leaderless/standIns.ts";
import type { Message } from "../../src/model/protocol/network/messages.ts";
import type { RunInputs, RunMoment } from "../../src/model/protocol/session.ts";
import { termAt } from "../../src/model/replica/log.ts";
import { displayName } from "../../src/view/names/shownNames.ts";

const GONE = "gone";

function priceOf(payload: ItemPayload | undefined): string {
  return payload?.kind === "product" ? String(payload.priceCents) : GONE;
}

function parsePrice(text: string): string {
  return text.startsWith("€") ? String(Math.round(Number.parseFloat(text.slice(1)) * 100)) : GONE;
}

function parseTime(text: string): number {
  return text.split(":").reduce((sum, part) => 60 * sum + Number(part), 0) * 1e6;
}

function writtenPrice(operation: Operation): string {
  return priceOf(operation.kind === "put" ? operation.payload : undefined);
}

const VALUE = "(€[\\d.]*\\d(?: v\\d+)?|[Tt]he delete|nothing)";
const NAMES = "(\\d replicas|[rmc]\\d(?:(?:, | and )[rmc]\\d)*)";
const ANSWER = "(€.*\\d|nothing|\\d siblings)";
const TIME = "([\\d:.]*\\d)(?:\\ss)?";
const WRITE = "([rm]\\d:\\d+)";
const READ = new RegExp(`^${NAMES} read ${ANSWER} (?:from|through) ${NAMES}`);

/** These sentences state a rule or repeat the user's command, and claim nothing more about the run. */
const RULES =
  /^(You |Only the leader|Only a write that was already|A read (sees|found)|Until this arrives|For the client|Without an? |The client |The leader's log|The followers must|A (hint is|follower applies|snapshot takes effect|coordinator (compares|passes)|crash does|later write|disk lost)|Its own copy may|That is what the read|It reads before|Send a write|The write was kept for|Two replicas compared|The leader could not|No confirmation came|Each attempt of a write|The conflict rule|The read found|It has stopped|A client does not wait|A majority is enough|\w+ keeps trying|\w+ answers once|Its disk has changed|The log that will|The cluster went on|They were written|The write is not rolled|It is looking|\w+ is never told)/;

export function createItemOracle(first: RunInputs, id: string, shard: number) {
  const dataset = datasetByName(first.config.workload.dataset);
  const run = createRun(first, dataset);
  const { state, replicas } = getShard(run, shard);
  let last: {
    actor?: Address;
    flight?: InFlightMessage | undefined;
    sent: { to: Address; message: Message }[];
    facts: string[];
  } = { sent: [], facts: [] };
  const answers: {
    client: Address;
    by: Address;
    prices: string[];
    isStale: boolean;
    requestId: number;
    at: number;
    version: Version | undefined;
  }[] = [];
  const asked = new Map<number, number>();
  const acknowledged: { at: number; price: string; version: Version; requestId: number }[] = [];
  /** The item's leaderless writes, in the order in which their coordinators stored or sent them. */
  const writes: { at: number; price: string; stamp: Stamp; stored: StoredVersion }[] = [];
  const repaired = new Set<Address>();
  const readTargets = new Set<Address>();
  const note = (actor: Address, effects: readonly object[], flight: InFlightMessage | undefined) => {
    last = {
      actor,
      flight,
      facts: [],
      sent: effects.filter((one): one is (typeof last.sent)[number] => "message" in one),
    };
  };
  const deletes = new Set<number>();
  /** A delete may take effect after any write, unless it was acknowledged with an older version. */
  const outlivesDeletes = (version: Version) =>
    [...deletes].every((sent) =>
      acknowledged.some((one) => one.requestId === sent && compareVersions(one.version, version) < 0),
    );
  const writeSentAt = new Map<number, number>();
  /** Without a leader, overlapping writes may take effect in either order, whatever their timestamps. */
  const supersedes = (write: (typeof acknowledged)[number], version: Version) => {
    if (compareVersions(write.version, version) <= 0) return false;
    if (version.stamp === undefined) return true;
    const sentAt = assertDefined(writeSentAt.get(write.requestId), "the write's request");
    return acknowledged.some((earlier) => compareVersions(earlier.version, version) === 0 && earlier.at < sentAt);
  };
  /** The caption that is being checked. */
  let whole = "";
  addObserver(state, {
    replica: (actor, { effects }, flight) => {
      note(actor, effects, flight);
      const versions = effects.flatMap((effect) => {
        if (effect.kind === "persist") return effect.change.kind === "versions" ? effect.change.held : [];
        return effect.kind === "send" && effect.message.kind === "store" ? effect.message.versions : [];
      });
      for (const stored of versions) {
        const { stamp } = stored.version;
        if (stored.id === id && stamp && !writes.some((write) => deepEqual(write.stamp, stamp)))
          writes.push({ at: state.now, price: priceOf(stored.item?.payload), stamp, stored });
      }
      const message = flight?.message;
      const isRepair = message?.kind === "heldVersions" || (message?.kind === "store" && message.reason === "repair");
      if (isRepair && effects.some(({ kind }) => kind === "persist")) repaired.add(actor);
    },
    client: (actor, { effects, at }, flight) => {
      note(actor, effects, flight);
      for (const { to, message } of last.sent) {
        if (message.kind === "readRequest") readTargets.add(to);
        if (message.kind === "readRequest" && !asked.has(message.requestId)) asked.set(message.requestId, at);
        if (message.kind === "writeRequest") writeSentAt.set(message.requestId, at);
        if (message.kind === "writeRequest" && isOwn(message) && message.operation.kind === "delete")
          deletes.add(message.requestId);
      }
      const reply = flight?.message;
      if (reply?.kind !== "clientReply" || reply.answer.kind !== "answered" || reply.answer.answer.kind !== "item")
        return;
      const { item } = reply.answer.answer;
      const earlier = acknowledged.filter((one) => one.at <= (asked.get(reply.requestId) ?? 0));
      // An empty answer has no version. Without a delete, it misses at least the initial product.
      const isStale =
        item === undefined
          ? (deletes.size === 0 && initial.length > 0) || earlier.some(({ version }) => outlivesDeletes(version))
          : earlier.some((write) => supersedes(write, item.version));
      const { requestId } = reply;
      answers.push({
        client: actor,
        by: reply.answer.answeredBy,
        prices: carried(reply),
        isStale,
        requestId,
        at,
        version: item?.version,
      });
    },
    fact: ({ fact, at }) => {
      last.facts.push(fact.kind);
      if (fact.kind === "writeAcknowledged" && fact.operation.id === id)
        acknowledged.push({
          at,
          price: writtenPrice(fact.operation),
          version: fact.version,
          requestId: fact.requestId,
        });
    },
  });

  const isOwn = ({ operation }: { operation: Operation }) => "id" in operation && operation.id === id;
  function carried(message: Message | undefined): string[] {
    if (message === undefined) return [];
    if (message.kind === "writeRequest") return [writtenPrice(message.operation)];
    if (message.kind === "appendEntries")
      return message.entries.filter(isOwn).map((one) => writtenPrice(one.operation));
    if (message.kind === "installSnapshot")
      return message.items.filter((one) => one.id === id).map((one) => priceOf(one.payload));
    if (message.kind === "store")
      return message.versions.filter((one) => one.id === id).map((one) => priceOf(one.item?.payload));
    if (message.kind !== "clientReply" || message.answer.kind !== "answered" || message.answer.answer.kind !== "item")
      return [];
    const { item, siblings = [] } = message.answer.answer;
    return [item, ...siblings].map((one) => priceOf(one?.payload));
  }
  const member = (address: Address | undefined) =>
    assertDefined(
      state.replicas.find((one) => one.id === address),
      "a replica",
    );
  const entries = (address: Address) => member(address).disk.entries.filter(isOwn);
  const logged = (address: Address) =>
    entries(address)
      .filter(({ index }) => index > (replicas.get(member(address).id)?.lastApplied ?? index))
      .map(({ operation }) => writtenPrice(operation));
  /** The store of a running replica, or the end of a stopped replica's disk. */
  const applied = (address: Address): string[] => {
    const { id: replica, disk } = member(address);
    const [store, entry] = [replicas.get(replica)?.store, entries(address).at(-1)];
    if (store === undefined && entry !== undefined) return [writtenPrice(entry.operation)];
    const onDisk = disk.leaderlessDisk?.versions.get(id)?.flatMap(({ item }) => item ?? []) ?? disk.snapshot.items;
    const items = [...(store?.items.values() ?? onDisk)].filter((item) => itemIdOf(item.id) === id);
    return items.length === 0 ? [GONE] : items.map(({ payload }) => priceOf(payload));
  };
  const initial = state.replicas.flatMap((one) => applied(one.id)).filter((price) => price !== GONE);
  const nodes = () => state.replicas.map((one) => one.id);
  const standIns = listStandIns(state.config.cluster);
  const everyone = () => nodes().filter((one) => !standIns.includes(one));
  const find = (name: string) =>
    assertDefined(
      [...nodes(), ...state.clients.map((one) => one.id)].find((one) => displayName(one) === name),
      name,
    );
  /** "4 replicas" needs as many for which the test holds. */
  const all = (names: string, holds: (address: Address) => boolean | undefined) =>
    /^\d/.test(names)
      ? nodes().filter(holds).length >= Number(names[0])
      : names
          .split(/, | and /)
          .map(find)
          .every(holds);
  const shows = (address: Address, value: string) => applied(address).includes(parsePrice(value));
  const holds = (address: Address, value: string) =>
    shows(address, value) || logged(address).includes(parsePrice(value));
  /** Deletes, and versions with equal prices, cannot be told apart here. */
  const isVague = (value: string) => !/^€1\d{3}$/.test(value);
  const lacks = (address: Address, value: string) => isVague(value) || !holds(address, value);
  const agrees = (prices: string[], text: string) =>
    /siblings/.test(text)
      ? prices.length >= Number(text[0])
      : text.split(" and ").every((one) => prices.includes(parsePrice(one)));
  /** A caption is about the read that the client sent last, or about the answer that it got last. */
  const confirmsRepair = () => last.flight?.message.kind === "stored" && last.flight.message.reason === "repair";
  const listAnswers = (client: string, text: string, by: string) => {
    const own = answers.filter((one) => one.client === find(client));
    const latest = [own.at(-1)?.requestId, Math.max(...own.map(({ requestId }) => requestId))];
    return own.filter((one) => latest.includes(one.requestId) && one.by === find(by) && agrees(one.prices, text));
  };
  const sends = (from: string, to: string, fits: (message: Message) => boolean = () => true) =>
    last.actor === find(from) && all(to, (one) => last.sent.some((sent) => sent.to === one && fits(sent.message)));
  const carries = (value: string) => (message: Message) => carried(message).includes(parsePrice(value));
  const replies = (kind: string) => (message: Message) =>
    message.kind === "clientReply" && message.answer.kind === kind;
  const acknowledges = () => last.sent.some(({ message }) => replies("acknowledged")(message));
  const confirms = (message: Message | undefined) =>
    message?.kind === "stored" || (message?.kind === "appendReply" && message.success);
  const got = (from: string) => last.flight?.from === find(from);
  const actor = () => assertDefined(last.actor, "an event");
  const isCut = (from: Address, to: Address) => state.network.links.get(linkKey(from, to))?.isDisconnected;
  const receipts = (value: string) =>
    monitorOf(state).receipts.filter(({ write }) => writtenPrice(write.operation) === parsePrice(value));
  const hasOutcome = (value: string, outcome: string) => receipts(value).some(({ write }) => write.outcome === outcome);
  const isAcknowledged = (value: string) => acknowledged.some(({ price }) => price === parsePrice(value));
  const losses = () => computeLosses(state, monitorOf(state));
  const isAmong = (value: string, writes: Iterable<{ requestId: number }>) =>
    [...writes].some(({ requestId }) => receipts(value).some(({ write }) => write.requestId === requestId));
  const isLost = (value: string) => receipts(value).some((one) => one.isLost) || isAmong(value, losses().doomed);
  const isLater = (later: string, earlier: string) => {
    const [a, b] = [receipts(later)[0]?.version, receipts(earlier)[0]?.version];
    return isVague(later) || isVague(earlier) || !a || !b || compareVersions(a, b) > 0;
  };
  type Write = (typeof writes)[number];
  const listWrites = (value: string) => writes.filter(({ price }) => price === parsePrice(value));
  const findWrite = (label: string) => {
    const [who, ordinal] = label.split(":");
    return assertDefined(
      writes.filter(({ stamp }) => displayName(stamp.coordinator) === who)[Number(ordinal) - 1],
      label,
    );
  };
  const hasSeen = (a: Write, b: Write) => causallyFollows(a.stored, b.stored.version);
  const isShownAs = ({ stamp }: Write, time: string) =>
    Math.abs(stamp.at - parseTime(time)) <= 0.501 * 10 ** (6 - (time.split(".")[1] ?? "").length);
  const hints = (address: Address) =>
    member(address).disk.leaderlessDisk?.hints.filter(({ stored }) => stored.id === id) ?? [];
  const onDisks = () =>
    new Set(
      state.replicas.flatMap(({ disk }) => disk.leaderlessDisk?.versions.get(id) ?? []).map((one) => one.requestId),
    );
  const isOfKind = (kind: string, message: Message | undefined) =>
    ({
      "Read repair": ["repair", "heldVersions"],
      "A hint": ["letter"],
      "Anti-entropy": ["antiEntropy"],
      "A snapshot": ["installSnapshot"],
    })[kind]?.includes(message?.kind === "store" ? message.reason : (message?.kind ?? "")) === true;
  const REPAIR = "(Read repair|A hint|Anti-entropy|A snapshot)";
  const settings = () => state.config.cluster.leaderless;
  /** What "it" stands for: the caption's first value. */
  let it = "";

  // In a pattern, # is a value, @ one or more names, and % an answer.
  const claims: Record<string, (a: string, b: string, c: string, d: string) => boolean | undefined> = {
    "@ sends # to @": (from, value, to) => sends(from, to, carries(value)),
    "@ sends a read to @": (from, to) => sends(from, to, ({ kind }) => kind === "readRequest"),
    "@ (?:logs|stores) #(?: and sends it to @)?": (who, value, to) =>
      holds(find(who), value) && (!to || sends(who, to, carries(value))),
    "@ has stored #(?:, and tells @)?": (who, value, to) =>
      holds(find(who), value) && (!to || sends(who, to, confirms)),
    "@ (?:stores|commits) # and acknowledges it(?: at once)?": (who, value) =>
      shows(find(who), value) && acknowledges(),
    "@ acknowledges # to @": (who, _, to) => sends(who, to, replies("acknowledged")),
    "@ (?:commits|applies|now holds) #": (who, value) => last.actor === find(who) && shows(find(who), value),
    "@ rolls back #": (who, value) => last.facts.includes("rolledBack") && lacks(find(who), value),
    "@ becomes the leader(?:, (with|without) #)?": (who, has, value) =>
      last.facts.includes("becameLeader") &&
      (!has ||
        isVague(value) ||
        entries(find(who)).some((one) => writtenPrice(one.operation) === parsePrice(value)) === (has === "with")),
    "@ tells @ that # is committed": (from, to, value) =>
      sends(
        from,
        to,
        (message) =>
          message.kind === "appendEntries" &&
          entries(find(from)).some(
            (one) => writtenPrice(one.operation) === parsePrice(value) && one.index <= message.leaderCommit,
          ),
      ),
    "@ sends its own entries to @": (from, to) => sends(from, to, ({ kind }) => kind === "appendEntries"),
    "They conflict with the log that holds #": (value) => everyone().some((one) => holds(one, value)),
    "@ confirms # to @": (from, _, to) => sends(from, to, confirms),
    "@ tells @ that # got no quorum in time": (from, to) => sends(from, to, replies("undecided")),
    "@ turns @'s request away": (from, to) => sends(from, to) && !acknowledges(),
    "@ was (not serving as the leader|down, and its machine refused the connection)": (_, why) =>
      [last.flight, ...last.sent].some(
        (one) => one && replies(why.startsWith("not") ? "notLeader" : "refused")(one.message),
      ),
    "@ learns that @ has received #": (_, from) => got(from) && confirms(last.flight?.message),
    "@ has confirmed that it arrived": (from) => got(from) && confirms(last.flight?.message),
    "(?:With @'s reply, t|T)he write has enough (?:copies|confirmations)": (from) =>
      (!from || got(from)) && acknowledges(),
    "It waits for no other replica": () => everyone().every((one) => one === last.actor || lacks(one, it)),
    "The copies are only now leaving": () => last.sent.some(({ message }) => carries(it)(message)),
    "The followers have yet to learn of the commit": () => isVague(it) || everyone().some((one) => !shows(one, it)),
    "@ (?:now )?needs (\\d) of (\\d) copies to acknowledge a write": (who, needed, total) =>
      Number(total) === state.replicas.length &&
      [countAwaitedReplicas(state), member(find(who)).status.awaited?.length].includes(Number(needed)),
    "No client waits for this reply": () => !acknowledges(),
    "It is only in the log, so reads do not see it": () => logged(actor()).includes(parsePrice(it)),
    "# is only in its log": (value) => logged(actor()).includes(parsePrice(value)),
    "The leader ha(?:d already committed it, so it is applied at once|s announced that the write is committed)": () =>
      shows(actor(), it) && member(actor()).status.role === "follower",
    "It has enough copies for a commit": () => member(actor()).status.role === "leader",
    [`${REPAIR} gives @ #`]: (kind, who, value) => isOfKind(kind, last.flight?.message) && shows(find(who), value),
    [`${REPAIR} takes # from @ to @`]: (kind, value, from, to) =>
      sends(from, to, (message) => isOfKind(kind, message) && carries(value)(message)),
    "Read repair has updated @": (names) => all(names, (one) => repaired.has(one)),
    [`Its timestamp is t = ${TIME}(?:, by @'s clock)?`]: (time, who) =>
      listWrites(it).some((write) => write.stamp.coordinator === last.actor && isShownAs(write, time)) &&
      (!who || find(who) === last.actor),
    [`# has the later timestamp: ${TIME}\\s>\\s${TIME}`]: (value, later, earlier) =>
      parseTime(later) > parseTime(earlier) &&
      listWrites(value).some((write) => isShownAs(write, later)) &&
      writes.some((write) => isShownAs(write, earlier)),
    [`Both have t = ${TIME}, so the coordinator with the higher number wins`]: (time) =>
      writes.filter((write) => isShownAs(write, time)).length > 1,
    "# was written later(?:, but @'s clock was .* (ahead|behind))?": (value, who, direction) =>
      listWrites(value).some((loser) => writes.some(({ at, stamp }) => at < loser.at && stamp.at >= loser.stamp.at)) &&
      (!who || Math.sign(member(find(who)).conditions.clockOffset) === (direction === "ahead" ? 1 : -1)),
    [`Its label ${WRITE} means write (\\d+) through @`]: (label, ordinal, who) =>
      label === `${who}:${ordinal}` && find(who) === last.actor && findWrite(label).price === parsePrice(it),
    [`Neither ${WRITE} nor ${WRITE} saw the other, so they are concurrent`]: (a, b) =>
      a !== b && !hasSeen(findWrite(a), findWrite(b)) && !hasSeen(findWrite(b), findWrite(a)),
    "No write saw another, so they are concurrent": () => writes.length > 2,
    [`${WRITE} saw (.*), so it (?:replaces|merges) (.*)`]: (label, seen, replaced) => {
      const seenWrites = seen.split(" and ").flatMap((range) => {
        const [who, first, end = first] = range.split(/[:–]/);
        return writes
          .filter(({ stamp }) => displayName(stamp.coordinator) === who)
          .slice(Number(first) - 1, Number(end));
      });
      const prices = seenWrites.map(({ price }) => price);
      return (
        writes.every((write) => seenWrites.includes(write) === hasSeen(findWrite(label), write)) &&
        (replaced === "them all" || agrees(prices, replaced))
      );
    },
    "@ confirms the write, although it keeps another version": (who) => got(who) && confirms(last.flight?.message),
    "@ has stored # again": (who, value) => shows(find(who), value) && listWrites(value).length > 1,
    "@ keeps # instead of #": (who, kept, other) => shows(find(who), kept) && lacks(find(who), other),
    "@ now keeps %": (who, text) => agrees(applied(find(who)), text),
    "@ keeps # as a hint for @": (who, value, names) =>
      all(names, (one) =>
        hints(find(who)).some(({ to, stored }) => to === one && priceOf(stored.item?.payload) === parsePrice(value)),
      ),
    "@ (?:now )?needs (\\d) cop(?:y|ies), and stand-ins (count|do not count) .*": (_, needed, verb) =>
      Number(needed) === state.config.cluster.writeQuorum && (verb === "count") === Boolean(settings()?.sloppyQuorum),
    "@ sends # (to r\\d for r\\d(?: and to r\\d for r\\d)?)": (from, value, routes) =>
      [...routes.matchAll(/to (r\d) for (r\d)/g)].every(([, to = "", home = ""]) =>
        sends(from, to, (message) => carries(value)(message) && "hintFor" in message && message.hintFor === find(home)),
      ),
    "@ did not (?:confirm the write|answer the read) in time": (names) =>
      all(names, (one) => last.sent.some(({ message }) => "hintFor" in message && message.hintFor === one)),
    "@ asks the stand-ins? @ instead": (from, to) => sends(from, to, ({ kind }) => kind === "askVersions"),
    "In a sloppy quorum, stand-ins count towards [WR]|Too few replicas have answered within 500 ms": () =>
      settings()?.sloppyQuorum,
    "A stand-in keeps the write until it can hand it over": () => settings()?.sloppyQuorum,
    "The stand-in counts in place of a replica": () => standIns.some((one) => one === last.flight?.from),
    "A stand-in (?:confirms the write in place of|offers its hints|knows only its hints).*": () =>
      standIns.some((one) => one === last.actor),
    "The stand-in (keeps no copy|already has this hint)": (what) =>
      (hints(actor()).length === 0) === (what === "keeps no copy"),
    "@ offers # to @": (from, value, to) =>
      sends(from, to, (message) => isOfKind("A hint", message) && carries(value)(message)),
    "@ deletes its hint for @": (who, home) => last.actor === find(who) && got(home),
    "A hint waits on the stand-ins? @": (names) => all(names, (one) => hints(one).length > 0),
    "The write is only on (?:@ and )?the stand-ins? @": (replicaNames, names) =>
      all(names, (one) => hints(one).length > 0) &&
      (!replicaNames || all(replicaNames, (one) => applied(one).length > 0)),
    "Sloppy quorums need not overlap, although W \\+ R > N": () =>
      state.config.cluster.writeQuorum + state.config.cluster.readQuorum > everyone().length,
    "@ deletes a hint": (who) => last.actor === find(who),
    "A hint waits for delivery": () => everyone().some((one) => hints(one).length > 0),
    "Anti-entropy can repair that": () => settings()?.antiEntropy !== false,
    "All three kinds of repair are off": () =>
      settings()?.readRepair === "off" && settings()?.antiEntropy === false && settings()?.hintedHandoff === false,
    "A read can repair that": () => settings()?.readRepair !== "off",
    "@ asks @ for the current version": (from, to) =>
      sends(from, to, ({ kind }) => /^(askVersions|readProbe|readWait)$/.test(kind)),
    "@ answers @ with %": (from, to, text) =>
      sends(from, to, (message) => isReplica(find(to)) || agrees(carried(message), text)),
    "The read has waited for its repair, which @ has now confirmed": (who) =>
      got(who) && confirmsRepair() && settings()?.readRepair === "blocking",
    "This reply confirms a read repair, so it counts for no write": () => confirmsRepair(),
    "That is what its own store holds": () => it === "" || shows(actor(), it),
    "(?:\\w+ hears that )?@ (?:had|answered with) %": got,
    "With @'s reply, enough replicas have answered": got,
    "(?:A|The) message from @ (?:reaches|changes nothing on) @": (from, to) => got(from) && last.actor === find(to),
    "@ receives @'s read": (_, from) => got(from),
    "It still holds #": (value) => shows(actor(), value),
    "It rejects entries from the leader of an older term": () =>
      last.flight?.message.kind === "appendEntries" && last.flight.message.term < member(actor()).disk.currentTerm,
    "Its log does not match up to these entries, .*": () =>
      last.flight?.message.kind === "appendEntries" &&
      termAt(member(actor()).disk, last.flight.message.prevLogIndex) !== last.flight.message.prevLogTerm,
    "The deleted item is back|No disk has its tombstone .*": () =>
      everyone().some((one) => !shows(one, "nothing")) &&
      state.replicas.every(({ disk }) => (disk.leaderlessDisk?.versions.get(id) ?? []).every(({ item }) => item)),
    "It already has #": (value) => holds(actor(), value),
    "@ is paused, so any reply has to wait": (who) => member(find(who)).conditions.paused,
    "@ (?:is|are) slow(?:, so any reply has to wait)?": (names) =>
      all(names, (one) => member(one).conditions.slowFactor > 1),
    "@ lags .* behind": (who) => member(find(who)).conditions.applyDelay !== undefined,
    "@ hears of the commit, but does not apply # yet": (who, value) => logged(find(who)).includes(parsePrice(value)),
    "@ has no answer from @, and asks @": (from, silent, to) =>
      sends(from, to, ({ kind }) => kind === "readRequest") && readTargets.has(find(silent)),
    "@ was asked first": (who) => readTargets.has(find(who)),
    "The (session|monotonic) policy makes .*|A (linearizable|quorum) read waits .*": (a, b) =>
      state.config.cluster.readPolicy === (a || b),
    "Bounded staleness makes .*": () => state.config.cluster.readPolicy === "bounded",
    "Under this read policy, only the leader answers": () => state.config.cluster.readPolicy === "leader",
    "(?:Sync|The acknowledgement) needs all (\\d) copies, so @ still waits for @": (count, who, names) => {
      const leader = assertDefined(replicas.get(member(find(who)).id), "the leader");
      const index = entries(find(who)).findLast((one) => writtenPrice(one.operation) === parsePrice(it))?.index ?? 0;
      return (
        Number(count) === state.replicas.length &&
        (isVague(it) ||
          all(
            names,
            (one) => "peers" in leader && leader.peers.some((peer) => peer.id === one && peer.matchIndex < index),
          ))
      );
    },
    "@ read % (?:from|through) @(, missing its own write|, which is stale)?": (client, text, by, stale) =>
      listAnswers(client, text, by).some(({ isStale }) => text === "nothing" || isStale === Boolean(stale)),
    "@ read % (?:from|through) @, going back in time": (client, text, by) => listAnswers(client, text, by).length > 0,
    "@ had already read #, so (its reads are not monotonic|the reads are not linearizable)": (who, value, verdict) => {
      const [, client = "", text = "", by = ""] = READ.exec(whole) ?? [];
      const precedes = (earlier: (typeof answers)[number], later: (typeof answers)[number]) =>
        earlier.at <= (asked.get(later.requestId) ?? 0) &&
        earlier.version !== undefined &&
        later.version !== undefined &&
        compareVersions(earlier.version, later.version) > 0;
      const earlierAnswers = answers.filter((one) => one.client === find(who) && agrees(one.prices, value));
      return (
        (who === client) === verdict.includes("monotonic") &&
        listAnswers(client, text, by).some((later) => earlierAnswers.some((earlier) => precedes(earlier, later)))
      );
    },
    "The answer is also stale": () => {
      const [, client = "", text = "", by = ""] = READ.exec(whole) ?? [];
      return listAnswers(client, text, by).some(({ isStale }) => isStale);
    },
    "# was acknowledged before this read began, so the answer is stale": (value) =>
      isAcknowledged(value) || initial.includes(parsePrice(value)),
    "The answer is not stale": () => {
      const [, client = "", text = "", by = ""] = READ.exec(whole) ?? [];
      return listAnswers(client, text, by).some(({ isStale }) => !isStale);
    },
    "@'s read has failed|It got no answer, and has stopped waiting": () => asked.size > answers.length,
    "@ waits for (?:the answer to its read|a replica that takes .+)": (who) =>
      state.clients.some((one) => one.id === find(who) && one.openOperations.length > 0),
    "It has asked @": (name) =>
      state.clients.some(({ openOperations }) => openOperations.some(({ target }) => target === find(name))),
    "@ waits for # to be acknowledged": (_, value) => hasOutcome(value, "pending"),
    "@ learns that # is acknowledged": (_, value) => last.facts.includes("writeAcknowledged") && isAcknowledged(value),
    "The acknowledgement of # reaches @ late": (value) =>
      last.facts.includes("writeAcknowledged") && isAcknowledged(value),
    "The (?:client had stopped waiting, so .*|acknowledgement was late: .*)": () =>
      monitorOf(state).requests.writes.some(({ counts }) => counts.succeededLate > 0),
    "@ stops waiting for #": (_, value) => last.facts.includes("writeUnknown") && hasOutcome(value, "unknown"),
    "The outcome of # is unknown to @": (value) => hasOutcome(value, "unknown"),
    "@ gives up on #": (_, value) => hasOutcome(value, "failed"),
    "# was refused": (value) => hasOutcome(value, "failed"),
    "No replica (?:has it|took .*)|The write was refused, so nothing was written|# is gone from every disk": () =>
      everyone().every((one) => lacks(one, it)),
    "It was never acknowledged, so it does not count as lost|The outcome is unknown(?:: | to \\w+, because ).*": () =>
      hasOutcome(it, "unknown"),
    "@ has its acknowledgement, so the write is complete": () => isAcknowledged(it),
    "Every replica has it": () => everyone().every((one) => holds(one, it)),
    "Every replica has (?:it now|#)|# is on every replica": () => everyone().every((one) => shows(one, it)),
    "The write is only on @": (names) =>
      all(names, (one) => holds(one, it)) && everyone().some((one) => lacks(one, it)),
    "# is acknowledged(?: late)?, and on (\\d) of \\d replicas": (value, count) =>
      isAcknowledged(value) &&
      (isVague(value) || everyone().filter((one) => holds(one, value)).length === Number(count)),
    "@ ha(?:s|ve) not applied it": (names) => all(names, (one) => isVague(it) || !shows(one, it)),
    "# is missing on @": (_, names) => all(names, (one) => isVague(it) || !shows(one, it)),
    "# was acknowledged, but is at risk": (value) =>
      isAmong(value, [...losses().pending, ...listStrandedWrites(state, monitorOf(state).truth, losses())]),
    "The new leader lacks it": () => everyone().some((one) => member(one).status.role === "leader" && lacks(one, it)),
    "A new leader would lack it": () => everyone().some((one) => lacks(one, it)),
    "No disk has it any more": () => everyone().every((one) => isVague(it) || !shows(one, it)),
    "# was acknowledged, but is lost|An acknowledged write is lost": () => isLost(it),
    "# was replaced by #( on every replica)?": (old, value, everywhere) =>
      isLater(value, old) && (!everywhere || everyone().every((one) => shows(one, value))),
    "# has (?:already replaced|won against) it": (value) => isLater(value, it),
    "The writes conflicted, .*|There is no leader, so .*": () => state.config.cluster.mode === "leaderless",
    "That write came from the other traffic": () => state.config.workload.writesPerSecond > 0,
    "The product now has \\w+ prices|There are now \\w+ conflicting versions": () => onDisks().size > 1,
    "# and # were written without knowing of each other": (...values) =>
      values.slice(0, 2).every((value) => isVague(value) || everyone().some((one) => shows(one, value))),
    "Each reached its quorum and was acknowledged": () =>
      state.writes.every(({ requestId, outcome }) => outcome === "acknowledged" || !onDisks().has(requestId)) ||
      onDisks().size > 2,
    "They are kept as siblings|A new write can merge these siblings": () =>
      everyone().some((one) => applied(one).length > 1),
    "@ is down, but # is still in flight": (who, value) =>
      !member(find(who)).alive &&
      state.queue
        .unordered()
        .some((one) => one.kind === "message" && one.from === find(who) && carries(value)(one.message)),
    "The write can still reach @": (names) => all(names, (one) => member(one).alive),
    "@ (?:is|are) down": (names) => all(names, (one) => !member(one).alive),
    "@ (?:is|are) paused": (names) => all(names, (one) => member(one).conditions.paused),
    "@ (?:is|are) cut off from @": (names, others) =>
      all(names, (one) => all(others, (other) => isCut(one, other) || isCut(other, one))),
    "The links? to @ (?:is|are) cut": (names) => all(names, (one) => isCut(actor(), one)),
    "Only the leader takes writes, and @ does not lead": (who) => replicas.get(member(find(who)).id)?.role !== "leader",
    "There is no leader": () => [...replicas.values()].every(({ role }) => role !== "leader"),
  };
  const patterns = Object.entries(claims).map(([pattern, check]) => ({
    pattern: new RegExp(`^(?:${pattern.replaceAll("#", VALUE).replaceAll("@", NAMES).replaceAll("%", ANSWER)})\\.$`),
    check,
  }));

  return {
    /** Returns the run hash. The moment must not lie before the previous one. */
    moveTo: (inputs: RunInputs, moment: RunMoment) => replay(inputs, dataset, moment, run).hash(),
    listWrongLabels: ({ copies, messages }: FollowedItem): string[] => [
      ...everyone().flatMap((replica) => {
        const copy = copies.find(({ replicaId }) => replicaId === replica);
        const prices = (versions = copy?.applied ?? []) => versions.map(({ payload }) => priceOf(payload));
        const label = [prices().sort().join() || GONE, prices(copy?.logged), copy?.hints.length, copy?.isStopped].join(
          "|",
        );
        const actual = [applied(replica).sort(), logged(replica), hints(replica).length, !member(replica).alive].join(
          "|",
        );
        const version = replicas.get(replica)?.store.items.get(id)?.version;
        const isWronglyStale =
          copy?.isStale && version && acknowledged.every((one) => compareVersions(one.version, version) <= 0);
        return label === actual && !isWronglyStale ? [] : `${displayName(replica)} shows ${label}, but has ${actual}`;
      }),
      ...state.queue.unordered().flatMap((one) => {
        if (one.kind !== "message" || !isReplica(one.from) || !isReplica(one.to) || carried(one.message).length === 0)
          return [];
        const label = messages.find(({ messageId }) => messageId === one.id)?.versions[0];
        return label && priceOf(label.payload) === carried(one.message).at(-1)
          ? []
          : `message ${one.id} is mislabelled`;
      }),
    ],
    listFalseClaims(caption: string): string[] {
      whole = caption;
      it = new RegExp(VALUE).exec(caption)?.[0] ?? "";
      return caption.split(/(?<=\.) /).flatMap((sentence) => {
        const claim = patterns.find(({ pattern }) => pattern.test(sentence));
        if (claim === undefined) return RULES.test(sentence) ? [] : `unchecked: ${sentence}`;
        const [, a = "", b = "", c = "", d = ""] = claim.pattern.exec(sentence) ?? [];
        return claim.check(a, b, c, d) ? [] : `false: ${sentence}`;
      });
    },
  };
}
