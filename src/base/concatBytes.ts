export function concatBytes(chunks: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(chunks.reduce((length, portion) => length + portion.length, 0));
  let at = 0;
  for (const portion of chunks) {
    whole.set(portion, at);
    at += portion.length;
  }
  return whole;
}
