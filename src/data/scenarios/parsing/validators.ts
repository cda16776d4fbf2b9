/** Zod validators for scenario values, with error messages written for the file's author. */
import * as z from "zod/mini";
import type { Limit } from "../../../model/protocol/config/limits.ts";
import { explainNotSimulated } from "../databases/notSimulated.ts";
import { formatSuggestion, suggestWord } from "../validation/didYouMean.ts";
import { VALUE_PLACEHOLDER } from "../validation/scenarioProblem.ts";
import { findSynonym } from "../validation/synonyms.ts";

/** The error message for a value of the wrong type; "is missing" when there is no value. */
export function orMissing(message: string) {
  return ({ input }: { readonly input?: unknown }) => (input === undefined ? "is missing" : message);
}

/** Builds the error for a wrong or missing name. `nearest` supplies the "Did you mean" suffix. */
export function withSuggestion(message: string, nearest: (input: string) => string) {
  return ({ input }: { readonly input?: unknown }): string =>
    typeof input === "string" ? `${message}, not ${VALUE_PLACEHOLDER}${nearest(input)}` : orMissing(message)({ input });
}

/** A check for a number from `low` to `high`, both included. */
export function numberWithin(low: number, high: number) {
  const message = high === Number.MAX_SAFE_INTEGER ? `must be at least ${low}` : `must be from ${low} to ${high}`;
  return z
    .number({
      error: orMissing(
        message.replace("must be", high === Number.MAX_SAFE_INTEGER ? "must be a number of" : "must be a number"),
      ),
    })
    .check(z.gte(low, message), z.lte(high, message));
}

/** A check for a whole number from `low` to `high`, both included. */
export function integerWithin(low: number, high: number) {
  const message = high === Number.MAX_SAFE_INTEGER ? `must be at least ${low}` : `must be from ${low} to ${high}`;
  return z
    .number({ error: orMissing("must be a whole number") })
    .check(z.multipleOf(1, "must be a whole number"), z.gte(low, message), z.lte(high, message));
}

/** A check for a number within a limit of the model. */
export function numberInLimit({ min, max }: Limit) {
  return numberWithin(min, max);
}

/** A check for a whole number within a limit of the model. */
export function integerInLimit({ min, max }: Limit) {
  return integerWithin(min, max);
}

export const share = numberWithin(0, 1);

export const nonEmptyString = z
  .string({ error: orMissing("must be a string") })
  .check(z.minLength(1, "must not be empty."));

/** A text that may be empty. */
export const text = z.string({ error: orMissing("must be a string") });

export const booleanSchema = z.boolean({ error: orMissing("must be true or false") });

/** A check for one of the words in `choices`. */
export function oneOf<const Choices extends readonly [string, ...string[]]>(choices: Choices) {
  const message = `must be one of ${choices.join(", ")}`;
  return z.enum(choices, { error: withSuggestion(message, (input) => suggestWord(input, choices)) });
}

/** The path of the option that means `input` one object deeper, such as `cluster.replicas` for `nodes`. */
function innerKey(input: string, shape: z.core.$ZodShape): string | undefined {
  const paths = Object.entries(shape).flatMap(([outerKey, check]) => {
    const innerCheck = check instanceof z.ZodMiniOptional ? check.def.innerType : check;
    const key = innerCheck instanceof z.ZodMiniObject ? findSynonym(input, Object.keys(innerCheck.shape)) : undefined;
    return key === undefined ? [] : [`${outerKey}.${key}`];
  });
  return paths[0];
}

/** A check for an object with only the options in `shape`. `typeMessage` is the message for any other value. */
export function strictRecord<Shape extends z.core.$ZodLooseShape>(shape: Shape, typeMessage = "must be an object") {
  return z.strictObject(shape, {
    error: (issue) => {
      if (issue.code === "unrecognized_keys") {
        const [key = ""] = issue.keys;
        const limitation = explainNotSimulated(key, Object.keys(shape));
        if (limitation !== undefined) return `unsupported option. ${limitation}`;
        const suggestion = suggestWord(key, Object.keys(shape)) || formatSuggestion(innerKey(key, shape));
        return `unknown option${suggestion === "" ? ". Remove it, or check its spelling and position." : suggestion}`;
      }
      return orMissing(typeMessage)(issue);
    },
  });
}

/** Number of entries up to which zod checks a whole list. With many more errors it would run out of stack. */
const LONG_LIST = 1_000;

const anyArray: z.core.$constructor<z.ZodMiniArray> = z.ZodMiniArray;

/** A check for a list. In a long list it looks only at the entries up to the first wrong one. */
const failFastArray: z.core.$constructor<z.ZodMiniArray> = z.core.$constructor("ArrayToFault", (schema, definition) => {
  anyArray.init(schema, definition);
  const isWrong = (entry: unknown) => !z.safeParse(definition.element, entry, { reportInput: false }).success;
  const parseAll = schema._zod.parse;
  schema._zod.parse = (payload, context) => {
    const { value } = payload;
    const invalidIndex = Array.isArray(value) && value.length > LONG_LIST ? value.findIndex(isWrong) : -1;
    return parseAll(invalidIndex < 0 ? payload : { ...payload, value: value.slice(0, invalidIndex + 1) }, context);
  };
});

/** A check for a list with at least `atLeast` entries. */
export function listSchema<Item extends z.core.$ZodType>(item: Item, atLeast = 0): z.ZodMiniArray<Item> {
  const schema = new failFastArray({ type: "array", element: item, error: orMissing("must be a list") });
  return (schema as z.ZodMiniArray<Item>).check(
    z.minLength(atLeast, `must have at least ${atLeast} ${atLeast === 1 ? "entry" : "entries"}`),
  );
}

export const runHash = z.string("must be a run hash").check(z.regex(/^[0-9a-f]{16}$/, "must be a run hash"));
