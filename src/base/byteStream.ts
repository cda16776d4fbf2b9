/**
 * A byte stream writer and reader with variable-length integers. The result is a string, which uses less memory than a
 * byte array.
 */
import { assert } from "./assert.ts";

const floatBytes = new DataView(new ArrayBuffer(8));

/** Number of bytes that `String.fromCharCode` gets at once; engines limit the number of arguments of a call. */
const BYTES_PER_CALL = 8_192;

export function varintLength(value: number): number {
  let length = 1;
  for (let remaining = value; remaining >= 128; remaining = Math.floor(remaining / 128)) length += 1;
  return length;
}

export class ByteWriter {
  private bytes = new Uint8Array(1_024);
  private length = 0;

  byte(value: number): void {
    this.reserve(1);
    this.bytes[this.length] = value;
    this.length += 1;
  }

  /** Writes an integer from 0 to 2^53, seven bits to the byte, the lowest first. */
  varint(value: number): void {
    this.reserve(8);
    let remaining = value;
    while (remaining >= 128) {
      this.bytes[this.length] = (remaining % 128) + 128;
      this.length += 1;
      remaining = Math.floor(remaining / 128);
    }
    this.bytes[this.length] = remaining;
    this.length += 1;
  }

  float(value: number): void {
    floatBytes.setFloat64(0, value, true);
    for (let index = 0; index < 8; index += 1) this.byte(floatBytes.getUint8(index));
  }

  /** Everything written so far, as a text of characters below 256. */
  finish(): string {
    let text = "";
    for (let offset = 0; offset < this.length; offset += BYTES_PER_CALL) {
      text += String.fromCharCode(...this.bytes.subarray(offset, Math.min(offset + BYTES_PER_CALL, this.length)));
    }
    return text;
  }

  private reserve(count: number): void {
    if (this.length + count <= this.bytes.length) return;
    const larger = new Uint8Array(2 * this.bytes.length + count);
    larger.set(this.bytes);
    this.bytes = larger;
  }
}

export class ByteReader {
  private readonly bytes: string;
  private offset = 0;

  constructor(bytes: string) {
    this.bytes = bytes;
  }

  byte(): number {
    assert(this.offset < this.bytes.length, "the bytes end too early");
    this.offset += 1;
    return this.bytes.charCodeAt(this.offset - 1);
  }

  varint(): number {
    const first = this.byte();
    if (first < 128) return first;
    let value = first - 128;
    let scale = 128;
    for (;;) {
      const next = this.byte();
      if (next < 128) return value + next * scale;
      value += (next - 128) * scale;
      scale *= 128;
    }
  }

  float(): number {
    for (let index = 0; index < 8; index += 1) floatBytes.setUint8(index, this.byte());
    return floatBytes.getFloat64(0, true);
  }
}
