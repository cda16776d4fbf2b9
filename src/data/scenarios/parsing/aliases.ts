/**
 * The scenario names that also have an old spelling. A checked file keeps the spelling that its author chose, so that
 * errors can quote it and programs can read it back. The codecs decode either spelling to the old one, which the model
 * hashes, and they encode the old one, which programs expect in exported files.
 */

interface Alias {
  readonly oldName: string;
  /** Where the name is valid, for the compatibility page. */
  readonly where: string;
  /** Matches the dotted path of each object that can have the option. Elsewhere, the same word may be a user's name. */
  readonly parent?: RegExp;
}

const IN_LIMIT = { where: "A limit in `require` or `goal`", parent: /^(require|goal)\.\d+\./ };

export const ALIASES = {
  min: { oldName: "least", ...IN_LIMIT },
  max: { oldName: "most", ...IN_LIMIT },
  hedgeAfter: {
    oldName: "askAgainAfter",
    where: "`workload`, and the action `setHedgeAfter`",
    parent: /^workload$|\b(actions|firstStep|do)\.\d+$/,
  },
  maxInFlight: { oldName: "maxOpen", where: "`workload`", parent: /^workload$/ },
  maxReplicasPerMachine: { oldName: "room", where: "`shards`", parent: /^shards$/ },
  setHedgeAfter: { oldName: "setAskAgain", where: "The `do` of an action" },
  randomFaults: { oldName: "gameDay", where: "The `do` of an action" },
} as const satisfies Readonly<Record<string, Alias>>;

export type AliasedName = keyof typeof ALIASES;
export type OldSpelling<Name extends AliasedName> = (typeof ALIASES)[Name]["oldName"];

const ROWS = Object.entries<Alias>(ALIASES).map(([name, alias]) => ({ name, ...alias }));

/** The aliases that have both of their spellings in `words`. */
export function findAliasesAmong(words: readonly string[]): typeof ROWS {
  return ROWS.filter(({ name, oldName }) => words.includes(name) && words.includes(oldName));
}

/**
 * Translates the name of an option or action. Pass `allowedWords` if `word` comes from a list that may hold other
 * names.
 */
export function currentSpelling(word: string, allowedWords?: readonly string[]): string {
  return (
    (allowedWords === undefined ? ROWS : findAliasesAmong(allowedWords)).find(({ oldName }) => oldName === word)
      ?.name ?? word
  );
}

/** The spelling that `options` uses for an option; the current spelling if the option is absent. */
export function spellingIn(options: object, option: string): string {
  const row = ROWS.find(({ name, oldName }) => option === name || option === oldName);
  if (row === undefined) return option;
  return Reflect.get(options, row.oldName) === undefined ? row.name : row.oldName;
}

/** The other spelling of the option at `path`, if it has one. */
export function otherSpellingAt(path: readonly string[]): string | undefined {
  const [parentPath, key] = [path.slice(0, -1).join("."), path.at(-1)];
  const row = ROWS.find(({ name, oldName, parent }) => (key === name || key === oldName) && parent?.test(parentPath));
  return key === row?.name ? row?.oldName : row?.name;
}

export function isRandomFaults<Action extends { readonly do: string }>(
  action: Action,
): action is Extract<Action, { do: "randomFaults" | OldSpelling<"randomFaults"> }> {
  return action.do === "randomFaults" || action.do === ALIASES.randomFaults.oldName;
}
