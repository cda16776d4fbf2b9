/** Makes text safe for SVG files. XML does not allow some control characters, not even as escapes. */

/** Matches everything that is not a character in XML 1.0 (section 2.2 of the specification). */
const INVALID_XML_CHARACTERS = /[^\t\n\r\u{20}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/gu;

/** The text with a blank in place of each character that XML does not allow. */
export function sanitiseXmlText(text: string): string {
  return text.replace(INVALID_XML_CHARACTERS, " ");
}
