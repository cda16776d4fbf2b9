/** `npm run -s check -- HISTORY`: checks whether a history of operations on registers is linearizable. */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { errorMessage } from "../base/formatText.ts";
import { hasSignature } from "../data/readers/bytes.ts";
import { GZIP_SIGNATURE } from "../data/readers/gzip.ts";
import { decodeTextFile } from "../data/scenarios/parsing/fileText.ts";
import { SCENARIO_FORMAT } from "../data/scenarios/schema.ts";
import { checkHistory } from "../model/checkers/offlineLinearizability.ts";
import { CHECK_HELP, readCheckOptions } from "./checkOptions.ts";
import { InputError, runCommand } from "./exit.ts";
import { formatInvocation } from "./help.ts";
import { abbreviateText } from "./histories/abbreviate.ts";
import { describeUncheckableHistory, formatHistoryVerdict } from "./histories/formatVerdict.ts";
import { type HistoryFile, readHistory } from "./histories/historyFile.ts";

const CHUNK_BYTES = 1 << 20;

/** Reads a file or pipe. Returns undefined if it exceeds `maxBytes`. */
function readBytes(path: string, maxBytes: number): Uint8Array | undefined {
  const file = openSync(path, "r");
  try {
    if (fstatSync(file).size > maxBytes) return undefined;
    const pieces: Buffer[] = [];
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
    let size = 0;
    for (let bytesRead = readSync(file, chunk); bytesRead > 0; bytesRead = readSync(file, chunk)) {
      size += bytesRead;
      if (size > maxBytes) return undefined;
      pieces.push(Buffer.from(chunk.subarray(0, bytesRead)));
    }
    return Buffer.concat(pieces, size);
  } finally {
    closeSync(file);
  }
}

/** Largest history file. Checking it takes up to 16 times as much memory, and Node often has only 2 GB. */
const MAX_FILE_MB = 80;
const MAX_PATH_LENGTH = 150;

const TOO_LARGE = `is larger than ${MAX_FILE_MB} MB. Split it by register, or record a shorter history.`;

const COMPRESSION_SIGNATURES = {
  gzip: GZIP_SIGNATURE,
  zip: "PK\x03\x04",
  bzip2: "BZh",
  xz: "\xfd7zXZ",
  Zstandard: "\x28\xb5\x2f\xfd",
};

function gunzip(name: string, bytes: Uint8Array): Uint8Array {
  try {
    return gunzipSync(bytes, { maxOutputLength: MAX_FILE_MB * 1_000_000 });
  } catch (error) {
    if (error instanceof RangeError) throw new InputError(`${name}: the unpacked file ${TOO_LARGE}`);
    throw new InputError(`${name}: the gzip file is truncated or damaged (${errorMessage(error)}). Copy it again.`);
  }
}

/** Unpacks one layer of gzip, and refuses any other compression. */
function unpack(name: string, bytes: Uint8Array): Uint8Array {
  const content = hasSignature(bytes, GZIP_SIGNATURE) ? gunzip(name, bytes) : bytes;
  for (const [format, signature] of Object.entries(COMPRESSION_SIGNATURES)) {
    if (hasSignature(content, signature))
      throw new InputError(`${name}: the history is compressed with ${format}. Unpack it first.`);
  }
  return content;
}

function describeScenarioMistake(name: string): string {
  return `${name} is a scenario, not a history. Run it with "${formatInvocation("sim")} ${name}", and add "--history FILE" to record a history to check.`;
}

function load(path: string, initial: string | undefined): HistoryFile {
  const name = abbreviateText(path, MAX_PATH_LENGTH);
  let bytes: Uint8Array | undefined;
  try {
    bytes = readBytes(path, MAX_FILE_MB * 1_000_000);
  } catch (error) {
    throw new InputError(`${name} cannot be read: ${errorMessage(error)}`);
  }
  if (bytes === undefined) throw new InputError(`${name}: the file ${TOO_LARGE}`);
  const text = decodeTextFile(unpack(name, bytes));
  const historyResult = text.ok ? readHistory(text.value, initial) : text;
  if (historyResult.ok) return historyResult.history;
  const isScenario = text.ok && text.value.includes(SCENARIO_FORMAT);
  throw new InputError(isScenario ? describeScenarioMistake(name) : `${name}: ${historyResult.problem}`);
}

function main(args: readonly string[]): number {
  const { path, initial, seconds } = readCheckOptions(args);
  const history = load(path, initial);
  const uncheckableReason = describeUncheckableHistory(history);
  if (uncheckableReason !== undefined) {
    console.log(uncheckableReason);
    return 3;
  }
  const end = performance.now() + 1_000 * seconds;
  const isOver = () => performance.now() > end;
  const verdict = checkHistory(history.operations, { ...history.initialState, isOver });
  console.log(formatHistoryVerdict(verdict, history, isOver()));
  if (verdict.linearizable === undefined) return 3;
  return verdict.linearizable ? 0 : 1;
}

await runCommand(CHECK_HELP, main);
