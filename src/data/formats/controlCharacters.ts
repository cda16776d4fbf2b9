/** Replaces the characters with which a user's text could move the cursor, change colours or reverse a line. */
export function removeControlCharacters(text: string): string {
  return text.replace(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]+/gu, " ");
}
