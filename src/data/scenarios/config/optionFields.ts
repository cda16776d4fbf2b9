/** Declares a scenario option once: its codec, range, default or neutral value, and row in the reference. */
import type { Micros } from "../../../base/units.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import type { Limit } from "../../../model/protocol/config/limits.ts";
import { parseDuration, serializeDuration } from "../../formats/duration.ts";
import {
  type Codec,
  type CodecShape,
  type Decoded,
  type Encoded,
  type FieldCodec,
  optionalField,
} from "../parsing/codecs.ts";
import { durationCodec } from "../parsing/valueCodecs.ts";
import {
  findFirstProblem,
  type JsonPath,
  problemAt,
  type ScenarioProblem,
  valueAt,
} from "../validation/scenarioProblem.ts";

/** What an option needs in order to have an effect. `reason` completes the warning "has no effect." */
export interface Precondition {
  readonly isUsed: (config: RunConfig) => boolean;
  readonly reason: string;
}

/** What it means to omit an option. */
type WhenOmitted<Model, Neutral> =
  /** The value, as a file spells it, that means the same. A scenario needs it to turn off what its preset has set. */
  | { readonly neutral: Neutral }
  /** The value in the model's default configuration. */
  | { readonly default: Model }
  /** Markdown, for a default that depends on other options or is not a value. */
  | { readonly ifOmitted: string };

type OptionMetadata<Model = unknown, Neutral = unknown> = WhenOmitted<Model, Neutral> & {
  /** Markdown for docs/reference/scenario.md. */
  readonly description: string;
  /** Markdown for the reference, if the validator does not tell the whole type or range. */
  readonly type?: string;
  readonly precondition?: Precondition;
};

/** `zeroMessage` and `tooLongMessage` replace the usual error messages for such values. */
interface DurationRange extends Limit<Micros> {
  readonly zeroMessage?: string;
  readonly tooLongMessage?: string;
}

export interface OptionField extends Codec {
  readonly metadata: OptionMetadata;
  readonly range?: DurationRange;
}

/** One option for each field of `Config`, with a range if the field is a duration. */
export type OptionsFor<Config> = {
  readonly [Key in keyof Config]-?: NonNullable<Config[Key]> extends Micros ? Required<OptionField> : OptionField;
};

export function option<Field extends FieldCodec, const Neutral extends Encoded<Field> = never>(
  part: Field,
  metadata: OptionMetadata<Decoded<Field>, Neutral>,
) {
  return { ...optionalField(part), metadata };
}

/** {@link findRangeProblem} checks the range, once the preset and the database's settings have been applied. */
export function durationOption(range: DurationRange, facts: OptionMetadata<Micros, string>) {
  return { ...option(durationCodec, facts), range };
}

/** Leaves out plain fields, which have no row in the reference. */
export function listOptionFields(shape: CodecShape): readonly (readonly [name: string, field: OptionField])[] {
  return Object.entries(shape).filter((entry): entry is [string, OptionField] => "metadata" in entry[1]);
}

/** The first duration in `options` that is out of range. `path` leads to `options`. */
export function findRangeProblem(shape: CodecShape, path: JsonPath, options: unknown): ScenarioProblem | undefined {
  return findFirstProblem(listOptionFields(shape), ([name, { range }]) => {
    const text = valueAt(options, [name]);
    if (range === undefined || typeof text !== "string") return undefined;
    const refuse = (message: string) => problemAt([...path, name], message, text);
    const value = parseDuration(text);
    if (value === 0 && range.zeroMessage !== undefined) return refuse(range.zeroMessage);
    if (value < range.min) return refuse(`must be at least ${serializeDuration(range.min)}`);
    return value > range.max
      ? refuse(range.tooLongMessage ?? `must be at most ${serializeDuration(range.max)}`)
      : undefined;
  });
}

type WithoutNeutral<Shape, Options> = {
  [Key in keyof Options]: Shape extends Record<Key, { readonly metadata: infer Metadata }>
    ? Exclude<Options[Key], Metadata extends { readonly neutral: infer Neutral } ? Neutral : never>
    : Options[Key];
};

/**
 * The neutral values of a section. The fields of released configurations must keep their sequence: options with a
 * neutral value follow the others, beginning with `leadingKeys`.
 */
export function collectNeutralOptions<Shape extends CodecShape>(
  shape: Shape,
  leadingKeys: readonly (keyof Shape & string)[] = [],
) {
  const rank = (name: string): number => (leadingKeys.includes(name) ? leadingKeys.indexOf(name) : leadingKeys.length);
  const neutrals = listOptionFields(shape)
    .flatMap(([name, { metadata, read }]) =>
      "neutral" in metadata ? [{ name, inFile: metadata.neutral, inModel: read(metadata.neutral) }] : [],
    )
    .sort((a, b) => rank(a.name) - rank(b.name));
  return {
    values: Object.fromEntries(neutrals.map(({ name, inFile }) => [name, inFile])),
    /** Removes neutral values from decoded options, so that spelling one out does not change the run hash. */
    omitFrom<Options extends Readonly<Record<string, unknown>>>(options: Options): WithoutNeutral<Shape, Options> {
      const remainingOptions: Record<string, unknown> = { ...options };
      for (const { name, inModel } of neutrals) {
        delete remainingOptions[name];
        if (options[name] !== undefined && options[name] !== inModel) remainingOptions[name] = options[name];
      }
      return remainingOptions as WithoutNeutral<Shape, Options>;
    },
  };
}
