/** The envelope icon for a hint: a write held for an unreachable replica. Shared by the stage, messages and legend. */

/** Size in CSS pixels of an envelope beside a text. */
export const ENVELOPE_SIZE = { width: 17, height: 12 };

/** SVG path data of an envelope around the origin: its body, and its flap. */
export function envelopePaths(width: number, height: number): readonly [body: string, flap: string] {
  const [x, y] = [width / 2, height / 2];
  return [`M${-x} ${-y}H${x}V${y}H${-x}Z`, `M${1.5 - x} ${1.5 - y}L0 ${height * 0.12}L${x - 1.5} ${1.5 - y}`];
}
