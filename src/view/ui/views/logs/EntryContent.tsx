/** Says what the entry in the selected cell holds, in the inspector's words. */
import { type ReactNode, useCallback } from "react";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { SessionReader } from "../../../../model/protocol/session.ts";
import { useRunQuery } from "../../shared/hooks/useRunQuery.ts";
import { describeLogCell, type LogTableCell } from "./logTable.ts";

export function EntryContent({
  replicaId,
  cell,
}: {
  readonly replicaId: ReplicaId;
  readonly cell: LogTableCell;
}): ReactNode {
  const query = useCallback(
    (session: SessionReader) => session.query("inspect", { kind: "replica", replicaId, lastListedIndex: cell.to }),
    [replicaId, cell.to],
  );
  return describeLogCell(replicaId, cell, useRunQuery(query).answer?.replica?.stored.records[0]);
}
