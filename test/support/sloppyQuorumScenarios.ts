/** Seven runs of three replicas and two stand-ins, in which r1 is cut off from r2 and r3 while a client writes. */

import table from "../../src/data/wordVectors/table.json" with { type: "json" };
import { setWordTable } from "../../src/data/wordVectors/wordTable.ts";

setWordTable(table);

const write = (at: string, client: string, priceCents: number) => ({
  ...{ at, do: "write", client, id: "p-001" },
  ...{ name: "Trail shoe", text: "light trail running shoe", priceCents },
});
const read = (at: string) => ({ at, do: "read", client: "c2", id: "p-001" });
const heal = { at: "5s", do: "heal" };
const wipes = [
  { at: "4s", do: "wipe", replica: "r4" },
  { at: "4500ms", do: "wipe", replica: "r1" },
];

export function createSloppyScenario(
  laterActions: readonly object[],
  { side = ["r1", "r4", "r5", "c1"], leaderless = {}, cluster = {} } = {},
) {
  return {
    cluster: {
      ...{ replicas: 3, standIns: 2, mode: "leaderless", writeQuorum: 2, readQuorum: 2, ...cluster },
      leaderless: { sloppyQuorum: true, antiEntropy: false, readRepair: "off", ...leaderless },
    },
    workload: { writesPerSecond: 0, readsPerSecond: 0, searchesPerSecond: 0 },
    actions: [{ at: "1s", do: "partition", groups: [side] }, write("2s", "c1", 9900), ...laterActions],
    until: "10s",
  };
}

export const SLOPPY_SCENARIOS = {
  strict: createSloppyScenario([], { leaderless: { sloppyQuorum: false } }),
  sloppy: createSloppyScenario([]),
  staleRead: createSloppyScenario([read("4s")]),
  handover: createSloppyScenario([heal, read("9s")]),
  lost: createSloppyScenario([...wipes, heal, read("9s")], { side: ["r1", "r4", "c1"] }),
  survives: createSloppyScenario([...wipes, heal, read("9s")]),
  siblings: createSloppyScenario([write("3s", "c2", 12900), heal, read("9s")], {
    leaderless: { conflictRule: "siblings" },
  }),
};
