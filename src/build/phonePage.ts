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
