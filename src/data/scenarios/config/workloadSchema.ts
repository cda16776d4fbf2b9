/** The schema of a scenario's `workload` section. */

import * as z from "zod/mini";
import { DEFAULT_WORKLOAD } from "../../../model/protocol/config/defaults.ts";
import { LIMITS } from "../../../model/protocol/config/limits.ts";
import { MAX_DIMENSION, MAX_ROWS } from "../../readers/vectorTable.ts";
import { loadBalancing, retries, retryBackoff, retryBudget } from "../overload/overloadOptions.ts";
import { objectCodec, renamedField, withChecks } from "../parsing/codecs.ts";
import {
  integerInLimit,
  integerWithin,
  nonEmptyString,
  numberInLimit,
  oneOf,
  strictRecord,
} from "../parsing/validators.ts";
import { durationCodec } from "../parsing/valueCodecs.ts";
import { option } from "./optionFields.ts";

const rate = numberInLimit(LIMITS.rate);

const digest = z.string().check(z.regex(/^[0-9a-f]{16}$/, "must be sixteen hexadecimal digits"));

const sample = z.union(
  [strictRecord({ first: integerWithin(1, MAX_ROWS) }), strictRecord({ every: integerWithin(1, 1_000_000) })],
  {
    error: 'must select the first rows, as in { "first": 12000 }, or every nth row, as in { "every": 5 }',
  },
);

const embedder = z.optional(oneOf(["minilm", "lexical"]));

/**
 * A file of vectors or texts as the data set. App-written scenarios record its size and digests; otherwise the file is
 * read to find them.
 */
const dataFile = strictRecord({
  /** Name of the file. For the command line, a path relative to the scenario's folder. */
  file: nonEmptyString,
  bytes: z.optional(integerWithin(0, Number.MAX_SAFE_INTEGER)),
  digest: z.optional(digest),
  fileDigest: z.optional(digest),
  rows: z.optional(integerWithin(1, MAX_ROWS)),
  dimension: z.optional(integerWithin(1, MAX_DIMENSION)),
  idColumn: z.optional(nonEmptyString),
  vectorColumns: z.optional(nonEmptyString),
  textColumn: z.optional(nonEmptyString),
  embedder,
  queryEmbedder: embedder,
  textVersion: z.optional(z.literal([1, 2], "must be 1 or 2")),
  /** The character between the cells of a text file. A space stands for any number of spaces and tabs. */
  separator: z.optional(z.string().check(z.regex(/^.$/s, "must be one character"))),
  encoding: z.optional(nonEmptyString),
  sample: z.optional(sample),
  leavesOutNonFinite: z.optional(z.boolean()),
}).check(
  // In a file of vectors, `textColumn` only chooses the rows' labels.
  z.refine(
    (file) => !file.textColumn || (file.embedder ?? file.queryEmbedder ?? file.vectorColumns ?? file.digest),
    '"textColumn" needs "embedder": "minilm" or "lexical".',
  ),
  z.refine(
    (file) => !file.embedder || (file.queryEmbedder ?? file.embedder) === file.embedder,
    '"queryEmbedder" differs from "embedder". Remove it.',
  ),
);

export type DataFile = z.infer<typeof dataFile>;

const dataset = z.union([oneOf(["products", "colours"]), dataFile], {
  error: 'must be "products", "colours" or a file, as in { "file": "vectors.npy" }',
});

const hedgeAfter = withChecks(
  durationCodec,
  z.meta({
    description:
      "How long a client waits before it also sends a read to another replica. 0s disables these hedged reads. The default is twice the longest usual round trip, including the time for a search: 60ms on the default network.",
  }),
);

export const workloadShape = {
  dataset: option(dataset, {
    type: "`products`, `colours` or a [file](#your-own-dataset)",
    default: "products",
    description: "The items that the cluster holds.",
  }),
  clients: option(integerWithin(1, 100), {
    default: DEFAULT_WORKLOAD.clients,
    description: "The number of clients.",
  }),
  writesPerSecond: option(rate, {
    default: 0,
    description: "The rate of writes.",
  }),
  readsPerSecond: option(rate, {
    default: 0,
    description:
      "The rate of reads of a single item. Read guarantees such as `Linearizability` are tested only if this is above 0.",
  }),
  searchesPerSecond: option(rate, {
    default: 0,
    description: "The rate of nearest-neighbour searches.",
  }),
  arrivals: option(oneOf(["even", "poisson"]), {
    default: DEFAULT_WORKLOAD.arrivals,
    description: "Whether requests arrive at regular or random intervals.",
  }),
  dealing: option(oneOf(["each", "together"]), {
    default: DEFAULT_WORKLOAD.dealing,
    description:
      "How requests rotate over the clients. With `each`, writes, reads and searches have their own rotations. With `together` they share one, so a client may get only one kind of request.",
  }),
  embedding: option(oneOf(["meaning", "letters", "onlyLetters"]), {
    default: "meaning",
    description:
      "Embeds product texts by their meaning or by their spelling. With `letters`, the `reembed` action migrates to `meaning`. With `onlyLetters`, it migrates to a second embedding by spelling.",
  }),
  maxInFlight: renamedField(
    "maxOpen",
    option(integerInLimit(LIMITS.inFlight), {
      default: DEFAULT_WORKLOAD.maxOpen,
      description: "The most requests that one client has in flight. It skips further requests.",
    }),
  ),
  k: option(integerInLimit(LIMITS.neighbours), {
    default: DEFAULT_WORKLOAD.k,
    description: "The number of results of a search.",
  }),
  clientTimeout: option(durationCodec, {
    default: DEFAULT_WORKLOAD.clientTimeout,
    description: "How long a client waits before it gives up.",
  }),
  retries: option(retries, {
    neutral: 0,
    description: "Further attempts after a read or search times out. See [Client retries](#client-retries).",
  }),
  retryBackoff,
  retryBudget,
  loadBalancing: option(loadBalancing, {
    default: "nearest",
    description:
      "Which replica gets a read or search, unless the read policy needs the leader. `roundRobin` and `random` skip replicas that refuse connections, but not slow replicas.",
  }),
  hedgeAfter: renamedField(
    "askAgainAfter",
    option(hedgeAfter, {
      ifOmitted: "[computed](#client-retries)",
      description:
        'How long a client waits before it also sends a read to another replica. `"0s"` disables these hedged reads.',
    }),
  ),
  findLeaderAfter: option(durationCodec, {
    ifOmitted: "[computed](#client-retries)",
    description:
      'How long a client waits for the leader before it asks all replicas who the leader is. With `"0s"`, it tries the next replica after a timeout instead.',
  }),
  silence: option(oneOf(["doubling", "constant"]), {
    default: DEFAULT_WORKLOAD.silence,
    description:
      "How long clients avoid a replica that did not answer. With `doubling`, the time starts at 5 s and doubles with each failure, up to 80 s. With `constant`, it is always 5 s.",
  }),
};

export const workloadCodec = objectCodec(workloadShape);
