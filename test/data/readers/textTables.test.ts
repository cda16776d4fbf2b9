// Separators, headers, comments, titles and ids are detected in text tables, and guesses are reported.
import { describe, expect, it } from "vitest";
import { detectListKind } from "../../../src/data/readers/cellParsing.ts";
import { scanRecords } from "../../../src/data/readers/delimitedRecords.ts";
import { readPreamble } from "../../../src/data/readers/headerDetection.ts";
import { readVectors } from "../../../src/data/readers/readVectors.ts";
import type { VectorReadOptions } from "../../../src/data/readers/vectorTable.ts";
import { delimited, jsonLines, jsonList, textFile } from "./fileBuilders.ts";

async function read(text: string | Uint8Array, choices: VectorReadOptions = {}, name = "a.txt") {
  const found = await readVectors(name, typeof text === "string" ? textFile("", text).bytes : text, choices);
  if (!found.ok) return found.problem.message;
  const { ids, vectors, norms, dimension } = found.table;
  const rows = ids.map((_, row) =>
    [...vectors.subarray(row * dimension, (row + 1) * dimension)].map((value) =>
      Number((value * (norms[row] ?? 0)).toFixed(4)),
    ),
  );
  return { ids, rows, notes: found.notes ?? [], columnSummary: found.columnSummary };
}

const rows = [
  [0.5, 0.25, -0.75],
  [0.1, -0.9, 0.3],
];

describe("the separator", () => {
  it.each([
    ["commas", "a,0.5,0.25,-0.75\nb,0.1,-0.9,0.3\n"],
    ["commas and a blank", "a, 0.5, 0.25, -0.75\nb, 0.1, -0.9, 0.3\n"],
    ["semicolons", "a;0.5;0.25;-0.75\nb;0.1;-0.9;0.3\n"],
    ["semicolons, with decimal commas", "a;0,5;0,25;-0,75\nb;0,1;-0,9;0,3\n"],
    ["blanks, with decimal commas", "a 0,5 0,25 -0,75\nb 0,1 -0,9 0,3\n"],
    ["tabs", "a\t0.5\t0.25\t-0.75\nb\t0.1\t-0.9\t0.3\n"],
    ["bars", "a|0.5|0.25|-0.75\nb|0.1|-0.9|0.3\n"],
    ["one blank", "a 0.5 0.25 -0.75\nb 0.1 -0.9 0.3\n"],
    ["several blanks", "  a   0.5  0.25 -0.75\n  b   0.1 -0.9   0.3\n"],
    ["a line that names it", "sep=;\na;0.5;0.25;-0.75\nb;0.1;-0.9;0.3\n"],
    ["a tab before a list with commas", "a\t0.5,0.25,-0.75\nb\t0.1,-0.9,0.3\n"],
    ["a blank before a list in brackets", "a [0.5, 0.25, -0.75]\nb [0.1, -0.9, 0.3]\n"],
    ["a colon before a list over two lines", "a: [0.5 0.25\n -0.75]\nb: [0.1 -0.9\n 0.3]\n"],
    ["a comma before a list in brackets", "a,[0.5,0.25,-0.75]\nb,[0.1,-0.9,0.3]\n"],
    ["a comma before a list with blanks", "a,0.5 0.25 -0.75\nb,0.1 -0.9 0.3\n"],
  ])("is found: %s", async (_, text) => {
    for (const name of ["a.csv", "a.tsv", "a.txt"])
      expect(await read(text, {}, name)).toMatchObject({ ids: ["a", "b"], rows });
  });

  it("is not a space inside a tab-separated cell", async () => {
    expect(await read("item 5\t0.5 0.25 -0.75\nitem 6\t0.1 -0.9 0.3\n")).toMatchObject({
      ids: ["item 5", "item 6"],
      rows,
    });
  });

  it("can be set by the user", async () => {
    expect(await read("a,b;0.5;1\nc,d;0.25;2\n", { separator: ";" })).toMatchObject({ ids: ["a,b", "c,d"] });
  });

  it("is detected from the content regardless of the extension, as is JSON", async () => {
    const content = { ids: ["a", "b"], rows };
    for (const file of [jsonLines(content), jsonList(content), delimited(content, ","), delimited(content, "\t")]) {
      for (const name of ["a.csv", "a.tsv", "a.txt"]) expect(await read(file.bytes, {}, name)).toMatchObject(content);
    }
  });
});

describe("quotation marks", () => {
  it("between tabs are text where they enclose nothing", async () => {
    expect(await read('"\t0.5\t0.25\t-0.75\n"b\t0.1\t-0.9\t0.3\n')).toMatchObject({ ids: ['"', '"b'], rows });
    expect(await read('"a"\t0.5\t0.25\t-0.75\n"b"\t0.1\t-0.9\t0.3\n')).toMatchObject({ ids: ["a", "b"], rows });
  });
});

describe("lines other than data rows", () => {
  const body = "a,0.5,0.25,-0.75\nb,0.1,-0.9,0.3\n";
  it.each([
    ["comments", `# made\n# by hand\nid,x,y,z\n${body}`, [/^2 lines beginning with # were left out/]],
    ["a header that begins with #", `#id,x,y,z\n${body}`, []],
    ["a title", `My words\nid,x,y,z\n${body}`, [/^"My words" above the table was left out/]],
    ["a title as spreadsheets save it", `My words,,,\nid,x,y,z\n${body}`, [/^"My words"/]],
    ["names without the first", `x,y,z\n${body}`, []],
    ["evenly spaced numbers", `400,410,420\n${body}`, [/^The first row \(400, 410, 420\) was read as the header/]],
    ["rows without cells", `id,x,y,z\n,,,\n${body},,,\n`, []],
  ])("may include %s", async (_, text, notes) => {
    const found = await read(text);
    expect(found).toMatchObject({ ids: ["a", "b"], rows });
    expect(typeof found === "string" ? [] : found.notes).toEqual(notes.map((note) => expect.stringMatching(note)));
  });

  it("do not count towards a sample if they are comments", async () => {
    const text = `id,x,y,z\na,0.5,0.25,-0.75\n# by hand\nc,1,1,1\nb,0.1,-0.9,0.3\n`;
    expect(await read(text, { sample: { every: 2 } })).toMatchObject({
      ids: ["a", "b"],
      rows,
      notes: ["2 rows of 3 were taken: every 2nd, from the first on.", "1 line beginning with # was left out."],
    });
  });

  it("may be a header of column indices in a query file", async () => {
    expect(await read("0,1,2\n0.5,0.25,-0.75\n0.1,-0.9,0.3\n", { queries: true, dimension: 3 })).toMatchObject({
      rows,
    });
  });

  it("may declare a huge row count if the file is an excerpt", async () => {
    expect(await read("2519370 3\na 0.5 0.25 -0.75\nb 0.1 -0.9 0.3\n")).toMatchObject({
      rows,
      notes: ["The first line declares 2519370 rows; the file has 2."],
    });
  });
});

describe("ids", () => {
  it("are not taken from the first column of a NumPy matrix", async () => {
    expect(await read("0.5 0.25 -0.75\n0.1 -0.9 0.3\n")).toMatchObject({ ids: ["0", "1"], rows });
  });

  it("skip empty rows when numbered automatically, with a note", async () => {
    for (const separator of [",", "\t"]) {
      const text = "x,y,z\n0.5,0.25,-0.75\n,,\n0.1,-0.9,0.3\n\n".replaceAll(",", separator);
      expect(await read(text)).toMatchObject({
        ids: ["0", "1"],
        rows,
        notes: ["Empty rows that were skipped: 1."],
      });
    }
  });

  it("are reported as guessed or absent when the first column holds integers", async () => {
    expect(await read("7,0.5,1\n9,1,0.5\n")).toMatchObject({
      ids: ["7", "9"],
      columnSummary: "Ids: column 1. Texts: none. Vectors: column 2 to column 3.",
    });
    expect(await read("age,height,weight\n31,1.82,75.5\n47,1.68,61\n")).toMatchObject({
      ids: ["0", "1"],
      rows: [
        [31, 1.82, 75.5],
        [47, 1.68, 61],
      ],
      notes: ['Column "age" was read as part of the vector, not as the ids.'],
    });
    expect(await read("shelf,v0,v1\n31,1.82,75.5\n47,1.68,61\n")).toMatchObject({ ids: ["31", "47"] });
  });

  it("may be written as fractions, as pandas does where some are missing", async () => {
    expect(await read("item_id,x,y\n1.0,0.5,1\n7.0,1,0.5\n")).toMatchObject({
      ids: ["1.0", "7.0"],
      rows: [
        [0.5, 1],
        [1, 0.5],
      ],
    });
  });
});

describe("whole numbers in a vector of fractions", () => {
  const lines = Array.from({ length: 10 }, (_, row) => `a${row},${row % 2}.0,${row / 16 + 0.01},0.${row + 1}5`);
  const said = "Integer columns that were read as part of the vector:";

  it("get a note, because they may be labels or times", async () => {
    expect(await read(lines.join("\n"))).toMatchObject({ notes: [`${said} 2.`] });
    expect(await read(["key,label,x,y", ...lines].join("\n"))).toMatchObject({ notes: [`${said} label.`] });
  });

  it("get no note if the column names match the vector or all values are integers", async () => {
    expect(await read(["key,v0,v1,v2", ...lines].join("\n"))).toMatchObject({ notes: [] });
    expect(await read(["key,x,y,z", ...lines.map((_, row) => `a${row},1,2,${row}`)].join("\n"))).toMatchObject({
      notes: [],
    });
  });
});

describe("the reader does not guess", () => {
  const many = (name: string) => Array.from({ length: 8 }, (_, column) => `${name}${column}`).join(",");
  const numbers = Array.from({ length: 16 }, (_, column) => column / 8 - 1).join(",");
  it("which of two vectors is meant, and accepts the user's choice", async () => {
    const text = `id,${many("text_")},${many("image_")}\na,${numbers}\n`;
    const found = await readVectors("a.csv", textFile("", text).bytes);
    const columns = ["text_0-text_7", "image_0-image_7"];
    expect(found).toMatchObject({ ok: false, problem: { columns } });
    for (const vectorColumns of columns) {
      expect(await readVectors("a.csv", textFile("", text).bytes, { vectorColumns })).toMatchObject({
        table: { dimension: 8 },
      });
    }
  });

  it("whether a comma is a decimal mark or a separator", async () => {
    for (const text of ["a;0,5\nb;0,25\n", "a;0,5;1.234\nb;0,1;0,9\n"]) {
      expect(await read(text)).toMatch(/^"0,5" may be one number or two/);
    }
  });

  it("what brackets around one number mean", async () => {
    const text = "id,x,y,z\na,0.5,0.25,(0.75)\nb,0.1,(0.9),0.3\n";
    expect(await read(text)).toBe('Row 1 (line 2): "(0.75)" in column 4 ("z") is not a number.');
  });

  it("what a program omitted when it shortened a list", async () => {
    expect(await read('id,embedding\na,"[0.5 0.25 ... 1.5]"\n')).toMatch(/shortened to "\.\.\."/);
  });
});

describe("encodings", () => {
  const text = "é 0.5 0.25 -0.75\nb 0.1 -0.9 0.3\n";
  const utf16 = (littleEndian: boolean, marked: boolean) => {
    const view = new DataView(new ArrayBuffer(2 * (text.length + 1)));
    for (const [at, unit] of [...`\ufeff${text}`].entries()) view.setUint16(2 * at, unit.charCodeAt(0), littleEndian);
    return new Uint8Array(view.buffer, marked ? 0 : 2);
  };
  const latin = Uint8Array.from(text, (character) => character.charCodeAt(0));

  it("include UTF-8, UTF-16 with a byte order mark, and any that the user names", async () => {
    const right = { ids: ["é", "b"], rows };
    expect(await read(`\ufeff${text}`)).toMatchObject(right);
    expect(await read(utf16(true, true))).toMatchObject(right);
    expect(await read(utf16(false, true))).toMatchObject(right);
    expect(await read(utf16(true, false), { encoding: "utf-16le" })).toMatchObject(right);
    expect(await read(latin, { encoding: "windows-1252" })).toMatchObject(right);
  });

  it("follow the byte order mark, even if the user names another", async () => {
    expect(await read(utf16(true, true), { encoding: "windows-1252" })).toMatchObject({ ids: ["é", "b"], rows });
  });

  it("are asked for where the file does not tell", async () => {
    expect(await read(latin)).toBe("The file is not UTF-8 text.");
    expect(await read(latin, { encoding: "shift_jis" })).toBe("The file is not SHIFT_JIS text.");
    expect(await read(latin, { encoding: "nonsense" })).toMatch(/^Unknown encoding "nonsense"/);
  });
});

describe("parsing time", () => {
  /** Counts the bytes that `indexOf` scans. */
  class CountedBytes extends Uint8Array {
    passed = 0;
    override indexOf(byte: number, from = 0): number {
      const found = super.indexOf(byte, from);
      this.passed += (found < 0 ? this.length : found) - from;
      return found;
    }
  }

  it("is linear for rows with many quoted cells", () => {
    const text = `${Array.from({ length: 500 }, () => '"0.5"').join(",")}\n`.repeat(3);
    const bytes = new CountedBytes(text.length);
    new TextEncoder().encodeInto(text, bytes);
    const from = { start: 0, end: bytes.length, line: 1 };
    expect([...scanRecords(bytes, { separator: ",", quotes: true }, from)]).toHaveLength(3);
    expect(bytes.passed).toBeLessThan(5 * bytes.length);
  });

  it("is linear for text that starts like a vector", () => {
    expect(detectListKind(`array(${"[1], x=2 ".repeat(60_000)}`)).toBeUndefined();
    expect(detectListKind(`(${"a.".repeat(100_000)}`)).toBeUndefined();
  });

  it("is linear for rows that start with # and end with text", () => {
    const row = `#tag${",.1".repeat(30_000)},words\n`;
    expect(readPreamble(new TextEncoder().encode(row.repeat(10)))).toMatchObject({ comments: [], from: { start: 0 } });
  });
});
