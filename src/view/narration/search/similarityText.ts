const MAX_DECIMALS = 6;

/** Two decimals, or more just below 1, where all colours lie. */
function chooseDecimals(score: number): number {
  const gap = 1 - score;
  const roundsToOne = gap < 10 ** -MAX_DECIMALS / 2;
  return roundsToOne || gap >= 0.01 ? 2 : Math.min(MAX_DECIMALS, 1 - Math.floor(Math.log10(gap)));
}

export function formatSimilarity(score: number, decimals: number = chooseDecimals(score)): string {
  return score
    .toFixed(decimals)
    .replace(/^-(?=0\.0+$)/, "")
    .replace("-", "−");
}
