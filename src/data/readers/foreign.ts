/** Names the formats that cannot be read, by the first bytes of a file. */
// biome-ignore-all lint/suspicious/noControlCharactersInRegex: the signatures of binary formats have such bytes

/** Number of bytes that tell the format of a file. */
const FIRST_BYTES = 1_024;

/** The first bytes of a file as a text, with one character for each byte. */
export function firstBytesOf(bytes: Uint8Array): string {
  return String.fromCharCode(...bytes.subarray(0, FIRST_BYTES));
}

const FORMATS: readonly (readonly [beginning: RegExp, name: string])[] = [
  [/^\x80[\x02-\x05]|^\([dl]p\d+\n/, "a pickle of Python"],
  [/^PK\x03\x04.{26}[^/]*\/data\.pkl/s, "a pickle of PyTorch"],
  [
    /^PK\x03\x04.{26}(?:\[Content_Types|_rels\/|docProps\/|xl\/|mimetype)/s,
    "an Excel workbook or another office document",
  ],
  [/^\xd0\xcf\x11\xe0/, "an Excel workbook"],
  [/^\x89HDF/, "in the format HDF5"],
  [/^MATLAB \d/, "in the format of MATLAB"],
  [/^I[xwvHBNR]\w\w..\0\0/s, "an index of FAISS"],
  [/^SQLite format 3/, "an SQLite database"],
  [/^.{8}DUCK.\0/s, "a DuckDB database"],
  [/^PGDMP/, "a dump in the custom format of pg_dump"],
  [/^.{4}\0{4}\{"/s, "in the format safetensors"],
  [/^Obj\x01/, "in the format Avro"],
  [/^FEA1/, "in version 1 of Feather"],
  [/^(?:RD[X2-3]+\n)?X\n\0\0\0/, "in the binary format of R"],
  [/^\d+ \d+\n[^ \n]+ .{0,400}[\0-\x08].{0,400}[\x80-\xff][\0-\x7f][\x80-\xbf]/s, "in word2vec's binary form"],
  [/^.{257}ustar[\0 ]/s, "a tar archive"],
  [/^(?:\x28\xb5\x2f\xfd|BZh\d1AY|\xfd7zXZ|7z\xbc\xaf)/, "compressed with Zstandard, bzip2, xz or 7-Zip"],
  [/^(?:\x89PNG|\xff\xd8\xff|GIF8[79]a)/, "a picture"],
  [/^%PDF-/, "a PDF document"],
  [/^version https:\/\/git-lfs/, "only a pointer of Git LFS (git lfs pull fetches the content)"],
  [/^(?:\xef\xbb\xbf)?\s*<(?:!doctype|html|table\s|\?xml|\w+>\s*<\w+(?:><| \w+="))/i, "a web page or XML"],
  [/^%%MatrixMarket/, "in the format Matrix Market"],
  [/^(?:(?:export )?(?:const|let|var) \w+|module\.exports) ?= ?[[{]/, "a program in JavaScript"],
  [/^(?:\xef\xbb\xbf)?\s*```\w*\r?\n/, "Markdown, with a line of ``` above its content"],
];

/** Matches the first line of YAML. A word with a colon and a vector is a row of a table. */
const YAML_START = /^(?:- +)?[A-Za-z_$][\w$-]*:(?:$| +(?!\[|[-+.\de]+[\s,;]+[-+.\d]))/;
const YAML_LINE = /^(?:\s|-(?: |$)|[\w$"'.-]+:(?: |$))/;

function isYaml(beginning: string): boolean {
  // The last line may be cut off before its colon.
  const text = beginning.length < FIRST_BYTES ? beginning : beginning.replace(/\n.{0,40}$/, "");
  const all = text.replace(/^\xef\xbb\xbf/, "").split(/\r?\n/);
  const lines = all.filter((line) => !/^\s*(?:#|---\s*$|%YAML|$)/.test(line));
  return YAML_START.test(lines[0] ?? "") && lines.every((line) => YAML_LINE.test(line));
}

/** The format of a file in words that follow "The file is", if no reader takes it: "a pickle of Python", "YAML". */
export function foreignFormat(bytes: Uint8Array): string | undefined {
  const beginning = firstBytesOf(bytes);
  return FORMATS.find(([pattern]) => pattern.test(beginning))?.[1] ?? (isYaml(beginning) ? "YAML" : undefined);
}
