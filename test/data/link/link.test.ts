// Links round-trip exactly and stay small. A corrupt link gives an error and never opens a different run.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { hashText } from "../../../src/base/hash.ts";
import { micros, seconds } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/datasets/dataset.ts";
import { decodeBase64Url, encodeBase64Url, MAX_LINK_LENGTH } from "../../../src/data/link/fragment.ts";
import { encodeFragment, LINK_PREFIX, linkFragment, readLink } from "../../../src/data/link/link.ts";
import type { LinkResult, RunContent } from "../../../src/data/link/runContent.ts";
import { parseRunDocument, roundTripsExactly, serializeRunDocument } from "../../../src/data/link/runDocument.ts";
import { inputsDigest } from "../../../src/data/scenarios/exportScenario.ts";
import { replay } from "../../../src/model/history/replay.ts";
import { MODEL_VERSION } from "../../../src/model/protocol/config/config.ts";
import { MAX_BRANCHES, type RunInputs } from "../../../src/model/protocol/session.ts";
import { caseCount } from "../../support/cases.ts";
import { lessonRun } from "../../support/lessonRun.ts";
import { anyInputs } from "../../support/runArbitraries.ts";

function contentOf(inputs: RunInputs, parts: Partial<RunContent> = {}): RunContent {
  return {
    inputs,
    moment: { at: seconds(12), eventCount: 4_321, hash: "0123456789abcdef" },
    speed: 0.05,
    isPlaying: false,
    lesson: undefined,
    panel: undefined,
    view: undefined,
    branch: undefined,
    branches: [],
    ...parts,
  };
}

function opened(result: LinkResult): RunContent {
  if (!result.ok) throw new Error(result.problem);
  return result.content;
}

/** Replaces each run with its digest, for comparison. */
function summarize({ inputs, branches, ...rest }: RunContent) {
  const runs = branches.map((branch) => ({ ...branch, inputs: inputsDigest(branch.inputs) }));
  return { ...rest, run: inputsDigest(inputs), runs };
}

const anyContent = fc
  .record({
    inputs: anyInputs,
    other: anyInputs,
    at: fc.integer({ min: 0, max: 3_600_000_000 }).map(micros),
    events: fc.option(fc.nat(), { nil: undefined }),
    speed: fc.double({ min: 0.001, max: 100, noNaN: true }),
    playing: fc.boolean(),
    name: fc.string({ minLength: 1, maxLength: 30, unit: "grapheme" }),
    kept: fc.nat({ max: 12 }),
  })
  .map(({ inputs, other, at, events, speed, playing, name, kept }) => {
    const shared = [...inputs.commands.slice(0, kept), { at: seconds(700), command: { kind: "heal" } as const }];
    return contentOf(inputs, {
      moment: { at, eventCount: events, hash: "00ff00ff00ff00ff" },
      speed,
      isPlaying: playing,
      lesson: "two-am",
      panel: "events",
      view: "both",
      neighbours: 50,
      branch: name,
      branches: [
        { name: `${name}2`, at: seconds(3), end: seconds(12), inputs: { ...inputs, commands: shared } },
        { name: "elsewhere", at: seconds(4), inputs: other },
      ],
    });
  });

describe("a link", () => {
  it("round-trips a run and its UI state exactly", async () => {
    await fc.assert(
      fc.property(anyContent, (content) => {
        expect(roundTripsExactly(content)).toBe(true);
        const text = linkFragment(content);
        expect(text).toMatch(/^run=1\.[A-Za-z0-9_-]+$/);
        expect(summarize(opened(readLink(text)))).toEqual(summarize(content));
      }),
      { numRuns: caseCount(150, 10) },
    );
  });

  it("always ends in a letter or digit, and decodes the same without the filler", async () => {
    let filled = 0;
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
        const text = encodeBase64Url(bytes);
        expect(text).toMatch(/^$|[A-Za-z0-9]$/);
        expect(decodeBase64Url(text)).toEqual(bytes);
        const plain = Buffer.from(bytes).toString("base64url");
        // Legacy links have no filler.
        expect(decodeBase64Url(plain)).toEqual(bytes);
        if (text !== plain) filled += 1;
      }),
      { numRuns: 2_000 },
    );
    expect(filled).toBeGreaterThan(5);
    expect(encodeBase64Url(Uint8Array.of(0, 0, 63))).toBe("AAA_A");
  });

  it("carries a three-minute lesson of twenty actions in at most 2 KB", () => {
    const content = contentOf(lessonRun(), {
      moment: { at: seconds(180), eventCount: 91_234, hash: "7f3ac21e00d1b52a" },
    });
    const address = `https://example.org/replicascope/#${linkFragment(content)}`;
    expect(content.inputs.commands).toHaveLength(20);
    expect(address.length).toBeLessThanOrEqual(2_048);
  });

  it("reproduces the run hash at the shared position", () => {
    const inputs = lessonRun();
    const dataset = datasetByName("products");
    const at = seconds(caseCount(45, 15));
    const hash = hashText(replay(inputs, dataset, at).state.hash);
    const there = opened(readLink(linkFragment(contentOf(inputs, { moment: { at, eventCount: undefined, hash } }))));
    expect(hashText(replay(there.inputs, dataset, there.moment.at).state.hash)).toBe(there.moment.hash);
  });
});

describe("a broken link", () => {
  const fragment = linkFragment(contentOf(lessonRun()));
  const whole = summarize(contentOf(lessonRun()));

  it("never throws or opens a different run", async () => {
    const damage = fc.oneof(
      fc.tuple(fc.nat(), fc.string({ maxLength: 3 })).map(([at, put]) => {
        const where = at % fragment.length;
        return fragment.slice(0, where) + put + fragment.slice(where + 1);
      }),
      fc.nat().map((at) => fragment.slice(0, at % fragment.length)),
      fc.tuple(fc.nat(), fc.nat()).map(([from, to]) => {
        const [a, b] = [from % fragment.length, to % fragment.length].sort((one, other) => one - other);
        return fragment.slice(0, a) + fragment.slice(b);
      }),
      fc.string({ maxLength: 200, unit: "binary" }).map((text) => `${LINK_PREFIX}1.${text}`),
      fc.uint8Array({ maxLength: 300 }).map((bytes) => `${LINK_PREFIX}1.${encodeBase64Url(bytes)}`),
      fc.string({ maxLength: 300 }),
    );
    await fc.assert(
      fc.property(damage, (text) => {
        const result = readLink(text);
        if (result.ok) expect(summarize(result.content)).toEqual(whole);
        else expect(result.problem).toMatch(/^The .*\.$/s);
      }),
      { numRuns: caseCount(2_000, 60) },
    );
  });

  it.each([
    ["truncated", fragment.slice(0, -9), "The link is incomplete: it has only"],
    ["truncated", "run=1.AAAA", "The link is incomplete. Copy the whole link and try again."],
    ["damaged", `${fragment.slice(0, 90)}!${fragment.slice(91)}`, "it contains invalid characters"],
    ["damaged", `${fragment}AAAA`, "its checksum does not match"],
    ["newer", fragment.replace("run=1.", "run=2."), "made by a newer Replicascope (link format 2)"],
    ["oversized", `run=1.${"A".repeat(MAX_LINK_LENGTH)}`, "too long for one run"],
    ["none", "", "does not contain a run"],
  ])("is reported as %s", (fault, text, words) => {
    const result = readLink(text);
    expect(result).toMatchObject({ ok: false, fault });
    expect(result.ok ? "" : result.problem).toContain(words);
  });

  it("is rejected when it decompresses beyond the size limit", () => {
    const bomb = encodeFragment("[".repeat(caseCount(30_000_000, 3_000_000)));
    expect(bomb.length).toBeLessThan(MAX_LINK_LENGTH);
    expect(readLink(bomb)).toMatchObject({ ok: false, fault: "oversized" });
  });

  it("reports what is wrong with an intact but invalid document", () => {
    const text = serializeRunDocument(contentOf(lessonRun()));
    const cases: readonly (readonly [string, string])[] = [
      [text.replace(`"model":${MODEL_VERSION}`, '"model":999'), `model 999; this is ${MODEL_VERSION}`],
      [text.replace('{"version":1', '{"version":2'), "format 2; this one reads 1"],
      [text.replace('"do":"crash"', '"do":"explode"'), 'unknown action "explode"'],
      [text.replace('"replica":"r1"', '"replica":"r9"'), "must be one of the replicas r1 to r3"],
      [text.replace(/,"speed":0\.05}$/, "}"), "speed: is missing"],
      [text.replace('"do":"crash"', '"every":"1us","do":"crash"'), "actions[0]: must happen once"],
      [text.replace('"at":"12s"', '"at":"99999999999999999999s"'), "must be shorter than the longest possible run"],
      ["null", "must be an object"],
      ["{", "cannot be read"],
    ];
    for (const [changed, words] of cases) {
      expect(changed).not.toBe(text);
      const result = readLink(encodeFragment(changed));
      expect(result.ok ? "opened" : result.problem).toContain(words);
    }
  });

  it("keeps the newest branches if there are too many", () => {
    const { inputs } = opened(readLink(linkFragment(contentOf({ ...lessonRun(), commands: [] }))));
    const branches = Array.from({ length: caseCount(2_000, MAX_BRANCHES + 5) }, (_, at) => ({
      name: `b${at}`,
      inputs,
      at: seconds(1),
    }));
    const names = opened(parseRunDocument(serializeRunDocument(contentOf(inputs, { branches })))).branches.map(
      ({ name }) => name,
    );
    expect(names).toEqual(branches.slice(-MAX_BRANCHES).map(({ name }) => name));
  });

  it("rejects arbitrary JSON without throwing", async () => {
    await fc.assert(
      fc.property(fc.json(), (text) => {
        expect(parseRunDocument(text).ok).toBe(false);
      }),
    );
  });
});
