import { readLink } from "../../../../data/link/link.ts";
import { receiveSharedRun } from "./scenarioFiles.ts";

/** Says why the page would refuse an address that ends in `urlSuffix`. `subject` names its content, as in "This run". */
export function whyLinkIsRefused(urlSuffix: string, subject = "This run"): string | undefined {
  // A query only names something that is built in.
  if (!urlSuffix.startsWith("#")) return undefined;
  const link = receiveSharedRun(readLink(urlSuffix.slice(1)));
  if (link.ok || link.fault === "data") return undefined;
  if (link.fault === "oversized") return `${subject} is too large for a link.`;
  return `${subject} has no link, because the page would refuse it: “${link.problem}”`;
}
