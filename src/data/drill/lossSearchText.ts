/** The state of a search for a lost write in words, for the page, the terminal and Markdown alike. */
import { plural } from "../../base/formatText.ts";
import type { LossSearch } from "./drillTypes.ts";
import { MAX_LOSS_STEPS } from "./lossSearch.ts";

export function describeLossSearch(search: LossSearch): string {
  const sequences = plural(search.sequences, "sequence");
  const scope = search.includesDiskLoss ? "with disk loss" : "without disk loss";
  switch (search.status) {
    case "searching":
      return `Searching… ${sequences} tried`;
    case "exhausted":
      return `Nothing found in ${sequences} of up to ${MAX_LOSS_STEPS} steps, ${scope}`;
    case "limited":
      return `Nothing found before the search reached its limit of ${sequences}, ${scope}`;
    case "found": {
      const { faults, lostWrites, lostAfterTimeout } = search.trial;
      const late = lostAfterTimeout === lostWrites ? " (loses only writes acknowledged late)" : "";
      return faults.length === 0
        ? "Writes are lost without any fault"
        : `${plural(faults.length, "step")}: ${faults.join(", then ")}${late}`;
    }
  }
}
