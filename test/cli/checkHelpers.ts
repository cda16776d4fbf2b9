/** A line as Jepsen writes it. */
export function line(process: number | string, type: string, f: string, value: string): string {
  return `{:type :${type}, :f :${f}, :value ${value}, :time 3291485317, :process ${process}, :index 0}`;
}

/** An operation that nothing overlaps. */
export function sequentialOperation(process: number, f: string, value: string): readonly string[] {
  return [line(process, "invoke", f, f === "read" ? "nil" : value), line(process, "ok", f, value)];
}
