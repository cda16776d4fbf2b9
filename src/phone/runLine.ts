/** The line from the page of a phone to its worker, which is loaded late together with the drawings of products. */
import drawings from "../view/ui/goods/goods.svg?url";
import type { RunWish, Sight } from "./run/sight.ts";

/** Most real milliseconds before the script is asked for, so that a whole class does not load it at once. */
const LONGEST_WAIT = 20_000;

/** Real milliseconds until a file that did not come is asked for again. */
const LOAD_AGAIN = 5_000;

const CANNOT: Sight = { checked: { check: "cannot", hash: null }, screen: undefined };

async function addDrawings(): Promise<void> {
  const response = await fetch(drawings).catch(() => undefined);
  const text = response?.ok === true ? await response.text().catch(() => undefined) : undefined;
  if (text === undefined) setTimeout(addDrawings, LOAD_AGAIN);
  else document.body.insertAdjacentHTML("beforeend", text);
}

/** Returns a function that takes the newest wish. The worker gets one at a time, so a slow phone skips marks. */
export function openRunLine(onSight: (sight: Sight) => void): (wish: RunWish | undefined) => void {
  let worker: Worker | undefined;
  let newest: RunWish | undefined;
  let asked = "";
  let isBusy = false;
  let isBegun = false;
  const ask = () => {
    if (worker === undefined || isBusy || newest === undefined || JSON.stringify(newest) === asked) return;
    [asked, isBusy] = [JSON.stringify(newest), true];
    worker.postMessage(newest);
  };
  const start = () => {
    worker = new Worker(new URL("./run/runWorker.ts", import.meta.url));
    worker.addEventListener("message", ({ data }: MessageEvent<Sight>) => {
      isBusy = false;
      onSight(data);
      ask();
    });
    worker.addEventListener("error", (event: Event) => {
      worker?.terminate();
      [worker, asked, isBusy] = [undefined, "", false];
      // An error without a message is a script that did not come.
      if (event instanceof ErrorEvent && event.message) onSight(CANNOT);
      else setTimeout(start, LOAD_AGAIN);
    });
    ask();
  };
  const begin = () => {
    if (isBegun) return;
    isBegun = true;
    // The model needs functions that came with this one, in Safari 16 and Chrome 110.
    if (typeof Worker !== "function" || typeof [].toSorted !== "function") return onSight(CANNOT);
    start();
    void addDrawings();
  };
  setTimeout(begin, Math.random() * LONGEST_WAIT);
  return (wish) => {
    newest = wish;
    if (wish?.shop || wish?.turn) begin();
    ask();
  };
}
