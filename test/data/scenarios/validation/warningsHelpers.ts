import { parseScenario, run } from "../../../../src/cli/library.ts";

export function runParts(parts: object): ReturnType<typeof run> {
  const file = { format: "replicascope-scenario", version: 1, until: "1s", ...parts };
  return run(parseScenario(JSON.stringify(file)));
}
