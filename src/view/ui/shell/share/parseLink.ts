import { readLink } from "../../../../data/link/link.ts";
import type { LinkResult } from "../../../../data/link/runContent.ts";
import { receiveSharedRun } from "../../files/scenarios/scenarioFiles.ts";

/** The last sentence of every message about a broken link. It says what the page shows instead. */
const FALLBACK_NOTICE = "The default run is open instead. Your saved runs are unchanged.";

/** The run in a link's fragment (without "#"), or the reason why the page refuses it. */
export function parseLink(fragment: string): LinkResult {
  const link = receiveSharedRun(readLink(fragment));
  return link.ok || link.fault === "data" ? link : { ...link, problem: `${link.problem} ${FALLBACK_NOTICE}` };
}
