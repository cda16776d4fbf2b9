/** The page's side of reading a person's file. Each file has a worker of its own. */
import { type DataFileResult, type FileReading, type ReadElsewhere, unreadable } from "../data/reading.ts";
import type { ReadNews, ReadOrder } from "./reader.ts";
import { runWorker } from "./runWorkers.ts";

/** The methods of a worker that reading a file needs; tests replace the worker. */
type ReadWorker = Pick<Worker, "postMessage" | "terminate"> & Pick<EventTarget, "addEventListener">;

function newWorker(): ReadWorker {
  const { port1: near, port2: port } = new MessageChannel();
  const worker = runWorker("reader", { part: "reader", port }, [port], (message) =>
    near.dispatchEvent(new ErrorEvent("error", { message })),
  );
  near.start();
  return {
    postMessage: (order: ReadOrder) => near.postMessage(order),
    addEventListener: near.addEventListener.bind(near),
    terminate: () => {
      worker.terminate();
      near.close();
    },
  };
}

/** Returns a function that reads a file in a worker, which `make` makes. */
export function fileReaderIn(make: () => ReadWorker): ReadElsewhere {
  return (file, name, choices, onProgress): FileReading => {
    const worker = make();
    let settle: (result: DataFileResult) => void = () => undefined;
    const result = new Promise<DataFileResult>((resolve) => {
      settle = (found) => {
        worker.terminate();
        resolve(found);
      };
    });
    worker.addEventListener("message", (event) => {
      const news: ReadNews | undefined = event instanceof MessageEvent ? event.data : undefined;
      if (news?.kind === "progress") onProgress(news.share);
      else if (news !== undefined) settle(news.result);
    });
    worker.addEventListener("error", (event) => {
      const said = "message" in event && typeof event.message === "string" ? event.message : "";
      settle(unreadable(name, said || "the browser gave up, perhaps for lack of memory"));
    });
    worker.addEventListener("messageerror", () => settle(unreadable(name, "what was read could not be handed over")));
    const order: ReadOrder = { file, name, choices };
    worker.postMessage(order);
    return { result, cancel: () => settle({ ok: false, problem: { message: "Reading was cancelled." } }) };
  };
}

export const readElsewhere: ReadElsewhere = fileReaderIn(newWorker);
