/** Keeps the labels around a circle apart. Positions and gaps are fractions of a full circle. */

const MAX_PASSES = 200;

/** Sorts `marks` clockwise, and gives each a label near it, about `wantedGap` or more from its neighbours' labels. */
export function spreadLabels<Mark extends { readonly position: number }>(
  marks: readonly Mark[],
  wantedGap: number,
): readonly (Mark & { readonly labelAt: number })[] {
  const gap = Math.min(wantedGap, 1 / marks.length);
  const labels = marks.toSorted((a, b) => a.position - b.position).map((mark) => ({ ...mark, labelAt: mark.position }));
  for (let pass = 0; pass < MAX_PASSES; pass += 1) {
    for (const [index, label] of labels.entries()) {
      const previous = labels.at(index - 1) ?? label;
      const overlap = Math.max(0, gap - (label.labelAt - previous.labelAt + (index === 0 ? 1 : 0)));
      previous.labelAt -= overlap / 2;
      label.labelAt += overlap / 2;
    }
  }
  return labels;
}
