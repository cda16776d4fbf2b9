/** What is selected in a run's view, as a link or an autosave holds it. The page ignores what the run does not have. */
import * as z from "zod/mini";
import { MAX_REPLICAS } from "../../base/ids.ts";
import { COMPARISON_BASES, MAX_COMPARISON_COLUMNS } from "../../model/protocol/comparison.ts";
import { READ_POLICIES } from "../scenarios/parsing/modelNames.ts";
import { booleanSchema, integerWithin, oneOf, strictRecord } from "../scenarios/parsing/validators.ts";

const count = integerWithin(0, Number.MAX_SAFE_INTEGER);
const ordinal = integerWithin(1, MAX_REPLICAS);

// These times are in microseconds.
const event = strictRecord({ kind: z.literal("event"), at: count, event: count });
const message = strictRecord({ kind: z.literal("message"), at: count, flight: count });
// The sequence number of a loss or a violation is a fraction.
const eventSelection = strictRecord({
  kind: oneOf(["fact", "outcome"]),
  at: count,
  sequence: z.number().check(z.gte(0)),
});

const column = strictRecord({
  mode: oneOf(["asynchronous", "quorum", "synchronous", "leaderless"]),
  writeQuorum: ordinal,
  readQuorum: ordinal,
  readPolicy: oneOf(READ_POLICIES),
  hasController: booleanSchema,
});

/** The longest query or item id, in characters, that is saved with a search. */
export const MAX_SAVED_QUERY_LENGTH = 1_000;

const shortText = z.optional(z.string().check(z.maxLength(MAX_SAVED_QUERY_LENGTH)));

/** Without `text` and `similarTo`, the query is the dataset's example. */
const search = strictRecord({
  text: shortText,
  /** The text's vector from all-MiniLM-L6-v2, as 384 float32 values in base64. */
  vector: z.optional(z.string().check(z.regex(/^[A-Za-z0-9+/]{2048}$/))),
  /** The id of the item whose vector is the query. */
  similarTo: shortText,
  /** The search panel's page. Absent if the panel is closed. */
  page: z.optional(oneOf(["results", "options", "item"])),
  /** The id of the result whose page is open. */
  result: shortText,
  /** The id of the result that is marked on the map. */
  marked: shortText,
  replica: z.optional(ordinal),
  client: z.optional(count),
});

export type SavedSearch = z.infer<typeof search>;

export const savedSelectionSchema = strictRecord({
  /** The open shard, counted from 0. */
  shard: z.optional(count),
  /** The selected replica, or the replica that the map shows. r1 is 1. */
  replica: z.optional(ordinal),
  pair: z.optional(z.tuple([ordinal, ordinal])),
  /** The id of the history's product. In a released link to the map, it stands for `search.similarTo`. */
  item: z.optional(z.string()),
  /** The id of the item that is followed through the cluster. */
  followed: z.optional(z.string()),
  /** The Write panel's client. c1 is 1. */
  client: z.optional(count),
  search: z.optional(search),
  /** In a released link to the map, this stands for `search.text`. */
  query: z.optional(z.string()),
  spacetime: z.optional(z.union([event, message])),
  /** The subject of the open explanation. A `eventSelection` is an entry of the Events panel. */
  why: z.optional(z.union([event, message, eventSelection])),
  /** `seconds` is the compared duration, and `branch` the index of the other branch. */
  compare: z.optional(
    strictRecord({
      basis: z.optional(oneOf(COMPARISON_BASES)),
      seconds: z.optional(count),
      branch: z.optional(count),
      columns: z.optional(z.array(column).check(z.minLength(2), z.maxLength(MAX_COMPARISON_COLUMNS))),
    }),
  ),
});

export type SavedSelection = z.infer<typeof savedSelectionSchema>;
