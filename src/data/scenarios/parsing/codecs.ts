/**
 * Combinators for codecs, which validate, decode and encode a scenario value from one definition. For example, a
 * duration is "150ms" in a file and 150,000 microseconds in a run.
 */
import * as z from "zod/mini";
import { assertDefined } from "../../../base/assert.ts";
import { listSchema, strictRecord } from "./validators.ts";

type ZodSchema = z.core.$ZodType;

/**
 * Converts between file and model values. `Writable` is wider than `Model` if the codec can encode more than it
 * decodes.
 */
export interface Codec<Schema extends ZodSchema = ZodSchema, Model = unknown, Writable = Model> {
  readonly schema: Schema;
  read(encoded: z.output<Schema>): Model;
  write(model: Writable): z.output<Schema>;
}

/** A codec, or a plain validator for a value that needs no conversion. */
export type FieldCodec = ZodSchema | Codec;
export type CodecShape = Readonly<Record<string, FieldCodec>>;

type SchemaOf<Type> = Type extends { readonly schema: infer Schema extends ZodSchema }
  ? Schema
  : Type extends ZodSchema
    ? Type
    : never;
/** The type of a value in a file. */
export type Encoded<Type> = z.output<SchemaOf<Type>>;
/** The type of a value in a run, after it was read from a file. */
export type Decoded<Type> = Type extends { read(encoded: never): infer Model } ? Model : z.output<Type>;
/** The type of a value in a run, before it is written to a file. */
type Encodable<Type> = Type extends { write(model: infer Writable): unknown } ? Writable : z.output<Type>;

type NameOf<Key, Type> = Type extends { readonly as: infer Name extends string } ? Name : Key;
type OptionalKeys<Type> = { [Key in keyof Type]: undefined extends Type[Key] ? Key : never }[keyof Type];
type Flat<Type> = { readonly [Key in keyof Type]: Type[Key] };
type WithoutUndefined<Type> = Flat<
  Omit<Type, OptionalKeys<Type>> & { [Key in OptionalKeys<Type>]?: Exclude<Type[Key], undefined> }
>;
type WithOptionalKeys<Type> = Flat<Omit<Type, OptionalKeys<Type>> & { [Key in OptionalKeys<Type>]?: Type[Key] }>;

type ObjectCodec<Type extends CodecShape> = Codec<
  z.ZodMiniObject<{ -readonly [Key in keyof Type]: SchemaOf<Type[Key]> }, z.core.$strict>,
  WithoutUndefined<{ [Key in keyof Type as NameOf<Key, Type[Key]>]: Decoded<Type[Key]> }>,
  WithOptionalKeys<{ [Key in keyof Type as NameOf<Key, Type[Key]>]: Encodable<Type[Key]> }>
>;

export function defineCodec<Schema extends ZodSchema, Model>(
  schema: Schema,
  read: (encoded: z.output<Schema>) => Model,
  write: (model: Model) => z.output<Schema>,
): Codec<Schema, Model> {
  return { schema, read, write };
}

function toCodec(part: FieldCodec): Codec {
  return "read" in part ? part : { schema: part, read: (encoded) => encoded, write: (model) => model };
}

/** A field that is called `name` in the model. */
export function renamedField<Name extends string, Type extends FieldCodec>(name: Name, part: Type) {
  return { ...(toCodec(part) as Codec<SchemaOf<Type>, Decoded<Type>, Encodable<Type>>), as: name };
}

/** Composes a conversion with `innerCodec`: `read` runs after decoding, and `write` before encoding. */
export function mapCodec<Schema extends ZodSchema, Inner, InnerWritable, Model>(
  innerCodec: Codec<Schema, Inner, InnerWritable>,
  read: (inner: Inner) => Model,
  write: (model: Model) => InnerWritable,
): Codec<Schema, Model> {
  return defineCodec(
    innerCodec.schema,
    (encoded) => read(innerCodec.read(encoded)),
    (model) => innerCodec.write(write(model)),
  );
}

/** Adds validators for the file value. */
export function withChecks<Type extends Codec<z.ZodMiniType>>(
  innerCodec: Type,
  ...checks: Parameters<Type["schema"]["check"]>
): Type {
  return { ...innerCodec, schema: innerCodec.schema.check(...checks) };
}

export function optionalField<Type extends FieldCodec>(
  part: Type,
): Codec<z.ZodMiniOptional<SchemaOf<Type>>, Decoded<Type> | undefined, Encodable<Type> | undefined> {
  const { schema, read, write } = toCodec(part);
  const unlessMissing = (convert: (value: unknown) => unknown) => (value: unknown) =>
    value === undefined ? undefined : convert(value);
  return defineCodec(z.optional(schema), unlessMissing(read), unlessMissing(write)) as Codec<never, never>;
}

/** An optional field that defaults to `defaultValue`. The default is omitted when encoding. */
export function withDefault<Type extends FieldCodec>(
  part: Type,
  defaultValue: Decoded<Type>,
): Codec<z.ZodMiniOptional<SchemaOf<Type>>, Decoded<Type>, Encodable<Type>> {
  const { schema, read, write } = toCodec(part);
  return defineCodec(
    z.optional(schema),
    (encoded) => (encoded === undefined ? defaultValue : read(encoded)),
    (model) => (model === defaultValue ? undefined : write(model)),
  ) as Codec<never, never>;
}

export function listCodec<Type extends FieldCodec>(
  part: Type,
  atLeast = 0,
): Codec<z.ZodMiniArray<SchemaOf<Type>>, readonly Decoded<Type>[], readonly Encodable<Type>[]> {
  const { schema, read, write } = toCodec(part);
  return defineCodec(
    listSchema(schema, atLeast),
    (encoded) => encoded.map(read),
    (model) => model.map(write),
  ) as Codec<never, never>;
}

/** A strict object. Undefined fields are omitted in both directions. `typeMessage` is the error for a non-object. */
export function objectCodec<Type extends CodecShape>(shape: Type, typeMessage?: string): ObjectCodec<Type> {
  const parts = Object.entries(shape).map(([key, part]) => {
    const name = "as" in part && typeof part.as === "string" ? part.as : key;
    return { key, name, ...toCodec(part) };
  });
  const read = (encoded: Readonly<Record<string, unknown>>) => {
    const model: Record<string, unknown> = {};
    for (const part of parts) {
      const value = part.read(encoded[part.key]);
      if (value !== undefined) model[part.name] = value;
    }
    return model;
  };
  const write = (model: Readonly<Record<string, unknown>>) => {
    const encoded: Record<string, unknown> = {};
    for (const part of parts) {
      const value = part.write(model[part.name]);
      if (value !== undefined) encoded[part.key] = value;
    }
    return encoded;
  };
  const record = strictRecord(Object.fromEntries(parts.map((part) => [part.key, part.schema])), typeMessage);
  return defineCodec(record, read, write) as Codec<never, never>;
}

/** A discriminated union. The discriminator is called `key` in the file and `name` in the model. */
export function unionCodec<const Type extends readonly Codec[]>(
  key: string,
  variants: Type,
  name = key,
): Codec<
  z.ZodMiniDiscriminatedUnion<{ [At in keyof Type]: SchemaOf<Type[At]> }>,
  Decoded<Type[number]>,
  Encodable<Type[number]>
> {
  const tagOf = ({ schema }: Codec): unknown =>
    (schema as z.ZodMiniObject<Record<string, z.ZodMiniLiteral>>).shape[key]?.def.values[0];
  const variantByTag = new Map(variants.map((variant) => [tagOf(variant), variant]));
  const variantFor = (value: Readonly<Record<string, never>>, tagKey: string): Codec =>
    assertDefined(variantByTag.get(value[tagKey]), key);
  const [firstSchema, ...otherSchemas] = variants.map(
    ({ schema: variantSchema }) => variantSchema as z.core.$ZodTypeDiscriminable,
  );
  const schema = z.discriminatedUnion(key, [assertDefined(firstSchema, key), ...otherSchemas]);
  const read = (encoded: never) => variantFor(encoded, key).read(encoded);
  const write = (model: never) => variantFor(model, name).write(model);
  return { schema, read, write } as Codec<never, never>;
}

/** The fields of `options` whose values differ from those in `defaults`. */
export function omitDefaults<Options extends object>(options: Options, defaults: Partial<Options>): Partial<Options> {
  const part: Partial<Options> = {};
  for (const key in options) {
    if (JSON.stringify(options[key]) !== JSON.stringify(defaults[key])) part[key] = options[key];
  }
  return part;
}
