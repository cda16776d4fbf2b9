/**
 * Texts and marks for a replica in a cluster without a leader: the items that it lacks, its writes that other replicas
 * still lack, and the writes that it keeps for others.
 */
import { isClient, nameOf, type ReplicaId } from "../../../base/ids.ts";
import type { ClusterConfig } from "../../../model/protocol/config.ts";
import type { Frame, ItemStanding, PeerFrame, ReplicaFrame, WrittenItem } from "../../../model/protocol/frame.ts";
import { leaderlessOf } from "../../../model/protocol/inForce.ts";
import { count, names, plural } from "../../store/format.ts";
import { votersAmong } from "../../store/roster.ts";
import type { RowCell } from "./itemRow.ts";
import type { ItemLook } from "./itemShapes.ts";
import { type MachineFault, machineFaultsOf } from "./machineFaults.ts";
import { type Apart, apartOf } from "./memberMarks.ts";
import { writerHue } from "./writerHues.ts";

/** The copies of the write that a replica took last, while some replica lacks it. */
export interface Copies {
  readonly held: number;
  readonly all: number;
  /** Number of copies that a write waits for; undefined when only copies in one region count. */
  readonly needed: number | undefined;
}

export interface PeerStory {
  readonly name: string;
  readonly isDown: boolean;
  readonly lacks: number;
  /** For each hash range, true when the replica has the same data there as all replicas together. */
  readonly ranges: readonly boolean[];
  /** Colour number of the replica. */
  readonly hue: number;
  /** True while some other replica lacks a write that this one took. */
  readonly isUnsettled: boolean;
  /** The problem of the replica: "down", "cut off", or empty. */
  readonly state: string;
  /** A text about the write that the replica took last, or the client that waits for its answer. */
  readonly lastTask: string;
  readonly copies: Copies | undefined;
  /** The writes that this replica keeps for others; undefined when there are none. */
  readonly hints: { readonly count: number; readonly whose: string } | undefined;
  readonly note: string;
  readonly cells: readonly RowCell[];
  readonly faults: readonly MachineFault[];
  /** The state of a replica that does not count; undefined for the others. */
  readonly apart: Apart | undefined;
  readonly accessibleName: string;
}

/** Facts about the whole cluster, computed once for each frame. */
interface PeerScene {
  readonly cluster: ClusterConfig;
  readonly written: readonly WrittenItem[];
  readonly replicaCount: number;
  readonly needed: number | undefined;
  /** The last write that some replica still lacks. Its item has a frame on every replica. */
  readonly newest: WrittenItem | undefined;
  /** Replicas whose links to all others are cut. */
  readonly cutOff: ReadonlySet<ReplicaId>;
  /** For each replica that was asked, the name of the client that waits for its answer. */
  readonly asking: ReadonlyMap<ReplicaId, string>;
}

/** Limit of characters for an id in a title. Longer ids are left out. */
const LONGEST_ID = 10;

/** Derives the facts about the whole cluster that the texts of every replica use. */
export function peerSceneOf(frame: Frame): PeerScene {
  const { cluster } = frame.config;
  const { written = [] } = frame;
  const replicas = votersAmong(frame.replicas);
  const asking = new Map<ReplicaId, string>();
  for (const { clientId, last } of frame.clients) {
    if (last?.outcome === "open" && (last.what === "get" || last.what === "search"))
      asking.set(last.target, nameOf(clientId));
  }
  return {
    cluster,
    written,
    replicaCount: replicas.length,
    needed: leaderlessOf(cluster).quorumOf === "all" ? cluster.writeQuorum : undefined,
    newest: newestOf(written.filter(({ copies }) => copies < replicas.length)),
    cutOff: cutOffIn(frame),
    asking,
  };
}

function newestOf(items: readonly WrittenItem[]): WrittenItem | undefined {
  const stampOf = ({ version }: WrittenItem) => version.stamp?.at ?? 0;
  return items.reduce<WrittenItem | undefined>(
    (newest, item) => (newest === undefined || stampOf(item) >= stampOf(newest) ? item : newest),
    undefined,
  );
}

function cutOffIn({ cuts, replicas }: Frame): ReadonlySet<ReplicaId> {
  const ends = new Map<ReplicaId, number>();
  for (const { from, to } of cuts) {
    if (isClient(from) || isClient(to)) continue;
    for (const end of [from, to]) ends.set(end, (ends.get(end) ?? 0) + 1);
  }
  const all = 2 * (replicas.length - 1);
  return new Set([...ends].flatMap(([id, cut]) => (cut >= all ? [id] : [])));
}

/** The texts and marks for one replica of a cluster without a leader. */
export function peerStory(replica: ReplicaFrame, peer: PeerFrame, scene: PeerScene): PeerStory {
  const { replicaId, alive } = replica;
  const name = nameOf(replicaId);
  const { written, replicaCount, cluster } = scene;
  const own = newestOf(
    written.filter(({ version, copies }) => version.stamp?.coordinator === replicaId && copies < replicaCount),
  );
  const hintCount = peer.hints.reduce((sum, hint) => sum + hint.count, 0);
  const isCutOff = scene.cutOff.has(replicaId);
  const apart = apartOf(replica, []);
  const story = {
    apart,
    name,
    isDown: !alive,
    lacks: peer.lacks,
    ranges: peer.ranges,
    hue: writerHue(replicaId, cluster),
    isUnsettled: own !== undefined,
    state: !alive ? "down" : isCutOff ? "cut off" : apart === undefined ? "" : apart.isRemoved ? "removed" : "joins",
    lastTask: lastTaskOf(replicaId, own, scene),
    copies: own === undefined ? undefined : { held: own.copies, all: replicaCount, needed: scene.needed },
    hints: hintCount === 0 ? undefined : { count: hintCount, whose: receiversOf(peer) },
    note: alive ? `${count(replica.status.vectorCount)} vectors` : `disk lacks ${count(peer.lacks)}`,
    cells: written.map((item, at) => cellOf(item, peer.standings[at] ?? "missing", name, scene)),
    faults: machineFaultsOf(replica),
  };
  return { ...story, accessibleName: accessibleName(story, isCutOff, own, peer, scene) };
}

function lastTaskOf(replicaId: ReplicaId, own: WrittenItem | undefined, scene: PeerScene): string {
  if (own !== undefined) return own.id.length > LONGEST_ID ? "took a write" : `took ${own.id}`;
  const client = scene.asking.get(replicaId);
  return client === undefined ? "" : `asked by ${client}`;
}

/** The replicas for which writes are kept, of which at most two are named: "for r4", "for 3 replicas". */
function receiversOf({ hints }: PeerFrame): string {
  const receivers = hints.filter(({ count: waiting }) => waiting > 0).map(({ to }) => nameOf(to));
  return `for ${receivers.length > 2 ? `${receivers.length} replicas` : receivers.join(", ")}`;
}

const STANDING_WORDS: Readonly<Record<ItemStanding, string>> = {
  everywhere: "every replica has the newest version",
  newest: "has the newest version, another replica has not",
  conflict: "has versions that did not know each other",
  outdated: "has an older version",
  missing: "does not have it",
};

function cellOf(item: WrittenItem, standing: ItemStanding, name: string, scene: PeerScene): RowCell {
  const { id, version, copies, isDeleted, isOverwritten } = item;
  const writer = version.stamp?.coordinator;
  const isTaken = standing === "newest" && scene.needed !== undefined && copies < scene.needed;
  const look: ItemLook = isTaken ? "taken" : standing;
  const standingWords = standing === "everywhere" ? STANDING_WORDS.everywhere : `${name} ${STANDING_WORDS[standing]}`;
  const called = item.name === id ? id : `${item.name} (${id})`;
  return {
    id,
    look,
    hue: writer === undefined ? 0 : writerHue(writer, scene.cluster),
    isDeleted,
    isOverwritten,
    title: `${called}${isDeleted ? ", deleted" : ""}: ${standingWords}${isOverwritten ? "; an acknowledged write of it is undone" : ""}`,
  };
}

function accessibleName(
  story: Omit<PeerStory, "accessibleName">,
  isCutOff: boolean,
  own: WrittenItem | undefined,
  { ranges, standings, hints }: PeerFrame,
  scene: PeerScene,
): string {
  const parts = [`server ${story.name}`];
  if (story.isDown) parts.push("down");
  if (isCutOff) parts.push("cut off");
  parts.push(story.lacks === 0 ? "lacks nothing" : `lacks the newest version of ${plural(story.lacks, "item")}`);
  const differing = ranges.filter((agrees) => !agrees).length;
  if (differing > 0) parts.push(`differs in ${differing} of ${ranges.length} hash ranges`);
  if (own !== undefined) parts.push(`took ${own.id}, which ${own.copies} of ${scene.replicaCount} have`);
  const conflicts = standings.filter((standing) => standing === "conflict").length;
  if (conflicts > 0) parts.push(`has conflicting versions of ${plural(conflicts, "item")}`);
  if (story.hints !== undefined) {
    const receivers = hints.filter(({ count: waiting }) => waiting > 0).map(({ to }) => to);
    parts.push(`keeps ${plural(story.hints.count, "write")} for ${names(receivers)}`);
  }
  parts.push(...story.faults.map(({ spoken }) => spoken));
  return parts.join(", ");
}
