/** Builds the page of a class's phones as one file, so that it needs one request. */
import type { Plugin } from "vite";
import { takeBuilt, withBuiltFiles, withPolicy } from "./inlined.ts";

const PAGE = "phone.html";

export const phonePage: Plugin = {
  name: "replicascope:phone-page",
  enforce: "post",
  generateBundle: {
    order: "post",
    handler(_, bundle) {
      const source = withPolicy(withBuiltFiles(takeBuilt(bundle, PAGE), bundle), "'self'");
      this.emitFile({ type: "asset", fileName: PAGE, source });
    },
  },
};

/** Modules that the phones' worker does without, each with the code in its place. */
const UNUSED: readonly (readonly [path: RegExp, code: string])[] = [
  // It searches with meanings that are computed ahead.
  [/\/data\/words\/table\.json$/, "null"],
  // Its links name no lesson.
  [/\/data\/scenarios\/builtIn\/[\w-]+\.json$/, "null"],
  // Its links are made from a run that is open, and the run hash shows any fault. Nobody reads advice on them.
  [/\/data\/scenarios\/meaning\.ts$/, "export const meaningProblem = () => undefined;"],
  [/\/data\/scenarios\/warnings\.ts$/, "export const scenarioWarnings = () => [];"],
];

export const withoutUnused: Plugin = {
  name: "replicascope:without-unused",
  enforce: "pre",
  load: (id) => UNUSED.find(([path]) => path.test(id))?.[1],
};
