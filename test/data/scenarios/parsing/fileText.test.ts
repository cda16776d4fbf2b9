// Scenario files as editors save them.
import { describe, expect, it } from "vitest";
import { decodeTextFile } from "../../../../src/data/scenarios/parsing/fileText.ts";

const text = '{"title": "Zürich – 東京 🙂"}';

function utf16(content: string, isLittle: boolean): Uint8Array {
  const bytes = new Uint8Array(2 * content.length);
  const view = new DataView(bytes.buffer);
  for (let at = 0; at < content.length; at += 1) view.setUint16(2 * at, content.charCodeAt(at), isLittle);
  return bytes;
}

describe("the text of a scenario file", () => {
  it.each([
    ["UTF-8", new TextEncoder().encode(text)],
    ["UTF-8 with a mark", new TextEncoder().encode(`\ufeff${text}`)],
    ["UTF-16, little-endian", utf16(`\ufeff${text}`, true)],
    ["UTF-16, big-endian", utf16(`\ufeff${text}`, false)],
  ])("is read from %s", (_, bytes) => {
    expect(decodeTextFile(bytes)).toEqual({ ok: true, value: text });
  });

  it.each([
    [
      "a legacy code page",
      Uint8Array.from('{"title": "Zürich"}', (each) => each.charCodeAt(0)),
      /^the file is not UTF-8 text/,
    ],
    ["UTF-16 without a mark", utf16('{"title": "x"}', true), /^the file is not UTF-8 text\. Save it as UTF-8$/],
    ["half a unit of UTF-16", new Uint8Array([0xff, 0xfe, 0x7b]), /^the file is not UTF-16LE text/],
  ])("is refused with its encoding as the cause: %s", (_, bytes, problem) => {
    expect(decodeTextFile(bytes)).toMatchObject({ ok: false, problem: expect.stringMatching(problem) });
  });
});
