/** Downloads a file into memory, with bounds on its size and on the time without progress. */

export const MAX_STALL_MS = 30_000;

export interface DownloadOptions {
  /** The download stops one byte after this, so that the caller sees that the file is too long. */
  readonly maxBytes: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly maxStallMs?: number | undefined;
  readonly onProgress: (receivedBytes: number) => void;
}

export interface Download {
  readonly response: Response;
  /** Empty unless the response is successful. */
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** Throws if the connection fails, breaks or stalls. */
export async function downloadBytes(url: string, options: DownloadOptions): Promise<Download> {
  const { maxBytes, headers = {}, maxStallMs = MAX_STALL_MS, onProgress } = options;
  const controller = new AbortController();
  const startTimer = () =>
    setTimeout(() => controller.abort(new Error(`nothing arrived for ${maxStallMs / 1_000} s`)), maxStallMs);
  let timer = startTimer();
  try {
    // Revalidation lets a repaired file replace a damaged one in the browser's HTTP cache.
    const response = await fetch(url, { headers, signal: controller.signal, cache: "no-cache" });
    const reader = response.body?.getReader();
    const buffer = new Uint8Array(response.ok ? maxBytes + 1 : 0);
    let length = 0;
    while (reader !== undefined && length < buffer.length) {
      const { done, value } = await reader.read();
      if (done) break;
      clearTimeout(timer);
      timer = startTimer();
      const part = value.subarray(0, buffer.length - length);
      buffer.set(part, length);
      length += part.length;
      onProgress(Math.min(length, maxBytes));
    }
    await reader?.cancel();
    return { response, bytes: buffer.subarray(0, length) };
  } finally {
    clearTimeout(timer);
  }
}
