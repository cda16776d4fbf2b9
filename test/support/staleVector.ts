// At 4 s, r3 is cut off and has an old vector of the best result for "warm jacket for rain".
export const JACKET = { id: "p-043", name: "Hearth insulated rain jacket" };

export const QUIET = { cluster: { leader: "r1", rules: { preVote: true } }, workload: { writesPerSecond: 0 } };
export const CUT_OFF_R3 = { at: "2s", do: "partition", groups: [["r3", "c3"]] };

export const STALE_VECTOR = {
  ...QUIET,
  actions: [
    { at: "1s", do: "write", ...JACKET, text: "Light linen shirt for summer" },
    CUT_OFF_R3,
    { at: "2500ms", do: "write", id: JACKET.id },
  ],
};
