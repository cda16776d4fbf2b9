// r3 and its client are cut off, and miss a new text, a new price and a new product.
import { loadWordTable } from "../../src/data/wordVectors/wordTable.ts";
import { compileInputs } from "./compileInputs.ts";

await loadWordTable();

const write = (id: string, name: string, text: string, priceCents: number) =>
  ({ at: "1100ms", do: "write", client: "c1", id, name, text, priceCents, category: "Jackets" }) as const;

export const compileStaleJackets = (cluster: object = {}) =>
  compileInputs({
    cluster: { replicas: 3, ...cluster },
    workload: { embedding: "meaning", writesPerSecond: 0, searchesPerSecond: 0 },
    actions: [
      { at: "1s", do: "partition", groups: [["r3", "c3"]] },
      write("p-046", "Ember synthetic jacket", "Warm rain jacket, warm in the rain", 13_990),
      write("p-044", "Northwind winter parka", "Long warm jacket with a storm hood for rain", 29_900),
      write("new-1", "Monsoon lined rain jacket", "Lined coat for wet weather", 8_900),
    ],
  });
