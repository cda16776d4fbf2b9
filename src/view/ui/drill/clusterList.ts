/** Adds and replaces the table's clusters, and keeps their names distinct. */
import type { DrillCluster } from "../../../data/drill/drillTypes.ts";
import { chooseDistinctName, nameSetup } from "../../../data/drill/setupText.ts";

const NUMBER_SUFFIX = / \(\d\)$/;

/** Puts `cluster` at `index`, which may be one past the end. An empty name becomes the setup's default name. */
export function withCluster(
  clusters: readonly DrillCluster[],
  index: number,
  { name, setup }: DrillCluster,
): readonly DrillCluster[] {
  const taken = clusters.toSpliced(index, 1).map((other) => other.name);
  const wanted = name === "" ? nameSetup(setup) : name;
  return clusters.toSpliced(index, 1, { name: chooseDistinctName(wanted, taken), setup });
}

/**
 * What the form starts with. A default name is left empty, so that it follows the settings. A new column starts from the
 * first one.
 */
export function draftOfColumn(clusters: readonly DrillCluster[], index: number): DrillCluster {
  const cluster = clusters[index];
  if (cluster === undefined) return { name: "", setup: clusters[0]?.setup ?? {} };
  const { name, setup } = cluster;
  return { name: name.replace(NUMBER_SUFFIX, "") === nameSetup(setup) ? "" : name, setup };
}
