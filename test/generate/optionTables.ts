/** The tables of options in the scenario reference. */
import * as z from "zod/mini";
import { type Micros, seconds } from "../../src/base/units.ts";
import { DURATION_PATTERN, serializeDuration } from "../../src/data/formats/duration.ts";
import { formatMarkdownTable } from "../../src/data/formats/markdown.ts";
import { listOptionFields, type OptionField } from "../../src/data/scenarios/config/optionFields.ts";
import type { CodecShape } from "../../src/data/scenarios/parsing/codecs.ts";

function formatBound(bound: Micros): string {
  if (bound % seconds(3_600) === 0) return `${bound / seconds(3_600)} h`;
  if (bound % seconds(60) === 0) return `${bound / seconds(60)} min`;
  return serializeDuration(bound).replace(/[a-z]+/, " $&");
}

/** Durations keep their quotes, so that nobody takes them for numbers. */
function formatValue(value: unknown): string {
  if (value === "0us") return formatValue("0s");
  const isWord = typeof value === "string" && !DURATION_PATTERN.test(value);
  return `\`${isWord ? value : JSON.stringify(value).replaceAll(",", ", ")}\``;
}

function describeType(name: string, { schema, range }: OptionField): string {
  if (range) return `duration, ${range.min > 0 ? formatBound(range.min) : "up"} to ${formatBound(range.max)}`;
  const { type, enum: choices, pattern, minimum, maximum, multipleOf } = z.toJSONSchema(schema, { io: "input" });
  if (choices) return choices.map(formatValue).join(", ");
  if (pattern === DURATION_PATTERN.source) return "duration";
  if (minimum !== undefined && maximum !== undefined)
    return `${multipleOf === 1 ? "integer" : "number"}, ${minimum.toLocaleString("en")} to ${maximum.toLocaleString("en")}`;
  if (type === "boolean" || type === "string") return type;
  throw new Error(`The type of "${name}" does not follow from its validator. Give the option a "type".`);
}

function describeDefault({ metadata, write }: OptionField): string {
  if ("ifOmitted" in metadata) return metadata.ifOmitted;
  // The current spelling of an aliased option is never written.
  return formatValue("neutral" in metadata ? metadata.neutral : (write(metadata.default) ?? metadata.default));
}

export function renderOptionTable(shape: CodecShape): string {
  return formatMarkdownTable(
    ["Option", "Type", "Default", "Description"],
    listOptionFields(shape).map(([name, field]) => [
      `\`${name}\``,
      field.metadata.type ?? describeType(name, field),
      describeDefault(field),
      field.metadata.description,
    ]),
  );
}
