/** The row that says where each cluster is safer than a default installation. It precedes the results even on a phone. */
import { type ReactNode, useMemo } from "react";
import type { ClusterSetup, DrillColumn } from "../../../../drill/drillTypes.ts";
import { nameSystem } from "../../../../drill/setupText.ts";
import { applyChange } from "../../../../drill/suggestions/applyChange.ts";
import { compareWithDefaults } from "../../../../drill/vendorDefaults.ts";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { findColumnTarget, withCluster } from "./clusterList.ts";
import { getDrillSession } from "./drillSession.ts";

export function VendorDefaults({ columns }: { readonly columns: readonly DrillColumn[] }): ReactNode {
  const drill = getDrillSession(useServices());
  const comparisons = useMemo(
    () =>
      columns.map(({ setup }) => {
        const { sentences, settings } = compareWithDefaults(setup);
        const changedSetup = settings.length === 0 ? undefined : applyChange(setup, { settings });
        return {
          text: sentences.join(" "),
          offer: changedSetup && { setup: changedSetup, ...findColumnTarget(columns, changedSetup) },
        };
      }),
    [columns],
  );
  /** The default becomes the first column, because the headline is about that one. */
  const test = (lastIndex: number, setup: ClusterSetup): void => {
    const clusters = withCluster(columns, lastIndex, { name: "", setup });
    drill.setClusters([...clusters.slice(lastIndex), ...clusters.slice(0, lastIndex)]);
  };
  if (comparisons.every(({ text }) => text === "")) return null;
  return (
    <tr className="drill-facts small">
      <td className="drill-corner" />
      {comparisons.map(({ text, offer }, index) => (
        <td key={index}>
          <p className="warning">{text}</p>
          {offer === undefined || offer.kind === "existing" ? null : (
            <LinkButton onPress={() => test(offer.index, offer.setup)}>
              Test the default{offer.kind === "last" ? " instead of the last column" : ""}
              <span className="sr-only">: {nameSystem(offer.setup)}</span>
            </LinkButton>
          )}
        </td>
      ))}
    </tr>
  );
}
