/** Downloads one file of the model from the hub. Nothing reaches the disk before its SHA-256 has been checked. */
import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { errorMessage } from "../../base/formatText.ts";
import { type Download, type DownloadOptions, downloadBytes } from "../../host/texts/boundedDownload.ts";
import { MODEL_REPOSITORY, MODEL_REVISION, type ModelFile } from "../../host/texts/modelFiles.ts";
import { InputError } from "../exit.ts";
import { findDamage } from "./modelFolder.ts";
import { findRetrySeconds, MAX_RETRIES, MAX_WAIT_SECONDS } from "./retryDelay.ts";

/** A failure that may pass, or that another network would not have. */
export class HubUnavailableError extends Error {}

/** A firewall's or a proxy's refusal, or a timeout. */
const BLOCKED_STATUSES: readonly number[] = [403, 407, 408];

export interface Retry {
  /** The answer that is retried. */
  readonly status: number;
  readonly seconds: number;
  /** Counted from 1. */
  readonly attempt: number;
}

export interface HubDownload extends Pick<DownloadOptions, "maxStallMs" | "onProgress"> {
  /** Has no slash at its end. */
  readonly endpoint: string;
  readonly folder: string;
  readonly token: string | undefined;
  readonly waitToRetry: (retry: Retry) => Promise<void>;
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

/** Node's `fetch` says only "fetch failed", and has the reason in the error's innermost cause. */
function describeNetworkError(error: unknown): string {
  if (error instanceof AggregateError) return describeNetworkError(error.errors[0]);
  return error instanceof Error && error.cause ? describeNetworkError(error.cause) : errorMessage(error);
}

/** Retries within the limits. Throws a {@link HubUnavailableError} if the hub remains unavailable. */
async function requestFile(url: string, file: ModelFile, options: HubDownload): Promise<Download> {
  const { endpoint, token, waitToRetry, onProgress, maxStallMs } = options;
  const unavailable = (reason: string, advice: string): HubUnavailableError =>
    new HubUnavailableError(
      `Could not download ${file.path} from ${endpoint} (${reason}): ${advice}, or set HF_ENDPOINT to a mirror.`,
    );
  const networkAdvice = "try again later, check HTTPS_PROXY and NO_PROXY if your network has a proxy";
  // `fetch` drops this header when it follows a redirect to another origin.
  const headers: Record<string, string> = token === undefined ? {} : { Authorization: `Bearer ${token}` };
  for (let retries = 0, waitedSeconds = 0; ; retries += 1) {
    const download = await downloadBytes(url, { maxBytes: file.bytes, headers, maxStallMs, onProgress }).catch(
      (error: unknown) => {
        throw unavailable(describeNetworkError(error), networkAdvice);
      },
    );
    const { status } = download.response;
    if (BLOCKED_STATUSES.includes(status)) throw unavailable(`status ${status}`, networkAdvice);
    const seconds = findRetrySeconds(download.response, retries, Date.now());
    if (seconds === undefined) return download;
    waitedSeconds += seconds;
    if (retries === MAX_RETRIES || waitedSeconds > MAX_WAIT_SECONDS) {
      const reason = retries === MAX_RETRIES ? `after ${retries} retries` : `and a request to wait ${seconds} s`;
      const tokenAdvice = status === 429 && token === undefined ? ", set HF_TOKEN to get your own rate limit" : "";
      throw unavailable(`status ${status} ${reason}`, `try again later${tokenAdvice}`);
    }
    await waitToRetry({ status, seconds, attempt: retries + 1 });
  }
}

/** Throws a {@link HubUnavailableError}, or an {@link InputError} if the hub refuses the file or sends another one. */
export async function downloadModelFile(file: ModelFile, options: HubDownload): Promise<void> {
  const { endpoint, folder, token } = options;
  const url = `${endpoint}/${MODEL_REPOSITORY}/resolve/${MODEL_REVISION}/${file.path}`;
  const { response, bytes } = await requestFile(url, file, options);
  if (!response.ok) {
    const tokenAdvice =
      token === undefined ? "set HF_TOKEN to an access token for this hub" : "correct or unset HF_TOKEN";
    const advice = response.status === 401 ? tokenAdvice : "set HF_ENDPOINT to a hub that has this model";
    throw new InputError(`${url} answered with status ${response.status}: ${advice}.`);
  }
  const damage = findDamage(file, bytes);
  if (damage !== undefined)
    throw new InputError(
      `${file.path} from ${endpoint} ${damage}, so it was not saved: try again, or check HF_ENDPOINT.`,
    );
  writeWholeFile(join(folder, file.path), bytes);
}
