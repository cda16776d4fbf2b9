import { expect, it } from "vitest";
import { listFindings, toRanges } from "../../../src/drill/searches/cellSearches.ts";
import type { SearchVerdict } from "../../../src/drill/searches/searchTypes.ts";

const HEALTHY: SearchVerdict = {
  outageSeconds: 0,
  recovery: "alone",
  wrongSeconds: 0,
  agreementSeconds: 0,
  worstAnswer: { missing: 0, deleted: 0, outdated: 0, expected: 10 },
  onlyIsolated: false,
  graceSeconds: 2,
  spans: [],
};

it.each<[Partial<SearchVerdict>, string[]]>([
  [{}, []],
  [{ wrongSeconds: 10, outageSeconds: 8, agreementSeconds: 60 }, ["wrong", "fails", "differs"]],
  [{ wrongSeconds: 10, outageSeconds: 8, onlyIsolated: true }, ["fails", "wrong"]],
  [{ wrongSeconds: 1, outageSeconds: 8, worstAnswer: { ...HEALTHY.worstAnswer, missing: 5 } }, ["fails", "wrong"]],
  [{ wrongSeconds: 1, outageSeconds: 8, worstAnswer: { ...HEALTHY.worstAnswer, missing: 6 } }, ["wrong", "fails"]],
  [{ wrongSeconds: 10, outageSeconds: 8, recovery: "afterRepair" }, ["failsUntilRepair", "wrong"]],
  [{ wrongSeconds: null, agreementSeconds: null, recovery: "never" }, ["staysWrong", "neverResumes", "neverAgrees"]],
  [{ outageSeconds: 1, agreementSeconds: null, onlyRealDiffer: true }, ["fails", "realDiffer"]],
])("ranks the findings of %j as %j", (figures, worstFirst) => {
  expect(listFindings(toRanges({ ...HEALTHY, ...figures })).map(({ finding }) => finding)).toEqual(worstFirst);
});
