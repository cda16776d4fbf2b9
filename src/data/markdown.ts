/** Makes `text` appear literally and on one line, so that it is safe in a table cell or a link's label. */
export function escapeMarkdown(text: string): string {
  return text.replace(/[\\`*_[\]<>|&~]/g, "\\$&").replace(/\s+/g, " ");
}

/** Shows `text` as inline code, whatever backticks it contains. Not for table cells, where a "|" would end the cell. */
export function formatMarkdownCode(text: string): string {
  const longestRun = (text.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 0);
  const fence = "`".repeat(longestRun + 1);
  const padding = longestRun === 0 ? "" : " ";
  return `${fence}${padding}${text.replace(/[\r\n]+/g, " ")}${padding}${fence}`;
}
