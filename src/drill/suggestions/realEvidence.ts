/** What recordings say about a suggestion. Its gains compare simulated runs only, so a missing recording earns nothing. */
import { formatList } from "../../base/formatText.ts";
import type { FailureId } from "../../data/databases/failures.ts";
import { listRealFindings } from "../realFindings.ts";
import { listRecordedRuns } from "../recordedRuns.ts";
import type { Suggestion } from "./suggestionTypes.ts";

export function describeRealEvidence(
  { original, ownColumn }: Pick<Suggestion, "original" | "ownColumn">,
  failure: FailureId,
): readonly string[] {
  const [findingsBefore, findingsAfter] = [original, ownColumn].map((column) =>
    formatList(listRealFindings(column, failure).map(({ text }) => text)),
  );
  if (findingsAfter) return [`Even with this change, ${findingsAfter}.`];
  if (!findingsBefore || listRecordedRuns(ownColumn.setup, failure).length > 0) return [];
  return [`No recording shows whether this helps where ${findingsBefore}.`];
}
