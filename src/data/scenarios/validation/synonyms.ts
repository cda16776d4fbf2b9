/** Maps other tools' terms to scenario options, actions and values, for suggestions in error messages. */

/** One group per line. The first word that is valid at the error's location is suggested. */
const SYNONYM_GROUPS: readonly (readonly string[])[] = [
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
  "min minimum atleast",
  "max maximum atmost",
  "writeQuorum w",
  "readQuorum r",
  "quorum raft paxos majority consensus",
  "async asynchronous",
  "sync synchronous all",
  "leaderless dynamo cassandra masterless",
  "linearizable strong",
  "any eventual",
  "regions zones datacenters",
  "region zone datacenter",
  "crashController killcontroller stopcontroller",
  "restartController startcontroller recovercontroller",
  "pauseController freezecontroller suspendcontroller",
  "resumeController unpausecontroller unfreezecontroller",
  "minInSync minisr mininsyncreplicas",
  "uncleanElection uncleanleaderelection",
  "failoverAfter ttl downafter",
].map((line) => line.split(" "));

const equalsIgnoringCase = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

/** The word among `knownWords` that means the same as `input`, whatever its capitals. */
export function findSynonym(input: string, knownWords: readonly string[]): string | undefined {
  const synonyms = SYNONYM_GROUPS.filter((line) => line.some((word) => equalsIgnoringCase(word, input))).flat();
  return (
    knownWords.find((word) => equalsIgnoringCase(word, input)) ?? synonyms.find((word) => knownWords.includes(word))
  );
}
