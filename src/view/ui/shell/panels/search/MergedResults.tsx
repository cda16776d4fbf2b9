/** The results of a search across shards, with the missing ones at the places that they should have had. */

import type { ReactNode } from "react";
import { initialItemPayload, itemNames } from "../../../../../data/datasets/itemNames.ts";
import { compareVersions, type Item } from "../../../../../model/protocol/item.ts";
import type { MergedItems } from "../../../../../model/protocol/shards/shardSearch.ts";
import { type MergedAnswer, shardName } from "../../../../../model/protocol/shards/shards.ts";
import { selectDataset } from "../../../../controllers/search/searchQueries.ts";
import { formatProductValue } from "../../../../narration/search/productNotes.ts";
import { describeMissingResult, describeWrongResult } from "../../../../narration/shards/shardedSearchText.ts";
import { areErrorMarksHidden } from "../../../../store/search/searchPanel.ts";
import type { LossMark } from "../../../../store/search/searchTable.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { NoResults, ResultRow } from "./ResultRow.tsx";

interface MergedResultsProps {
  readonly answer: MergedAnswer;
  /** Without them, the rows have no prices and cannot be opened. */
  readonly items: MergedItems | undefined;
  readonly lossMarks?: ReadonlyMap<string, LossMark> | undefined;
}

interface Row {
  readonly id: string;
  readonly score: number | undefined;
  readonly item: Item | undefined;
  /** Undefined for a missing result. */
  readonly shard?: number;
  readonly fault: string | undefined;
}

function listRows({ answer, items }: MergedResultsProps): readonly Row[] {
  const { trueNearest = [], returned = [] } = items ?? {};
  if (answer.outcome === "none")
    return trueNearest.map(({ id, score, item }) => ({ id, score, item, fault: "missing" }));
  const foundRows = answer.neighbours.map((neighbour): Row => {
    const item = returned.find(
      ({ id, version }) => id === neighbour.id && compareVersions(version, neighbour.version) === 0,
    );
    return { ...neighbour, item, fault: describeWrongResult(neighbour, item?.payload) };
  });
  const missing = (answer.missing ?? []).map((neighbour): Row => {
    const { score, item } = trueNearest.find(({ id }) => id === neighbour.id) ?? {};
    return { id: neighbour.id, score, item, fault: describeMissingResult(neighbour) };
  });
  return [...foundRows, ...missing].sort((a, b) => (b.score ?? -1) - (a.score ?? -1));
}

export function MergedResults(props: MergedResultsProps): ReactNode {
  const services = useServices();
  const dataset = useViewState(selectDataset);
  const hidesErrorMarks = useViewState(areErrorMarksHidden);
  const rows = listRows(props).filter(({ shard }) => shard !== undefined || !hidesErrorMarks);
  if (rows.length === 0) return <NoResults>No results.</NoResults>;
  return (
    <ol className="results column" aria-label="Results">
      {rows.map(({ id, score, item, shard, fault }) => (
        <ResultRow
          key={`${id} ${score} ${item?.version.stamp?.at}`}
          id={id}
          name={item?.payload.name ?? itemNames(dataset).get(id) ?? id}
          payload={item?.payload ?? initialItemPayload(dataset, id)}
          score={score}
          isWrong={fault !== undefined && !hidesErrorMarks}
          isAbsent={shard === undefined}
          value={item && shard !== undefined && formatProductValue(item.payload)}
          note={
            <>
              {shard === undefined ? null : <span className="muted">shard {shardName(shard)} </span>}
              {fault === undefined || hidesErrorMarks ? null : props.lossMarks?.get(id) === "lost" ? (
                <span className="lost strong">write lost</span>
              ) : (
                <span className="stale-value">{props.lossMarks?.has(id) ? "write at risk" : fault}</span>
              )}
            </>
          }
          onPress={item === undefined || hidesErrorMarks ? undefined : () => services.store.getState().openResult(item)}
        />
      ))}
    </ol>
  );
}
