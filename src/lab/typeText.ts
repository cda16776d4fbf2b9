/** Writes a JSON Schema as a TypeScript type without imports. The package's type of scenarios is made in this way. */
import { assert } from "../base/assert.ts";

type Schema = Readonly<Record<string, unknown>>;

function isSchema(value: unknown): value is Schema {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function schemasIn(value: unknown): readonly Schema[] {
  return Array.isArray(value) ? value.filter(isSchema) : [];
}

function commentOf({ description }: Schema): string {
  return typeof description === "string" ? `/** ${description} */ ` : "";
}

function objectText({ properties, required, additionalProperties }: Schema): string {
  if (!isSchema(properties)) return `{ readonly [key: string]: ${typeText(additionalProperties)} }`;
  const needed: readonly unknown[] = Array.isArray(required) ? required : [];
  const members = Object.entries(properties).map(([key, value]) => {
    const comment = isSchema(value) ? commentOf(value) : "";
    const [mark, missing] = needed.includes(key) ? ["", ""] : ["?", " | undefined"];
    return `  ${comment}readonly ${key}${mark}: ${typeText(value).replaceAll("\n", "\n  ")}${missing};`;
  });
  return `{\n${members.join("\n")}\n}`;
}

function arrayText({ prefixItems, items }: Schema): string {
  if (prefixItems === undefined) return `readonly (${typeText(items)})[]`;
  return `readonly [${schemasIn(prefixItems).map(typeText).join(", ")}]`;
}

/** The TypeScript type of `schema`, without limits of numbers and patterns of texts, which types cannot express. */
export function typeText(schema: unknown): string {
  assert(isSchema(schema), "a schema is an object");
  const { type, const: only, enum: choices, anyOf, oneOf = anyOf } = schema;
  if (Object.keys(schema).length === 0) return "unknown";
  if (only !== undefined) return JSON.stringify(only);
  if (Array.isArray(choices)) return choices.map((choice) => JSON.stringify(choice)).join(" | ");
  if (Array.isArray(oneOf)) return schemasIn(oneOf).map(typeText).join(" | ");
  if (Array.isArray(type)) return type.map((one) => typeText({ ...schema, type: one })).join(" | ");
  if (type === "object") return objectText(schema);
  if (type === "array") return arrayText(schema);
  if (type === "integer") return "number";
  assert(type === "string" || type === "number" || type === "boolean" || type === "null", `no type for ${type}`);
  return type;
}
