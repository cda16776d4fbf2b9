/** The row that says where each cluster is safer than a default installation. It precedes the results even on a phone. */
import { type ReactNode, useMemo } from "react";
import type { ClusterSetup, DrillColumn } from "../../../../drill/drillTypes.ts";
import { nameSystem } from "../../../../drill/setupText.ts";
import { applyChange } from "../../../../drill/suggestions/applyChange.ts";
import { compareWithDefaults } from "../../../../drill/vendorDefaults.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { findColumn, withCluster } from "./clusterList.ts";
import { getDrillSession } from "./drillSession.ts";

export function VendorDefaults({ columns }: { readonly columns: readonly DrillColumn[] }): ReactNode {
  const drill = getDrillSession(useServices());
  const comparisons = useMemo(
    () =>
      columns.map(({ setup }) => {
        const { sentences, settings } = compareWithDefaults(setup);
        const changedSetup = settings.length === 0 ? undefined : applyChange(setup, { settings });
        const isNew = changedSetup !== undefined && findColumn(columns, changedSetup) === undefined;
        return { text: sentences.join(" "), offer: isNew ? changedSetup : undefined };
      }),
    [columns],
  );
  /** The default becomes the first column, because the headline is about that one. */
  const test = (index: number, setup: ClusterSetup): void => {
    const clusters = withCluster(columns, index, { name: "", setup });
    drill.setClusters([...clusters.slice(index, index + 1), ...clusters.toSpliced(index, 1)]);
  };
  if (comparisons.every(({ text }) => text === "")) return null;
  return (
    <tr className="drill-facts small">
      <td className="drill-corner" />
      {comparisons.map(({ text, offer }, index) => (
        <td key={index}>
          <p className="warning">{text}</p>
          {offer === undefined ? null : (
            <LinkButton onPress={() => drill.requestColumn((column) => test(column, offer))}>
              Test the default
              <span className="sr-only">: {nameSystem(offer)}</span>
            </LinkButton>
          )}
        </td>
      ))}
    </tr>
  );
}
