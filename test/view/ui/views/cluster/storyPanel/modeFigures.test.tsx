import { render } from "@testing-library/react";
import { expect, it } from "vitest";
import { NO_FAILURES } from "../../../../../../src/model/protocol/requests/requests.ts";
import { ModeFigures } from "../../../../../../src/view/ui/views/cluster/storyPanel/ModeFigures.tsx";

it.each([
  [{}, "0 lost", "0 lost"],
  [{ failures: { ...NO_FAILURES, failed: 1, unknown: 3 } }, "0 lost, 4 unsuccessful", "0 lost"],
  [{ failures: { ...NO_FAILURES, unknown: 3 } }, "0 lost, 3 unknown", "0 lost"],
  [{ atRisk: 3 }, "3 at risk", "3 at risk"],
  [{ atRisk: 3, isRecorded: true }, "3 then at risk", "3 then at risk"],
  [{ lost: 2, atRisk: 3 }, "2 lost, 3 at risk", "2 lost"],
])("shows %j as “%s”, or briefly as “%s”", (counts, full, short) => {
  const result = {
    mode: "asynchronous" as const,
    acknowledged: 9,
    lost: 0,
    atRisk: 0,
    failures: NO_FAILURES,
    ...counts,
  };
  expect(render(<ModeFigures result={result} />).container).toHaveTextContent(new RegExp(`^${full}$`));
  expect(render(<ModeFigures result={result} isCompact />).container).toHaveTextContent(new RegExp(`^${short}$`));
});
