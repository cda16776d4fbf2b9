// r3 and its client are cut off, and miss a new text, a new price and a new product.
import { compileInputs } from "./compileInputs.ts";

const write = (id: string, name: string, text: string, priceCents: number) =>
  ({ at: "1100ms", do: "write", client: "c1", id, name, text, priceCents, category: "Jackets" }) as const;

export const compileStaleJackets = (cluster: object = {}) =>
  compileInputs({
    cluster: { replicas: 3, ...cluster },
    workload: { embedding: "onlyLetters", writesPerSecond: 0, searchesPerSecond: 0 },
    actions: [
      { at: "1s", do: "partition", groups: [["r3", "c3"]] },
      write("p-041", "Cloudburst rain jacket", "Warm rain jacket, warm in the rain", 22_900),
      write("p-043", "Hearth insulated rain jacket", "Long warm jacket with a storm hood for rain", 29_900),
      write("new-1", "Monsoon lined rain jacket", "Warm lined jacket for rain", 8_900),
    ],
  });
