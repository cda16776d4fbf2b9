/** Codecs for a scenario's basic values: durations, vectors, and the names of replicas, clients, modes and shards. */
import * as z from "zod/mini";
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import type { TargetSelector } from "../../../model/protocol/commands.ts";
import type { ReplicationMode } from "../../../model/protocol/config/config.ts";
import { shardName, shardNamed } from "../../../model/protocol/shards/shards.ts";
import {
  DURATION_PATTERN,
  durationTextProblem,
  offsetProblem,
  parseDuration,
  serializeDuration,
} from "../../formats/duration.ts";
import { MAX_DIMENSION } from "../../readers/vectorTable.ts";
import { suggestMemberName } from "../validation/didYouMean.ts";
import { defineCodec } from "./codecs.ts";
import { parseClientName, parseMemberName, parseReplicaName, toMachineName } from "./modelNames.ts";
import { oneOf, orMissing, withSuggestion } from "./validators.ts";

const VECTOR_PATTERN = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

const FLOAT_BYTES = 4;

/** Length of the longest embedding that can be loaded: base64 has four characters for every three bytes. */
const MAX_VECTOR_TEXT_LENGTH = Math.ceil((MAX_DIMENSION * FLOAT_BYTES) / 3) * 4;

/** The vector as text: its float32 values, little-endian, in base64. */
export function encodeVectorBase64(values: Float32Array): string {
  const view = new DataView(new ArrayBuffer(values.length * FLOAT_BYTES));
  for (const [index, value] of values.entries()) view.setFloat32(index * FLOAT_BYTES, value, true);
  return btoa(Array.from(new Uint8Array(view.buffer), (byte) => String.fromCharCode(byte)).join(""));
}

/** Expects validated base64. Ignores trailing bytes that do not form a whole value. */
export function decodeVectorBase64(text: string): Float32Array {
  const bytes = Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
  const view = new DataView(bytes.buffer);
  const length = Math.floor(bytes.length / FLOAT_BYTES);
  return Float32Array.from({ length }, (_, index) => view.getFloat32(index * FLOAT_BYTES, true));
}

/** A check for a text with a duration. `problemOf` returns the message for any other text. */
function timeText(problemOf: (text: string) => string | undefined) {
  return z.string({ error: orMissing('must be a duration string with a unit, such as "150ms"') }).check(
    z.check((context) => {
      const message = problemOf(context.value);
      if (message !== undefined) context.issues.push({ code: "custom", message, input: context.value });
    }),
  );
}

/** A duration that is not negative. */
export const durationCodec = defineCodec(
  timeText(durationTextProblem).check(z.meta({ pattern: DURATION_PATTERN.source })),
  parseDuration,
  serializeDuration,
);

/** A duration that may be negative. */
export const offsetCodec = defineCodec(timeText(offsetProblem), parseDuration, serializeDuration);

/** A shortest and a longest duration. */
export const durationRangeCodec = defineCodec(
  z
    .tuple([durationCodec.schema, durationCodec.schema], {
      error: orMissing('must be two durations, such as ["150ms", "300ms"]'),
    })
    .check(
      z.refine(([low, high]) => parseDuration(low) <= parseDuration(high), "must list the shorter duration first."),
      z.meta({ description: "The shortest and the longest." }),
    ),
  ([min, max]) => ({ min: parseDuration(min), max: parseDuration(max) }),
  ({ min, max }): [string, string] => [serializeDuration(min), serializeDuration(max)],
);

/** An embedding as text: its float32 values, little-endian, in base64. */
export const vector = defineCodec(
  z
    .string({ error: orMissing("must be a base64 string of float32 values") })
    .check(
      z.maxLength(MAX_VECTOR_TEXT_LENGTH, `must have at most ${MAX_VECTOR_TEXT_LENGTH} characters`),
      z.regex(VECTOR_PATTERN, "must be a base64 string of float32 values"),
    ),
  decodeVectorBase64,
  encodeVectorBase64,
);

function name(pattern: RegExp, message: string, controllerHint = "") {
  const aims = ["leader", "random", "controller"].filter((selector) => pattern.test(selector));
  const error = withSuggestion(message, (input) =>
    input === "controller" ? controllerHint : suggestMemberName(input, pattern, aims),
  );
  return z.string({ error }).check(z.regex(pattern, { error }));
}

export const replica = defineCodec(name(/^r[1-9][0-9]?$/, 'must be a replica such as "r1"'), parseReplicaName, nameOf);

/** What a lesson's scene can highlight. */
export const sceneHighlight = defineCodec(
  name(/^([rm][1-9][0-9]?|controller)$/, 'must be a replica such as "r1"'),
  parseMemberName,
  nameOf,
);

export const client = defineCodec(
  name(/^c[1-9][0-9]?[0-9]?$/, 'must be a client such as "c1"'),
  parseClientName,
  nameOf,
);

/** Two different replicas or clients. `expected` describes such a pair in error messages. */
function pairCodec<Id>(idCodec: ReturnType<typeof defineCodec<z.ZodMiniString<string>, Id>>, expected: string) {
  return defineCodec(
    z
      .tuple([idCodec.schema, idCodec.schema], { error: orMissing(`must be ${expected}`) })
      .check(z.refine(([first, second]) => first !== second, `must be ${expected}`)),
    ([first, second]): readonly [Id, Id] => [idCodec.read(first), idCodec.read(second)],
    ([first, second]): [string, string] => [idCodec.write(first), idCodec.write(second)],
  );
}

export const replicaPair = pairCodec(replica, 'two different replicas, such as ["r1", "r2"]');

export const clientPair = pairCodec(client, 'two different clients, such as ["c1", "c2"]');

/** A replica, client or machine. */
export const member = defineCodec(
  name(/^[rmc][1-9][0-9]?[0-9]?$/, 'must be a replica or a client, such as "r1" or "c1"'),
  parseMemberName,
  nameOf,
);

export const memberOrController = defineCodec(
  name(/^([rmc][1-9][0-9]?[0-9]?|controller)$/, 'must be a replica or a client, such as "r1" or "c1"'),
  parseMemberName,
  nameOf,
);

const CONTROLLER_FAULTS_HINT =
  '. The controller has its own actions: "crashController", "restartController", "pauseController" and "resumeController". To isolate it, use "partition" with "groups": [["controller"]].';

/** A replica, or a rule by which the run finds one when the action is due. */
type Target = ReplicaId | TargetSelector;

function targetNamed(text: string): Target {
  return text === "leader" || text === "random" || text === "same" ? text : parseReplicaName(text);
}

function targetName(target: Target): string {
  return typeof target === "string" ? target : nameOf(target);
}

/** The name of a replica, or "leader", "random" or "same" for one that the run finds when the action is due. */
export const replicaTarget = defineCodec(
  name(
    /^(r[1-9][0-9]?|leader|random|same)$/,
    'must be a replica such as "r1", "leader" or "random"',
    CONTROLLER_FAULTS_HINT,
  ),
  targetNamed,
  targetName,
);

export const machineTarget = defineCodec(
  name(
    /^(m[1-9][0-9]?|leader|random|same)$/,
    'must be a machine such as "m1", "leader" or "random"',
    CONTROLLER_FAULTS_HINT,
  ),
  targetNamed,
  (target) => toMachineName(targetName(target)),
);

export const machine = defineCodec(name(/^m[1-9][0-9]?$/, 'must be a machine such as "m1"'), parseReplicaName, (id) =>
  toMachineName(nameOf(id)),
);

export const shard = defineCodec(name(/^[A-Z]{1,2}$/, 'must be a shard such as "A"'), shardNamed, shardName);

export const mode = defineCodec(
  oneOf(["async", "quorum", "sync", "leaderless"]),
  (text): ReplicationMode => (text === "async" ? "asynchronous" : text === "sync" ? "synchronous" : text),
  (model) => (model === "asynchronous" ? "async" : model === "synchronous" ? "sync" : model),
);
