/** Makes `text` appear literally and on one line, so that it is safe in a table cell or a link's label. */
export function escapeMarkdown(text: string): string {
  return text.replace(/[\\`*_[\]<>|&~]/g, "\\$&").replace(/\s+/g, " ");
}

/** Shows `text` as inline code, whatever backticks it contains. Not for table cells, where a "|" would end the cell. */
export function formatMarkdownCode(text: string): string {
  const longestRun = (text.match(/`+/g) ?? []).reduce((longest, run) => Math.max(longest, run.length), 0);
  const fence = "`".repeat(longestRun + 1);
  const padding = longestRun === 0 ? "" : " ";
  return `${fence}${padding}${text.replace(/[\r\n]+/g, " ")}${padding}${fence}`;
}

/** Markdown that stays inside its cell: on one line, and with every "|" escaped once. */
function confineToCell(markdown: string): string {
  return markdown.replace(/[\r\n]+/g, " ").replace(/\\.|\|/g, (match) => (match === "|" ? "\\|" : match));
}

/**
 * The cells are Markdown, so pass users' text through {@link escapeMarkdown}. `alignment` applies to all columns but
 * the first, which names the rows.
 */
export function formatMarkdownTable(
  header: readonly string[],
  rows: readonly (readonly string[])[],
  alignment: "left" | "right" = "left",
): string {
  const rule = header.map((_, column) => (column > 0 && alignment === "right" ? "---:" : "---"));
  return [header, rule, ...rows].map((cells) => `| ${cells.map(confineToCell).join(" | ")} |`).join("\n");
}
