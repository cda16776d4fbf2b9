/** The entry of the chunk that runs the model in a browser. Only `modelLoader.ts` imports it, and only on request. */
import wasmPath from "onnxruntime-web/ort-wasm-simd-threaded.wasm?url";

export { createMiniLm } from "./miniLm.ts";

export const SCRIPT_URL: string = import.meta.url;
export const WASM_URL: string = new URL(wasmPath, SCRIPT_URL).href;
