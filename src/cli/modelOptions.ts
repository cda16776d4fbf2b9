/** Reads the command line and the environment of `npm run model`. */
import { resolve } from "node:path";
import { MODEL_REPOSITORY } from "../host/texts/modelFiles.ts";
import { InputError } from "./exit.ts";
import { invalidFlagError } from "./flags.ts";
import { type CliOptions, formatHelpPage, formatInvocation, readArguments } from "./help.ts";
import { findModelFolder } from "./model/modelFolder.ts";

const DEFAULT_ENDPOINT = "https://huggingface.co";

export const MODEL_OPTIONS = {
  dir: {
    value: "FOLDER",
    description: "download into this folder",
    default: "REPLICASCOPE_MODEL_DIR, or your cache folder",
  },
} satisfies CliOptions;

export const MODEL_HELP = formatHelpPage({
  usage: `${formatInvocation("model")} [options]`,
  description: `Download the embedding model ${MODEL_REPOSITORY} (24 MB), which searches your own texts by meaning. It is made for English. Set HF_ENDPOINT to use a mirror of ${DEFAULT_ENDPOINT}, HTTPS_PROXY to use a proxy, and HF_TOKEN to sign in.`,
  groups: [{ heading: "Options", options: MODEL_OPTIONS }],
  example: `${formatInvocation("model")} --dir dist/model`,
  footer: `Exit codes
  0  the model is ready
  2  invalid input or token, a wrong file, or a folder that cannot be written
  3  the hub is unavailable

See docs/reference/cli.md.`,
});

export interface ModelOptions {
  readonly folder: string;
  readonly endpoint: string;
  readonly token: string | undefined;
}

/** Throws an {@link InputError}. */
export function readModelOptions(args: readonly string[]): ModelOptions {
  const { dir } = readArguments(args, MODEL_OPTIONS).values;
  if (dir === "") throw invalidFlagError("dir", "must name a folder", dir);
  const endpoint = (process.env.HF_ENDPOINT || DEFAULT_ENDPOINT).replace(/\/+$/, "");
  if (!/^https?:\/\/[^@]+$/i.test(endpoint) || !URL.canParse(endpoint))
    throw new InputError(`HF_ENDPOINT: must be a URL such as ${DEFAULT_ENDPOINT}, without a user name.`);
  const token = process.env.HF_TOKEN?.trim() || undefined;
  // The error of `fetch` for an invalid header would print the token.
  if (token !== undefined && /[^!-~]/.test(token))
    throw new InputError("HF_TOKEN: has a space or a character that is not ASCII. Copy the token again.");
  return { folder: dir === undefined ? findModelFolder() : resolve(dir), endpoint, token };
}
