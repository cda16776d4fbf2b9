// Finds the places where two parts of the screen disagree with each other, or with the exported history.
import { nameOf } from "../../src/base/ids.ts";
import type { ExportedRequest } from "./exportedHistory.ts";
import { PRODUCT } from "./itemWalk.ts";
import type { Screen } from "./screenReading.ts";

type Row = Screen["rows"][number];

const WRITE_WORDS = ["unknown", "refused", "late"] as const;
const LOSS_WORDS = ["lost", "at risk"] as const;

function says(text: string | undefined, word: string): boolean {
  return new RegExp(`(?<!not |nothing )\\b${word}\\b`).test(text ?? "");
}

/** Every number that `text` gives for writes with this outcome, as in "3 writes lost", "lost ×3" or "lost 3 writes". */
function listCounts(text: string, word: string): readonly number[] {
  const noun = "(?:acknowledged )?writes?";
  const before = `(?<![\\w€])(\\d[\\d,]*) (?:more )?(?:${noun} )?(?:is |are |was |were |has already been |have already been )?${word}\\b`;
  const after = `(?<!mode )${word} (?:×([\\d,]+)|([\\d,]+) ${noun})`;
  return [...text.matchAll(new RegExp(`${before}|${after}`, "g"))].map((match) =>
    Number((match[1] ?? match[2] ?? match[3] ?? "").replaceAll(",", "")),
  );
}

/** The dialog lists every outcome, so an outcome that it does not name has no writes. */
function countInDialog({ dialog }: Screen, word: string): number {
  return listCounts(dialog, word)[0] ?? 0;
}

function* checkCounts(screen: Screen, requests: readonly ExportedRequest[]): Generator<string> {
  const { toolbar, headline, caption, markers, dialog, rows } = screen;
  // A sentence about one replication mode counts only that mode's writes.
  const wholeRunHeadline = headline.replace(/\w+ mode [^.]*\./g, "");
  for (const word of [...WRITE_WORDS, ...LOSS_WORDS]) {
    const count = countInDialog(screen, word);
    for (const text of [toolbar, wholeRunHeadline, ...markers])
      if (listCounts(text, word).some((other) => other !== count))
        yield `"${text}", but the dialog counts ${count} ${word}`;
    const rowCount = rows.filter(({ text }) => says(text, word)).length;
    if (rowCount > count) yield `${rowCount} rows are ${word}, but the dialog counts ${count}`;
    if (count > 0 && screen.isToolbarGreen) yield `${count} ${word}, but the toolbar is green`;
  }
  const total = [...WRITE_WORDS, "not sent"].reduce((sum, word) => sum + countInDialog(screen, word), 0);
  if (listCounts(toolbar, "unsuccessful").some((count) => count !== total)) yield `"${toolbar}", but "${dialog}"`;
  for (const word of WRITE_WORDS) {
    const exportedCount = requests.filter((request) => request.kind === "write" && request.word === word).length;
    if (exportedCount !== countInDialog(screen, word)) yield `the history has ${exportedCount} ${word}: "${dialog}"`;
  }
  for (const word of LOSS_WORDS)
    if (
      says(toolbar, word) !== countInDialog(screen, word) > 0 &&
      !toolbar.includes("0 writes") &&
      !/violat/i.test(toolbar)
    )
      yield `the toolbar says "${toolbar}", and the dialog "${dialog}"`;
  for (const text of countInDialog(screen, "lost") === 0 && countInDialog(screen, "at risk") > 0
    ? screen.lossNotes
    : [])
    if (says(text, "lost")) yield `"${text}", but the writes are only at risk`;
  if (screen.acknowledgedByMode.reduce((sum, count) => sum + count, 0) !== screen.acknowledged)
    yield `the modes acknowledged ${screen.acknowledgedByMode} writes, and the run ${screen.acknowledged}`;
  for (const text of [toolbar, dialog, headline, caption])
    if (/writes?( (is|are|have|has))? fail(ed|ing)|failed write|(lost|risk), [\d,]+ failed/i.test(text))
      yield `"${text}" calls a write failed`;
}

/** The panel and the History view list the product's latest requests of each client in the order of the history. */
function findExported(requests: readonly ExportedRequest[], client: string, kind: string, fromEnd: number) {
  return requests
    .filter((other) => other.id === PRODUCT && other.client === client && other.kind === kind)
    .at(-fromEnd);
}

function* checkRow({ operation, text, receipt }: Row, { word }: ExportedRequest, screen: Screen): Generator<string> {
  const isPlain = word === "acknowledged" || word === "answered";
  if (!isPlain && !says(text, word)) yield `the history calls "${text}" ${word}`;
  for (const other of [...WRITE_WORDS, "failed", "waiting"])
    if (other !== word && says(text, other)) yield `the history calls "${text}" ${word}`;
  const loss = LOSS_WORDS.find((candidate) => says(text, candidate));
  if (receipt !== undefined && !says(receipt, loss ?? word)) yield `"${text}" has the receipt "${receipt}"`;
  if (!says(text, "stale")) return;
  if (screen.isToolbarGreen) yield `"${text}", but the toolbar is green`;
  if (operation === screen.rows.at(-1)?.operation && screen.caption.includes("not stale"))
    yield `"${text}" has the caption "${screen.caption}"`;
}

function* checkRequests(screen: Screen, requests: readonly ExportedRequest[]): Generator<string> {
  const rows = screen.rows.filter(({ operation }) => !operation.isBackground && operation.outcome !== "skipped");
  const isQuiet = screen.rows.every(({ operation }) => !operation.isBackground);
  for (const [index, row] of isQuiet ? rows.entries() : []) {
    const { clientId, kind } = row.operation;
    const later = rows.slice(index).filter(({ operation }) => operation.clientId === clientId);
    const fromEnd = later.filter(({ operation }) => operation.kind === kind).length;
    const request = findExported(requests, nameOf(clientId), kind, fromEnd);
    if (request === undefined) yield `the history lacks "${row.text}"`;
    else yield* checkRow(row, request, screen);
    const warning =
      later.length === 1 ? screen.clientLabels[Number(nameOf(clientId).slice(1)) - 1]?.warning : undefined;
    if (warning !== undefined && !says(row.text, warning.startsWith("missed its") ? "stale" : warning))
      yield `the client says "${warning}" about "${row.text}"`;
  }
}

function* checkBars(screen: Screen, requests: readonly ExportedRequest[]): Generator<string> {
  const productRequests = requests.filter(({ id }) => id === PRODUCT);
  for (const { operation, text } of screen.bars) {
    const word = productRequests[operation.id]?.word ?? "absent";
    const saysWord = [...WRITE_WORDS, "failed"].find((candidate) => says(text, candidate));
    const expected = ["acknowledged", "answered", "stale", "waiting"].includes(word) ? undefined : word;
    if (saysWord !== expected) yield `the History view has "${text}", which the history calls ${word}`;
  }
}

function* checkReplicas(screen: Screen): Generator<string> {
  for (const { replicaId, isStaleOnStage, mapCaption, mapState, tab, tabForProduct } of screen.replicas) {
    const name = nameOf(replicaId);
    const mapWord = ["missing", "deleted", "not yet applied"].includes(mapState) ? "stale" : mapState;
    const tabWord = tabForProduct.replace(/^(lacks )?\d+ /, "");
    const isFault = (word: string) => ["stale", ...LOSS_WORDS].includes(word);
    if (isFault(tabWord) && mapWord !== tabWord)
      yield `on ${name}, the map says "${mapState}" and the tab "${tabForProduct}"`;
    if (mapWord !== "stale" && isFault(mapWord) && !says(mapCaption, mapWord) && !says(mapCaption, "lost"))
      yield `on ${name}, the product is ${mapState}, but the map's caption is "${mapCaption}"`;
    if ((mapState === "stale" && !isStaleOnStage && !screen.hasConflict) || (mapState === "held" && isStaleOnStage))
      yield `on ${name}, the map says "${mapState}", and the stage does not`;
    for (const text of [mapCaption, tab])
      if (says(text, "at risk") && !says(text, "lacks")) yield `"${text}" reads as if ${name} held the writes at risk`;
    if (says(mapCaption, "wrong")) yield `the map's caption "${mapCaption}" has a word of its own`;
    for (const word of LOSS_WORDS)
      for (const text of [mapCaption, tab])
        if (listCounts(text, word).some((count) => count > countInDialog(screen, word)))
          yield `${name} has "${text}", but the dialog says "${screen.dialog}"`;
    const write = screen.rows.findLast(({ operation }) => operation.kind === "write");
    const isOnlyWrite = screen.rows.filter(({ operation }) => operation.kind === "write").length === 1;
    const loss = LOSS_WORDS.find((word) => says(write?.text, word));
    if (isOnlyWrite && isFault(mapWord) && mapWord !== (loss ?? "stale"))
      yield `on ${name}, the map says "${mapState}" about "${write?.text}"`;
  }
}

/** With a leader, a write that a later one has replaced cannot be current again unless the later one is undone. */
export function findRevivedWrites(before: Screen, after: Screen): readonly string[] {
  return after.rows.flatMap(({ operation, text }) => {
    const earlier = before.rows.find((row) => row.operation.requestId === operation.requestId);
    return says(earlier?.text, "replaced") && text.includes("✓") ? `"${text}" was "${earlier?.text}"` : [];
  });
}

function* checkCaption({ caption, rows }: Screen): Generator<string> {
  for (const word of LOSS_WORDS) {
    const price = new RegExp(`^(\\S+) was acknowledged, but is ${word}`).exec(caption)?.[1];
    if (price !== undefined && !rows.some(({ text }) => text.includes(price) && says(text, word)))
      yield `no row agrees with the caption "${caption}"`;
  }
  const price = /learns that (\S+) is acknowledged/.exec(caption)?.[1];
  if (price !== undefined && rows.some(({ text }) => text.includes(price) && says(text, "late")))
    yield `"${caption}" does not say that the acknowledgement is late`;
}

/** `barRequests` is the history up to the moment that the History view shows. */
export function findContradictions(
  screen: Screen,
  requests: readonly ExportedRequest[],
  barRequests = requests,
): readonly string[] {
  return [
    ...checkCounts(screen, requests),
    ...checkRequests(screen, requests),
    ...checkBars(screen, barRequests),
    ...checkReplicas(screen),
    ...checkCaption(screen),
  ];
}
