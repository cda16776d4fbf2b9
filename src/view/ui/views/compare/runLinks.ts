/** Links from an exported comparison back to its runs. */
import { linkFragment, readLink } from "../../../../data/link/link.ts";
import { createPausedRunContent } from "../../../../data/link/runContent.ts";
import { roundTripsExactly } from "../../../../data/link/runDocument.ts";
import { contentToShare } from "../../../../data/link/sharing.ts";
import type { ComparedSpan } from "../../../../model/protocol/comparison.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";

/** The address that opens a run, paused at the start of `span`. Undefined if a link cannot hold the run exactly. */
export function buildRunLink(page: string, inputs: RunInputs, span: ComparedSpan): string | undefined {
  const content = contentToShare(createPausedRunContent(inputs, span.from));
  const fragment = linkFragment(content);
  return readLink(fragment).ok && roundTripsExactly(content) ? `${page}#${fragment}` : undefined;
}
