import type * as z from "zod/mini";
import { tryLocalStorage } from "./safeLocalStorage.ts";

/** Reads a value from localStorage. Returns undefined if it is missing or does not match `schema`. */
export function loadStoredJson<Value>(key: string, schema: z.ZodMiniType<Value>): Value | undefined {
  try {
    return schema.safeParse(JSON.parse(tryLocalStorage()?.getItem(key) ?? "null")).data;
  } catch (error) {
    console.warn(`This browser could not read “${key}”.`, error);
    return undefined;
  }
}
