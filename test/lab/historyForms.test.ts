// A history has the same operations in every form in which Jepsen and people's own harnesses write it.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type HistoryFile, readHistory } from "../../src/lab/histories/historyFile.ts";
import { unansweredLine, verdictLine } from "../../src/lab/histories/words.ts";
import { checkHistory } from "../../src/model/verdict/wingGongLowe.ts";
import { cases, everyCase } from "../support/cases.ts";

function historyIn(text: string, initial?: string): HistoryFile {
  const read = readHistory(text, initial);
  if (!read.ok) throw new Error(read.problem);
  return read.history;
}

function check(text: string, initial?: string): string {
  const read = readHistory(text, initial);
  if (!read.ok) return read.problem;
  const { history } = read;
  return unansweredLine(history) ?? verdictLine(checkHistory(history.operations, history.beginning), history, false);
}

interface Told {
  readonly process: number | string;
  readonly type: string;
  readonly f: string;
  readonly value: unknown;
}

const edn = (value: unknown): string => JSON.stringify(value).replaceAll("null", "nil").replaceAll(",", " ");
const who = (process: Told["process"]): string => (typeof process === "number" ? `${process}` : `:${process}`);
const row = ({ process, type, f, value }: Told, gap = "\t"): string =>
  [who(process), `:${type}`, `:${f}`, edn(value), ...(type === "ok" ? [] : ['no "route] (n1'])].join(gap);
const each = (write: (told: Told) => string) => (all: readonly Told[]) => all.map(write).join("\n");

const asEdn = each(
  ({ process, type, f, value }) => `{:process ${who(process)} :type :${type} :f :${f} :value ${edn(value)}}`,
);

const FORMS: Readonly<Record<string, (all: readonly Told[]) => string>> = {
  "a list in JSON": (all) => JSON.stringify(all),
  "indented JSON": (all) => JSON.stringify(all, undefined, 2).replaceAll('":', '" :'),
  "lines of JSON": each((told) => JSON.stringify(told)),
  "history.txt": each((told) => row(told)),
  "history.txt with spaces": each((told) => `${row(told, "   ")}\r`),
  "an old log": each((told) => `INFO  jepsen.core - Worker 0 starting\nINFO  jepsen.util - ${row(told)}`),
  "a new log": each((told) => `[12:08:03,850]\tINFO\t[jepsen worker 0] jepsen.print: ${row(told)}\n 0 :ok}`),
};

const small = fc.nat(2);
const step = fc.record({
  f: fc.constantFrom("read", "write", "cas"),
  type: fc.constantFrom("ok", "ok", "fail", "info"),
  key: small,
  values: fc.tuple(small, small),
});

describe("a history in Jepsen's words", () => {
  it.each(Object.entries(FORMS))("has the operations of EDN as %s", (_, write) => {
    fc.assert(
      fc.property(fc.array(step, { minLength: 1 }), fc.boolean(), (steps, isKeyed) => {
        const all = steps.flatMap(({ f, type, key, values }, process): Told[] => {
          const held = (value: unknown) => (isKeyed ? [key, value] : value);
          const value = f === "cas" ? values : values[0];
          return [
            { process: "nemesis", type: "info", f: "start", value: null },
            { process, type: "invoke", f, value: held(f === "read" ? null : value) },
            { process, type, f, value: held(value) },
          ];
        });
        expect(historyIn(write(all)).operations).toEqual(historyIn(asEdn(all)).operations);
      }),
      { numRuns: cases(1_000, 15) },
    );
  });

  const done = (f: string, value: string, more = '"process": 0') =>
    ["invoke", "ok"].map((type) => `{${more}, "type": "${type}", "f": "${f}", "value": ${value}}\n`).join("");

  it("has the values of JSON in JSON, with every digit of a whole number", () => {
    const verdict = (written: string, read: string) => check(done("write", written) + done("read", read));
    expect(verdict('{"a": 1.0, "b": "\\u00e9: //"}', '{"b": "é: //", "a": 1}')).toMatch(/^Linearizable/);
    expect(verdict("9007199254740993", "9007199254740992")).toMatch(/^Not linearizable. Line 4: /);
    expect(verdict("1", '"1"')).toContain('read "1" from the register');
    expect(check(done("read", "null"))).toMatch(/^Linearizable/);
    expect(check(done("read", "null"), '{"a": 1}')).toContain('It could then hold {"a" 1}.');
  });

  it("may name its clients, and have the register beside the value", () => {
    const at = (key: string) => `"client": "alice", "key": "${key}"`;
    const written = done("write", "1", at("x")) + done("write", "2", at("y"));
    expect(check(written + done("read", "1", at("x")))).toMatch(/^Linearizable/);
    expect(check(written + done("read", "2", at("x")))).toContain('Line 6: process alice read 2 from register "x"');
    expect(check(written + done("read", "2"))).toBe('line 5: "key" must name a register, as in the other lines');
  });

  it("may have the reason of a failure in place of its value", () => {
    const lines = [
      "0 :invoke :write [7 1]",
      "0 :info :write :timed-out",
      "1 :invoke :read [7 nil]",
      "1 :ok :read [7 1]",
    ];
    expect(check(lines.join("\n"))).toMatch(/^Linearizable/);
  });

  it.runIf(everyCase)("is refused where it has more lines than fit into memory", () => {
    expect(check("0 :invoke :read nil\n".repeat(1_000_001))).toMatch(/^line 1000001: is one too many: /);
  });

  it.each([
    ["0 :invoke :write 1\n0 :ok :write", 'line 2: must be an operation as in "0 :invoke :write 1", not "0 :ok :write"'],
    ["0 :invoke :cas [1 2]\n0 :ok :cas [1", "line 2: must be an operation as in"],
    ["0 :invoke :read nil\n0 :okay :read 1", "line 2: :type must be :invoke, :ok, :fail, :info, not :okay"],
    [done("txn", "[]"), 'line 1: "f" must be "read", "write", "cas": only registers can be checked, and "txn" is a'],
    [done("write", '[["w", 9, 1]]'), 'line 1: the "write" is a transaction'],
    [done("write", "1") + done("incr", "1", '"process": "bob"'), 'line 3: "f" must be "read", "write", "cas"'],
    [done("write", "None"), "line 1: None is no value of JSON"],
    [`{"history": [${done("write", "1")}]}`, 'line 1: the operation has no "process": a history in JSON is a list'],
    ["process,type,f,value\n0,invoke,read,", "is no history: it begins neither as EDN nor as JSON does"],
  ])("is refused with the line and the reason: %j", (text, problem) => {
    expect(check(text)).toContain(problem);
  });
});

describe("a history in which nothing was answered", () => {
  it.each(["0 :fail :write 1", "0 :info :write 1", ""])("is not called linearizable: %j", (end) => {
    const text = `0 :invoke :write 1\n${end}\n1 :invoke :read nil\n`;
    expect(check(text)).toMatch(/^Unknown: nothing was answered/);
    expect(check(`${text}1 :ok :read nil`)).toMatch(/^Linearizable/);
  });
});

describe("a history of ours", () => {
  it("is read as one list too, as a program saves that of the library", () => {
    const all = ["invoke", "ok"].map((type, time) => ({ process: "c1.0", type, f: "put", id: "7", value: "w1", time }));
    const { operations } = historyIn(all.map((told) => JSON.stringify(told)).join("\n"));
    expect(operations).toHaveLength(1);
    expect(historyIn(JSON.stringify(all, undefined, 2)).operations).toEqual(operations);
  });
});
