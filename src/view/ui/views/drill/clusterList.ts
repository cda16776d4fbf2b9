/** Adds and replaces the table's clusters, and keeps their names distinct. */

import { deepEqual } from "../../../../base/equality.ts";
import { plural } from "../../../../base/formatText.ts";
import { configOfSetup } from "../../../../drill/clusterSetup.ts";
import { MAX_DRILL_CLUSTERS, planColumn } from "../../../../drill/drillPlan.ts";
import type { ClusterSetup, DrillCluster, DrillColumn } from "../../../../drill/drillTypes.ts";
import { configWithoutVectors, presetOfSetup } from "../../../../drill/setupChanges.ts";
import { chooseDistinctName, nameSetup } from "../../../../drill/setupText.ts";

/** What tells a default name from the same name of another column. */
const DISTINCTION = /(, \d+ replicas?)?( \(\d\))?$/;

/** A column names its number of replicas if the first column has the same database with another number. */
function nameAmong(setup: ClusterSetup, others: readonly DrillCluster[]): string {
  const name = nameSetup(setup);
  const count = (one: ClusterSetup): number => configWithoutVectors(one).cluster.replicaCount;
  const isResized = others
    .slice(0, 1)
    .some(
      (other) =>
        presetOfSetup(other.setup)?.database === presetOfSetup(setup)?.database && count(other.setup) !== count(setup),
    );
  return isResized ? `${name}, ${plural(count(setup), "replica")}` : name;
}

interface Place {
  readonly kind: "existing" | "new" | "last";
  readonly index: number;
}

/** The column that has this cluster, or else a new one. A full table gives up its last column. */
export function findPlace(columns: readonly DrillColumn[], setup: ClusterSetup): Place {
  const { tested } = planColumn({ name: "", setup });
  // One setup may spell out a value that the other takes from its preset, and a database can have several presets.
  const index = columns.findIndex(
    (column) =>
      presetOfSetup(column.setup)?.database === presetOfSetup(setup)?.database &&
      deepEqual(configOfSetup(column.tested), configOfSetup(tested)),
  );
  if (index >= 0) return { kind: "existing", index };
  return columns.length < MAX_DRILL_CLUSTERS
    ? { kind: "new", index: columns.length }
    : { kind: "last", index: MAX_DRILL_CLUSTERS - 1 };
}

/** Puts `cluster` at `index`, which may be one past the end. An empty name becomes the setup's default name. */
export function withCluster(
  clusters: readonly DrillCluster[],
  index: number,
  { name, setup }: DrillCluster,
): readonly DrillCluster[] {
  const others = clusters.toSpliced(index, 1);
  const taken = others.map((other) => other.name);
  const wanted = name === "" ? nameAmong(setup, others) : name;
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
  return { name: name.replace(DISTINCTION, "") === nameSetup(setup) ? "" : name, setup };
}
