/** Groups timeline markers that would overlap. Groups depend on the zoom level but not on panning. */

/** Marks at almost the same position, the oldest first. There is at least one. */
export interface MarkCluster<Mark> {
  /** The most important mark, whose shape is drawn. */
  readonly mainMark: Mark;
  readonly marks: readonly Mark[];
}

/**
 * Groups time-ordered markers. A group's `mainMark` is its lowest-ranked marker, and chiefs are at least `maxGap`
 * microseconds apart. A marker for which `continuesCluster` holds joins a group from any distance.
 */
export function clusterMarks<Mark extends { readonly at: number }>(
  marks: readonly Mark[],
  maxGap: number,
  rank: (mark: Mark) => number,
  continuesCluster: (mark: Mark, cluster: MarkCluster<Mark>) => boolean = () => false,
): readonly MarkCluster<Mark>[] {
  const clusters: { mainMark: Mark; marks: Mark[] }[] = [];
  for (const mark of marks) {
    const series = clusters.findLast((cluster) => continuesCluster(mark, cluster));
    const last = series ?? clusters.at(-1);
    if (last === undefined || (mark.at - last.mainMark.at >= maxGap && series === undefined)) {
      clusters.push({ mainMark: mark, marks: [mark] });
      continue;
    }
    last.marks.push(mark);
    if (rank(mark) < rank(last.mainMark)) last.mainMark = mark;
  }
  return clusters;
}
