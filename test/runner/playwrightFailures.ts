// Finds the failures in Playwright's JSON report. The summary repeats them, because a failure that is printed as it
// happens is far from the end of the log.

import { stripVTControlCharacters } from "node:util";
import { z } from "zod";

const resultSchema = z.object({ errors: z.array(z.object({ message: z.string() })) });

const specSchema = z.object({
  title: z.string(),
  file: z.string(),
  tests: z.array(z.object({ status: z.string(), results: z.array(resultSchema) })),
});

const suiteSchema = z.object({
  specs: z.array(specSchema).default([]),
  get suites() {
    return z.array(suiteSchema).default([]);
  },
});

type Suite = z.infer<typeof suiteSchema>;

/** Keeps what went wrong and the stack, and leaves out the call log and the excerpt of the code. */
function shortenError(message: string): readonly string[] {
  const [first = "", ...rest] = stripVTControlCharacters(message).split("\n");
  return [first, ...rest.filter((line) => /^(Locator|Expected|Received)\b|^\s+at /.test(line))].map((line) =>
    line.trim(),
  );
}

function describeFailures({ specs, suites }: Suite): readonly string[] {
  const rows = specs.flatMap(({ file, title, tests }) =>
    tests
      .filter(({ status }) => status === "unexpected" || status === "flaky")
      .flatMap(({ results }) => {
        const [error] = results.flatMap(({ errors }) => errors);
        return [`${file}: ${title}`, ...(error ? shortenError(error.message) : []).map((line) => `  ${line}`)];
      }),
  );
  return [...rows, ...suites.flatMap(describeFailures)];
}

/** Each failed test has a row, followed by indented rows for its first error. A step that broke off has no report. */
export function describePlaywrightFailures(report: unknown): readonly string[] {
  return describeFailures(suiteSchema.parse(report ?? {}));
}
