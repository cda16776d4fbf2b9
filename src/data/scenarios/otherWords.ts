/** Words of other tools for the keys, verbs and values of a scenario. A file that has one is told ours. */

/** Each line has words for one thing. Of those that are known at a place in a file, the first is the nearest. */
const ALIKE: readonly (readonly string[])[] = [
  "crash kill stop terminate shutdown down fail die poweroff",
  "restart start recover revive reboot boot up",
  "pause freeze suspend hang stall sleep sigstop",
  "resume unpause unfreeze continue wake sigcont",
  "partition split netsplit splitbrain",
  "isolate disconnect unplug offline",
  "heal reconnect rejoin connect repair unpartition",
  "wipe erase reset",
  "slow throttle lag delay",
  "clock skew drift",
  "write put insert upsert",
  "delete remove",
  "search query",
  "addReplica join addnode addserver",
  "removeReplica leave decommission removenode removeserver",
  "replicas machines nodes servers members instances peers hosts size n replicationfactor rf",
  "replica machine node server member instance peer host target who",
  "leader primary master",
  "random any follower secondary",
  "actions events steps faults failures nemesis timeline",
  "do action type kind event op fault verb",
  "at time when after start",
  "for until duration length end",
  "every interval period repeat",
  "title name",
  "about description comment note notes",
  "workload load traffic",
  "latency delay ping",
  "loss drop packetloss",
  "writeQuorum w",
  "readQuorum r",
  "quorum raft paxos majority consensus",
  "async asynchronous",
  "sync synchronous all",
  "leaderless dynamo cassandra masterless",
  "linearizable strong",
  "any eventual",
  "regions zones datacenters",
].map((line) => line.split(" "));

const isSame = (one: string, other: string): boolean => one.toLowerCase() === other.toLowerCase();

/** The word among `known` that means the same as `given`, whatever its capitals. */
export function ourWord(given: string, known: readonly string[]): string | undefined {
  const alike = ALIKE.filter((line) => line.some((word) => isSame(word, given))).flat();
  return known.find((word) => isSame(word, given)) ?? alike.find((word) => known.includes(word));
}
