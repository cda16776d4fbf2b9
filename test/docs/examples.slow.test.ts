// The TypeScript examples in the README and the manual pass the type check.
import { describe, expect, it } from "vitest";
import { findTypeErrors } from "./exampleChecks.ts";
import { listExamples } from "./examplesHelpers.ts";

describe("programs", () => {
  it("type-check, unlike a program with a misspelled field", () => {
    const wrong = 'import type { Report } from "replicascope";\nexport type Lost = Report["wrytes"];';
    const programs = listExamples(/^(ts|typescript)$/).map(({ code }) => code);
    expect(programs).not.toEqual([]);
    expect(findTypeErrors([wrong, ...programs])).toEqual([expect.stringMatching(/^example-0\.mts.*wrytes/)]);
  });
});
