/** `npm run model`: downloads the files of the embedding model that a folder lacks. */
import { existsSync, readFileSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { MODEL_FILES, MODEL_REPOSITORY, type ModelFile } from "../host/texts/modelFiles.ts";
import { InputError, reportProblem, runCommand, warn } from "./exit.ts";
import { downloadModelFile, HubUnavailableError, type Retry, writeWholeFile } from "./model/downloadModel.ts";
import { findDamage, findDefaultModelFolder, findModelFolder } from "./model/modelFolder.ts";
import { MODEL_LICENSE, MODEL_LICENSE_FILE } from "./model/modelLicense.ts";
import { installProxy } from "./model/proxy.ts";
import { MAX_RETRIES } from "./model/retryDelay.ts";
import { MODEL_HELP, type ModelOptions, readModelOptions } from "./modelOptions.ts";

function needsDownload(folder: string, file: ModelFile): boolean {
  const path = join(folder, file.path);
  if (!existsSync(path)) return true;
  const damage = findDamage(file, readFileSync(path));
  if (damage === undefined) return false;
  // In a folder of the user's choice, the file may belong to another model that the user still needs.
  if (folder !== findDefaultModelFolder())
    throw new InputError(`${path} ${damage}: delete it and try again, or choose another folder.`);
  warn([`${path} ${damage}, so it is downloaded again.`]);
  return true;
}

async function waitToRetry({ status, seconds, attempt }: Retry): Promise<void> {
  console.error(`  The hub answered with status ${status}. Retry ${attempt} of ${MAX_RETRIES} is in ${seconds} s.`);
  await sleep(seconds * 1_000);
}

/** A terminal gets one line that changes, and a log gets a line for each quarter. */
async function downloadWithProgress(file: ModelFile, options: ModelOptions): Promise<void> {
  const { isTTY } = process.stderr;
  const step = isTTY ? 1 : 25;
  let shownPercent: number | undefined;
  const onProgress = (bytes: number): void => {
    const percent = step * Math.floor((100 * bytes) / file.bytes / step);
    const line = `  ${file.path}: ${percent}% of ${(file.bytes / 1e6).toFixed(1)} MB`;
    if (percent !== shownPercent) process.stderr.write(isTTY ? `\r${line}` : `${line}\n`);
    shownPercent = percent;
  };
  try {
    await downloadModelFile(file, { ...options, onProgress, waitToRetry });
  } finally {
    if (isTTY && shownPercent !== undefined) process.stderr.write("\n");
  }
}

async function main(args: readonly string[]): Promise<number> {
  const options = readModelOptions(args);
  const { folder, endpoint } = options;
  // With a handler, a signal waits for the file that is being written.
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const)
    process.on(signal, () => process.exit(128 + constants.signals[signal]));
  const missingFiles = Object.values(MODEL_FILES).filter((file) => needsDownload(folder, file));
  if (missingFiles.length > 0) {
    installProxy();
    console.error(`Downloading ${MODEL_REPOSITORY} from ${endpoint}`);
  }
  try {
    for (const file of missingFiles) await downloadWithProgress(file, options);
  } catch (error) {
    if (!(error instanceof HubUnavailableError)) throw error;
    reportProblem(error.message);
    return 3;
  }
  const license = join(folder, MODEL_LICENSE_FILE);
  if (!existsSync(license)) writeWholeFile(license, MODEL_LICENSE);
  console.log(`The model is ready in ${folder}. It is made for English.`);
  if (folder !== findModelFolder())
    console.log("Set REPLICASCOPE_MODEL_DIR to this folder to use it in Replicascope's commands and servers.");
  return 0;
}

await runCommand(MODEL_HELP, main);
