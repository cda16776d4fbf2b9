/** Matches an equation such as "W + R > 5", or a duration such as "150 ms". */
const QUANTITY_PATTERN = /(\b(?:W \+ )?[NWR] [=>] (?:\d+|N)\b|\b\d+(?:\.\d+)? m?s\b)/;

/** Renders text so that no line breaks inside an equation or between a number and its unit. */
export function UnbrokenText({ text }: { readonly text: string }) {
  // Splitting on a capturing group puts the matches at the odd positions.
  return text.split(QUANTITY_PATTERN).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={`${index} ${part}`} className="nowrap">
        {part}
      </span>
    ),
  );
}
