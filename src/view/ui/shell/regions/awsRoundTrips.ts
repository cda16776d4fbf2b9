/**
 * Distances between real places: mean round trips between regions of AWS on 5 June 2020, in milliseconds. Source:
 * `latency_aws/2020_06_05` in github.com/vitorenesduarte/fantoch, the data of Enes and others (EuroSys 2021).
 */

export const AWS_REGIONS: readonly string[] = [
  "Virginia",
  "Oregon",
  "Ireland",
  "Frankfurt",
  "Mumbai",
  "Singapore",
  "Tokyo",
  "Sydney",
  "São Paulo",
];

/** Round trips in milliseconds from each place to the places after it in the list. */
const ROUND_TRIPS_MS: readonly (readonly number[])[] = [
  [72.5, 70.5, 85.6, 182, 236, 152, 198, 113],
  [127, 158, 223, 163, 101, 139, 180],
  [23.8, 118, 187, 204, 254, 184],
  [112, 178, 244, 282, 203],
  [63.1, 137, 143, 299],
  [77, 90.5, 338],
  [104, 268],
  [309],
  [],
];

/** Round trip within a region in milliseconds. The measured values were from 0.09 to 0.3 ms. */
export const INTRA_REGION_ROUND_TRIP_MS = 0.3;

/** The measured round trip between two places in milliseconds; undefined for a place that is not in the list. */
export function measuredRoundTripMs(from: string, to: string): number | undefined {
  const [first = -1, second = -1] = [from, to].map((name) => AWS_REGIONS.indexOf(name)).sort((a, b) => a - b);
  return first < 0 ? undefined : ROUND_TRIPS_MS[first]?.[second - first - 1];
}
