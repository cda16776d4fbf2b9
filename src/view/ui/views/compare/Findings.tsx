/** The best columns on each concern, shown beside the comparison table. */
import type { Conclusion } from "../../../../data/comparison/comparisonSummary.ts";

export function Findings({ findings }: Pick<Conclusion, "findings">) {
  if (findings.length === 0) return null;
  return (
    <ul className="compare-findings stack gap-2" aria-label="Results by concern">
      {findings.map(({ concern, sentences }) => (
        <li key={concern}>
          <strong>{concern}.</strong> {sentences.join(" ")}
        </li>
      ))}
    </ul>
  );
}
