/** All sums are scaled down when the total reaches this value, to prevent overflow. */
const RESCALE_THRESHOLD = 1e200;

/** The p-value of a two-sided sign test with `winsA` wins and `winsB` losses. */
export function signTestPValue(winsA: number, winsB: number): number {
  const pairs = winsA + winsB;
  const fewerWins = Math.min(winsA, winsB);
  // The binomial coefficient for `index`, the sum of coefficients up to `fewerWins`, and the sum of all coefficients.
  let [combinations, tail, totalCombinations] = [1, 0, 0];
  for (let index = 0; index <= pairs; index += 1) {
    if (index <= fewerWins) tail += combinations;
    totalCombinations += combinations;
    combinations *= (pairs - index) / (index + 1);
    if (totalCombinations < RESCALE_THRESHOLD) continue;
    combinations /= RESCALE_THRESHOLD;
    tail /= RESCALE_THRESHOLD;
    totalCombinations /= RESCALE_THRESHOLD;
  }
  return Math.min(1, (2 * tail) / totalCombinations);
}
