/** Adds and replaces the table's clusters, and keeps their names distinct. */

import { deepEqual } from "../../../../base/equality.ts";
import { plural } from "../../../../base/formatText.ts";
import { configOfSetup } from "../../../../drill/clusterSetup.ts";
import { planColumn } from "../../../../drill/drillPlan.ts";
import type { ClusterSetup, DrillCluster, DrillColumn } from "../../../../drill/drillTypes.ts";
import { configWithoutVectors, presetOfSetup } from "../../../../drill/setupChanges.ts";
import { chooseDistinctName, nameSetup } from "../../../../drill/setupText.ts";

/** What tells a default name from the same name of another column. */
const NAME_SUFFIX_PATTERN = /(, \d+ replicas?)?( \(\d\))?$/;

/** A column names its number of replicas if the first column has the same database with another number. */
function chooseDefaultName(setup: ClusterSetup, otherClusters: readonly DrillCluster[]): string {
  const name = nameSetup(setup);
  const count = (candidate: ClusterSetup): number => configWithoutVectors(candidate).cluster.replicaCount;
  const isResized = otherClusters
    .slice(0, 1)
    .some(
      (cluster) =>
        presetOfSetup(cluster.setup)?.database === presetOfSetup(setup)?.database &&
        count(cluster.setup) !== count(setup),
    );
  return isResized ? `${name}, ${plural(count(setup), "replica")}` : name;
}

/** The index of the column that has this cluster, if any. */
export function findColumn(columns: readonly DrillColumn[], setup: ClusterSetup): number | undefined {
  const { testedSetup } = planColumn({ name: "", setup });
  // One setup may spell out a value that the other takes from its preset, and a database can have several presets.
  const index = columns.findIndex(
    (column) =>
      presetOfSetup(column.setup)?.database === presetOfSetup(setup)?.database &&
      deepEqual(configOfSetup(column.testedSetup), configOfSetup(testedSetup)),
  );
  return index < 0 ? undefined : index;
}

/** Puts `cluster` at `index`, which may be one past the end. An empty name becomes the setup's default name. */
export function withCluster(
  clusters: readonly DrillCluster[],
  index: number,
  { name, setup }: DrillCluster,
): readonly DrillCluster[] {
  const otherClusters = clusters.toSpliced(index, 1);
  const takenNames = otherClusters.map((cluster) => cluster.name);
  const baseName = name === "" ? chooseDefaultName(setup, otherClusters) : name;
  return clusters.toSpliced(index, 1, { name: chooseDistinctName(baseName, takenNames), setup });
}

/**
 * What the form starts with. A default name is left empty, so that it follows the settings. A new column starts from the
 * first one.
 */
export function draftOfColumn(clusters: readonly DrillCluster[], index: number): DrillCluster {
  const cluster = clusters[index];
  if (cluster === undefined) return { name: "", setup: clusters[0]?.setup ?? {} };
  const { name, setup } = cluster;
  return { name: name.replace(NAME_SUFFIX_PATTERN, "") === nameSetup(setup) ? "" : name, setup };
}
