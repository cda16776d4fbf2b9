/**
 * Writes a message diagram as a Mermaid `sequenceDiagram`. Mermaid's arrows are horizontal, so each one stands where
 * its message arrived or was lost, directly above its effects.
 */
import { nameOf } from "../../../../../base/ids.ts";
import type {
  DiagramArrow,
  DiagramContent,
  DiagramMark,
  DiagramStep,
} from "../../../../layout/messageDiagram/diagramContent.ts";
import { sanitiseXmlText } from "../../../drawing/figures/xmlText.ts";

/** All ASCII punctuation that could be syntax or markup, and the pilcrow and degree sign of Mermaid's placeholders. */
const SPECIAL_CHARACTERS = /["#$%&*;<>@[\\\]^_`{|}~¶°]|:(?! )/g;

/** One line of plain text. Mermaid reads `#59;` as the character with that code, and needs a text in every statement. */
function escapeText(text: string): string {
  const line = sanitiseXmlText(text).replace(/\s+/g, " ").trim();
  const escaped = line.replace(SPECIAL_CHARACTERS, (character) => `#${character.charCodeAt(0)};`);
  // At the start of a text, "wrap:" and "nowrap:" are options.
  return escaped.replaceAll("wrap:", "wrap#58;") || "#32;";
}

function withRemarks(text: string, ...remarks: readonly (string | undefined)[]): string {
  const remark = remarks.filter(Boolean).join(", ");
  return escapeText(remark === "" ? text : `${text} (${remark})`);
}

function formatArrow({ from, to, label, fate, isMinor }: DiagramArrow): string {
  const head = { arrived: ">>", lost: "x", inFlight: ")" }[fate];
  const text = withRemarks(label, fate === "inFlight" ? "in flight" : undefined);
  return `${nameOf(from)}${isMinor ? "--" : "-"}${head}${nameOf(to)}: ${text}`;
}

function formatMark({ address, text, tone, note }: DiagramMark): string {
  return `Note over ${nameOf(address)}: ${withRemarks(text, tone === "logged" ? "logged" : undefined, note)}`;
}

function formatNotes({ actor, band, marks, note }: DiagramStep, { columns }: DiagramContent): readonly string[] {
  const outerColumns = columns.filter((_, index) => index === 0 || index === columns.length - 1);
  const everyone = outerColumns.map(({ address }) => nameOf(address)).join(",");
  return [
    ...(band === undefined ? [] : [`Note over ${everyone}: ${escapeText(band.text)}`]),
    ...marks.map(formatMark),
    ...(note ? [`Note over ${actor === undefined ? everyone : nameOf(actor)}: ${escapeText(note)}`] : []),
  ];
}

/** The index of the step above which an arrow stands, or the number of steps if it stands below them all. */
function findNextStep({ start, end, fate }: DiagramArrow, steps: readonly DiagramStep[]): number {
  const next = fate === "inFlight" ? -1 : (end.step ?? steps.findIndex(({ at }) => at > end.at));
  return next < 0 ? steps.length : Math.max(next, (start.step ?? 0) + 1);
}

/** `footLines` become comments, which are not escaped and so must not hold users' texts. */
export function formatMermaid(content: DiagramContent, title: string, footLines: readonly string[]): string {
  const { columns, steps, operations } = content;
  const arrows = [...content.arrows].sort((a, b) => a.end.at - b.end.at);
  const arrowsAbove = (index: number): readonly string[] =>
    arrows.filter((arrow) => findNextStep(arrow, steps) === index).map(formatArrow);
  const statements = [
    `title ${escapeText(title)}`,
    ...footLines.map((line) => `%% ${line}`),
    ...columns.map(({ address, name, detail }) => `participant ${nameOf(address)} as ${withRemarks(name, detail)}`),
    ...(steps[0]?.status.members ?? [])
      .filter(({ address, role }) => role === "leader" && columns.some((column) => column.address === address))
      .map(({ address, term }) => `Note over ${nameOf(address)}: leader, term ${term}`),
    ...steps.flatMap((step, index) => [
      ...arrowsAbove(index),
      ...operations
        .filter(({ firstStep = 0 }) => firstStep === index)
        .map(({ client }) => `activate ${nameOf(client)}`),
      ...operations.filter(({ lastStep }) => lastStep === index).map(({ client }) => `deactivate ${nameOf(client)}`),
      ...formatNotes(step, content),
    ]),
    ...arrowsAbove(steps.length),
    // Mermaid draws a bar only once it has ended.
    ...operations
      .filter(({ lastStep }) => lastStep === undefined)
      .flatMap(({ client }) => [`Note over ${nameOf(client)}: still waiting`, `deactivate ${nameOf(client)}`]),
  ];
  return `sequenceDiagram\n${statements.map((statement) => `  ${statement}\n`).join("")}`;
}
