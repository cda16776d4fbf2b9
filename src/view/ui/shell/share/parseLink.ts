import { readLink } from "../../../../data/link/link.ts";
import type { LinkResult } from "../../../../data/link/runContent.ts";
import { contentFromLink } from "../../../../data/link/sharing.ts";
import { checkDisplayLimits } from "../../files/scenarios/scenarioFiles.ts";

/** The run in a link's fragment (without "#"), or the reason why the page refuses it. */
export function parseLink(fragment: string): LinkResult {
  const link = readLink(fragment);
  if (!link.ok) return link;
  const { inputs, branches } = link.content;
  const [problem] = [inputs, ...branches.map((branch) => branch.inputs)].flatMap(
    (run) => checkDisplayLimits(run) ?? [],
  );
  return problem === undefined
    ? { ok: true, content: contentFromLink(link.content) }
    : { ok: false, fault: "senseless", problem: `The link cannot be opened: ${problem}` };
}
