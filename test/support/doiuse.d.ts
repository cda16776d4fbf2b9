// doiuse ships types, but the `exports` of its package.json hide them from the compiler.
declare module "doiuse/lib/DoIUse.js" {
  import type { Node, Result, Root } from "postcss";

  interface FeatureUsage {
    readonly feature: string;
    /** `missing` names the browsers that have no support at all. */
    readonly featureData: { readonly missing?: string } | undefined;
    readonly usage: Node;
  }

  export default class DoIUse {
    constructor(options: { readonly browsers: string[]; readonly onFeatureUsage: (usage: FeatureUsage) => void });
    postcss(root: Root, result: Result): Promise<void> | void;
  }
}
