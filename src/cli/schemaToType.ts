/** Converts a JSON Schema to a self-contained TypeScript type. Used to generate the package's `Scenario` type. */
import { assert } from "../base/assert.ts";

type Schema = Readonly<Record<string, unknown>>;

function isSchema(value: unknown): value is Schema {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function toSchemaList(value: unknown): readonly Schema[] {
  return Array.isArray(value) ? value.filter(isSchema) : [];
}

function formatDocComment({ description, deprecated }: Schema): string {
  return typeof description === "string" ? `/** ${deprecated === true ? "@deprecated " : ""}${description} */ ` : "";
}

function formatObjectType({ properties, required, additionalProperties }: Schema): string {
  if (!isSchema(properties)) return `{ readonly [key: string]: ${schemaToType(additionalProperties)} }`;
  const requiredKeys: readonly unknown[] = Array.isArray(required) ? required : [];
  const members = Object.entries(properties).map(([key, value]) => {
    const comment = isSchema(value) ? formatDocComment(value) : "";
    const [optionalMark, missing] = requiredKeys.includes(key) ? ["", ""] : ["?", " | undefined"];
    return `  ${comment}readonly ${key}${optionalMark}: ${schemaToType(value).replaceAll("\n", "\n  ")}${missing};`;
  });
  return `{\n${members.join("\n")}\n}`;
}

function formatArrayType({ prefixItems, items }: Schema): string {
  if (prefixItems === undefined) return `readonly (${schemaToType(items)})[]`;
  return `readonly [${toSchemaList(prefixItems).map(schemaToType).join(", ")}]`;
}

/** Omits numeric ranges and string patterns, which types cannot express. */
export function schemaToType(schema: unknown): string {
  assert(isSchema(schema), "a schema is an object");
  const { type, const: only, enum: choices, anyOf, oneOf = anyOf } = schema;
  if (Object.keys(schema).length === 0) return "unknown";
  if (only !== undefined) return JSON.stringify(only);
  if (Array.isArray(choices)) return choices.map((choice) => JSON.stringify(choice)).join(" | ");
  if (Array.isArray(oneOf)) return toSchemaList(oneOf).map(schemaToType).join(" | ");
  if (Array.isArray(type)) return type.map((memberType) => schemaToType({ ...schema, type: memberType })).join(" | ");
  if (type === "object") return formatObjectType(schema);
  if (type === "array") return formatArrayType(schema);
  if (type === "integer") return "number";
  assert(type === "string" || type === "number" || type === "boolean" || type === "null", `no type for ${type}`);
  return type;
}
