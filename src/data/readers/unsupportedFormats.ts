/** Recognises unsupported formats by their first bytes, so that the error can name the format. */
// biome-ignore-all lint/suspicious/noControlCharactersInRegex: the signatures of binary formats have such bytes

/** Number of bytes that tell the format of a file. */
const SNIFF_BYTES = 1_024;

/** Chroma keeps a collection in a folder, with the texts in an SQLite database and the vectors in an index beside it. */
export const CHROMA_ADVICE =
  'To export a Chroma collection, run this in Python and open collection.json: import json; json.dump(collection.get(include=["documents", "metadatas", "embeddings"]), open("collection.json", "w"), default=lambda array: array.tolist())';

/** The first bytes of a file as a text, with one character for each byte. */
export function readFilePrefix(bytes: Uint8Array): string {
  return String.fromCharCode(...bytes.subarray(0, SNIFF_BYTES));
}

const FORMATS: readonly (readonly [beginning: RegExp, name: string])[] = [
  [/^\x80[\x02-\x05]|^\([dl]p\d+\n/, "a Python pickle"],
  [/^PK\x03\x04.{26}[^/]*\/data\.pkl/s, "a PyTorch pickle"],
  [
    /^PK\x03\x04.{26}(?:\[Content_Types|_rels\/|docProps\/|xl\/|mimetype)/s,
    "an Excel workbook or another office document",
  ],
  [/^\xd0\xcf\x11\xe0/, "an Excel workbook"],
  [/^\x89HDF/, "in HDF5 format"],
  [/^MATLAB \d/, "in MATLAB format"],
  [/^I[xwvHBNR]\w\w..\0\0/s, "a FAISS index"],
  [/^SQLite format 3/, "an SQLite database"],
  [/^.{8}DUCK.\0/s, "a DuckDB database"],
  [/^PGDMP/, "in pg_dump's custom format"],
  [/^.{4}\0{4}\{"/s, "in safetensors format"],
  [/^Obj\x01/, "in Avro format"],
  [/^FEA1/, "in version 1 of Feather"],
  [/^(?:RD[X2-3]+\n)?X\n\0\0\0/, "in the binary format of R"],
  [/^\d+ \d+\n[^ \n]+ .{0,400}[\0-\x08].{0,400}[\x80-\xff][\0-\x7f][\x80-\xbf]/s, "in word2vec's binary form"],
  [/^.{257}ustar[\0 ]/s, "a tar archive"],
  [/^(?:\x28\xb5\x2f\xfd|BZh\d1AY|\xfd7zXZ|7z\xbc\xaf)/, "compressed with Zstandard, bzip2, xz or 7-Zip"],
  [/^(?:\x89PNG|\xff\xd8\xff|GIF8[79]a)/, "a picture"],
  [/^\{\\rtf\d/, "a rich text (RTF) document"],
  [/^%PDF-/, "a PDF document"],
  [/^version https:\/\/git-lfs/, "only a Git LFS pointer (git lfs pull fetches the content)"],
  [/^(?:\xef\xbb\xbf)?\s*<(?:!doctype|html|table\s|\?xml|\w+>\s*<\w+(?:><| \w+="))/i, "a web page or XML"],
  [/^%%MatrixMarket/, "in Matrix Market format"],
  [/^(?:(?:export )?(?:const|let|var) \w+|module\.exports) ?= ?[[{]/, "a JavaScript program"],
  [/^(?:\xef\xbb\xbf)?\s*```\w*\r?\n/, "Markdown, with a line of ``` above its content"],
];

/** Matches the first line of YAML. A word with a colon and a vector is a row of a table. */
const YAML_START = /^(?:- +)?[A-Za-z_$][\w$-]*:(?:$| +(?!\[|[-+.\de]+[\s,;]+[-+.\d]))/;
const YAML_LINE = /^(?:\s|-(?: |$)|[\w$"'.-]+:(?: |$))/;

function isYaml(prefix: string): boolean {
  // The last line may be cut off before its colon.
  const text = prefix.length < SNIFF_BYTES ? prefix : prefix.replace(/\n.{0,40}$/, "");
  const allLines = text.replace(/^\xef\xbb\xbf/, "").split(/\r?\n/);
  const lines = allLines.filter((line) => !/^\s*(?:#|---\s*$|%YAML|$)/.test(line));
  return YAML_START.test(lines[0] ?? "") && lines.every((line) => YAML_LINE.test(line));
}

/** The format of a file in words that follow "The file is", if no reader takes it: "a Python pickle", "YAML". */
export function detectUnsupportedFormat(bytes: Uint8Array): string | undefined {
  const prefix = readFilePrefix(bytes);
  return FORMATS.find(([pattern]) => pattern.test(prefix))?.[1] ?? (isYaml(prefix) ? "YAML" : undefined);
}
