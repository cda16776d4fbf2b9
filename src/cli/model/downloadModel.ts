/** Downloads one file of the model from the hub. Nothing reaches the disk before its SHA-256 has been checked. */
import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { errorMessage } from "../../base/formatText.ts";
import { type DownloadOptions, downloadBytes } from "../../host/boundedDownload.ts";
import { MODEL_REPOSITORY, MODEL_REVISION, type ModelFile } from "../../host/modelFiles.ts";
import { InputError } from "../exit.ts";
import { findDamage } from "./modelFolder.ts";

/** A failure that may pass, or that another network would not have. */
export class HubUnavailableError extends Error {}

/** Besides the server errors: a firewall's or a proxy's refusal, a timeout and a rate limit. */
const UNAVAILABLE_STATUSES: readonly number[] = [403, 407, 408, 429];

export interface HubDownload extends Omit<DownloadOptions, "maxBytes"> {
  /** Has no slash at its end. */
  readonly endpoint: string;
  readonly folder: string;
}

/** Synchronous, so that no signal handler runs while the temporary file exists. */
export function writeWholeFile(path: string, content: Uint8Array | string): void {
  mkdirSync(dirname(path), { recursive: true });
  const temporary = `${path}.${process.pid}.part`;
  try {
    writeFileSync(temporary, content, { flush: true });
    renameSync(temporary, path);
  } finally {
    rmSync(temporary, { force: true });
  }
}

/** Node's `fetch` says only "fetch failed", and has the reason in the error's cause. */
function describeNetworkError(error: unknown): string {
  const cause = error instanceof Error ? (error.cause ?? error) : error;
  return errorMessage(cause instanceof AggregateError ? cause.errors[0] : cause);
}

/** Throws a {@link HubUnavailableError}, or an {@link InputError} if the hub lacks the file or sends another one. */
export async function downloadModelFile(file: ModelFile, { endpoint, folder, ...options }: HubDownload): Promise<void> {
  const unavailable = (reason: string): HubUnavailableError =>
    new HubUnavailableError(
      `Could not download ${file.path} from ${endpoint} (${reason}): try again later, or set HF_ENDPOINT to a mirror.`,
    );
  const url = `${endpoint}/${MODEL_REPOSITORY}/resolve/${MODEL_REVISION}/${file.path}`;
  const { response, bytes } = await downloadBytes(url, { ...options, maxBytes: file.bytes }).catch((error: unknown) => {
    throw unavailable(describeNetworkError(error));
  });
  const { ok, status } = response;
  if (status >= 500 || UNAVAILABLE_STATUSES.includes(status)) throw unavailable(`status ${status}`);
  if (!ok) throw new InputError(`${url} answered with status ${status}: set HF_ENDPOINT to a hub that has this model.`);
  const damage = findDamage(file, bytes);
  if (damage !== undefined)
    throw new InputError(
      `${file.path} from ${endpoint} ${damage}, so it was not saved: try again, or check HF_ENDPOINT.`,
    );
  writeWholeFile(join(folder, file.path), bytes);
}
