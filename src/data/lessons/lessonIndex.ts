/** Holds the files of the built-in lessons. `catalog.ts` puts the lessons in order. */

import addFirst from "./add-first.json" with { type: "json" };
import addFirstAgain from "./again/add-first.json" with { type: "json" };
import allRestartAgain from "./again/all-restart.json" with { type: "json" };
import badDeleteAgain from "./again/bad-delete.json" with { type: "json" };
import cutOffShopAgain from "./again/cut-off-shop.json" with { type: "json" };
import darkZoneAgain from "./again/dark-zone.json" with { type: "json" };
import deletedShoeAgain from "./again/deleted-shoe.json" with { type: "json" };
import deposedLeaderAgain from "./again/deposed-leader.json" with { type: "json" };
import earlierTermAgain from "./again/earlier-term.json" with { type: "json" };
import etcdOnBothAgain from "./again/etcd-on-both.json" with { type: "json" };
import farCopyAgain from "./again/far-copy.json" with { type: "json" };
import fastClockAgain from "./again/fast-clock.json" with { type: "json" };
import fortyOrdersAgain from "./again/forty-orders.json" with { type: "json" };
import goneForGoodAgain from "./again/gone-for-good.json" with { type: "json" };
import halfReembeddedAgain from "./again/half-reembedded.json" with { type: "json" };
import hashRingAgain from "./again/hash-ring.json" with { type: "json" };
import indexRebuildAgain from "./again/index-rebuild.json" with { type: "json" };
import justSavedAgain from "./again/just-saved.json" with { type: "json" };
import keptLetterAgain from "./again/kept-letter.json" with { type: "json" };
import leasesAndFencingAgain from "./again/leases-and-fencing.json" with { type: "json" };
import logRepairAgain from "./again/log-repair.json" with { type: "json" };
import lostReplyAgain from "./again/lost-reply.json" with { type: "json" };
import monotonicReadsAgain from "./again/monotonic-reads.json" with { type: "json" };
import nearestShardAgain from "./again/nearest-shard.json" with { type: "json" };
import neverStartsAgain from "./again/never-starts.json" with { type: "json" };
import newThenOldAgain from "./again/new-then-old.json" with { type: "json" };
import notYetSearchableAgain from "./again/not-yet-searchable.json" with { type: "json" };
import oneDeadMachineAgain from "./again/one-dead-machine.json" with { type: "json" };
import oneLeaderOfSixAgain from "./again/one-leader-of-six.json" with { type: "json" };
import oneMoreReplicaAgain from "./again/one-more-replica.json" with { type: "json" };
import onePressAgain from "./again/one-press.json" with { type: "json" };
import oneSearchTwiceAgain from "./again/one-search-twice.json" with { type: "json" };
import oneShoeTwiceAgain from "./again/one-shoe-twice.json" with { type: "json" };
import oneWriteAgain from "./again/one-write.json" with { type: "json" };
import otherContinentAgain from "./again/other-continent.json" with { type: "json" };
import pluggedInAgainAgain from "./again/plugged-in-again.json" with { type: "json" };
import readRepairAgain from "./again/read-repair.json" with { type: "json" };
import retryStormAgain from "./again/retry-storm.json" with { type: "json" };
import seventhMachineAgain from "./again/seventh-machine.json" with { type: "json" };
import sixSecondsAgain from "./again/six-seconds.json" with { type: "json" };
import sixTimesTheSavesAgain from "./again/six-times-the-saves.json" with { type: "json" };
import sloppyQuorumAgain from "./again/sloppy-quorum.json" with { type: "json" };
import threeBecomeFiveAgain from "./again/three-become-five.json" with { type: "json" };
import twoDeadMachinesAgain from "./again/two-dead-machines.json" with { type: "json" };
import twoReplicasAgain from "./again/two-replicas.json" with { type: "json" };
import uncleanElectionAgain from "./again/unclean-election.json" with { type: "json" };
import vectorsOrIndexesAgain from "./again/vectors-or-indexes.json" with { type: "json" };
import weekAsleepAgain from "./again/week-asleep.json" with { type: "json" };
import whatIsAnEmbeddingAgain from "./again/what-is-an-embedding.json" with { type: "json" };
import whoCanSaveAgain from "./again/who-can-save.json" with { type: "json" };
import whoLeadsAgain from "./again/who-leads.json" with { type: "json" };
import writeMeetsReadAgain from "./again/write-meets-read.json" with { type: "json" };
import allRestart from "./all-restart.json" with { type: "json" };
import badDelete from "./bad-delete.json" with { type: "json" };
import cutOffShop from "./cut-off-shop.json" with { type: "json" };
import darkZone from "./dark-zone.json" with { type: "json" };
import deletedShoe from "./deleted-shoe.json" with { type: "json" };
import deposedLeader from "./deposed-leader.json" with { type: "json" };
import earlierTerm from "./earlier-term.json" with { type: "json" };
import etcdOnBoth from "./etcd-on-both.json" with { type: "json" };
import farCopy from "./far-copy.json" with { type: "json" };
import fastClock from "./fast-clock.json" with { type: "json" };
import fortyOrders from "./forty-orders.json" with { type: "json" };
import goneForGood from "./gone-for-good.json" with { type: "json" };
import halfReembedded from "./half-reembedded.json" with { type: "json" };
import hashRing from "./hash-ring.json" with { type: "json" };
import indexRebuild from "./index-rebuild.json" with { type: "json" };
import justSaved from "./just-saved.json" with { type: "json" };
import keptLetter from "./kept-letter.json" with { type: "json" };
import leasesAndFencing from "./leases-and-fencing.json" with { type: "json" };
import logRepair from "./log-repair.json" with { type: "json" };
import lostReply from "./lost-reply.json" with { type: "json" };
import monotonicReads from "./monotonic-reads.json" with { type: "json" };
import nearestShard from "./nearest-shard.json" with { type: "json" };
import neverStarts from "./never-starts.json" with { type: "json" };
import newThenOld from "./new-then-old.json" with { type: "json" };
import notYetSearchable from "./not-yet-searchable.json" with { type: "json" };
import oneDeadMachine from "./one-dead-machine.json" with { type: "json" };
import oneLeaderOfSix from "./one-leader-of-six.json" with { type: "json" };
import oneMoreReplica from "./one-more-replica.json" with { type: "json" };
import onePress from "./one-press.json" with { type: "json" };
import oneSearchTwice from "./one-search-twice.json" with { type: "json" };
import oneShoeTwice from "./one-shoe-twice.json" with { type: "json" };
import oneWrite from "./one-write.json" with { type: "json" };
import otherContinent from "./other-continent.json" with { type: "json" };
import pluggedInAgain from "./plugged-in-again.json" with { type: "json" };
import readRepair from "./read-repair.json" with { type: "json" };
import retryStorm from "./retry-storm.json" with { type: "json" };
import seventhMachine from "./seventh-machine.json" with { type: "json" };
import sixSeconds from "./six-seconds.json" with { type: "json" };
import sixTimesTheSaves from "./six-times-the-saves.json" with { type: "json" };
import sloppyQuorum from "./sloppy-quorum.json" with { type: "json" };
import threeBecomeFive from "./three-become-five.json" with { type: "json" };
import twoDeadMachines from "./two-dead-machines.json" with { type: "json" };
import twoReplicas from "./two-replicas.json" with { type: "json" };
import uncleanElection from "./unclean-election.json" with { type: "json" };
import vectorsOrIndexes from "./vectors-or-indexes.json" with { type: "json" };
import weekAsleep from "./week-asleep.json" with { type: "json" };
import whatIsAnEmbedding from "./what-is-an-embedding.json" with { type: "json" };
import whoCanSave from "./who-can-save.json" with { type: "json" };
import whoLeads from "./who-leads.json" with { type: "json" };
import writeMeetsRead from "./write-meets-read.json" with { type: "json" };

/**
 * Lesson files by name. Each has a follow-up, named `again/NAME` and offered through the `another` option, that asks
 * the same question about a different cluster.
 */
type LessonFiles = Readonly<Record<string, readonly [lesson: unknown, secondRun: unknown]>>;

const files: LessonFiles = {
  "one-write": [oneWrite, oneWriteAgain],
  "far-copy": [farCopy, farCopyAgain],
  "six-seconds": [sixSeconds, sixSecondsAgain],
  "what-is-an-embedding": [whatIsAnEmbedding, whatIsAnEmbeddingAgain],
  "just-saved": [justSaved, justSavedAgain],
  "cut-off-shop": [cutOffShop, cutOffShopAgain],
  "one-more-replica": [oneMoreReplica, oneMoreReplicaAgain],
  "who-can-save": [whoCanSave, whoCanSaveAgain],
  "who-leads": [whoLeads, whoLeadsAgain],
  "forty-orders": [fortyOrders, fortyOrdersAgain],
  "week-asleep": [weekAsleep, weekAsleepAgain],
  "write-meets-read": [writeMeetsRead, writeMeetsReadAgain],
  "kept-letter": [keptLetter, keptLetterAgain],
  "sloppy-quorum": [sloppyQuorum, sloppyQuorumAgain],
  "fast-clock": [fastClock, fastClockAgain],
  "deleted-shoe": [deletedShoe, deletedShoeAgain],
  "one-shoe-twice": [oneShoeTwice, oneShoeTwiceAgain],
  "half-reembedded": [halfReembedded, halfReembeddedAgain],
  "other-continent": [otherContinent, otherContinentAgain],
  "one-dead-machine": [oneDeadMachine, oneDeadMachineAgain],
  "one-leader-of-six": [oneLeaderOfSix, oneLeaderOfSixAgain],
  "six-times-the-saves": [sixTimesTheSaves, sixTimesTheSavesAgain],
  "seventh-machine": [seventhMachine, seventhMachineAgain],
  "nearest-shard": [nearestShard, nearestShardAgain],
  "two-dead-machines": [twoDeadMachines, twoDeadMachinesAgain],
  "gone-for-good": [goneForGood, goneForGoodAgain],
  "dark-zone": [darkZone, darkZoneAgain],
  "add-first": [addFirst, addFirstAgain],
  "never-starts": [neverStarts, neverStartsAgain],
  "three-become-five": [threeBecomeFive, threeBecomeFiveAgain],
  "all-restart": [allRestart, allRestartAgain],
  "plugged-in-again": [pluggedInAgain, pluggedInAgainAgain],
  "one-press": [onePress, onePressAgain],
  "new-then-old": [newThenOld, newThenOldAgain],
  "deposed-leader": [deposedLeader, deposedLeaderAgain],
  "lost-reply": [lostReply, lostReplyAgain],
  "monotonic-reads": [monotonicReads, monotonicReadsAgain],
  "log-repair": [logRepair, logRepairAgain],
  "earlier-term": [earlierTerm, earlierTermAgain],
  "read-repair": [readRepair, readRepairAgain],
  "hash-ring": [hashRing, hashRingAgain],
  "retry-storm": [retryStorm, retryStormAgain],
  "bad-delete": [badDelete, badDeleteAgain],
  "not-yet-searchable": [notYetSearchable, notYetSearchableAgain],
  "two-replicas": [twoReplicas, twoReplicasAgain],
  "unclean-election": [uncleanElection, uncleanElectionAgain],
  "leases-and-fencing": [leasesAndFencing, leasesAndFencingAgain],
  "etcd-on-both": [etcdOnBoth, etcdOnBothAgain],
  "one-search-twice": [oneSearchTwice, oneSearchTwiceAgain],
  "vectors-or-indexes": [vectorsOrIndexes, vectorsOrIndexesAgain],
  "index-rebuild": [indexRebuild, indexRebuildAgain],
};

const lessons = new Map(Object.entries(files));

/** Returns the unvalidated JSON of a lesson or follow-up, or undefined for an unknown name. */
export function findLessonFile(name: string): unknown {
  const [lesson, secondRun] = lessons.get(name.replace(/^again\//, "")) ?? [];
  return name.startsWith("again/") ? secondRun : lesson;
}
