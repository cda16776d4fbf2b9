/** Features of real databases that users ask for but that are not simulated, each with the closest alternative. */

export const BACKUP_ACTIONS_HINT = 'Backups are taken with the action "backup", and restored with "restoreBackup".';

/** Each pattern is matched against the lower-case words of a name, separated by spaces. */
const FEATURES: readonly (readonly [RegExp, string])[] = [
  [
    /\bre ?shard|\b(split|merge|add|remove|drop|create|set|resize|scale) ?shards?\b|\bshard ?(split|merg)|\bauto ?split/,
    'Resharding is not simulated. Compare separate runs with different values of "shards.count".',
  ],
  [
    /\b(move|migrate|relocate|reassign|transfer|replicate|pin) ?(shard|replica|copy|partition)|^(move|migrate|relocate|reroute|rebalance)$/,
    'Moving a replica by hand is not simulated. Replicas move automatically after "addMachine" and "removeMachine".',
  ],
  [
    /memory|\b(mem|ram|heap|oom|oomkill|swap)\b/,
    'Memory is not simulated. Use "crash" for an out-of-memory kill, or "shards.maxReplicasPerMachine" to limit the replicas per machine.',
  ],
  [/\bprimary ?backup\b/, 'For primary-backup replication, set "cluster.controller", as in "controller": {}.'],
  [/back ?up|\brestore\b|\bpitr\b/, BACKUP_ACTIONS_HINT],
  [
    /snapshot/,
    'Manual snapshots are not simulated: a leader sends one automatically to a replica that needs it. For a backup, use the action "backup".',
  ],
];

/** Explains that an unknown action or option is not simulated. Returns undefined if it may just be a misspelling. */
export function explainNotSimulated(name: string, knownNames: readonly string[]): string | undefined {
  if (knownNames.some((word) => word.toLowerCase() === name.toLowerCase())) return undefined;
  const words = name
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .replace(/[_.-]/g, " ")
    .toLowerCase();
  return FEATURES.find(([pattern]) => pattern.test(words))?.[1];
}
