/** Links from an exported comparison back to its runs. */
import { MAX_LINK_LENGTH } from "../../../../data/link/fragment.ts";
import { linkFragment } from "../../../../data/link/link.ts";
import { roundTripsExactly } from "../../../../data/link/runDocument.ts";
import { contentToShare } from "../../../../data/link/sharing.ts";
import type { ComparedSpan } from "../../../../model/protocol/comparison.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";

/** The address that opens a run, paused at the start of `span`. Undefined if a link cannot hold the run exactly. */
export function buildRunLink(page: string, inputs: RunInputs, span: ComparedSpan): string | undefined {
  const content = contentToShare({
    inputs,
    moment: { at: span.from, eventCount: undefined, hash: undefined },
    speed: 1,
    isPlaying: false,
    lesson: undefined,
    panel: undefined,
    view: undefined,
    branch: undefined,
    branches: [],
  });
  const fragment = linkFragment(content);
  return fragment.length <= MAX_LINK_LENGTH && roundTripsExactly(content) ? `${page}#${fragment}` : undefined;
}
