/** The drill's page once it has clusters: the summary, the buttons and the table. */
import { Plus } from "lucide-react";
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { summarizeDrill } from "../../../../drill/drillHeadline.ts";
import { MAX_DRILL_CLUSTERS } from "../../../../drill/drillPlan.ts";
import type { ClusterSetup, DrillCluster, DrillTable } from "../../../../drill/drillTypes.ts";
import { describeSetupSize, nameSetup } from "../../../../drill/setupText.ts";
import { LARGE_VIEWPORT, PHONE_VIEWPORT, WIDE_TABLE_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { ClusterFormDialog } from "../../shared/clusterForm/ClusterFormDialog.tsx";
import { Button } from "../../shared/controls/Button.tsx";
import { useServices } from "../../shared/hooks/appContext.ts";
import { useMediaQuery } from "../../shared/hooks/useMediaQuery.ts";
import { CopyButtons } from "./CopyButtons.tsx";
import { draftOfColumn, withCluster } from "./clusterList.ts";
import { DrillNotes } from "./DrillNotes.tsx";
import { DrillProgress } from "./DrillProgress.tsx";
import { getDrillSession } from "./drillSession.ts";
import type { Progress, Searches } from "./drillState.ts";
import { FullTableDialog } from "./FullTableDialog.tsx";
import { Remedy } from "./Remedy.tsx";
import { ResultsTable } from "./ResultsTable.tsx";

interface DrillResultsProps {
  readonly progress: Progress<DrillTable>;
  readonly searches: Searches;
  /** The stage's cluster, if it has changed since the user last saw the table. */
  readonly offeredSetup: ClusterSetup | undefined;
  readonly onOfferAnswered: () => void;
}

export function DrillResults({ progress, searches, offeredSetup, onOfferAnswered }: DrillResultsProps): ReactNode {
  const drill = getDrillSession(useServices());
  const { value: table, status } = progress;
  const { columns } = table;
  const selected = useStore(drill.store, (state) => state.selected);
  const isPhone = useMediaQuery(PHONE_VIEWPORT);
  const isWide = useMediaQuery(WIDE_TABLE_VIEWPORT);
  const showsSidePanel = useMediaQuery(LARGE_VIEWPORT) && columns.length <= (isWide ? 2 : 1);
  // Beside the table, the details take its place. Above the table, it would push a comparison out of sight.
  const showsRemedy = showsSidePanel ? selected === undefined : columns.length === 1;
  const { headline, detail } = summarizeDrill(table);
  /** The column in the form. An index past the end is a new column. */
  const [editedIndex, setEditedIndex] = useState<number>();
  const page = useRef<HTMLDivElement>(null);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    // The form that has just closed first returns the focus to the toolbar.
    const timer = setTimeout(() => {
      const watchedButton = document.getElementById(drill.watchedId ?? "");
      watchedButton?.closest("details")?.setAttribute("open", "");
      (watchedButton ?? heading.current)?.focus();
      drill.watchedId = undefined;
    });
    return () => clearTimeout(timer);
  }, [drill]);
  // Buttons such as Cancel and Remove disappear while they have the focus.
  const hadFocus = page.current?.contains(document.activeElement) === true;
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  });
  const setCluster = (index: number, cluster: DrillCluster): void =>
    drill.setClusters(withCluster(columns, index, cluster));
  const isAdding = editedIndex === columns.length;
  const canAdd = columns.length < MAX_DRILL_CLUSTERS;
  const acceptOffer = (index: number, setup: ClusterSetup): void => {
    setCluster(index, { name: "", setup });
    onOfferAnswered();
  };
  const buttons = (
    <div className="drill-buttons buttons">
      {canAdd ? (
        <Button aria-haspopup="dialog" onClick={() => setEditedIndex(columns.length)}>
          <Plus size={16} aria-hidden="true" />
          Add a cluster
        </Button>
      ) : null}
      <CopyButtons table={table} />
    </div>
  );
  return (
    <div ref={page} className="drill-page">
      <div className="drill-top">
        <h2 ref={heading} className="drill-headline bold" tabIndex={-1}>
          {headline}
        </h2>
        <p className="drill-summary muted">{detail}</p>
        {isPhone ? null : buttons}
        <DrillProgress progress={progress} />
      </div>
      <p className="sr-only" role="status">
        {status === "complete" ? `The drill is complete. ${headline}` : ""}
      </p>
      {offeredSetup === undefined ? null : (
        <div className="buttons frame pad-y-2 pad-x-3">
          <p className="grow-wide">
            The stage has a different cluster: {nameSetup(offeredSetup)}, {describeSetupSize(offeredSetup)}.
          </p>
          <Button onClick={() => drill.requestColumn((index) => acceptOffer(index, offeredSetup))}>Add it</Button>
          <Button className="long-label" onClick={() => acceptOffer(0, offeredSetup)}>
            Replace “{columns[0]?.name}”
          </Button>
          <Button kind="quiet" onClick={onOfferAnswered}>
            Dismiss
          </Button>
        </div>
      )}
      <div
        className="drill-body"
        data-columns={columns.length}
        data-aside={showsSidePanel ? "" : undefined}
        data-selected={selected === undefined ? undefined : ""}
      >
        {showsRemedy ? <Remedy progress={progress} /> : null}
        <ResultsTable
          table={table}
          searches={searches}
          selected={selected}
          isRunning={status === "running"}
          isPhone={isPhone}
          onEdit={setEditedIndex}
          onRemove={(index) => drill.setClusters(columns.toSpliced(index, 1))}
        />
        {isPhone ? buttons : null}
        <DrillNotes table={table} isFolded={isPhone} />
      </div>
      <FullTableDialog columns={columns} />
      {editedIndex === undefined ? null : (
        <ClusterFormDialog
          title={isAdding ? "Add a cluster" : "Edit the cluster"}
          initial={draftOfColumn(columns, editedIndex)}
          purpose="drill"
          submitLabel="Run the drill"
          onSubmit={(cluster) => {
            setCluster(editedIndex, cluster);
            setEditedIndex(undefined);
          }}
          onClose={() => setEditedIndex(undefined)}
        />
      )}
    </div>
  );
}
