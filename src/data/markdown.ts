/** Makes `text` appear literally and on one line, so that it is safe in a table cell or a link's label. */
export function escapeMarkdown(text: string): string {
  return text.replace(/[\\`*_[\]<>|&~]/g, "\\$&").replace(/\s+/g, " ");
}
