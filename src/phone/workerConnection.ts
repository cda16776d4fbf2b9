/** Connects the phone page to its simulation worker. The worker and the product images are loaded lazily. */
import drawings from "../view/ui/drawing/productImages/goods.svg?url";
import type { PhoneWorkerRequest, PhoneWorkerResponse } from "./run/workerProtocol.ts";

/** Loading starts after a random delay, so that the whole class does not download the worker at once. */
const MAX_LOAD_JITTER_MS = 20_000;

const LOAD_RETRY_MS = 5_000;

const UNSUPPORTED_RESPONSE: PhoneWorkerResponse = { hashCheck: { check: "cannot", hash: null }, screen: undefined };

async function loadProductImages(): Promise<void> {
  const response = await fetch(drawings).catch(() => undefined);
  const text = response?.ok === true ? await response.text().catch(() => undefined) : undefined;
  if (text === undefined) setTimeout(loadProductImages, LOAD_RETRY_MS);
  else document.body.insertAdjacentHTML("beforeend", text);
}

/**
 * Returns a function that sets the latest request. Only one request is in flight at a time, so a slow phone skips
 * updates.
 */
export function connectToRunWorker(
  onResponse: (response: PhoneWorkerResponse) => void,
): (request: PhoneWorkerRequest | undefined) => void {
  let worker: Worker | undefined;
  let newest: PhoneWorkerRequest | undefined;
  let lastRequestJson = "";
  let isBusy = false;
  let hasStarted = false;
  const sendNewestRequest = () => {
    if (worker === undefined || isBusy || newest === undefined || JSON.stringify(newest) === lastRequestJson) return;
    [lastRequestJson, isBusy] = [JSON.stringify(newest), true];
    worker.postMessage(newest);
  };
  const start = () => {
    worker = new Worker(new URL("./run/runWorker.ts", import.meta.url));
    worker.addEventListener("message", ({ data }: MessageEvent<PhoneWorkerResponse>) => {
      isBusy = false;
      onResponse(data);
      sendNewestRequest();
    });
    worker.addEventListener("error", (event: Event) => {
      worker?.terminate();
      [worker, lastRequestJson, isBusy] = [undefined, "", false];
      // An error without a message means that the script failed to load.
      if (event instanceof ErrorEvent && event.message) onResponse(UNSUPPORTED_RESPONSE);
      else setTimeout(start, LOAD_RETRY_MS);
    });
    sendNewestRequest();
  };
  const begin = () => {
    if (hasStarted) return;
    hasStarted = true;
    // The model needs built-ins that shipped together with `toSorted`, in Safari 16 and Chrome 110.
    if (typeof Worker !== "function" || typeof [].toSorted !== "function") return onResponse(UNSUPPORTED_RESPONSE);
    start();
    void loadProductImages();
  };
  setTimeout(begin, Math.random() * MAX_LOAD_JITTER_MS);
  return (request) => {
    newest = request;
    if (request?.shop || request?.turn) begin();
    sendNewestRequest();
  };
}
