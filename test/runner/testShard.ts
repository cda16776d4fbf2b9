// Reads `--shard=2/5`, with which several machines share one run of the tests.

export interface TestShard {
  /** The flags for Vitest and Playwright, which divide the files themselves. */
  readonly flags: readonly string[];
  /** The first shard also runs the steps that are not divided. */
  readonly isFirst: boolean;
}

export function parseTestShard(flag: string | undefined): TestShard | { readonly problem: string } {
  if (flag === undefined) return { flags: [], isFirst: true };
  const [index = 0, count = 0] = /^--shard=(\d+)\/(\d+)$/.exec(flag)?.slice(1).map(Number) ?? [];
  if (index < 1 || index > count)
    return { problem: `"${flag}" names no shard. Write --shard=2/5 for the second of five shards.` };
  return { flags: [flag], isFirst: index === 1 };
}
