import { formatCount, formatList } from "../../store/format.ts";

/**
 * Describes the entries hidden in a collapsed log, such as "entries 102 to 148 and 152 to 247". Empty if none are
 * hidden.
 */
export function describeOmittedEntries(indices: readonly number[]): string {
  const spans = indices.flatMap((index, position) => {
    const previous = indices[position - 1] ?? index - 1;
    if (index === previous + 1) return [];
    return [
      index === previous + 2 ? formatCount(index - 1) : `${formatCount(previous + 1)} to ${formatCount(index - 1)}`,
    ];
  });
  if (spans.length === 0) return "";
  return `${spans.length === 1 && !spans[0]?.includes(" ") ? "entry" : "entries"} ${formatList(spans)}`;
}
