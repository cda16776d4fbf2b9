// How the bytes of a data file become text.
import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { readImportFile } from "../../../src/data/importing/importFile.ts";
import { toUtf8 } from "../../../src/data/readers/encoding.ts";

const MEBIBYTE = 1 << 20;
const QUESTION = { ok: false, problem: { message: "The file is not UTF-8 text.", wantsEncoding: true } };

describe("a file in several chunks", () => {
  it.each([
    ["utf-8", "utf8", `${"a".repeat(MEBIBYTE - 1)}🙂`],
    ["utf-16le", "utf16le", `${"a".repeat(MEBIBYTE / 2 - 1)}🙂`],
  ] as const)("keeps a character of %s that spans two chunks", (encoding, nodeName, text) => {
    const decoded = toUtf8(Buffer.from(text, nodeName), { encoding });
    expect(decoded.ok && Buffer.from(text).equals(decoded.text)).toBe(true);
  });

  it("is refused if its last character is cut off", () => {
    expect(toUtf8(Buffer.from(`${"a".repeat(MEBIBYTE)}é`).subarray(0, -1))).toEqual(QUESTION);
  });
});

describe("a file that is not UTF-8", () => {
  it.each([
    ["faq.md", `${"## Is it open?\nYes.\n\n".repeat(500)}## And the caf\xe9?\nNo.\n`],
    ["items.json", '[{"id": "caf\xe9", "embedding": [0.5, -0.25]}]'],
    ["items.sql", "INSERT INTO items VALUES ('caf\xe9', '[0.5,-0.25]');\n"],
  ])("needs an encoding, and is read with it: %s", async (name, content) => {
    const bytes = Buffer.from(content, "latin1");
    expect(await readImportFile(name, bytes, {})).toMatchObject(QUESTION);
    expect(JSON.stringify(await readImportFile(name, bytes, { encoding: "windows-1252" }))).toContain("café");
  });

  it.each(["items.csv", "faq.csv"])(
    "gives a sample of %s whose own rows are valid, as from a cut download",
    async (name) => {
      const row = (index: number) =>
        name === "faq.csv" ? `Is café ${index} open?,It is open.` : `café${index},0.5,-0.${index}1`;
      const text = [
        name === "faq.csv" ? "question,answer" : "id,x,y",
        ...Array.from({ length: 2_000 }, (_, index) => row(index)),
      ].join("\n");
      const bytes = Buffer.from(`${text}\ncafé`).subarray(0, -1);
      expect(JSON.stringify(await readImportFile(name, bytes, { sample: { first: 50 } }))).toContain("café");
      expect(await readImportFile(name, Buffer.from(text, "latin1"), { sample: { first: 50 } })).toMatchObject(
        QUESTION,
      );
      expect(await readImportFile(name, bytes, {})).toMatchObject(QUESTION);
    },
  );

  it.each([undefined, "r\xe9ponse"])(
    "needs an encoding for the header of a sample, with the column %s",
    async (textColumn) => {
      const rows = Array.from({ length: 20 }, (_, index) => `Is shop ${index} open?,It is open.`);
      const bytes = Buffer.from(["question,r\xe9ponse", ...rows].join("\n"), "latin1");
      const options = { sample: { first: 5 }, textColumn };
      expect(await readImportFile("faq.csv", bytes, options)).toMatchObject(QUESTION);
      expect(await readImportFile("faq.csv", bytes, { ...options, encoding: "windows-1252" })).toMatchObject({
        ok: true,
      });
    },
  );

  it.each([undefined, { first: 5 }])(
    "needs no encoding if a byte order mark would overrule it: sample %j",
    async (sample) => {
      const bytes = Buffer.from("\xef\xbb\xbfcaf\xe9\n", "latin1");
      const refusal = {
        ok: false,
        problem: { message: "The file is marked as UTF-8 text, but has invalid characters: save it again as UTF-8." },
      };
      expect(await readImportFile("a.txt", bytes, { sample })).toEqual(refusal);
      expect(await readImportFile("a.txt.gz", gzipSync(bytes), { sample })).toEqual(refusal);
    },
  );

  // The Thai and Hindi texts in UTF-16 are valid UTF-8 too, and have few zeros.
  it.each([
    "id,x,y\na,1,2\n",
    "ห้องสมุดเปิดกี่โมง\nพิมพ์รายงานได้ที่ไหน\n",
    "पुस्तकालय\nविद्यालय\n",
    "图书馆几点开门\n在哪里打印\n",
  ])("is refused in UTF-16 without a byte order mark: %j", async (text) => {
    const littleEndian = Buffer.from(text, "utf16le");
    for (const bytes of [littleEndian, Buffer.from(littleEndian).swap16()]) {
      expect(await readImportFile("a.txt", bytes, {})).toMatchObject({ ok: false });
      expect(await readImportFile("a.txt", bytes, { content: "texts" })).toMatchObject({
        problem: { message: expect.stringMatching(/If it is text, save it as UTF-8\.$/) },
      });
    }
  });
});

it.each([
  ["faq.csv", "question,answer\nIs it open?,All day\0\nCan I pay by card?,At the desk\0\n"],
  ["faq.tsv", ["question\tanswer", "Open?\tYes\0", "Card?\tNo\0", ""].join(`${"\t".repeat(8)}\n`)],
  ["words.txt", "pear\0\r\nplum\r\n"],
])("reads texts that end in a zero, as fixed-width exports leave them: %s", async (name, text) => {
  expect(await readImportFile(name, Buffer.from(text), {})).toMatchObject({ textFile: { ids: ["0", "1"] } });
});

describe("a file from Save with vectors that an editor saved again", () => {
  const line = '{"replicascope_embedder":null,"id":"a","text":" café ","embedding":[0.6,0.8]}\n';

  it.each(["utf8", "utf16le"] as const)("is read as it is in %s with a byte order mark", async (encoding) => {
    const result = await readImportFile("a.jsonl", Buffer.from(`\ufeff${line}`, encoding), {});
    expect(result).toMatchObject({ table: { texts: [" café "] } });
  });

  it("is refused in Windows-1252", async () => {
    expect(await readImportFile("a.jsonl", Buffer.from(line, "latin1"), {})).toMatchObject({
      problem: { message: "The file is not UTF-8 text: save the file with vectors again." },
    });
  });
});
