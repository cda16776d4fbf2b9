/** Matches an equation such as "W + R > 5", or a duration such as "150 ms". */
const QUANTITY = /(\b(?:W \+ )?[NWR] [=>] (?:\d+|N)\b|\b\d+(?:\.\d+)? m?s\b)/;

/** Renders text so that no line breaks inside an equation or between a number and its unit. */
export function UnbrokenText({ text }: { readonly text: string }) {
  // Splitting on a capturing group puts the matches at the odd positions.
  return text.split(QUANTITY).map((piece, at) =>
    at % 2 === 0 ? (
      piece
    ) : (
      <span key={`${at} ${piece}`} className="unbroken">
        {piece}
      </span>
    ),
  );
}
