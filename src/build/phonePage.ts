/** Builds the students' phone page as one HTML file, so that it loads in a single request. */
import type { Plugin } from "vite";
import { addContentSecurityPolicy, inlineAssets, takeFromBundle } from "./inlineAssets.ts";

const PAGE = "phone.html";

/** Read by the product images, which load after the page. */
const PRODUCT_IMAGE_TOKEN = "--cut";

/** The page shares the app's design tokens but reads few of them. Expects minified styles. */
export function removeUnusedTokens(html: string): string {
  const used = new Set([PRODUCT_IMAGE_TOKEN, ...(html.match(/(?<=var\()--[\w-]+/g) ?? [])]);
  const trimmed = html.replace(/<style>[\s\S]*?<\/style>/g, (style) =>
    style
      .replace(/(?<=[{;])(--[\w-]+):[^;}]*;?/g, (declaration, name: string) => (used.has(name) ? declaration : ""))
      .replace(/(?<=[{}])[^{}]+\{\}/g, ""),
  );
  // Removing a token may leave the tokens that it referred to unused.
  return trimmed === html ? html : removeUnusedTokens(trimmed);
}

export const phonePagePlugin: Plugin = {
  name: "replicascope:phone-page",
  enforce: "post",
  generateBundle: {
    order: "post",
    handler(_, bundle) {
      const html = removeUnusedTokens(inlineAssets(takeFromBundle(bundle, PAGE), bundle));
      const source = addContentSecurityPolicy(html, "'self'");
      this.emitFile({ type: "asset", fileName: PAGE, source });
    },
  },
};

/** Modules that the phone's worker does not need, and the code that replaces each. */
const MODULE_REPLACEMENTS: readonly (readonly [path: RegExp, code: string])[] = [
  // Phones search with precomputed embeddings.
  [/\/data\/wordVectors\/table\.json$/, "null"],
  // Links sent to phones never refer to a lesson.
  [/\/data\/scenarios\/builtIn\/[\w-]+\.json$/, "null"],
  [/\/data\/link\/legacyScript\.ts$/, "export const markLegacyScript = (inputs) => inputs;"],
  // A phone shows no scenes, and they do not change the run.
  [
    /\/data\/scenarios\/sceneSchema\.ts$/,
    "import { unknown } from 'zod/mini'; export const sceneCodec = { check: unknown(), read: (file) => file }, lessonCodec = sceneCodec;",
  ],
  // A phone draws no recall chart.
  [/\/model\/observers\/recallProbe\.ts$/, "export const takeRecall = () => undefined;"],
  // A phone's runs check no guarantees, so they never call these modules.
  [
    /\/model\/observers\/activeGuarantees\.ts$/,
    "export let createVerdicts, restartVerdicts, updateAfterCommand, updateAfterSettings, updateAfterStart, updateAfterDiskLoss, updateGuarantees, withdrawGuarantees, checkClocks;",
  ],
  [/\/model\/observers\/clientGuarantees\.ts$/, "export let checkClient;"],
  // These links come from an already validated run, the run hash reveals any mismatch, and phones show no warnings.
  [/\/data\/scenarios\/crossValidation\.ts$/, "export const crossValidateScenario = () => undefined;"],
  [/\/data\/scenarios\/warnings\.ts$/, "export const scenarioWarnings = () => [];"],
  [
    /\/data\/scenarios\/didYouMean\.ts$/,
    "export const nearestWord = () => undefined, formatSuggestion = () => '', suggestWord = () => '', suggestMemberName = () => '';",
  ],
  [/\/data\/scenarios\/synonyms\.ts$/, "export const findSynonym = () => undefined;"],
  [
    /\/data\/scenarios\/notSimulated\.ts$/,
    "export const BACKUP_ACTIONS_HINT = '', explainNotSimulated = () => undefined;",
  ],
];

export const trimPhoneWorkerPlugin: Plugin = {
  name: "replicascope:without-unused",
  enforce: "pre",
  load: (id) => MODULE_REPLACEMENTS.find(([path]) => path.test(id))?.[1],
};
