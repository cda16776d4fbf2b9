/** `npm run -s check -- HISTORY`: checks whether a history of operations on registers is linearizable. */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { errorWords } from "../base/wording.ts";
import { textOfFile } from "../data/scenarios/fileText.ts";
import { checkHistory } from "../model/verdict/wingGongLowe.ts";
import { InputError, runCommand } from "./ending.ts";
import { callOf, helpText, type Options, readArguments } from "./help.ts";
import { brief, briefValue } from "./histories/brief.ts";
import { ANY, type HistoryFile, readHistory } from "./histories/historyFile.ts";
import { unansweredLine, verdictLine } from "./histories/words.ts";

const PIECE = 1 << 20;

/** The bytes of the file at `path`, which may be a pipe; undefined if there are more than `most`. */
function readBytes(path: string, most: number): Uint8Array | undefined {
  const file = openSync(path, "r");
  try {
    if (fstatSync(file).size > most) return undefined;
    const pieces: Buffer[] = [];
    const piece = Buffer.allocUnsafe(PIECE);
    let size = 0;
    for (let read = readSync(file, piece); read > 0; read = readSync(file, piece)) {
      size += read;
      if (size > most) return undefined;
      pieces.push(Buffer.from(piece.subarray(0, read)));
    }
    return Buffer.concat(pieces, size);
  } finally {
    closeSync(file);
  }
}

const DEFAULT_SECONDS = 60;
const MOST_SECONDS = 1_000_000;
/** Largest history file. Checking it takes up to 16 times as much memory, and Node often has only 2 GB. */
const MOST_MEGABYTES = 80;
const LONGEST_PATH = 150;

const OPTIONS = {
  initial: {
    value: "VALUE",
    about: `what every register held in the beginning, ${ANY} if that is not known (default: nil; ours say it themselves)`,
  },
  seconds: { value: "N", about: `how long it may take, up to ${MOST_SECONDS} (default ${DEFAULT_SECONDS})` },
} satisfies Options;

const HELP = helpText({
  usage: `${callOf("check")} HISTORY [options]`,
  about:
    "Says whether a history is linearizable: a file that sim --history has written, or that of a Jepsen test of registers: history.edn, history.txt, jepsen.log, or the same in JSON.",
  groups: [{ heading: "Options", options: OPTIONS }],
  more: "Exit code: 0 it is linearizable, 1 it is not, 2 bad input, 3 unknown, or nothing was answered. More: docs/command-line.md.",
});

function secondsIn(given = String(DEFAULT_SECONDS)): number {
  const seconds = Number(given);
  if (seconds > 0 && seconds <= MOST_SECONDS) return seconds;
  throw new InputError(`--seconds: must be a number above 0, up to ${MOST_SECONDS}, not ${briefValue(given)}`);
}

function load(path: string, initial: string | undefined): HistoryFile {
  const name = brief(path, LONGEST_PATH);
  let bytes: Uint8Array | undefined;
  try {
    bytes = readBytes(path, MOST_MEGABYTES * 1_000_000);
  } catch (error) {
    throw new InputError(`${name} cannot be read: ${errorWords(error)}`);
  }
  if (bytes === undefined)
    throw new InputError(`${name}: is larger than ${MOST_MEGABYTES} MB: check a part of the registers, or less time`);
  const text = textOfFile(bytes);
  const read = text.ok ? readHistory(text.value, initial) : text;
  if (!read.ok) throw new InputError(`${name}: ${read.problem}`);
  return read.history;
}

function main(args: readonly string[]): number {
  const { values, positionals } = readArguments(args, OPTIONS, { allowPositionals: true });
  const [path, surplus] = positionals;
  if (path === undefined) throw new InputError(`no history is given: ${callOf("check")} HISTORY`);
  if (surplus !== undefined) throw new InputError(`${briefValue(surplus)} is one history too many`);
  const seconds = secondsIn(values.seconds);
  const history = load(path, values.initial);
  const unanswered = unansweredLine(history);
  if (unanswered !== undefined) {
    console.log(unanswered);
    return 3;
  }
  const end = performance.now() + 1_000 * seconds;
  const isOver = () => performance.now() > end;
  const verdict = checkHistory(history.operations, { ...history.beginning, isOver });
  console.log(verdictLine(verdict, history, isOver()));
  if (verdict.linearizable === undefined) return 3;
  return verdict.linearizable ? 0 : 1;
}

await runCommand(HELP, main);
