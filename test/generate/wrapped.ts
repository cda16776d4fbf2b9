/** `text` as lines of at most 124 characters, for documentation pages that are made from the code. */
export function wrapped(text: string): string {
  return text.replace(/(.{1,124})(?: |$)/g, "$1\n").trimEnd();
}
