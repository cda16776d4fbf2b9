import { expect, it } from "vitest";
import { describeEnding, describeOperation } from "../../../../src/view/narration/following/operationText.ts";
import { anItemRead, anItemWrite, aPrice } from "../../../support/writePanel.ts";

const outcome = "acknowledged";

it.each([
  ["c1 writes €149", "waiting, on 2 of 3", "muted", anItemWrite()],
  ["c1 wrote €149", "✓ on r1, r2", "muted", anItemWrite({ outcome, fate: "spreading" })],
  ["c1 wrote €149", "✓ on all replicas", "muted", anItemWrite({ outcome, fate: "everywhere" })],
  ["c1 writes €149", "unknown, on all replicas", "warning", anItemWrite({ outcome: "unknown", fate: "everywhere" })],
  ["c1 writes €149", "unknown, rolled back", "warning", anItemWrite({ outcome: "unknown", fate: "rolledBack" })],
  ["c1 wrote €149", "late, on all replicas", "warning", anItemWrite({ outcome: "succeededLate", fate: "everywhere" })],
  ["c1 wrote €149", "late, then lost", "lost", anItemWrite({ outcome: "succeededLate", fate: "lost" })],
  ["c1 wrote €149", "at risk, on 2 of 3", "warning", anItemWrite({ outcome, fate: "atRisk" })],
  ["c1 wrote €149", "acknowledged, then lost", "lost", anItemWrite({ outcome, fate: "lost" })],
  [
    "c1 wrote €149",
    "replaced by €99",
    "warning",
    anItemWrite({ outcome, fate: "replaced", replacedBy: aPrice(99), wasConcurrent: true }),
  ],
  ["c1 writes €149", "refused, nothing written", "warning", anItemWrite({ outcome: "failed", fate: "refused" })],
  ["c1 writes €149", "unknown, on 2 of 3", "warning", anItemWrite({ outcome: "unknown", fate: "unknown" })],
  ["c1 deletes it", "waiting, on 2 of 3", "muted", anItemWrite({ version: { ...aPrice(1), payload: undefined } })],
  ["c1 reads", "waiting for r2", "muted", anItemRead({ outcome: "pending" })],
  ["c1 reads", "failed, no answer", "warning", anItemRead({ outcome: "unanswered" })],
  ["c1 reads", "not sent, the client is busy", "warning", anItemRead({ outcome: "skipped" })],
  ["c1 read nothing", "from r2", "muted", anItemRead({ versions: [] })],
  ["c1 read €199", "from r2, stale", "warning", anItemRead({ missed: { version: aPrice(9), isOwn: false } })],
  [
    "c1 read €199",
    "from r2, stale: missed its own write",
    "warning",
    anItemRead({ missed: { version: aPrice(9), isOwn: true } }),
  ],
])("%s: %s", (request, text, tone, operation) => {
  expect(describeOperation(operation)).toBe(request);
  expect(describeEnding(operation, 3)).toEqual({ text, tone });
});
