/**
 * Building blocks of the scenario format, for values that files and runs write differently: a duration is "150ms" in a
 * file and 150,000 microseconds in a run. One description checks, reads and writes the value.
 */
import * as z from "zod/mini";
import { present } from "../../base/assert.ts";
import { manyOf, recordOf } from "./checks.ts";

type Check = z.core.$ZodType;

/**
 * Describes a value in a file and in a run. `Written` is wider than `Model` where a run can contain more than is read.
 */
interface Form<Checked extends Check = Check, Model = unknown, Written = Model> {
  readonly check: Checked;
  read(file: z.output<Checked>): Model;
  write(model: Written): z.output<Checked>;
}

/** A full description, or only a check for a value that is the same in a file and in a run. */
type Part = Check | Form;
export type FormKeys = Readonly<Record<string, Part>>;

type CheckOf<Of> = Of extends { readonly check: infer Checked extends Check } ? Checked : Of extends Check ? Of : never;
/** The type of a value in a run, after it was read from a file. */
export type ModelOf<Of> = Of extends { read(file: never): infer Model } ? Model : z.output<Of>;
/** The type of a value in a run, before it is written to a file. */
type WrittenOf<Of> = Of extends { write(model: infer Written): unknown } ? Written : z.output<Of>;

type NameOf<Key, Of> = Of extends { readonly as: infer Name extends string } ? Name : Key;
type Missing<Of> = { [Key in keyof Of]: undefined extends Of[Key] ? Key : never }[keyof Of];
type Flat<Of> = { readonly [Key in keyof Of]: Of[Key] };
type Read<Of> = Flat<Omit<Of, Missing<Of>> & { [Key in Missing<Of>]?: Exclude<Of[Key], undefined> }>;
type Written<Of> = Flat<Omit<Of, Missing<Of>> & { [Key in Missing<Of>]?: Of[Key] }>;

type RecordForm<Of extends FormKeys> = Form<
  z.ZodMiniObject<{ -readonly [Key in keyof Of]: CheckOf<Of[Key]> }, z.core.$strict>,
  Read<{ [Key in keyof Of as NameOf<Key, Of[Key]>]: ModelOf<Of[Key]> }>,
  Written<{ [Key in keyof Of as NameOf<Key, Of[Key]>]: WrittenOf<Of[Key]> }>
>;

/** Describes a value with a function for reading and one for writing. */
export function form<Checked extends Check, Model>(
  check: Checked,
  read: (file: z.output<Checked>) => Model,
  write: (model: Model) => z.output<Checked>,
): Form<Checked, Model> {
  return { check, read, write };
}

function formOf(part: Part): Form {
  return "read" in part ? part : { check: part, read: (file) => file, write: (model) => model };
}

/** Describes a key that has another `name` in a run. */
export function renamed<Name extends string, Of extends Part>(name: Name, part: Of) {
  return { ...(formOf(part) as Form<CheckOf<Of>, ModelOf<Of>, WrittenOf<Of>>), as: name };
}

/** Adds a conversion to a description: `read` follows the reading of `inner`, `write` comes before its writing. */
export function into<Checked extends Check, Inner, Back, Model>(
  inner: Form<Checked, Inner, Back>,
  read: (inner: Inner) => Model,
  write: (model: Model) => Back,
): Form<Checked, Model> {
  return form(
    inner.check,
    (file) => read(inner.read(file)),
    (model) => inner.write(write(model)),
  );
}

/** Adds checks of the value in the file to a description. */
export function checked<Of extends Form<z.ZodMiniType>>(inner: Of, ...checks: Parameters<Of["check"]["check"]>): Of {
  return { ...inner, check: inner.check.check(...checks) };
}

/** Describes a key that may be missing. */
export function maybe<Of extends Part>(
  part: Of,
): Form<z.ZodMiniOptional<CheckOf<Of>>, ModelOf<Of> | undefined, WrittenOf<Of> | undefined> {
  const { check, read, write } = formOf(part);
  const unlessMissing = (way: (value: unknown) => unknown) => (value: unknown) =>
    value === undefined ? undefined : way(value);
  return form(z.optional(check), unlessMissing(read), unlessMissing(write)) as Form<never, never>;
}

/** Describes a key that may be missing, and then has the value `usual`. */
export function usually<Of extends Part>(
  part: Of,
  usual: ModelOf<Of>,
): Form<z.ZodMiniOptional<CheckOf<Of>>, ModelOf<Of>, WrittenOf<Of>> {
  const { check, read, write } = formOf(part);
  return form(
    z.optional(check),
    (file) => (file === undefined ? usual : read(file)),
    (model) => (model === usual ? undefined : write(model)),
  ) as Form<never, never>;
}

/** Describes a list with at least `atLeast` values. */
export function many<Of extends Part>(
  part: Of,
  atLeast = 0,
): Form<z.ZodMiniArray<CheckOf<Of>>, readonly ModelOf<Of>[], readonly WrittenOf<Of>[]> {
  const { check, read, write } = formOf(part);
  return form(
    manyOf(check, atLeast),
    (file) => file.map(read),
    (model) => model.map(write),
  ) as Form<never, never>;
}

/**
 * Describes an object with only these keys. Keys without a value are left out, in the file and in the run. `otherwise`
 * is the message for a value that is no object.
 */
export function fields<Of extends FormKeys>(shape: Of, otherwise?: string): RecordForm<Of> {
  const parts = Object.entries(shape).map(([key, part]) => {
    const name = "as" in part && typeof part.as === "string" ? part.as : key;
    return { key, name, ...formOf(part) };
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
  const check = recordOf(Object.fromEntries(parts.map((part) => [part.key, part.check])), otherwise);
  return form(check, read, write) as Form<never, never>;
}

/** Describes an object with several forms. The value of `key` decides which; a run has this value under `name`. */
export function kinds<const Of extends readonly Form[]>(
  key: string,
  forms: Of,
  name = key,
): Form<
  z.ZodMiniDiscriminatedUnion<{ [At in keyof Of]: CheckOf<Of[At]> }>,
  ModelOf<Of[number]>,
  WrittenOf<Of[number]>
> {
  const wordOf = ({ check }: Form): unknown =>
    (check as z.ZodMiniObject<Record<string, z.ZodMiniLiteral>>).shape[key]?.def.values[0];
  const byWord = new Map(forms.map((one) => [wordOf(one), one]));
  const formOfKind = (value: Readonly<Record<string, never>>, at: string): Form => present(byWord.get(value[at]), key);
  const [first, ...more] = forms.map(({ check: one }) => one as z.core.$ZodTypeDiscriminable);
  const check = z.discriminatedUnion(key, [present(first, key), ...more]);
  const read = (file: never) => formOfKind(file, key).read(file);
  const write = (model: never) => formOfKind(model, name).write(model);
  return { check, read, write } as Form<never, never>;
}

/** The fields of `whole` whose values differ from those in `usual`. */
export function changesFrom<Whole extends object>(whole: Whole, usual: Partial<Whole>): Partial<Whole> {
  const part: Partial<Whole> = {};
  for (const key in whole) {
    if (JSON.stringify(whole[key]) !== JSON.stringify(usual[key])) part[key] = whole[key];
  }
  return part;
}
