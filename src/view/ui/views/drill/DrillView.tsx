/** The failover drill as a main view. It asks for the first cluster, or reads a link, and then shows the table. */
import { type ReactNode, useEffect, useState } from "react";
import { useStore } from "zustand";
import { readDrillLink } from "../../../../drill/drillLink.ts";
import type { ClusterSetup } from "../../../../drill/drillTypes.ts";
import { readOpenCluster } from "../../../controllers/config/openCluster.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { loadDrillTables } from "../../../storage/drillTables.ts";
import { ClusterFormDialog } from "../../shared/clusterForm/ClusterFormDialog.tsx";
import { LinkButton } from "../../shared/controls/LinkButton.tsx";
import { type AppServices, useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useHiddenRun } from "../../shared/hooks/useHiddenRun.ts";
import { withCluster } from "./clusterList.ts";
import { DrillResults } from "./DrillResults.tsx";
import { getDrillSession } from "./drillSession.ts";
import "./drill.css";

function openLink(services: AppServices, fragment: string): void {
  const link = readDrillLink(fragment);
  if (link.ok) getDrillSession(services).openLinked(link.value);
  else {
    services.store.getState().closeView();
    services.store.getState().notifyUntilDismissed(link.problem);
  }
  services.store.getState().drillLinkRead();
}

/** The stage's cluster when the view opened. Undefined while it is read, and if a link or one of the table's runs led here. */
function useStageSetup(services: AppServices): ClusterSetup | undefined {
  const [setup, setSetup] = useState<ClusterSetup>();
  useEffect(() => {
    const { drillLink, scenario } = services.store.getState();
    if (drillLink !== undefined || scenario?.drillResult !== undefined) return;
    // If the stage's settings cannot be used, the form starts from the default cluster.
    const hasTable = getDrillSession(services).store.getState().table !== undefined;
    void readOpenCluster(services).then((current) => setSetup(current?.setup ?? (hasTable ? undefined : {})));
  }, [services]);
  return setup;
}

function EarlierTables(): ReactNode {
  const openDrillLink = useViewState((state) => state.openDrillLink);
  const [tables] = useState(loadDrillTables);
  if (tables.length === 0) return null;
  return (
    <details>
      <summary className="pad-y-1">Your earlier tables</summary>
      {tables.map(({ names, fragment }) => (
        <p key={fragment}>
          <LinkButton isStandalone onPress={() => openDrillLink(fragment)}>
            {names.join(" · ")}
          </LinkButton>
        </p>
      ))}
    </details>
  );
}

export default function DrillView(): ReactNode {
  const services = useServices();
  const drill = getDrillSession(services);
  const { table, searches, answeredStageSetup } = useStore(drill.store);
  const link = useViewState((state) => state.drillLink);
  const stageSetup = useStageSetup(services);
  useHiddenRun(services);
  useEffect(() => {
    drill.resume();
    return () => drill.suspend();
  }, [drill]);
  useEffect(() => {
    if (link !== undefined) void notifyOnError(services, () => openLink(services, link));
  }, [services, link]);
  const stageKey = JSON.stringify(stageSetup);
  const noteAnswer = (): void => drill.store.setState({ answeredStageSetup: stageKey });
  const isKnown =
    stageKey === answeredStageSetup || table?.value.columns.some(({ setup }) => JSON.stringify(setup) === stageKey);
  return (
    <div className="drill">
      {table === undefined ? (
        <h2 className="drill-headline bold">What happens to your cluster when something fails?</h2>
      ) : (
        <DrillResults
          progress={table}
          searches={searches}
          offeredSetup={isKnown ? undefined : stageSetup}
          onOfferAnswered={noteAnswer}
        />
      )}
      {table === undefined && stageSetup !== undefined ? (
        <ClusterFormDialog
          title="Test my cluster"
          initial={{ name: "", setup: stageSetup }}
          purpose="drill"
          submitLabel="Run the drill"
          onSubmit={(cluster) => {
            noteAnswer();
            drill.setClusters(withCluster([], 0, cluster));
          }}
          onClose={services.store.getState().closeView}
        >
          <EarlierTables />
        </ClusterFormDialog>
      ) : null}
    </div>
  );
}
