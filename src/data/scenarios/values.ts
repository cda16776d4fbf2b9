/** Values with different forms in files and runs: durations, vectors, names of replicas, clients, modes and shards. */
import * as z from "zod/mini";
import { nameOf, type ReplicaId } from "../../base/ids.ts";
import type { Aim } from "../../model/protocol/commands.ts";
import type { ReplicationMode } from "../../model/protocol/config.ts";
import { shardName, shardNamed } from "../../model/protocol/shards.ts";
import { MAX_DIMENSION } from "../readers/table.ts";
import { oneOf, orMissing, orNearest } from "./checks.ts";
import { DURATION_PATTERN, durationOf, durationText, durationTextProblem, offsetProblem } from "./duration.ts";
import { form } from "./forms.ts";
import { asMachine, clientNamed, memberNamed, replicaNamed } from "./names.ts";
import { nearestName } from "./nearestWord.ts";

const VECTOR_PATTERN = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

const FLOAT_BYTES = 4;

/** Length of the longest embedding that can be loaded: base64 has four characters for every three bytes. */
const VECTOR_LETTERS = Math.ceil((MAX_DIMENSION * FLOAT_BYTES) / 3) * 4;

/** The vector as text: its float32 values, little-endian, in base64. */
export function vectorText(values: Float32Array): string {
  const view = new DataView(new ArrayBuffer(values.length * FLOAT_BYTES));
  for (const [at, value] of values.entries()) view.setFloat32(at * FLOAT_BYTES, value, true);
  return btoa(Array.from(new Uint8Array(view.buffer), (byte) => String.fromCharCode(byte)).join(""));
}

/** The vector in a checked text of {@link vectorText}. Bytes at its end that make no whole value are left out. */
export function vectorOf(text: string): Float32Array {
  const bytes = Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
  const view = new DataView(bytes.buffer);
  const length = Math.floor(bytes.length / FLOAT_BYTES);
  return Float32Array.from({ length }, (_, at) => view.getFloat32(at * FLOAT_BYTES, true));
}

/** A check for a text with a duration. `problemOf` returns the message for any other text. */
function timeText(problemOf: (text: string) => string | undefined) {
  return z.string({ error: orMissing('must be a duration as text with a unit, such as "150ms"') }).check(
    z.check((context) => {
      const message = problemOf(context.value);
      if (message !== undefined) context.issues.push({ code: "custom", message, input: context.value });
    }),
  );
}

/** A duration that is not negative. */
export const timeSpan = form(
  timeText(durationTextProblem).check(z.meta({ pattern: DURATION_PATTERN.source })),
  durationOf,
  durationText,
);

/** A duration that may be negative. */
export const offset = form(timeText(offsetProblem), durationOf, durationText);

/** A shortest and a longest duration. */
export const range = form(
  z
    .tuple([timeSpan.check, timeSpan.check], { error: orMissing('must be two durations, such as ["150ms", "300ms"]') })
    .check(
      z.refine(([low, high]) => durationOf(low) <= durationOf(high), "has its ends reversed"),
      z.meta({ description: "The shortest and the longest." }),
    ),
  ([min, max]) => ({ min: durationOf(min), max: durationOf(max) }),
  ({ min, max }): [string, string] => [durationText(min), durationText(max)],
);

/** An embedding as text: its float32 values, little-endian, in base64. */
export const vector = form(
  z
    .string({ error: orMissing("must be a vector as text") })
    .check(
      z.maxLength(VECTOR_LETTERS, `must have at most ${VECTOR_LETTERS} characters`),
      z.regex(VECTOR_PATTERN, "must be a vector as text"),
    ),
  vectorOf,
  vectorText,
);

function name(pattern: RegExp, message: string) {
  const aims = ["leader", "random"].filter((aim) => pattern.test(aim));
  const error = orNearest(message, (given) => nearestName(given, pattern, aims));
  return z.string({ error }).check(z.regex(pattern, { error }));
}

export const replica = form(name(/^r[1-9][0-9]?$/, 'must be a replica: "r1", "r2"...'), replicaNamed, nameOf);

/** A replica, or a machine in a store of shards. */
export const server = form(name(/^[rm][1-9][0-9]?$/, 'must be a replica: "r1", "r2"...'), replicaNamed, nameOf);

export const client = form(name(/^c[1-9][0-9]?[0-9]?$/, 'must be a client: "c1", "c2"...'), clientNamed, nameOf);

/** A replica or a client, or a machine in a store of shards. */
export const member = form(
  name(/^[rmc][1-9][0-9]?[0-9]?$/, 'must be a replica or a client: "r1", "c1"...'),
  memberNamed,
  nameOf,
);

/** A replica, or a rule by which the run finds one when the action is due. */
type Target = ReplicaId | Aim;

function targetNamed(text: string): Target {
  return text === "leader" || text === "random" || text === "same" ? text : replicaNamed(text);
}

function targetName(target: Target): string {
  return typeof target === "string" ? target : nameOf(target);
}

/** The name of a replica, or "leader", "random" or "same" for one that the run finds when the action is due. */
export const replicaTarget = form(
  name(/^(r[1-9][0-9]?|leader|random|same)$/, 'must be a replica: "r1", "r2"..., "leader" or "random"'),
  targetNamed,
  targetName,
);

export const machineTarget = form(
  name(/^(m[1-9][0-9]?|leader|random|same)$/, 'must be a machine: "m1", "m2"..., "leader" or "random"'),
  targetNamed,
  (target) => asMachine(targetName(target)),
);

export const machine = form(name(/^m[1-9][0-9]?$/, 'must be a machine: "m1", "m2"...'), replicaNamed, (id) =>
  asMachine(nameOf(id)),
);

export const shard = form(name(/^[A-Z]{1,2}$/, 'must be a shard: "A", "B"...'), shardNamed, shardName);

/** A mode of replication: how many copies a write waits for, or "leaderless". */
export const mode = form(
  oneOf(["async", "quorum", "sync", "leaderless"]),
  (text): ReplicationMode => (text === "async" ? "asynchronous" : text === "sync" ? "synchronous" : text),
  (model) => (model === "asynchronous" ? "async" : model === "synchronous" ? "sync" : model),
);
