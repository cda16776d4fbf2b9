import { describe, expect, it } from "vitest";
import { listRecordingNames, nameCell, parseRecording, readRecording } from "./recording.ts";

describe("the recordings", () => {
  it.each(listRecordingNames())("%s is valid and has each cell once", (name) => {
    const keys = readRecording(name).cells.map(nameCell);
    expect(keys).toEqual([...new Set(keys)]);
  });

  it.each([
    [{ setup: { cluster: { preset: "etcd", replicas: 0 } } }, /cluster\.replicas/],
    [{ cells: [{ failure: "leader-crash", ledController: "either", runs: [] }] }, /cells\[0\]\.runs/],
    [{ busy: true }, /"busy"/],
  ])("refuses %j", (change, problem) => {
    const { name, ...valid } = readRecording("etcd");
    expect(() => parseRecording(name, { ...valid, ...change })).toThrow(problem);
  });
});
