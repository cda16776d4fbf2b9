/**
 * Combinators for codecs, which validate, decode and encode a scenario value from one definition. For example, a
 * duration is "150ms" in a file and 150,000 microseconds in a run.
 */
import * as z from "zod/mini";
import { present } from "../../../base/assert.ts";
import { ALIASES, type AliasedName, findAliasesAmong, type OldSpelling } from "./aliases.ts";
import { listSchema, strictRecord } from "./validators.ts";

type Check = z.core.$ZodType;

/**
 * Converts between file and model values. `Written` is wider than `Model` if the codec can encode more than it decodes.
 */
export interface Codec<Checked extends Check = Check, Model = unknown, Written = Model> {
  readonly check: Checked;
  read(file: z.output<Checked>): Model;
  write(model: Written): z.output<Checked>;
}

/** A codec, or a plain validator for a value that needs no conversion. */
export type Part = Check | Codec;
export type CodecShape = Readonly<Record<string, Part>>;

type CheckOf<Of> = Of extends { readonly check: infer Checked extends Check } ? Checked : Of extends Check ? Of : never;
/** The type of a value in a file. */
export type Encoded<Of> = z.output<CheckOf<Of>>;
/** The type of a value in a run, after it was read from a file. */
export type Decoded<Of> = Of extends { read(file: never): infer Model } ? Model : z.output<Of>;
/** The type of a value in a run, before it is written to a file. */
type WrittenOf<Of> = Of extends { write(model: infer Written): unknown } ? Written : z.output<Of>;

type NameOf<Key, Of> = Of extends { readonly as: infer Name extends string } ? Name : Key;
type Missing<Of> = { [Key in keyof Of]: undefined extends Of[Key] ? Key : never }[keyof Of];
type Flat<Of> = { readonly [Key in keyof Of]: Of[Key] };
type Read<Of> = Flat<Omit<Of, Missing<Of>> & { [Key in Missing<Of>]?: Exclude<Of[Key], undefined> }>;
type Written<Of> = Flat<Omit<Of, Missing<Of>> & { [Key in Missing<Of>]?: Of[Key] }>;

type ObjectCodec<Of extends CodecShape> = Codec<
  z.ZodMiniObject<{ -readonly [Key in keyof Of]: CheckOf<Of[Key]> }, z.core.$strict>,
  Read<{ [Key in keyof Of as NameOf<Key, Of[Key]>]: Decoded<Of[Key]> }>,
  Written<{ [Key in keyof Of as NameOf<Key, Of[Key]>]: WrittenOf<Of[Key]> }>
>;

export function defineCodec<Checked extends Check, Model>(
  check: Checked,
  read: (file: z.output<Checked>) => Model,
  write: (model: Model) => z.output<Checked>,
): Codec<Checked, Model> {
  return { check, read, write };
}

function toCodec(part: Part): Codec {
  return "read" in part ? part : { check: part, read: (file) => file, write: (model) => model };
}

/** A field that is called `name` in the model. */
export function renamedField<Name extends string, Of extends Part>(name: Name, part: Of) {
  return { ...(toCodec(part) as Codec<CheckOf<Of>, Decoded<Of>, WrittenOf<Of>>), as: name };
}

/** Composes a conversion with `inner`: `read` runs after decoding, and `write` before encoding. */
export function mapCodec<Checked extends Check, Inner, Back, Model>(
  inner: Codec<Checked, Inner, Back>,
  read: (inner: Inner) => Model,
  write: (model: Model) => Back,
): Codec<Checked, Model> {
  return defineCodec(
    inner.check,
    (file) => read(inner.read(file)),
    (model) => inner.write(write(model)),
  );
}

/** Adds validators for the file value. */
export function withChecks<Of extends Codec<z.ZodMiniType>>(
  inner: Of,
  ...checks: Parameters<Of["check"]["check"]>
): Of {
  return { ...inner, check: inner.check.check(...checks) };
}

export function optionalField<Of extends Part>(
  part: Of,
): Codec<z.ZodMiniOptional<CheckOf<Of>>, Decoded<Of> | undefined, WrittenOf<Of> | undefined> {
  const { check, read, write } = toCodec(part);
  const unlessMissing = (way: (value: unknown) => unknown) => (value: unknown) =>
    value === undefined ? undefined : way(value);
  return defineCodec(z.optional(check), unlessMissing(read), unlessMissing(write)) as Codec<never, never>;
}

/** An optional field that defaults to `usual`. The default is omitted when encoding. */
export function withDefault<Of extends Part>(
  part: Of,
  usual: Decoded<Of>,
): Codec<z.ZodMiniOptional<CheckOf<Of>>, Decoded<Of>, WrittenOf<Of>> {
  const { check, read, write } = toCodec(part);
  return defineCodec(
    z.optional(check),
    (file) => (file === undefined ? usual : read(file)),
    (model) => (model === usual ? undefined : write(model)),
  ) as Codec<never, never>;
}

/** Marks the old spelling of `name` in the JSON Schema, and so in the library's types. */
export function deprecatedSpellingOf(name: AliasedName) {
  return z.meta({ deprecated: true, description: `The old spelling of "${name}".` });
}

type AliasedField<Name extends AliasedName, Of> = Codec<z.ZodMiniOptional<CheckOf<Of>>, Decoded<Of>, WrittenOf<Of>> & {
  readonly as: OldSpelling<Name>;
};

/** The two spellings of a field, to spread into the shape of an {@link objectCodec}. A file may use only one. */
export function aliasedField<Name extends AliasedName, Of extends Part>(
  name: Name,
  part: Of,
): Record<Name | OldSpelling<Name>, AliasedField<Name, Of>> {
  const { old } = ALIASES[name];
  const field = renamedField(old, optionalField(part));
  const isRequired = !(toCodec(part).check instanceof z.ZodMiniOptional);
  return {
    [name]: { ...toCodec(part), ...field, write: () => undefined, isRequired },
    [old]: { ...field, check: field.check.check(deprecatedSpellingOf(name)) },
  } as Record<string, unknown> as Record<string, never>;
}

/** Checks that an object has at most one spelling of each aliased field, and exactly one if the field is required. */
function spellingChecks(shape: CodecShape) {
  const fields = findAliasesAmong(Object.keys(shape)).map(({ name, old }) => {
    const part = present(shape[name], name);
    return { name, old, isRequired: "isRequired" in part && part.isRequired === true };
  });
  if (fields.length === 0) return [];
  const check = z.check<Readonly<Record<string, unknown>>>(({ value, issues }) => {
    for (const { name, old, isRequired } of fields) {
      const count = [name, old].filter((key) => value[key] !== undefined).length;
      const message = `has both "${name}" and its old spelling "${old}". Keep only "${name}".`;
      if (count === 2) issues.push({ code: "custom", message, input: value });
      if (count === 0 && isRequired) issues.push({ code: "custom", path: [name], message: "is missing", input: value });
    }
  });
  const allOf = fields.map(({ name, old, isRequired }) =>
    isRequired ? { oneOf: [{ required: [name] }, { required: [old] }] } : { not: { required: [name, old] } },
  );
  return [check, z.meta({ allOf })];
}

export function listCodec<Of extends Part>(
  part: Of,
  atLeast = 0,
): Codec<z.ZodMiniArray<CheckOf<Of>>, readonly Decoded<Of>[], readonly WrittenOf<Of>[]> {
  const { check, read, write } = toCodec(part);
  return defineCodec(
    listSchema(check, atLeast),
    (file) => file.map(read),
    (model) => model.map(write),
  ) as Codec<never, never>;
}

/** A strict object. Undefined fields are omitted in both directions. `otherwise` is the error for a non-object. */
export function objectCodec<Of extends CodecShape>(shape: Of, otherwise?: string): ObjectCodec<Of> {
  const parts = Object.entries(shape).map(([key, part]) => {
    const name = "as" in part && typeof part.as === "string" ? part.as : key;
    return { key, name, ...toCodec(part) };
  });
  const read = (file: Readonly<Record<string, unknown>>) => {
    const model: Record<string, unknown> = {};
    for (const part of parts) {
      const value = part.read(file[part.key]);
      if (value !== undefined) model[part.name] = value;
    }
    return model;
  };
  const write = (model: Readonly<Record<string, unknown>>) => {
    const file: Record<string, unknown> = {};
    for (const part of parts) {
      const value = part.write(model[part.name]);
      if (value !== undefined) file[part.key] = value;
    }
    return file;
  };
  const record = strictRecord(Object.fromEntries(parts.map((part) => [part.key, part.check])), otherwise);
  const checks = spellingChecks(shape);
  const check = checks.length === 0 ? record : record.check(...checks);
  return defineCodec(check, read, write) as Codec<never, never>;
}

/** A discriminated union. The discriminator is called `key` in the file and `name` in the model. */
export function unionCodec<const Of extends readonly Codec[]>(
  key: string,
  forms: Of,
  name = key,
): Codec<
  z.ZodMiniDiscriminatedUnion<{ [At in keyof Of]: CheckOf<Of[At]> }>,
  Decoded<Of[number]>,
  WrittenOf<Of[number]>
> {
  const wordOf = ({ check }: Codec): unknown =>
    (check as z.ZodMiniObject<Record<string, z.ZodMiniLiteral>>).shape[key]?.def.values[0];
  const byWord = new Map(forms.map((one) => [wordOf(one), one]));
  const formOfKind = (value: Readonly<Record<string, never>>, at: string): Codec => present(byWord.get(value[at]), key);
  const [first, ...more] = forms.map(({ check: one }) => one as z.core.$ZodTypeDiscriminable);
  const check = z.discriminatedUnion(key, [present(first, key), ...more]);
  const read = (file: never) => formOfKind(file, key).read(file);
  const write = (model: never) => formOfKind(model, name).write(model);
  return { check, read, write } as Codec<never, never>;
}

/** The fields of `whole` whose values differ from those in `usual`. */
export function omitDefaults<Whole extends object>(whole: Whole, usual: Partial<Whole>): Partial<Whole> {
  const part: Partial<Whole> = {};
  for (const key in whole) {
    if (JSON.stringify(whole[key]) !== JSON.stringify(usual[key])) part[key] = whole[key];
  }
  return part;
}
