/** The encodings that the import offers besides UTF-8. A value is the encoding's name in `TextDecoder`. */
export const ENCODINGS = [
  { value: "windows-1252", name: "Windows-1252", script: "Western European" },
  { value: "macintosh", name: "Macintosh", script: "Western European" },
  { value: "windows-1250", name: "Windows-1250", script: "Central European" },
  { value: "windows-1251", name: "Windows-1251", script: "Cyrillic" },
  { value: "shift_jis", name: "Shift JIS", script: "Japanese" },
  { value: "gb18030", name: "GB 18030", script: "Chinese" },
  { value: "euc-kr", name: "EUC-KR", script: "Korean" },
  { value: "utf-16le", name: "UTF-16", script: "Unicode" },
].map(({ value, name, script }) => ({ value, name, label: `${script} (${name})` }));
